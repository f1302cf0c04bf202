package stepsolution

import "raftarium/raft"

// pendingRead is waiting for a majority to confirm its round.
type pendingRead struct {
	handle raft.Handle
	round  uint64
}

func (n *node) read(handle raft.Handle, out *raft.Effects) {
	switch {
	case !n.at.has(acceptReads):
	case n.role != raft.Leader:
		out.Answers = append(out.Answers, raft.Answer{Handle: handle, Outcome: raft.NotLeader, Leader: n.leader})
	case !n.at.has(confirmReads):
		// Wrong on purpose before confirmReads: another server may lead by now.
		out.Answers = append(out.Answers, raft.Answer{Handle: handle, Outcome: raft.Done, Index: n.commit})
	default:
		n.round++
		n.reads = append(n.reads, pendingRead{handle, n.round})
		n.sendToAll(out)
	}
}

func (n *node) recordConfirmation(from raft.ID, m *raft.AppendEntriesReply) {
	if n.at.has(numberRounds) {
		n.heard[from] = max(n.heard[from], m.Round)
	} else {
		// Wrong on purpose before numberRounds: a late reply confirms reads that are newer than it.
		n.heard[from] = n.round
	}
}

func (n *node) answerReads(out *raft.Effects) {
	if n.role != raft.Leader || len(n.reads) == 0 {
		return
	}
	if n.at.has(readAfterOwnCommit) && n.termAt(n.commit) != n.term {
		return
	}
	for len(n.reads) > 0 {
		oldest := n.reads[0]
		hasConfirmed := func(id raft.ID) bool { return id == n.id || n.heard[id] >= oldest.round }
		if !n.isMajority(hasConfirmed) {
			return
		}
		out.Answers = append(out.Answers, raft.Answer{Handle: oldest.handle, Outcome: raft.Done, Index: n.commit})
		n.reads = n.reads[1:]
	}
}

func (n *node) loseReads(out *raft.Effects) {
	if !n.at.has(reportLostReads) {
		return
	}
	for _, r := range n.reads {
		out.Answers = append(out.Answers, raft.Answer{Handle: r.handle, Outcome: raft.Lost})
	}
	n.reads = nil
}
