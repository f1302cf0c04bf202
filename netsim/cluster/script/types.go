// Package script is the vocabulary of actions: what the mouse produces, what a
// scenario file holds, what the command line takes and what a test replays is
// the same [Action], written and parsed as one line.
//
// A scenario file starts with what the run is ([Config]) and goes on with action
// lines and their times. Parsing never panics and every error names line,
// column, what was found and what would fit ([Error]).
package script

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Config is what a run is, apart from the code that takes part in it. The zero
// value is not useful: start from [DefaultConfig].
type Config struct {
	Servers   int    // 1 to 25
	Clients   int    // 0 to MaxClients
	Seed      uint64 // of every draw
	Latency   netsim.Range
	Loss      netsim.Ratio // of each message
	Duplicate netsim.Ratio
	Reorder   netsim.Ratio  // of messages that take a detour and are overtaken
	Disk      time.Duration // of one durable write
	For       time.Duration // length of the run; 0 is "until told otherwise"
	Without   []string      // rules that are switched off, in the order given
	// Bug names a seeded bug: a rule that is off, and that the run does not name
	// (cluster.Bug). "" is none.
	Bug      string
	Workload Workload
	Keys     int     // of the workload, 1 to 10,000
	Faults   []Fault // random faults, for a run without a person
	Timing   raft.Timing
	// Snapshot is at how many bytes of log a server makes a snapshot and compacts
	// it, 0 for never.
	Snapshot int
	// Sessions is how many sessions servers keep at most (kv.ServerStart.Sessions), 1 to
	// MaxSessions. 0 is: clients do not register, and are known for ever.
	Sessions int
	// Window is how many operations a client has outstanding at most, 1 to MaxWindow.
	Window int
	// Uncommitted is how many bytes of commands a leader takes on that are not
	// committed (raft.Limits); beyond it refuses clients as busy. 0 is as much as the
	// Raft takes by itself.
	Uncommitted int
	Reads       kv.Reads // how servers answer Gets
}

// Limits of a Config.
const (
	MaxServers = raft.MaxServers
	MaxClients = 100
	MaxKeys    = 10_000
	// MinSnapshot and MaxSnapshot bound Config.Snapshot where it is not 0.
	MinSnapshot = 100
	MaxSnapshot = 1 << 30
	MaxSessions = 1_000
	MaxWindow   = 16
	// MaxUncommitted bounds Config.Uncommitted.
	MaxUncommitted = 1 << 30
	// DefaultSessions is the limit where `sessions registered` leaves it open: twice
	// as many as most runs have clients, so that only those expire that are not used.
	DefaultSessions = 16
)

// DefaultConfig is a run as `raftarium run` makes it unless told otherwise.
func DefaultConfig() Config {
	return Config{
		Servers: 5, Clients: 5, Seed: 1,
		Latency:  netsim.Range{Min: time.Millisecond, Max: 10 * time.Millisecond},
		Disk:     200 * time.Microsecond,
		For:      60 * time.Second,
		Workload: Mixed, Keys: 16, Window: 1,
		Timing: raft.DefaultTiming,
	}
}

// Workload is what idle clients do by themselves, in a closed loop.
type Workload string

// The workloads.
const (
	NoWorkload Workload = "none"   // clients wait to be told
	Appends    Workload = "append" // unique Appends
	Mixed      Workload = "mixed"  // Put, Append and Get in thirds
)

// Fault is a family of random faults.
type Fault string

// The families of random faults.
const (
	FaultCrash     Fault = "crash"
	FaultPartition Fault = "partition"
	FaultPause     Fault = "pause"
	FaultDisk      Fault = "disk"  // slow, torn and full disks
	FaultClock     Fault = "clock" // clocks that run fast or slow
)

// Step is an action with its place in a run.
type Step struct {
	// At is when the action happens: before everything else that happens at this
	// time, unless Event says otherwise. Steps of a scenario never go back.
	At netsim.Time
	// Event, if not 0, places the action exactly: once this many events have
	// happened, though not later than At. Journals written by a run have it, so
	// that they replay byte for byte.
	Event netsim.EventID
	// Action is what happens.
	Action Action
	// Line is where the step stands in its file, from 1; 0 if it comes from elsewhere.
	Line int
}

// Scenario is a run in writing: what it is and what is done to it.
type Scenario struct {
	Config Config
	Steps  []Step
	// Futures has all branches of a run with more than one, each after its parent. Current is
	// the index of the branch whose steps are in Steps. Use [Scenario.Branches] to read them.
	Futures []Future
	Current int
	// Set tells which header lines the file had, by their first word, so that
	// flags can win over the file and the file over defaults.
	Set map[string]bool
	// Source is the file that was parsed, for errors that are noticed later; empty
	// if the scenario comes from elsewhere.
	Source Source
}

// Source is the text of a scenario file.
type Source struct {
	Name string // as errors show it
	Text string
}
