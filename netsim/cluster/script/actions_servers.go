package script

import (
	"fmt"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// This file defines the actions on servers: crashes, pauses, forced timeouts, leadership transfer and clock drift. Most
// take a [Target], so "crash leader" means whichever server is leader when the action runs.

var serverVerbs = []VerbInfo{
	{
		Name: "crash", Usage: "crash SERVER... | leader | all",
		Help:     "Crash servers. They keep only what is on their disks.",
		Examples: []string{"crash s1", "crash leader", "crash all"},
		synonyms: []string{"kill", "stop", "down", "fail"},
		read:     targetReader(Crash{}),
		traits:   Traits{Crashes: true},
	},
	{
		Name: "restart", Usage: "restart SERVER... | all",
		Help:     "Restart crashed servers with what is on their disks.",
		Examples: []string{"restart s1", "restart all"},
		synonyms: []string{"start", "up", "boot", "recover", "revive"},
		read:     targetReader(Restart{}),
		traits:   Traits{Restarts: true},
	},
	{
		Name: "pause", Usage: "pause SERVER... | leader | all",
		Help:     "Freeze servers. Messages to them wait until they resume.",
		Examples: []string{"pause s1", "pause leader"},
		synonyms: []string{"freeze", "suspend"},
		read:     targetReader(Pause{}),
	},
	{
		Name: "resume", Usage: "resume SERVER... | leader | all",
		Help:     "Let paused servers continue.",
		Examples: []string{"resume s1", "resume all"},
		synonyms: []string{"unpause", "continue", "thaw"},
		read:     targetReader(Resume{}),
	},
	{
		Name: "timeout", Usage: "timeout SERVER...",
		Help:     "Make the servers' election timers run out now, at the same instant.",
		Examples: []string{"timeout s1 s2"},
		synonyms: []string{"elect", "campaign"},
		read:     targetReader(Timeout{}),
	},
	{
		Name: "transfer", Usage: "transfer SERVER",
		Help:     "Make the leader transfer its leadership to a server.",
		Examples: []string{"transfer s3"},
		synonyms: []string{"handover", "yield", "abdicate"},
		read:     readTransfer,
	},
	{
		Name: "clock", Usage: "clock SERVER...|leader|all PERCENT",
		Help:     "Make clocks, and therefore timers, run fast or slow.",
		Examples: []string{"clock s1 +10%", "clock s2 -5%", "clock all 0%"},
		synonyms: []string{"drift", "skew", "rate"},
		read:     readClock,
	},
}

// Crash stops servers, which lose everything that isn't on disk: "crash s1", "crash leader", "crash all".
type Crash struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Crash) Verb() string { return "crash" }

// String returns the action's line.
func (a Crash) String() string { return "crash " + a.Servers.String() }

func (a Crash) clause() (string, string) { return a.Servers.subject(), "crashed" }

func (a Crash) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Crash) target() Target { return a.Servers }

func (Crash) withTarget(at Target) action { return Crash{at} }

// Restart restarts crashed servers from their disks: "restart s1", "restart all". "restart leader" is an error, because
// a crashed server can't be leader.
type Restart struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Restart) Verb() string { return "restart" }

// String returns the action's line.
func (a Restart) String() string { return "restart " + a.Servers.String() }

func (a Restart) clause() (string, string) { return a.Servers.subject(), "restarted" }

func (a Restart) check(run limits) *Error {
	if a.Servers.Leader {
		return errorAt("leader", "a crashed server is never the leader: name the server, like `restart s1`, or write `restart all`")
	}
	return checkTarget(a.Servers, run)
}

func (a Restart) target() Target { return a.Servers }

func (Restart) withTarget(at Target) action { return Restart{at} }

// Pause freezes servers: "pause s1". Their incoming messages are held until Resume.
type Pause struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Pause) Verb() string { return "pause" }

// String returns the action's line.
func (a Pause) String() string { return "pause " + a.Servers.String() }

func (a Pause) clause() (string, string) { return a.Servers.subject(), "paused" }

func (a Pause) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Pause) target() Target { return a.Servers }

func (Pause) withTarget(at Target) action { return Pause{at} }

// Resume undoes Pause: "resume s1", "resume all".
type Resume struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Resume) Verb() string { return "resume" }

// String returns the action's line.
func (a Resume) String() string { return "resume " + a.Servers.String() }

func (a Resume) clause() (string, string) { return a.Servers.subject(), "resumed" }

func (a Resume) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Resume) target() Target { return a.Servers }

func (Resume) withTarget(at Target) action { return Resume{at} }

// Timeout makes servers' election timers all expire immediately: "timeout s1 s2".
type Timeout struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Timeout) Verb() string { return "timeout" }

// String returns the action's line.
func (a Timeout) String() string { return "timeout " + a.Servers.String() }

func (a Timeout) clause() (string, string) { return a.Servers.subject(), "timed out" }

func (a Timeout) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Timeout) target() Target { return a.Servers }

func (Timeout) withTarget(at Target) action { return Timeout{at} }

// Transfer makes the leader transfer its leadership to another server: "transfer s3".
type Transfer struct{ To raft.ID }

// Verb returns the first word of the action's line.
func (Transfer) Verb() string { return "transfer" }

// String returns the action's line.
func (a Transfer) String() string { return "transfer " + a.To.String() }

func (a Transfer) clause() (string, string) { return words.Name(a.To), "been asked to lead" }

func (a Transfer) check(run limits) *Error {
	if len(run.servers) < 2 {
		return errorAt(a.To.String(), "a transfer needs a second server: this run has 1 server")
	}
	return checkEndpoint(Endpoint{Server: a.To}, run)
}

func (a Transfer) endpoints() []Endpoint { return []Endpoint{{Server: a.To}} }

// readTransfer reads "s3".
func readTransfer(args arguments) action {
	e := args.endpoint(args.next(), "the server that should lead")
	if e.Client != 0 {
		args.failAtWord(errorAt(e.String(), "only a server can lead, %s", args.verb.likeExamples()))
	}
	return Transfer{e.Server}
}

// Clock makes servers' clocks, and hence their timers, run fast or slow: "clock s1 +10%". "clock all 0%" removes the
// drift.
type Clock struct {
	Servers Target
	Drift   netsim.Drift
}

// Verb returns the first word of the action's line.
func (Clock) Verb() string { return "clock" }

// String returns the action's line.
func (a Clock) String() string { return "clock " + a.Servers.String() + " " + a.Drift.String() }

func (a Clock) check(run limits) *Error {
	if a.Drift < netsim.MinDrift || a.Drift > netsim.MaxDrift {
		return errorAt(a.Drift.String(), "a clock's drift must be from %v to %v", netsim.MinDrift, netsim.MaxDrift)
	}
	return checkTarget(a.Servers, run)
}

func (a Clock) target() Target { return a.Servers }

func (a Clock) withTarget(at Target) action { return Clock{at, a.Drift} }

// readClock reads "s1 +10%".
func readClock(args arguments) action {
	target, t := readTarget(args)
	drift, ok := netsim.ParseDrift(t.Lower())
	isPercentage := strings.ContainsAny(t.Lower(), "0123456789") && strings.HasSuffix(t.Lower(), "%")
	switch {
	case !ok && isPercentage:
		args.fail(t, fmt.Sprintf("a clock's drift must be from %v to %v, with at most four decimals", netsim.MinDrift, netsim.MaxDrift))
	case !ok:
		args.failExpected(t, "servers, and then how much faster or slower their clocks run")
	}
	return Clock{target, drift}
}
