package check

import "raftarium/raft"

// At a crash, the judge forgets the memory of a server. At a start, it reads the server's disk, checks it like newly
// saved entries, and makes both of its logs for that server equal to it. These logs have a hash for each entry:
// requested is the log that the server has asked to save, and durable is the log that its disk has.

// Started records the start or restart of a server, and the contents of its disk. The
// state in its memory is gone.
func (j *Judge) Started(id raft.ID, state raft.HardState, log []raft.Entry) {
	j.StartedFrom(id, state, nil, log)
}

// StartedFrom implements Started for a disk with a snapshot and the log after it.
func (j *Judge) StartedFrom(id raft.ID, state raft.HardState, snapshot *raft.Snapshot, log []raft.Entry) {
	s := j.server(id)
	if s == nil {
		return
	}
	j.beginStart(id, s)
	base := 0
	if snapshot != nil {
		base = int(snapshot.Index)
		j.record.compactConfigs(s, snapshot, nil)
	}
	j.restore(id, s, state, base, nil, log)
}

// beginStart records that a server is up, and has nothing in its memory yet.
func (j *Judge) beginStart(id raft.ID, s *server) {
	j.forgetMemory(id, s)
	s.up = true
	s.configs = append(s.configs[:0], j.record.initialConfig())
}

// Crashed records the crash of a server. Its Saves in progress count as lost, unless the
// next Started shows otherwise.
func (j *Judge) Crashed(id raft.ID) {
	if s := j.server(id); s != nil {
		j.forgetMemory(id, s)
	}
}

// forgetMemory clears all that the parts know about a server's memory.
func (j *Judge) forgetMemory(id raft.ID, s *server) {
	s.clearVolatile()
	j.service.forgetPerformed(id)
	j.progress.ResetServer(id)
}

// restore records and checks the log that a server finds on its disk at a start. The log begins after
// index base, and consists of shared and then rest. There are two cases:
//
//	StartedFrom     base is the index of the snapshot, or 0; shared is empty, and each entry is checked
//	StartedShared   base is 0; a committed prefix of shared is skipped if both logs have it already
//
// restore returns the last index up to which the log matches the committed one.
func (j *Judge) restore(id raft.ID, s *server, state raft.HardState, base int, shared, rest []raft.Entry) (known int) {
	oldTerm := s.state.Term
	oldCommitted := j.record.committedOnDisk(s)

	s.state = state
	s.term = state.Term
	known = j.rereadLog(id, s, clampIndex(raft.Index(base)), shared, rest)

	j.checkDiskKeepsCommitted(id, s, oldTerm, oldCommitted)
	j.progress.Started(id, s.term, j.record.requestedLog(s))
	return known
}

// rereadLog is the part of restore that makes both logs equal to the disk. They first keep their old entries
// after base. The scan replaces those that differ, and truncate drops the excess.
func (j *Judge) rereadLog(id raft.ID, s *server, base int, shared, rest []raft.Entry) (known int) {
	s.requested.restartAt(base)
	s.durable.restartAt(base)

	skipped := j.knownOnDisk(s, shared)
	j.recordKnownConfigs(s, shared[:skipped])
	trusted := base + skipped // the entries up to this index are committed, and need no check

	scan := diskScan{last: trusted, chain: j.record.chain(&s.durable, trusted), committed: trusted}
	scan = j.restoreEntries(id, s, scan, shared[skipped:])
	scan = j.restoreEntries(id, s, scan, rest)
	s.requested.truncate(scan.last)
	s.durable.truncate(scan.last)
	return scan.committed
}

// diskScan says how far the judge has read the log of a starting server.
type diskScan struct {
	last      int    // index of the last entry that it has read
	chain     uint64 // the chain hash there
	committed int    // the log equals the committed one up to this index, which is at most last
}

// restoreEntries checks and records the next entries of a disk, and returns the scan after them.
func (j *Judge) restoreEntries(id raft.ID, s *server, scan diskScan, entries []raft.Entry) diskScan {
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
	return scan
}

// replaceChain sets the chain hash of a log at index at. If it differs, the later entries are dropped.
func (rec *record) replaceChain(m *hashedLog, at int, chain uint64) {
	if at <= m.len() && rec.chain(m, at) == chain {
		return // a write would copy a chunk that clones share
	}
	m.truncate(at - 1)
	tableAdd(&m.tail, chain)
}
