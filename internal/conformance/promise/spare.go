package promise

import (
	"bytes"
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

// snapshotData returns the Data of an InstallSnapshot that covers l. That is usually the service's state, but a design
// may add a checksum, for example. If the code can't transfer a snapshot intact, the result is the plain state.
func (sp *spare) snapshotData(l log) []byte {
	data, ok := sp.snapshots[l]
	if !ok {
		data = l.state()
		sp.runner.execute(func() bool {
			if own := sp.transfer(l); own != nil {
				data = own
			}
			return true
		}, attempt{})
		sp.snapshots[l] = data
	}
	return slices.Clone(data)
}

// transfer makes S1 compact l and send the snapshot to S2. It returns the message's Data, or nil unless a single chunk
// gave S2 the right state.
func (sp *spare) transfer(l log) (data []byte) {
	n := newNetwork(&sp.runner, clusterSize, allServers())
	entries := request{kind: raft.KindAppendEntries, from: rival, term: l.lastTerm(), log: l, commit: l.last()}
	n.step(self, entries.event(nil))
	n.tick(self)
	if n.applied(self) != l.last() {
		return nil
	}
	n.step(self, &raft.Compact{Index: l.last(), State: l.state()})
	n.restart(self) // some designs keep compacted entries in memory, and would send those instead
	n.elect(self, n.ids()...)

	for i := 0; i < maxRounds && data == nil; i++ {
		n.exchange(func(e envelope) bool {
			if m, ok := e.msg.(*raft.InstallSnapshot); ok && e.to == partner && m.Offset == 0 && m.Size <= uint64(len(m.Data)) {
				data = m.Data
			}
			return true
		})
	}
	hasState := func(a raft.Apply) bool { return a.Snapshot != nil && bytes.Equal(a.Snapshot.Data, l.state()) }
	if !slices.ContainsFunc(n.server(partner).applies, hasState) {
		return nil
	}
	return data
}
