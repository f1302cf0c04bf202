package cluster

import "raftarium/raft"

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

// position converts a log index beyond the snapshot to an offset in d.log. With a snapshot at index 5, index 6 is at
// offset 0.
func (d *disk) position(i raft.Index) int { return int(i - d.base() - 1) }

// entry returns the entry at index i, or nil.
func (d *disk) entry(i raft.Index) *raft.Entry {
	if i <= d.base() || i > d.last() {
		return nil
	}
	return d.log.at(d.position(i))
}

// has reports whether the log holds the given entry or the snapshot covers its index.
func (d *disk) has(i raft.Index, term raft.Term) bool {
	if i <= d.base() {
		return true
	}
	e := d.entry(i)
	return e != nil && e.Term == term
}

// store carries out a validated save. The pool provides the memory for the entries.
func (d *disk) store(pool *chunkPool, sv *raft.Save) {
	d.state = sv.State
	d.extra = sv.Extra
	if sv.Snapshot != nil {
		d.storeSnapshot(sv.Snapshot)
		pool.dropUpTo(sv.Snapshot.Index)
	}
	if changesLog := sv.From != 0; changesLog {
		d.log.truncate(d.position(sv.From))
		d.log.append(pool, sv.Entries)
	}
}

// storeSnapshot replaces the snapshot. Later entries are kept, unless the new snapshot is older than the previous one.
func (d *disk) storeSnapshot(snapshot *raft.Snapshot) {
	if d.base() <= snapshot.Index && snapshot.Index < d.last() {
		d.log = d.log.from(d.position(snapshot.Index + 1))
	} else {
		d.log = diskLog{base: snapshot.Index}
	}
	d.snapshot = snapshot
}
