package check

import "raftarium/raft"

// At a crash, the judge forgets the memory of a server. At a start, it reads the server's disk, checks it like newly
// saved entries, and makes both of its logs for that server equal to it. These logs have a hash for each entry:
// requested is the log that the server has asked to save, and durable is the log that its disk has.

// Crashed records the crash of a server. Its Saves in progress count as lost, unless the
// next Started shows otherwise.
func (j *Judge) Crashed(id raft.ID) {
	if s := j.server(id); s != nil {
		j.forgetMemory(id, s)
	}
}

// forgetMemory clears all that the parts know about a server's memory.
func (j *Judge) forgetMemory(id raft.ID, s *server) {
	s.process.reset()
	j.service.forgetPerformed(id)
	j.progress.ResetServer(id)
}

// Started records the start or restart of a server, and the contents of its disk. The
// state in its memory is gone.
func (j *Judge) Started(id raft.ID, state raft.HardState, log []raft.Entry) {
	j.StartedFrom(id, state, nil, log)
}

// StartedFrom implements Started for a disk with a snapshot and the log after it.
func (j *Judge) StartedFrom(id raft.ID, state raft.HardState, snapshot *raft.Snapshot, log []raft.Entry) {
	if s := j.server(id); s != nil {
		scan := j.beginStart(id, s, snapshot)
		j.readDisk(id, s, &scan, log)
		j.finishStart(id, s, &scan, state)
	}
}

// diskScan says how far the judge has read the disk of a starting server. Both logs equal the disk up to last. After
// that index, they may still have entries from before the crash.
//
// Example: S2 has asked to save 9 entries, and crashes with 7 on its disk. The scan ends with last = 7, and
// finishStart drops the entries 8 and 9 from the requested log.
type diskScan struct {
	last      int    // index of the last entry that it has read, or of the snapshot
	chain     uint64 // the hash of the log up to there
	committed int    // the log equals the committed one up to this index, which is at most last

	committedBefore int // number of committed entries on the disk before this start
}

// skipCommitted continues a scan after an index up to which both logs equal the committed log.
func (scan *diskScan) skipCommitted(rec *record, index int) {
	scan.last = index
	scan.chain = rec.committedChain(index)
	scan.committed = index
}

// beginStart records that a server is up, and returns a scan that has read its snapshot, which may be nil.
func (j *Judge) beginStart(id raft.ID, s *server, snapshot *raft.Snapshot) diskScan {
	scan := diskScan{committedBefore: j.record.committedOnDisk(s)}
	j.forgetMemory(id, s)
	s.up = true
	s.configs = append(s.configs[:0], j.record.initialConfig())

	snapshotIndex := 0
	if snapshot != nil {
		snapshotIndex = clampIndex(snapshot.Index)
		j.record.compactConfigs(s, snapshot)
	}
	s.requested.compact(snapshotIndex)
	s.durable.compact(snapshotIndex)
	scan.skipCommitted(&j.record, snapshotIndex)
	return scan
}

// readDisk checks the next entries of a disk, and puts them into both logs.
func (j *Judge) readDisk(id raft.ID, s *server, scan *diskScan, entries []raft.Entry) {
	for k := range entries {
		e := &entries[k]
		scan.last++
		scan.chain = extendChain(scan.chain, hashEntry(e, hashBytes(e.Data)))
		if scan.committed == scan.last-1 && scan.chain == j.record.committedChain(scan.last) {
			scan.committed = scan.last
		}

		if e.Index != raft.Index(scan.last) {
			j.findings.fail(Contract, id, "the disk of %v holds an entry that says index %d at index %d", id, e.Index, scan.last)
		}
		j.checkLogMatching(id, scan.last, e.Term, scan.chain)

		if e.Kind == raft.EntryConfig {
			j.record.recordConfig(s, e)
		}
		j.record.replaceChain(&s.requested, scan.last, scan.chain)
		j.record.replaceChain(&s.durable, scan.last, scan.chain)
	}
}

// finishStart ends both logs where the disk ends, and checks that the disk has lost no committed entry.
func (j *Judge) finishStart(id raft.ID, s *server, scan *diskScan, state raft.HardState) {
	s.requested.truncate(scan.last)
	s.durable.truncate(scan.last)
	j.checkDiskKeepsCommitted(id, s, s.state.Term, scan.committedBefore)

	s.state = state
	s.term = state.Term
	j.progress.Started(id, s.term, j.record.requestedLog(s))
}
