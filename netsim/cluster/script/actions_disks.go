package script

import (
	"cmp"
	"time"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This file has the disk faults that Raft must survive: slow writes, a crash in the middle of a write,
// and a full disk. actions_assumptions.go has those that it need not survive.

// diskVerbs are the actions on disks.
var diskVerbs = []VerbInfo{
	{
		Name: "disk", Usage: "disk [SERVER...|leader|all] DURATION",
		Help:     "Set how long a durable write takes, on every disk or on some.",
		Examples: []string{"disk 5ms", "disk s1 20ms"},
		synonyms: []string{"fsync"},
		read:     readDisk,
	},
	{
		Name: "tear", Usage: "tear SERVER... | leader | all",
		Help:     "Stop servers during a write, of which the disk holds a part.",
		Examples: []string{"tear s1", "tear leader"},
		synonyms: []string{"torn", "rip"},
		read:     onServers(Tear{}),
		traits:   Traits{Crashes: true},
	},
	{
		Name: "fill", Usage: "fill SERVER... | leader | all",
		Help:     "Fill disks, so that writes wait.",
		Examples: []string{"fill s1", "fill leader"},
		synonyms: []string{"full"},
		read:     onServers(Fill{}),
	},
	{
		Name: "free", Usage: "free SERVER... | leader | all",
		Help:     "Undo fill: make room on disks.",
		Examples: []string{"free s1", "free all"},
		synonyms: []string{"empty", "room"},
		read:     onServers(Free{}),
	},
}

// Disk sets the duration of a durable write, on every disk: "disk 5ms".
type Disk struct{ Write time.Duration }

// Verb returns the first word of the action's line.
func (Disk) Verb() string { return "disk" }

// String returns the action's line.
func (a Disk) String() string { return "disk " + durationString(a.Write) }

func (a Disk) check(limits) *Error { return checkDuration(a.Write, 0) }

// SlowDisk sets the duration of a durable write on the disks of some servers: "disk s1 20ms".
// A later Disk replaces it.
type SlowDisk struct {
	Servers Target
	Write   time.Duration
}

// Verb returns the first word of the action's line.
func (SlowDisk) Verb() string { return "disk" }

// String returns the action's line.
func (a SlowDisk) String() string {
	return "disk " + a.Servers.String() + " " + durationString(a.Write)
}

func (a SlowDisk) clause() (string, string) { return lineClause(a) }

func (a SlowDisk) check(run limits) *Error {
	return cmp.Or(checkTarget(a.Servers, run), checkDuration(a.Write, 0))
}

func (a SlowDisk) target() Target { return a.Servers }

func (a SlowDisk) withTarget(at Target) action { return SlowDisk{at, a.Write} }

// Tear crashes servers during a disk write: "tear s1". A random part of the write is on disk:
// some complete records, perhaps all of them, although the server got no confirmation. At the
// next start, the checksum of the torn record is wrong, and the server drops this record.
// Writes that had not begun are lost, as with Crash.
type Tear struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Tear) Verb() string { return "tear" }

// String returns the action's line.
func (a Tear) String() string { return "tear " + a.Servers.String() }

func (a Tear) clause() (string, string) { return lineClause(a) }

func (a Tear) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Tear) target() Target { return a.Servers }

func (Tear) withTarget(at Target) action { return Tear{at} }

// Fill fills the disks of servers: "fill s1". New writes to a full disk wait. A crash does not
// free space.
type Fill struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Fill) Verb() string { return "fill" }

// String returns the action's line.
func (a Fill) String() string { return "fill " + a.Servers.String() }

func (a Fill) clause() (string, string) { return lineClause(a) }

func (a Fill) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Fill) target() Target { return a.Servers }

func (Fill) withTarget(at Target) action { return Fill{at} }

// Free undoes Fill: "free s1", "free all".
type Free struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Free) Verb() string { return "free" }

// String returns the action's line.
func (a Free) String() string { return "free " + a.Servers.String() }

func (a Free) clause() (string, string) { return lineClause(a) }

func (a Free) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Free) target() Target { return a.Servers }

func (Free) withTarget(at Target) action { return Free{at} }

// readDisk reads "5ms" or "s1 20ms".
func readDisk(args arguments) action {
	if name := args.peek().Lower(); name != "leader" && name != "all" && !lex.IsName(name) {
		return Disk{args.duration(args.next())}
	}
	target, after := readTarget(args)
	return SlowDisk{target, args.duration(after)}
}
