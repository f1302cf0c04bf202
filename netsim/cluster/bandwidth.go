package cluster

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/liveness"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Links between servers with a limited bandwidth. The size of a message is that of its encoding.

// batchLimitOf returns the limit of one append, or 0 for the default. On a slow link it is the amount
// that takes half a heartbeat interval, so that appends do not starve heartbeats.
func batchLimitOf(cfg *script.Config) int {
	batch := raft.DefaultLimits.Batch
	needed := cfg.Bandwidth.Time(batch)
	allowed := cfg.Timing.Heartbeat / 2
	if needed <= allowed {
		return 0
	}
	return max(int(time.Duration(batch)*allowed/needed), 1)
}

// sendLimited puts a message into the queue of its link.
func (w *World) sendLimited(s *server, to raft.ID, m raft.Message, cause netsim.EventID) {
	digest := w.digests.toSend(m)
	oldMaxLatency := w.sim.MaxLatency()
	size := len(w.digests.encode(m))
	w.sim.SendSized(s.node, serverNode(to), m, digest, size, cause)
	if w.sim.MaxLatency() != oldMaxLatency { // the largest message counts for the timing requirement
		w.progress.update(&w.system)
	}
}

// receiveLimited delivers the message in w.evDeliver. No Raft is faster than its links. So if a
// message has waited in a queue and brings new entries or a new part of a snapshot, the bounds of
// progress start again. So they do while the queue is long. Copies of old data earn no time.
func (w *World) receiveLimited(s *server) {
	oldSave := s.lastSave
	oldSnapshotBytes := s.status.Have
	waited := w.sim.Now().Sub(w.currentEvent.Sent) > w.sim.MaxLatency()
	w.driveRaft(s, &w.evDeliver)

	tookData := s.lastSave != oldSave || s.status.Have > oldSnapshotBytes
	newDataWaited := waited && carriesData(w.evDeliver.Msg) && tookData
	if newDataWaited || w.progress.monitor.Congested(w.sim, w.cfg.Timing, serverNode(w.evDeliver.From), s.node) {
		w.progress.disturb(&w.system, liveness.Congestion)
	}
}

// carriesData reports whether a message has entries or a part of a snapshot.
func carriesData(m raft.Message) bool {
	if a, ok := m.(*raft.AppendEntries); ok {
		return len(a.Entries) > 0
	}
	return m.Kind() == raft.KindInstallSnapshot
}
