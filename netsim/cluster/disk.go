package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// disk is the durable state of a server.
type disk struct {
	state    raft.HardState
	snapshot *raft.Snapshot // nil if there is none
	log      diskLog        // entries after the snapshot
	extra    []byte         // see raft.Save; immutable
}

// base returns the last index of the snapshot, or 0.
func (d *disk) base() raft.Index {
	if d.snapshot == nil {
		return 0
	}
	return d.snapshot.Index
}

// last returns the index of the last entry, or base if the log is empty.
func (d *disk) last() raft.Index { return d.base() + raft.Index(d.log.len()) }

// entry is the entry at an index, nil if there is none.
func (d *disk) entry(i raft.Index) *raft.Entry {
	if i <= d.base() || i > d.last() {
		return nil
	}
	return d.log.at(int(i - d.base() - 1))
}

// store carries out a validated save. The pool provides the memory for the entries.
func (d *disk) store(pool *chunkPool, sv *raft.Save) {
	d.state = sv.State
	d.extra = sv.Extra
	if snap := sv.Snapshot; snap != nil {
		// The entries after the snapshot stay, if the log has any.
		rest := diskLog{base: snap.Index}
		if base := d.base(); snap.Index >= base && snap.Index < d.last() {
			rest = d.log.from(int(snap.Index - base))
		}
		d.snapshot = snap
		d.log = rest
		pool.dropUpTo(snap.Index)
	}

	if sv.From == 0 { // the save does not change the log
		return
	}
	d.log.truncate(int(sv.From - d.base() - 1))
	d.log.append(pool, sv.Entries)
}

// store carries out a save and adds it to the digest. It omits the entries' data, which the
// digests of messages cover.
func (w *World) store(s *server, sv *raft.Save) {
	h := netsim.Fold(w.digest, uint64(sv.State.Term)<<8^uint64(sv.State.Vote))
	if n := len(sv.Entries); n > 0 {
		h = netsim.Fold(h, uint64(sv.Entries[n-1].Term)<<16^uint64(n))
	}
	if sv.Snapshot != nil {
		h = netsim.Fold(netsim.Fold(h, uint64(sv.Snapshot.Index)), netsim.Digest(sv.Snapshot.Data))
	}
	w.digest = netsim.Fold(h, uint64(sv.From)<<8^uint64(s.id))

	w.obs.storing(s, sv)
	s.disk.store(w.chunkPool, sv)
}

// chunkLimitOf returns the chunk size for snapshots of a log that is compacted at limit bytes. It is
// small, so that faults can hit single chunks. 0 selects the node's default.
func chunkLimitOf(limit int) int {
	if limit == 0 {
		return 0
	}
	return min(max(limit/4, 64), raft.DefaultLimits.Chunk)
}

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
