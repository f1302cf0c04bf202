package recording

import (
	"bytes"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// A lab is a student's Raft. Its tape may lack fields of the state, and its service may not see the no-ops of its
// log. This file infers the missing facts from messages and applies.

// lab handles the changes and the applies of a lab's servers.
type lab struct {
	timeline *timeline
	changes  *changes
	commands *commands
	budget   *budget
	servers  int // their number
}

// change gives a lab's server a new state from the tape.
func (l *lab) change(s *server, to *tape.State) {
	s.readable = readableFields{term: to.Term >= 0, role: to.Role >= 0, commit: to.Commit >= 0}

	st := l.timeline.edit(s)
	before := st.hardState()
	if s.readable.term {
		st.enterTerm(toTerm(to.Term))
	}
	st.setRoleAndVote(to, s.id, l.servers)

	// The tape can have a compaction before the applies of the same instant. The first snapshot of
	// an entry comes from the server's own service, so this server has applied the entry.
	base := toIndex(to.Base)
	appliedNowhere := base > max(l.changes.highestApplied, st.lastAppliedOrCompacted())
	if appliedNowhere && base <= st.last() {
		l.changes.addApply(st, base)
	}

	l.timeline.addSave(l.changes.changeLog(st, to), before, st.hardState())
	l.changes.changeIndexes(st, to)
}

// apply applies and commits a lab's log up to the next entry with a label, if there is one. If the Raft hides
// no-ops from its service, that entry comes after the reported index: in the log no-op, x, y, the service
// reports x at index 1, and the search finds it at index 2.
func (l *lab) apply(s *server, reported raft.Index, label []byte) {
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
		if bytes.Equal(l.commands.labelOf(st.entryAt(i)), label) {
			st = l.timeline.edit(s)
			l.changes.addApply(st, i)
			st.applied = i
			st.commit = max(st.commit, i)
			return
		}
		if compared := i - first + 1; compared%comparisonsPerCopy == 0 {
			l.budget.spend(1 + len(label)/bytesPerCopy)
		}
	}
}

// infer takes the leader from a message that a server sends, and also its term and its role if the lab's
// code does not show them. request is nil unless m is a reply.
func infer(t *timeline, s *server, m *tape.Message, request *flight) {
	if term := toTerm(m.Term); !s.readable.term && term > s.state.term {
		t.edit(s).enterTerm(term)
		t.saves.add().State.Term = term // the visualizer shows the disk while the server is down
	}

	role, leader := s.impliedRole(m, request)
	if leader != s.state.leader {
		t.edit(s).leader = leader
	}
	if role != s.state.role && !s.readable.role {
		t.edit(s).role = role
	}
}
