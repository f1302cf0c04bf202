// Package mark has the special values in the events of a run. The world writes them, and the
// narration reads them. Package cluster describes those that it exports.
package mark

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Kinds of events beside those of netsim.
const (
	KindAction netsim.Kind = 32 + iota
	KindStart
)

// Operator is the node that owns the retry timer of membership changes. It has no links.
const Operator = netsim.NodeID(script.MaxServers + script.MaxClients + 1)

// Endpoint returns the server or the client of a node. Servers have the numbers of their IDs, and
// clients follow.
func Endpoint(n netsim.NodeID) script.Endpoint {
	if n <= script.MaxServers {
		return script.Endpoint{Server: raft.ID(n)}
	}
	return script.Endpoint{Client: kv.ClientID(n - script.MaxServers)}
}

// Pause is the payload in the record of a client's timer that waited for no reply.
type Pause struct{}

// The timers of recordings.
const (
	TimerPlayback = raft.TimerLeaseB + 1
	TimerSynced   = TimerPlayback + 1
	TimerRecorded = TimerPlayback + 2
	// TimerClientPlayback is the timer of a recorded client's next step. No other client has this key.
	TimerClientPlayback = script.MaxWindow + 1
)

// The marks of recorded replies.
const (
	Recorded                = 1<<64 - 1
	Uninterpreted kv.Status = 0xff
)
