package script

import (
	"fmt"
	"strconv"

	"raftarium/raft"
)

// This file defines faults that Raft doesn't promise to survive: losing a disk's contents, and overwriting a leader's
// memory. They show users what depends on Raft's assumptions.

// assumptionVerbs are the faults outside Raft's model.
var assumptionVerbs = []VerbInfo{
	{
		Name: "wipe", Usage: "wipe SERVER... | leader | all",
		Help:     "Crash servers and erase their disks. Raft isn't designed to survive this.",
		Examples: []string{"wipe s2", "wipe leader"},
		synonyms: []string{"erase", "amnesia"},
		read:     targetReader(Wipe{}),
		traits:   Traits{Crashes: true},
	},
	{
		Name: "forget", Usage: "forget SERVER N",
		Help:     "Crash a server and delete the last N entries from its disk. Raft isn't designed to survive this.",
		Examples: []string{"forget s2 1"},
		synonyms: []string{"truncate"},
		read:     readForget,
		traits:   Traits{Crashes: true},
	},
	{
		Name: "corrupt", Usage: "corrupt SERVER nextIndex|matchIndex INDEX",
		Help:     "Overwrite the leader's nextIndex or matchIndex for a follower.",
		Examples: []string{"corrupt s2 nextIndex 1", "corrupt s2 matchIndex 1"},
		synonyms: []string{"nextindex", "matchindex"},
		read:     readCorrupt,
	},
}

// Wipe erases servers' terms, votes, logs and snapshots: "wipe s2". Running servers crash. They keep their IDs, and
// stay down until a Restart.
type Wipe struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Wipe) Verb() string { return "wipe" }

// String returns the action's line.
func (a Wipe) String() string { return "wipe " + a.Servers.String() }

func (Wipe) format() int { return formatWithLogs }

func (a Wipe) clause() (string, string) { return a.Servers.subject(), "been wiped" }

func (a Wipe) check(run limits) *Error { return checkTarget(a.Servers, run) }

func (a Wipe) target() Target { return a.Servers }

func (Wipe) withTarget(at Target) action { return Wipe{at} }

// Forget deletes the last entries from a server's disk: "forget s2 1". A running server crashes.
// It keeps its term, its vote and its snapshot.
type Forget struct {
	Server  raft.ID
	Entries int
}

// Verb returns the first word of the action's line.
func (Forget) Verb() string { return "forget" }

// String returns the action's line.
func (a Forget) String() string { return fmt.Sprintf("forget %v %d", a.Server, a.Entries) }

func (Forget) format() int { return formatWithLogs }

const forgetUsage = "`forget` takes a server and the number of entries to delete (at least 1), like `forget s2 1`"

func (a Forget) check(run limits) *Error {
	if a.Entries < 1 || a.Entries > maxIndex {
		return errorAt(strconv.Itoa(a.Entries), forgetUsage)
	}
	return checkEndpoint(Endpoint{Server: a.Server}, run)
}

func (a Forget) endpoints() []Endpoint { return []Endpoint{{Server: a.Server}} }

// readForget reads "s2 1".
func readForget(args arguments) action {
	id := readFaultyServer(args, forgetUsage)
	return Forget{id, args.numberUpTo(maxIndex, forgetUsage)}
}

// Corrupt overwrites an index that the leader keeps for a follower: "corrupt s2 nextIndex 1".
type Corrupt struct {
	Follower raft.ID
	Match    bool // matchIndex instead of nextIndex
	Index    raft.Index
}

// Verb returns the first word of the action's line.
func (Corrupt) Verb() string { return "corrupt" }

// String returns the action's line.
func (a Corrupt) String() string {
	if a.Match {
		return fmt.Sprintf("corrupt %v matchIndex %d", a.Follower, a.Index)
	}
	return fmt.Sprintf("corrupt %v nextIndex %d", a.Follower, a.Index)
}

func (Corrupt) format() int { return formatWithLogs }

const corruptUsage = "`corrupt` takes a follower, and then a nextIndex (at least 1) or a matchIndex (at least 0), like `corrupt s2 nextIndex 1`"

func (a Corrupt) check(run limits) *Error {
	nextIndexZero := a.Index == 0 && !a.Match
	if nextIndexZero || a.Index > maxIndex {
		return errorAt(fmt.Sprint(a.Index), corruptUsage)
	}
	return checkEndpoint(Endpoint{Server: a.Follower}, run)
}

func (a Corrupt) endpoints() []Endpoint { return []Endpoint{{Server: a.Follower}} }

// readCorrupt reads "s2 nextIndex 1" or "s2 matchIndex 1".
func readCorrupt(args arguments) action {
	id := readFaultyServer(args, corruptUsage)
	field := args.next()
	match := field.Lower() == "matchindex"
	if !match && field.Lower() != "nextindex" {
		args.fail(field, corruptUsage)
	}
	return Corrupt{id, match, raft.Index(args.numberUpTo(maxIndex, corruptUsage))}
}

// readFaultyServer reads one server name. want is the error message if it finds a client instead.
func readFaultyServer(args arguments, want string) raft.ID {
	t := args.next()
	e := args.endpoint(t, "a server")
	if e.Client != 0 {
		args.fail(t, want)
	}
	return e.Server
}
