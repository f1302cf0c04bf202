package cluster

import (
	"fmt"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// GivenClient is the client ID used for the commands in a scenario's given (initial) logs. It takes no part in the run.
const GivenClient kv.ClientID = script.MaxClients + 1

// givenEntries returns the entries of a given log. Each appends its term to the key x, so that a
// Get shows which of them have survived.
func givenEntries(terms []raft.Term) []raft.Entry {
	entries := make([]raft.Entry, len(terms))
	for i, term := range terms {
		c := kv.Command{Client: GivenClient, Seq: uint64(i + 1), Op: kv.Op{Kind: kv.Append, Key: "x", Value: fmt.Sprintf("%d ", term)}}
		entries[i] = raft.Entry{Term: term, Index: raft.Index(i + 1), Data: c.AppendTo(nil)}
	}
	return entries
}
