package promise

import (
	"slices"

	"raftarium/raft"
)

// spare answers questions about the code's design by running further servers. Their events are no part of a
// combination, and their panics are left for the combinations to find.
type spare struct {
	runner runner
}

// grants reports whether S1 grants the vote that r asks for after restarting from disk. Some designs ignore all
// candidates until a timer has fired, so it asks again after each timer.
func (sp *spare) grants(disk storage, r request) bool {
	isGrant := func(e envelope) bool {
		reply, ok := e.msg.(*raft.RequestVoteReply)
		return ok && reply.Granted
	}
	granted, _ := sp.runner.execute(func() bool {
		n := newNetwork(&sp.runner, clusterSize, allServers())
		n.server(self).disk = disk
		n.restart(self)
		n.step(self, r.event())
		n.tick(self)
		n.step(self, r.event())
		n.fire(self, raft.TimerElection)
		n.step(self, r.event())
		return slices.ContainsFunc(n.sent, isGrant)
	}, attempt{})
	return granted
}
