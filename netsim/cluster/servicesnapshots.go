package cluster

import (
	"raftarium/kv"
	"raftarium/raft"
)

// Snapshots pass between a service and its node in both directions. The service makes one so that the node can compact
// its log, and the node hands one over at a start or after a transfer. The judge checks both.

// queueCompactions reports a service's snapshots to the judge and queues them for its node.
func (w *World) queueCompactions(s *server, ev kv.ServerEvent, out *kv.ServerEffects) {
	for i := range out.Compacts {
		c := &out.Compacts[i]
		if appliesIndex(ev, c.Index) { // a service may compact in the middle of a batch
			w.judge.CompactedEarlier(s.id, c.Index, c.State)
		} else {
			w.judge.Compacted(s.id, c.Index, c.State)
		}
	}
	w.compacts = append(w.compacts, out.Compacts...)
}

// appliesIndex reports whether an event passes the entry at an index to the service.
func appliesIndex(ev kv.ServerEvent, index raft.Index) bool {
	applied, ok := ev.(*kv.Applied)
	if !ok || len(applied.Entries) == 0 {
		return false
	}
	return applied.Entries[0].Index <= index && index <= applied.Entries[len(applied.Entries)-1].Index
}

// installSnapshot passes a snapshot to the service, at a start or after a transfer from the leader.
func (w *World) installSnapshot(s *server, snapshot *raft.Snapshot) {
	if !s.up {
		return
	}
	w.judge.Installed(s.id, snapshot)
	w.obs.installing(s, snapshot)
	w.stepService(s, &kv.Restored{Index: snapshot.Index, State: snapshot.Data})
	if !s.up {
		return
	}
	s.kv.Inspect(&w.restored)
	w.judge.Restored(s.id, &w.restored)
}

// chunkLimitOf returns the chunk size for snapshots of a log that is compacted at limit bytes. It is
// small, so that faults can hit single chunks. 0 selects the node's default.
func chunkLimitOf(limit int) int {
	if limit == 0 {
		return 0
	}
	return min(max(limit/4, 64), raft.DefaultLimits.Chunk)
}
