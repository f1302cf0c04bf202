package promise

import "raftarium/raft"

// peer is a correct follower that replies to S1's requests. It needn't track its vote, because no other candidate asks
// for it in S1's terms.
type peer struct {
	term raft.Term
	log  log
}

// reply handles a request, and returns the reply or nil. committed holds the entries that a snapshot may cover.
func (p *peer) reply(request raft.Message, committed log) raft.Message {
	if m, ok := request.(*raft.PreVote); ok { // a pre-vote doesn't change the term
		return &raft.PreVoteReply{Term: p.term, Asked: m.Term, Granted: true}
	}

	p.term = max(p.term, request.MessageTerm())
	isOld := request.MessageTerm() < p.term
	switch m := request.(type) {
	case *raft.RequestVote:
		return &raft.RequestVoteReply{Term: p.term, Granted: !isOld && !p.log.isAhead(m.LastIndex, m.LastTerm)}
	case *raft.AppendEntries:
		if isOld {
			return &raft.AppendEntriesReply{Term: p.term}
		}
		return p.appendEntries(m)
	case *raft.InstallSnapshot:
		if isOld {
			return &raft.AppendEntriesReply{Term: p.term}
		}
		isWhole := m.Offset == 0 && m.Size <= uint64(len(m.Data))
		if isWhole { // treat partial chunks as lost
			p.store(committed.upTo(m.LastIndex))
			return &raft.AppendEntriesReply{Term: p.term, Success: true, Index: m.LastIndex}
		}
	}
	return nil
}

func (p *peer) appendEntries(m *raft.AppendEntries) *raft.AppendEntriesReply {
	reply := &raft.AppendEntriesReply{Term: p.term, Index: m.PrevIndex, Round: m.Round}
	switch own := p.log.termAt(m.PrevIndex); {
	case m.PrevIndex > p.log.last():
		reply.ConflictIndex = p.log.last() + 1
	case own != m.PrevTerm:
		reply.ConflictTerm = own
		reply.ConflictIndex = p.log.upTo(m.PrevIndex).before(own).last() + 1
	default:
		sent := log(appendDigits([]byte(p.log.upTo(m.PrevIndex)), m.PrevIndex, m.Entries))
		p.store(sent)
		reply.Success = true
		reply.Index = sent.last()
	}
	return reply
}

// store makes entries a prefix of the log, keeping later entries unless there is a conflict.
func (p *peer) store(entries log) {
	if !p.log.hasPrefix(entries) {
		p.log = entries
	}
}
