package promise

import (
	"slices"

	"raftarium/raft"
)

// spare answers questions about the code's design by running further servers. Their events are no part of a
// combination, and their panics are left for the combinations to find.
type spare struct {
	runner    runner
	snapshots map[log][]byte // caches snapshotData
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
		n.step(self, r.event(nil))
		n.tick(self)
		n.step(self, r.event(nil))
		n.fire(self, raft.TimerElection)
		n.step(self, r.event(nil))
		return slices.ContainsFunc(n.sent, isGrant)
	}, attempt{})
	return granted
}

// snapshotData returns the Data of an InstallSnapshot that covers l.
func (sp *spare) snapshotData(l log) []byte {
	data, ok := sp.snapshots[l]
	if !ok {
		s := raft.Snapshot{Index: l.last(), Term: l.lastTerm(), Config: raft.Config{Voters: allServers()}, Data: l.state()}
		data = NewFormat(sp.runner.code, sp.runner.hooks).Sent(s)
		sp.snapshots[l] = data
	}
	return slices.Clone(data)
}
