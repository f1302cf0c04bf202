// Package mark defines the values that have a special meaning in the events of a run: kinds of events,
// numbers of nodes, keys of timers and sentinels in replies.
//
// Package cluster puts these values into its events, and package narration must recognize them to describe
// an event. They have a package of their own because narration cannot import cluster, which imports it.
// Package cluster exports most of the constants under the same names.
package mark

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The kinds of events that the world adds to those of netsim. Their numbers leave room for further kinds
// of netsim. They are part of each run's digest, so they must not change.
const (
	KindAction netsim.Kind = 32 + iota // an action, such as "crash s1"; the payload is the script.Action
	KindStart                          // the first event of a run
)

// The nodes of the network are numbered in this order: all possible servers, all possible clients, and
// the operator. For example, S3 is node 3, and C2 is node script.MaxServers+2.

// Operator is the node of the simulated person who asks for changes of membership. It sends no messages,
// and exists only to own the timer for retries.
const Operator = netsim.NodeID(script.MaxServers + script.MaxClients + 1)

// Endpoint returns the server or the client at a node. The result for Operator is no valid client.
func Endpoint(n netsim.NodeID) script.Endpoint {
	if n <= script.MaxServers {
		return script.Endpoint{Server: raft.ID(n)}
	}
	return script.Endpoint{Client: kv.ClientID(n - script.MaxServers)}
}

// Pause marks the expiry of a client's backoff timer, which ends the pause between two tries. It is the
// payload of that event's netsim.Record. A client's timer without this payload is the timeout of a request.
type Pause struct{}

// A recording has no Raft that sets timers. Instead, the machine that plays a server sets a timer for its
// next recorded step, and the key of that timer tells the cause of the step. These keys follow
// raft.TimerLeaseB, the last key of package raft.
const (
	// TimerPlayback means that the recording does not say which timer or call caused the step. Its value
	// is also the number of keys in package raft.
	TimerPlayback = raft.TimerLeaseB + 1
	// TimerSynced means that the disk of a real server completed a write.
	TimerSynced = TimerPlayback + 1
	// TimerRecorded is the base of a range of keys, with one for each key of package raft. For example,
	// TimerRecorded+raft.TimerHeartbeat means that the heartbeat timer of a real server expired. So this
	// constant must remain the highest.
	TimerRecorded = TimerPlayback + 2
)

// TimerClientPlayback is the key of the timer for a recorded client's next step. The timers of all other
// clients have the keys 0 to script.MaxWindow at most.
const TimerClientPlayback = script.MaxWindow + 1

// Recorded is a sentinel for the Round of a raft.AppendEntriesReply and the Offset of a
// raft.InstallSnapshotReply. It marks a reply from a recording that lacks the details, so the zeros in the
// other fields mean nothing. Without it, a refusal with no ConflictTerm would read as "the entry is missing".
const Recorded = 1<<64 - 1

// Uninterpreted is a sentinel for the Status of a kv.Reply. It marks a recorded reply whose meaning is
// unknown. The Value of such a reply has its fields as a text.
const Uninterpreted kv.Status = 0xff
