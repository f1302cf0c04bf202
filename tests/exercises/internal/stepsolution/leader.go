package stepsolution

import (
	"slices"

	"raftarium/raft"
)

func (n *node) beginTerm() {
	for _, id := range n.others() {
		n.next[id] = n.lastIndex() + 1
	}
	clear(n.match)
	n.writing = nil
	n.ownMatch = 0
	if n.at.has(appendNoOp) {
		n.appendOwn(raft.EntryNoOp, nil)
	}
}

func (n *node) propose(proposals []raft.Proposal, out *raft.Effects) {
	if !n.at.has(acceptCommands) {
		return
	}
	for _, p := range proposals {
		if n.role != raft.Leader {
			out.Answers = append(out.Answers, raft.Answer{Handle: p.Handle, Outcome: raft.NotLeader, Leader: n.leader})
			continue
		}
		index := n.appendOwn(raft.EntryCommand, p.Data)
		out.Answers = append(out.Answers, raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: index, Term: n.term})
		if n.at.has(reportLostCommands) {
			n.proposed = append(n.proposed, pendingRequest{p.Handle, index})
		}
	}
	if n.role == raft.Leader && n.at.has(sendEntries) {
		n.sendToAll(out)
	}
}

func (n *node) loseProposals(out *raft.Effects) {
	for _, p := range n.proposed {
		out.Answers = append(out.Answers, raft.Answer{Handle: p.handle, Outcome: raft.Lost})
	}
	n.proposed = nil
}

func (n *node) sendToAll(out *raft.Effects) {
	for _, id := range n.others() {
		n.sendTo(id, out)
	}
}

func (n *node) sendTo(id raft.ID, out *raft.Effects) {
	next := n.next[id]
	if n.at.has(sendSnapshots) && next <= n.snapshot.Index {
		n.sendSnapshot(id, out)
		return
	}

	m := &raft.AppendEntries{Term: n.term}
	if n.at.has(sendEntries) {
		m.PrevIndex = next - 1
		m.PrevTerm = n.termAt(next - 1)
		m.Entries = n.entriesFrom(next)
		m.Commit = n.commit
	}
	if n.at.has(numberRounds) {
		m.Round = n.round
	}
	out.Send(id, 0, m)
}

func (n *node) appendEntriesReply(from raft.ID, m *raft.AppendEntriesReply, out *raft.Effects) {
	if !n.at.has(countCopies) || n.role != raft.Leader {
		return
	}
	if n.at.has(ignoreOldReplies) && m.Term != n.term {
		return
	}
	if !slices.Contains(n.others(), from) { // a removed server
		return
	}
	n.recordConfirmation(from, m)

	if m.Success {
		n.match[from] = max(n.match[from], m.Index)
		n.next[from] = max(n.next[from], m.Index+1)
		return
	}
	if !n.at.has(checkConsistency) {
		return
	}
	isLate := m.Index != n.next[from]-1
	if n.at.has(ignoreLateRefusals) && isLate {
		return
	}
	n.next[from] = n.nextAfterRefusal(m, n.next[from])
	if n.at.has(ignoreLateRefusals) {
		n.next[from] = max(n.next[from], n.match[from]+1)
	}
	n.sendTo(from, out)
}

// nextAfterRefusal returns a follower's new nextIndex after it refuses the entries starting at next.
func (n *node) nextAfterRefusal(m *raft.AppendEntriesReply, next raft.Index) raft.Index {
	if !n.at.has(jumpBack) {
		return next - 1
	}
	if n.at.has(keepMatchingTerm) && m.ConflictTerm != 0 {
		for i := m.Index; i > n.snapshot.Index; i-- {
			if n.termAt(i) == m.ConflictTerm {
				return i + 1
			}
		}
	}
	return m.ConflictIndex
}

func (n *node) advanceCommit() {
	if !n.at.has(commitAndApply) || n.role != raft.Leader {
		return
	}
	for i := n.lastIndex(); i > n.commit; i-- {
		if n.at.has(commitOnlyOwnTerm) && n.termAt(i) != n.term {
			return
		}
		// Wrong on purpose before commitOnlyOwnTerm: this also commits entries of earlier terms (Figure 8).
		if n.isMajority(func(id raft.ID) bool { return n.matchOf(id) >= i }) {
			n.commit = i
		}
	}
}

// matchOf returns the last index that a server is known to have.
func (n *node) matchOf(id raft.ID) raft.Index {
	switch {
	case id != n.id:
		return n.match[id]
	case n.at.has(countOwnCopyWhenDurable):
		return n.ownMatch
	}
	// Wrong on purpose before countOwnCopyWhenDurable: the leader counts entries that a crash would lose.
	return n.lastIndex()
}

func (n *node) apply(out *raft.Effects) {
	if n.commit <= n.applied {
		return
	}
	entries := n.entriesFrom(n.applied + 1)[:n.commit-n.applied]
	out.Applies = append(out.Applies, raft.Apply{Entries: slices.Clip(entries)})
	n.applied = n.commit
	n.proposed = slices.DeleteFunc(n.proposed, func(p pendingRequest) bool { return p.index <= n.applied })
}
