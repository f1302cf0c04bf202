package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/rule"
)

// This file tells how a server handles an AppendEntries, in the order of Figure 2's five steps.

func tellAppend(s *serverStep, m *raft.AppendEntries) {
	tellLeader(s, m.Term)
	d, replied := s.decision()
	if !replied {
		return
	}
	s.setAnswer(words.Either(d.Yes, "accepts", "refuses"))
	s.showDecision(&d)

	passes := !s.tellOldTerm(&d) && tellCheck(s, &d)
	if !d.Yes {
		if d.Term < d.OwnTerm { // the current leader's request restarts the timer even if the check fails
			s.pointOutRestartedTimer(restartForOldLeader)
		}
		return
	}
	tellEntries(s, m, passes)
	keepsExtra := passes && tellExtraEntries(s, m)
	tellLeaderCommit(s, m, passes)
	s.routine = passes && isHeartbeat(m) && !keepsExtra
}

// tellExtraEntries tells that a follower keeps the entries beyond a new leader's first request, and reports whether it
// does. Deleting them is a classic mistake.
func tellExtraEntries(s *serverStep, m *raft.AppendEntries) bool {
	first, last := m.PrevIndex+raft.Index(len(m.Entries))+1, s.was.last
	knewLeader := s.was.leader == s.sender().Server && s.was.term == m.Term
	hasExtra := first <= last && first >= s.now.Raft.FirstIndex()
	keepsAll := s.firstDeleted == 0 && s.was.firstConflict(m.Entries) == nil
	if knewLeader || !hasExtra || !keepsAll {
		return false
	}
	extra := rangeNoun(first, last)
	s.because("Nothing conflicts with "+extra, "keeps "+words.Either(s.spellsOut, extra, words.Either(first == last, "it", "them")))
	s.markCells(first, last)
	return true
}

// tellLeader tells how the server reacts to a request from the leader of the given term.
func tellLeader(s *serverStep, term raft.Term) {
	if !s.tellTerm(term) && term == s.was.term && s.stepsDown() {
		s.because(fmt.Sprintf("%s is a leader of term %d", s.peer, term), s.untold.take(onRole)...)
	}
}

// tellCheck gives the result of the consistency check (§5.3), and reports whether the request passes it.
func tellCheck(s *serverStep, d *cluster.RequestDecision) (passes bool) {
	switch {
	case d.Index == 0 || d.Compacted || d.OwnLogTerm == d.LogTerm:
		if d.Yes {
			s.state("%s", passedCheck(s, d))
		}
		return true
	case d.OwnLogTerm == 0:
		s.state("The request's prevLogIndex is %d, but %s has no entry %[1]d", d.Index, s.name)
	default:
		s.state("The request's prevLogIndex is %d, but %s's entry %[1]d is from term %[3]d, not %d", d.Index, s.name, d.OwnLogTerm, d.LogTerm)
	}
	s.pointOutMissingRefusal(d, rulename.AppendConsistencyCheck)
	return false
}

func passedCheck(s *serverStep, d *cluster.RequestDecision) string {
	switch {
	case d.Index == 0:
		return "The request's prevLogIndex is 0, which always matches"
	case d.Compacted:
		return fmt.Sprintf("Entry %d is in %s's snapshot", d.Index, s.name)
	}
	return fmt.Sprintf("Entry %d's term matches prevLogTerm", d.Index)
}

// tellEntries gives the reason why a follower deletes entries, or appends none. passes means that Raft accepts the request.
func tellEntries(s *serverStep, m *raft.AppendEntries, passes bool) {
	conflict := s.was.firstConflict(m.Entries)
	if conflict == nil {
		isNew := func(e raft.Entry) bool { return s.was.termAt(e.Index) != e.Term }
		if len(m.Entries) > 0 && !slices.ContainsFunc(m.Entries, isNew) {
			s.does("already has " + batchNoun(s.view, m.Entries))
		}
		if passes && s.firstDeleted != 0 && needlessDeletion.isForbiddenIn(s.view) {
			s.despite("No entry conflicts", s.untold.take(onLog)...)
			s.forbid(needlessDeletion)
		}
		return
	}

	ownTerm := s.was.termAt(conflict.Index)
	reason := fmt.Sprintf("%s's entry %d (term %d) conflicts with %s's (term %d)", s.name, conflict.Index, ownTerm, s.peer, conflict.Term)
	kept := s.now.Raft.Entry(conflict.Index)
	switch {
	case s.firstDeleted == conflict.Index:
		s.because(reason, s.untold.take(onLog)...)
		if conflict.Index <= s.was.commit {
			s.addOutcome(and, "deletes a committed entry")
			s.state("That breaks Raft's safety")
		} else {
			s.addOutcome(and, "deletes "+rangeNoun(s.firstDeleted, s.was.last))
		}
	case kept != nil && kept.Term == ownTerm:
		s.state("%s", reason)
		if passes { // a refusal would have kept the entry too
			s.addOutcome(yetIt, "keeps a conflicting entry")
			s.forbid(keptConflict)
		}
		s.markCells(conflict.Index, conflict.Index)
	}
}

// tellLeaderCommit gives the reason for a follower's commit index, if there's no other news. That index is the minimum of
// leaderCommit and the request's last index. passes is as for tellEntries.
func tellLeaderCommit(s *serverStep, m *raft.AppendEntries, passes bool) {
	commit := s.now.Raft.Commit
	last := m.PrevIndex + raft.Index(len(m.Entries))
	switch {
	case !passes || s.forbidden: // the request proves nothing about this log
	case commit > max(last, s.was.commit):
		tellCommitBeyondRequest(s, m, last)
	case s.firstNew != 0 || s.firstDeleted != 0:
	case commit == last && last < m.Commit:
		results := s.untold.take(onCommit, onService)
		if len(results) == 0 {
			results = []string{fmt.Sprint("keeps its commitIndex at ", commit)}
		}
		s.because(fmt.Sprintf("The request has leaderCommit %d, but only reaches index %d", m.Commit, last), results...)
	case commit > s.was.commit && commit == m.Commit:
		s.because(fmt.Sprint("The request's leaderCommit is ", m.Commit), s.untold.take(onCommit, onService)...)
	}
}

// tellCommitBeyondRequest tells that a follower commits entries after last, the request's last index. leaderCommit is no
// reason for that. But a Raft may know from earlier requests that those entries match, so it isn't always forbidden.
func tellCommitBeyondRequest(s *serverStep, m *raft.AppendEntries, last raft.Index) {
	if !rule.IsOff(s.view, rulename.CommitUpToLastNewEntry) && !s.contradictsSender(m, s.now.Raft.Commit) {
		return
	}
	s.does(s.untold.take(onLog)...)
	s.despite(fmt.Sprint("The request only reaches index ", last), s.untold.take(onCommit, onService)...)
	limit := fmt.Sprint("a commitIndex of at most ", max(last, s.was.commit))
	s.forbid(breach{deed: "commits too far", noun: limit, rules: []string{rulename.CommitUpToLastNewEntry}})
}
