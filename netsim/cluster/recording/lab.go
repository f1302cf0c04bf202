package recording

import (
	"bytes"

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// A lab run comes from a student's Raft. Some state fields may be missing from its tape, and its service may never see
// the log's no-ops. This file infers the missing information from messages and applies.

// labRun handles Change and Apply events in a lab run.
type labRun struct {
	timeline *timeline
	differ   *stateDiffer
	commands *commands
	budget   *budget
	servers  int // cluster size
}

// change updates s to a state from the tape.
func (l *labRun) change(s *server, to *tape.State) {
	s.readable = readableFields{term: to.Term >= 0, role: to.Role >= 0, commit: to.Commit >= 0}

	st := l.timeline.edit(s)
	before := st.hardState()
	if s.readable.term {
		st.enterTerm(toTerm(to.Term))
	}
	st.setRoleAndVote(to, s.id, l.servers)

	// A compaction can appear on the tape before applies with the same timestamp. The first snapshot to include an
	// entry comes from the server's own service, so this server must have applied it.
	base := toIndex(to.Base)
	appliedNowhere := base > max(l.differ.highestApplied, st.lastAppliedOrCompacted())
	if appliedNowhere && base <= st.last() {
		l.differ.addApply(st, base)
	}

	l.timeline.addSave(l.differ.changeLog(st, to), before, st.hardState())
	l.differ.changeIndexes(st, to)
}

// apply commits and applies s's log up to the next entry with the given label, if there is one. If the Raft hides
// no-ops from its service, that entry may lie beyond the reported index. For example, with the log no-op, x, y, the
// service reports x at index 1, but we find it at index 2.
func (l *labRun) apply(s *server, reported raft.Index, label []byte) {
	const maxNoOps = 1000
	const comparisonsPerCopy, bytesPerCopy = 16, 1024 // the budget counts entry copies, and comparisons are cheaper

	st := s.state
	done := st.lastAppliedOrCompacted()
	first := max(reported, done+1)
	last := min(st.last(), done+maxNoOps)
	if reported <= done && s.readable.commit {
		last = min(last, st.commit) // a repeated apply must not commit a later entry with the same command
	}

	for i := first; i <= last; i++ {
		if bytes.Equal(l.commands.labelOf(st.entryAt(i)), label) {
			st = l.timeline.edit(s)
			l.differ.addApply(st, i)
			st.applied = i
			st.commit = max(st.commit, i)
			return
		}
		if compared := i - first + 1; compared%comparisonsPerCopy == 0 {
			l.budget.spend(1 + len(label)/bytesPerCopy)
		}
	}
}

// inferFromMessage deduces who s thinks the leader is from a message that s sends. It also deduces the term and role if
// they couldn't be read from the student's code. request is nil unless m is a reply.
func inferFromMessage(t *timeline, s *server, m *tape.Message, request *flight) {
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
