package facts

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// The signs before a server's name in a configuration entry's label, as in "+S6".
const (
	NewLearnerSign = "+"
	NewVoterSign   = "↑"
	RemovalSign    = "−"
)

// ChangeSign returns the sign and the server for the label of a configuration entry that adds, promotes or removes one
// server. The sign is "" for any other entry, including a demotion.
func ChangeSign(v *cluster.View, e *raft.Entry) (sign string, id raft.ID) {
	id, before, after := v.ChangeOf(e)
	switch {
	case id == raft.None:
	case after == cluster.Voter:
		return NewVoterSign, id
	case after == cluster.Outside:
		return RemovalSign, id
	case before == cluster.Outside:
		return NewLearnerSign, id
	}
	return "", raft.None
}
