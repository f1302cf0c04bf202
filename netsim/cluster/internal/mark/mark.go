// Package mark defines the special values in a run's events: event kinds, node numbers, timer keys and sentinels in
// replies.
//
// Package cluster produces these values, and package narration must recognise them to describe an event. They live here
// to avoid an import cycle between the two. Package cluster re-exports most of the constants under the same names.
package mark

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The event kinds that the world adds to netsim's, numbered so that netsim can add more. They're part of every run's
// digest, so they must not change.
const (
	KindAction netsim.Kind = 32 + iota // an action, such as "crash s1"; the payload is the script.Action
	KindStart                          // the first event of a run
)

// Network nodes are numbered in this order: all possible servers, all possible clients, and the operator. For example,
// S3 is node 3, and C2 is node script.MaxServers+2.

// Operator is the node of the simulated person who requests membership changes. It sends no messages, and exists only
// to own a retry timer.
const Operator = netsim.NodeID(script.MaxServers + script.MaxClients + 1)

// Pause is the netsim.Record payload that marks a client's expired timer as a backoff between attempts. Any other
// client timer is a request timeout.
type Pause struct{}

// During playback, no Raft is running to set timers. Instead, each server's playback machine sets a timer for its next
// recorded step, with a key that identifies the step's cause. These keys come after raft.TimerLeaseB, the last key in
// package raft.
const (
	// TimerPlayback means that the recording does not say which timer or call caused the step. Its value
	// is also the number of keys in package raft.
	TimerPlayback = raft.TimerLeaseB + 1
	// TimerSynced means that a real server's disk completed a write.
	TimerSynced = TimerPlayback + 1
	// TimerRecorded is the base of a range that mirrors package raft's keys, so it must stay the highest constant. For
	// example, TimerRecorded+raft.TimerHeartbeat means that a real server's heartbeat timer expired.
	TimerRecorded = TimerPlayback + 2
)

// TimerClientPlayback is the timer key for a recorded client's next step. Ordinary clients use keys from 0 to
// script.MaxWindow.
const TimerClientPlayback = script.MaxWindow + 1

// Recorded is a sentinel for raft.AppendEntriesReply.Round and raft.InstallSnapshotReply.Offset. It marks a recorded
// reply whose details are unknown, so zeros in its other fields are meaningless. Without it, a rejection with no
// ConflictTerm would read as "the entry is missing".
const Recorded = 1<<64 - 1

// Uninterpreted is a sentinel for kv.Reply.Status. It marks a recorded reply whose meaning is unknown, and whose Value
// holds its fields as text.
const Uninterpreted kv.Status = 0xff
