package recording

import (
	"bytes"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// A lab is a student's Raft. Its tape may lack fields of the state, and its service may not see the no-ops of its
// log. This file infers the missing facts from messages and applies.

// readableFields says which fields the last Change of a server had. The term and the role otherwise come from its
// messages, and the commit index from its applies.
type readableFields struct{ term, role, commit bool }

// changeLab gives a lab's server a new state from the tape.
func (b *builder) changeLab(s *server, to *tape.State) {
	s.readable = readableFields{term: to.Term >= 0, role: to.Role >= 0, commit: to.Commit >= 0}

	st := b.timeline.edit(s)
	before := st.hardState()
	if s.readable.term {
		st.enterTerm(toTerm(to.Term))
	}
	st.setRoleAndVote(to, s.id, len(b.servers))

	// The tape can have a compaction before the applies of the same instant. The first snapshot of
	// an entry comes from the server's own service, so this server has applied the entry.
	base := toIndex(to.Base)
	appliedNowhere := base > max(b.highestApplied, st.lastAppliedOrCompacted())
	if appliedNowhere && base <= st.last() {
		b.addApply(st, base)
	}

	b.track.addSave(b.changeLog(st, to), before, st.hardState())
	b.changeIndexes(st, to)
}

// applyLab applies and commits a lab's log up to the next entry with a label, if there is one. If the Raft hides
// no-ops from its service, that entry comes after the reported index: in the log no-op, x, y, the service
// reports x at index 1, and the search finds it at index 2.
func (b *builder) applyLab(s *server, reported raft.Index, label []byte) {
	const maxNoOps = 1000
	const comparisonsPerCopy, bytesPerCopy = 16, 1024 // the budget counts copies of entries, and a comparison costs less

	st := s.state
	done := st.lastAppliedOrCompacted()
	first := max(reported, done+1)
	last := min(st.last(), done+maxNoOps)
	if reported <= done && s.readable.commit {
		last = min(last, st.commit) // a repeated apply must not commit a later entry with an equal command
	}

	for i := first; i <= last; i++ {
		if bytes.Equal(b.commands.labelOf(st.entryAt(i)), label) {
			st = b.timeline.edit(s)
			b.addApply(st, i)
			st.applied = i
			st.commit = max(st.commit, i)
			return
		}
		if compared := i - first + 1; compared%comparisonsPerCopy == 0 {
			b.budget.spend(1 + len(label)/bytesPerCopy)
		}
	}
}

// infer takes the leader from a message that a server sends, and also its term and its role if the lab's
// code does not show them. request is nil unless m is a reply.
func (b *builder) infer(s *server, m *tape.Message, request *flight) {
	if term := toTerm(m.Term); !s.readable.term && term > s.state.term {
		b.timeline.edit(s).enterTerm(term)
		b.track.saves.add().State.Term = term // the visualizer shows the disk while the server is down
	}

	role, leader := s.impliedRole(m, request)
	if leader != s.state.leader {
		b.timeline.edit(s).leader = leader
	}
	if role != s.state.role && !s.readable.role {
		b.timeline.edit(s).role = role
	}
}

// impliedRole returns the role and the leader of a server that sends m. Without evidence, it returns the present ones.
// Only messages of its present term are evidence:
//
//	a reply to entries or to a snapshot   it follows the receiver, unless it is known to lead
//	entries or a snapshot                 it leads, if its role is unknown
//	a request for a vote                  it is a candidate, if its role is unknown and it has no leader
func (s *server) impliedRole(m *tape.Message, request *flight) (role raft.Role, leader raft.ID) {
	st := s.state
	replicates := m.RPC != tape.RequestVote // only a leader sends entries and snapshots
	answersLeader := request != nil && replicates && request.term == st.term
	revealsRole := request == nil && !s.readable.role && toTerm(m.Term) == st.term
	switch {
	case answersLeader && (!s.readable.role || st.role != raft.Leader):
		return raft.Follower, serverID(m.To)
	case revealsRole && replicates:
		return raft.Leader, s.id
	case revealsRole && st.leader == raft.None:
		return raft.Candidate, raft.None
	}
	return st.role, st.leader
}
