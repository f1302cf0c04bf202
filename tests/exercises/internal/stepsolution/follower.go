package stepsolution

import "raftarium/raft"

func (n *node) appendEntries(from raft.ID, m *raft.AppendEntries, out *raft.Effects) {
	if !n.at.has(announceVictory) || !n.followLeader(from, m.Term, out) {
		return
	}
	reply := &raft.AppendEntriesReply{Term: n.term}
	if n.at.has(numberRounds) {
		reply.Round = m.Round
	}

	if n.at.has(checkConsistency) && !n.hasPrevious(m) {
		reply.Index = m.PrevIndex
		n.describeConflict(reply)
		out.Send(from, 0, reply)
		return
	}

	reply.Success = true
	if n.at.has(storeEntries) {
		n.store(m.Entries)
		reply.Index = m.PrevIndex + raft.Index(len(m.Entries))
	}
	switch {
	case n.at.has(commitOnlyConfirmed):
		n.commit = max(n.commit, min(m.Commit, reply.Index))
	case n.at.has(countCopies):
		// Wrong on purpose before commitOnlyConfirmed: the end of the log may differ from the leader's.
		n.commit = max(n.commit, min(m.Commit, n.lastIndex()))
	}
	out.Send(from, 0, reply)
}

// hasPrevious is the consistency check.
func (n *node) hasPrevious(m *raft.AppendEntries) bool {
	if n.at.has(skipCompactedEntries) && m.PrevIndex < n.snapshot.Index {
		return true
	}
	return m.PrevIndex <= n.lastIndex() && n.termAt(m.PrevIndex) == m.PrevTerm
}

func (n *node) store(entries []raft.Entry) {
	for _, e := range entries {
		if n.at.has(skipCompactedEntries) && e.Index <= n.snapshot.Index {
			continue
		}
		if n.at.has(removeConflicts) && e.Index <= n.lastIndex() && n.termAt(e.Index) != e.Term {
			n.truncateFrom(e.Index)
		}
		if e.Index == n.lastIndex()+1 {
			n.appendEntry(e)
		}
	}
}

// describeConflict adds the fast backup hints to a refusal.
func (n *node) describeConflict(refusal *raft.AppendEntriesReply) {
	isShort := refusal.Index > n.lastIndex()
	switch {
	case isShort && n.at.has(reportLogEnd):
		refusal.ConflictIndex = n.lastIndex() + 1
	case !isShort && n.at.has(reportConflictTerm):
		first := refusal.Index
		refusal.ConflictTerm = n.termAt(first)
		for first > n.snapshot.Index+1 && n.termAt(first-1) == refusal.ConflictTerm {
			first--
		}
		refusal.ConflictIndex = first
	}
}
