package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file tells the messages of an election.

func tellVoteRequest(s *serverStep, term raft.Term) {
	d, replied := s.decision()
	if tellStickiness(s, &d, replied) {
		return
	}
	s.tellTerm(term)
	if !replied {
		return
	}
	s.setAnswer(words.Either(d.Yes, "grants", "refuses"))
	s.showDecision(&d)

	switch {
	case s.tellOldTerm(&d):
	case d.OtherVote != raft.None:
		rival := words.Either(d.OtherVote == d.Server, "itself", words.Name(d.OtherVote))
		s.does(fmt.Sprintf("has already voted for %s in term %d", rival, d.Term))
		s.pointOutMissingRefusal(&d, rulename.OneVotePerTerm)
	case tellBetterLog(s, &d):
	case d.Yes:
		s.does(freeVote(s, &d) + ", and " + s.peer + "'s log is at least as up-to-date as its own")
	}
	if !d.Yes {
		s.pointOutRestartedTimer(restartOnRefusal)
	}
}

// freeVote says why the server's vote was available for the candidate.
func freeVote(s *serverStep, d *cluster.RequestDecision) string {
	switch {
	case d.Term == d.OwnTerm && s.was.vote == d.From:
		return "has already voted for " + s.peer
	case s.followsRaft():
		return "hasn't voted in this term yet"
	}
	return "knows of no vote in this term" // it may have forgotten one
}

// tellBetterLog gives the election restriction (§5.4.1) as the reason, and reports whether the voter's log is more
// up-to-date than the candidate's.
func tellBetterLog(s *serverStep, d *cluster.RequestDecision) bool {
	const better = "%s's log is more up-to-date: "
	switch {
	case d.Index == 0 && d.OwnIndex > 0:
		s.state(better+"%s's is empty", s.name, s.peer)
	case d.OwnLogTerm > d.LogTerm:
		s.state(better+"it ends in term %d, and %s's in term %d", s.name, d.OwnLogTerm, s.peer, d.LogTerm)
	case d.OwnLogTerm == d.LogTerm && d.OwnIndex > d.Index:
		s.state(better+"both end in term %d, but %s's is shorter", s.name, d.LogTerm, s.peer)
	default:
		return false
	}
	s.pointOutMissingRefusal(d, rulename.ElectionRestriction, rulename.CompareLastTerms)
	return true
}

// tellStickiness tells that a server ignores a request for a vote or a pre-vote, and reports whether it does.
func tellStickiness(s *serverStep, d *cluster.RequestDecision, replied bool) bool {
	if !d.Sticky || replied || !s.isIdle {
		return false
	}
	s.setAnswer("ignores")
	s.does(words.Either(s.was.role == raft.Leader, "is the leader", "believes that a leader may be alive"))
	s.notInFigure2 = "such rule (leader stickiness)"
	return true
}

func tellPreVoteRequest(s *serverStep) {
	d, replied := s.decision()
	if tellStickiness(s, &d, replied) {
		return
	}
	s.notInFigure2 = "pre-votes"
	if !replied {
		return
	}
	s.setAnswer(words.Either(d.Yes, "grants", "refuses"))
	s.showDecision(&d)

	if !s.tellOldTerm(&d) && !tellBetterLog(s, &d) && d.Yes {
		s.state("%s's log is at least as up-to-date as %s's", s.peer, s.name)
	}
}

// tellVoteReply never gives the reason for a refusal, because the candidate can't know it.
func tellVoteReply(s *serverStep, m *raft.RequestVoteReply) {
	if m.Granted {
		s.setBold("%s gets %s's vote", s.name, s.peer)
	} else {
		s.setBold("%s hears that %s refuses to vote for it", s.name, s.peer)
	}
	if s.stepsDown() {
		s.addOutcome(and, "steps down")
	}
	if s.tellTerm(m.Term) {
		return
	}

	st := &s.now.Raft
	voter := s.sender().Server
	hadVote := slices.Contains(s.was.votes, voter)
	counts := m.Granted && !hadVote && (s.wins() || slices.Contains(st.Votes, voter))
	if counts && m.Term < st.Term {
		s.state("The vote is from the old term %d, yet %s counts it", m.Term, s.name)
		s.forbid(outdatedVote)
	}
	switch {
	case s.wins():
		tellWin(s, m.Granted)
	case counts:
		s.does("now has " + tallyOf(s, st.Votes).progress("vote"))
	case m.Term < st.Term:
		s.ignores(fmt.Sprint("Term ", m.Term, " is over"))
	case st.Role == raft.Leader:
		s.ignoresAs("has already won")
	case st.Role == raft.Follower:
		s.ignoresAs("is no longer a candidate")
	case hadVote && m.Granted:
		s.ignoresAs("has already counted this vote")
	case len(st.Votes) > 0 && !m.Granted:
		s.state("The reply gives no reason")
		s.does("still has " + tallyOf(s, st.Votes).progress("vote"))
	}
	s.routine = s.isIdle && st.Role != raft.Candidate
}

// tellWin tells how a candidate becomes the leader on getting a reply.
func tellWin(s *serverStep, granted bool) {
	st := &s.now.Raft
	s.addOutcome(and, fmt.Sprint("wins term ", st.Term))
	s.untold.take(onRole)

	if reportsVotes := len(s.was.votes) > 0; reportsVotes {
		votes := slices.Clone(s.was.votes)
		if granted {
			votes = append(votes, s.sender().Server)
		}
		if t := tallyOf(s, votes); t.isMajority() {
			s.does("has " + t.share("vote") + ", a majority")
		} else {
			s.does("has only " + t.share("vote"))
			s.forbid(breach{noun: t.majorityNoun(), rules: []string{rulename.MajorityToWin, rulename.BothMajorities}})
		}
	}

	differs := func(p raft.PeerStatus) bool { return p.Next != st.Peers[0].Next || p.Match != 0 }
	if len(st.Peers) > 0 && !slices.ContainsFunc(st.Peers, differs) {
		s.untold[onRole] = []string{fmt.Sprintf("sets each nextIndex to %d and each matchIndex to 0", st.Peers[0].Next)}
	}
}

func tellPreVoteReply(s *serverStep, m *raft.PreVoteReply) {
	s.setBold("%s hears that %s %s vote for it", s.name, s.peer, words.Either(m.Granted, "would", "wouldn't"))
	s.notInFigure2 = "pre-votes"
	if s.tellTerm(m.Term) {
		return
	}

	st := &s.now.Raft
	withSender := append(slices.Clone(s.was.preVotes), s.sender().Server)
	switch t := tallyOf(s, withSender); {
	case s.startsElection() && m.Granted && t.isMajority():
		s.becauseIt("has "+t.share("pre-vote"), s.untold.take(onRole)...)
	case len(s.was.preVotes) == 0 || m.Asked != s.was.term:
		s.ignores("That pre-vote is over")
		s.routine = true
	case len(st.PreVotes) > 0:
		s.does(words.Either(len(st.PreVotes) > len(s.was.preVotes), "now has ", "still has ") + tallyOf(s, st.PreVotes).progress("pre-vote"))
	}
}

func tellTimeoutNow(s *serverStep, m *raft.TimeoutNow) {
	s.setBold("%s hears that %s wants it to take over", s.name, s.peer)
	s.notInFigure2 = "leadership transfers"
	if !s.tellTerm(m.Term) && m.Term < s.was.term {
		s.ignores(fmt.Sprint("Term ", m.Term, " is over"))
	}
}
