package script

import (
	"cmp"
	"time"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This file defines the disk faults that Raft must survive: slow writes, torn writes and full disks. See
// actions_assumptions.go for those that it needn't survive.

var diskVerbs = []VerbInfo{
	{
		Name: "disk", Usage: "disk [SERVER...|leader|all] DURATION",
		Help:     "Set how long a disk write takes, on all servers or only the named ones.",
		Examples: []string{"disk 5ms", "disk s1 20ms"},
		synonyms: []string{"fsync"},
		read:     readDisk,
	},
	{
		Name: "tear", Usage: "tear SERVER... | leader | all",
		Help:     "Crash servers in the middle of a write, so that only part of it reaches the disk.",
		Examples: []string{"tear s1", "tear leader"},
		synonyms: []string{"torn", "rip"},
		read:     targetReader(Tear{}),
		traits:   Traits{Crashes: true},
	},
	{
		Name: "fill", Usage: "fill SERVER... | leader | all",
		Help:     "Fill the servers' disks, so that their writes have to wait.",
		Examples: []string{"fill s1", "fill leader"},
		synonyms: []string{"full"},
		read:     targetReader(Fill{}),
	},
	{
		Name: "free", Usage: "free SERVER... | leader | all",
		Help:     "Make room on full disks, which undoes `fill`.",
		Examples: []string{"free s1", "free all"},
		synonyms: []string{"empty", "room"},
		read:     targetReader(Free{}),
	},
}

// Disk sets how long a durable write takes on every disk: "disk 5ms".
type Disk struct{ Write time.Duration }

// Verb returns the first word of the action's line.
func (Disk) Verb() string { return "disk" }

// String returns the action's line.
func (a Disk) String() string { return "disk " + durationString(a.Write) }

func (a Disk) check(limits) *Error { return checkDuration(a.Write, 0) }

// SlowDisk sets how long a durable write takes on particular servers: "disk s1 20ms". A later Disk overrides it.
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

func (a SlowDisk) check(run limits) *Error {
	return cmp.Or(checkTarget(a.Servers, run), checkDuration(a.Write, 0))
}

func (a SlowDisk) target() Target { return a.Servers }

func (a SlowDisk) withTarget(at Target) action { return SlowDisk{at, a.Write} }

// Tear crashes servers in the middle of a disk write: "tear s1". A random number of the write's records reach the disk,
// possibly all of them, but the server gets no confirmation. On restart, the torn record fails its checksum and is
// discarded. Writes that hadn't started are lost, as with Crash.
type Tear struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Tear) Verb() string { return "tear" }

// String returns the action's line.
func (a Tear) String() string { return "tear " + a.Servers.String() }

func (a Tear) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Tear) target() Target { return a.Servers }

func (Tear) withTarget(at Target) action { return Tear{at} }

// Fill fills servers' disks, so that new writes block: "fill s1". Crashing doesn't free any space.
type Fill struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Fill) Verb() string { return "fill" }

// String returns the action's line.
func (a Fill) String() string { return "fill " + a.Servers.String() }

func (a Fill) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Fill) target() Target { return a.Servers }

func (Fill) withTarget(at Target) action { return Fill{at} }

// Free undoes Fill: "free s1", "free all".
type Free struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Free) Verb() string { return "free" }

// String returns the action's line.
func (a Free) String() string { return "free " + a.Servers.String() }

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
