package cluster

import (
	"fmt"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// GivenClient is the client of the commands in given logs. It takes no part in the run.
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

// writeGiven fills the disks before the servers start.
func (w *World) writeGiven() {
	g := w.cfg.Given
	if g.IsZero() {
		return
	}
	w.judge.Given(GivenClient, givenEntries(g.CommittedLog()))
	for i := range w.servers {
		s := &w.servers[i]
		state := raft.HardState{Term: g.Term(s.id), Vote: g.Vote(s.id, len(w.servers))}
		w.store(s, &raft.Save{State: state, From: 1, Entries: givenEntries(g.Log(s.id))})
	}
}

// endStickiness lets a server with a given disk vote at once. After a real restart it must wait,
// because a leader may hold a lease. Here no leader runs.
func (w *World) endStickiness(s *server) {
	_, _, running := w.sim.TimerLeft(s.node, int(raft.TimerStickiness))
	if running && !w.cfg.Given.IsZero() {
		w.sim.CancelTimer(s.node, int(raft.TimerStickiness))
		w.runRaft(s, &raft.TimerFired{Key: raft.TimerStickiness})
	}
}
