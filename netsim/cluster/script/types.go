// Package script defines the language of actions and scenarios. The interface, scenario files,
// the command line and tests all use the same [Action], which has one line as its text.
//
// A scenario file has header lines ([Config]), followed by actions with their times. Parsing
// never panics. Each [Error] names the line, the column, the input found and the valid input.
//
// A user can go back in a run and act differently. Each such branch is called a future, and together they
// form a tree.
//
// The copies of a "resend" arrive within the link's latency. Loss, bandwidth and a present cut do not
// affect them, but a new cut drops them.
//
// A "when" tests its fact at once, and then after every event. Its action is the next event, and lines that
// trigger together act in their order. "when violation" does not see a violation that appears only in the
// final verdict. A violation that "expect violation" finds does not change the exit status of a run. A
// later one changes it only if its status is a lower number.
package script

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Config has the settings of a run. The zero value is not valid: start from [DefaultConfig].
type Config struct {
	Servers   int    // 1 to 25
	Clients   int    // 0 to MaxClients
	Seed      uint64 // of all random numbers
	Latency   netsim.Range
	Loss      netsim.Ratio // of each message
	Duplicate netsim.Ratio
	Reorder   netsim.Ratio  // share of messages that are delayed, so that others overtake them
	Disk      time.Duration // of one durable write
	For       time.Duration // length of the run; 0 is unlimited
	Without   []string      // rules that are switched off, in the order given
	// Bug names a seeded bug: a rule that is off, and that the run does not name
	// (cluster.Bug). "" is none.
	Bug      string
	Workload Workload
	Keys     int     // of the workload, 1 to 10,000
	Faults   []Fault // families of random faults
	Timing   raft.Timing
	// Snapshot is the log size, in bytes, at which a server takes a snapshot; 0 for never.
	Snapshot int
	// Sessions limits the session table (kv.ServerStart.Sessions), 1 to MaxSessions. With 0,
	// clients do not register and sessions never expire.
	Sessions int
	// Window is how many operations a client has outstanding at most, 1 to MaxWindow.
	Window int
	// Uncommitted limits a leader's uncommitted commands, in bytes (raft.Limits). Above it, the
	// leader refuses clients as busy. 0 selects the node's default.
	Uncommitted int
	Reads       kv.Reads // how servers answer Gets
	Given       Given    // the disks at the start
	// Bandwidth limits each link between servers, in each direction.
	Bandwidth netsim.Bandwidth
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
	// DefaultSessions is the limit for `sessions registered`. It exceeds the usual number of
	// clients, so only unused sessions expire.
	DefaultSessions = 16
)

// DefaultConfig returns the default settings of `raftarium run`, in which five clients work
// without pause. For a cluster without load, pass Config{Servers: 3, Clients: 1} to cluster.Open,
// or use package tests/sim.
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

// Workload selects the operations that idle clients start, in a closed loop.
type Workload string

// The workloads.
const (
	NoWorkload Workload = "none"   // only actions start operations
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
	// At is the time of the action. It precedes all events at that time, unless Event is set.
	// The steps of a scenario are in order of time.
	At netsim.Time
	// Event, if not 0, orders the action among the events at time At: it waits for them until the
	// run has this many events. It never changes the time. Journals have it, so that they replay
	// byte for byte.
	Event netsim.EventID
	// Action is the action to carry out.
	Action Action
	// Line is the step's line number in its file, from 1, or 0 without a file.
	Line int
}

// Scenario describes a run by its settings and its steps.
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
