package cluster

import (
	"slices"

	"raftarium/raft"
)

// This file finds the example behind the answer Yes. It prefers one in which the servers that are down stay down, and
// one that can become a future of the run.

// exampleGoal describes the example that a question needs.
type exampleGoal struct {
	title        string
	play         attemptFunc // steers a copy of the run towards the goal
	needsRestart bool        // a proof shows that there is no example unless some server restarts
}

// example is an attempt that has reached its goal.
type example struct {
	search *exampleSearch // the attempt, with its candidate and its votes
	demo   *Demo          // nil if the attempt works only without the random faults of the run

	// These are zero if all servers are up.
	down      []raft.ID // the servers that are down at the time of the question
	whileDown Decision  // whether the goal can be reached if they stay down
}

// findExample returns an example for a goal, or nil. It has no effect on the run.
func (s *Session) findExample(goal exampleGoal) *example {
	down := s.proofCluster().Down()
	if len(down) == 0 {
		return s.findExampleWithout(nil, goal)
	}

	whileDown := No
	if !goal.needsRestart {
		if found := s.findExampleWithout(down, goal); found != nil {
			found.down, found.whileDown = down, Yes
			return found
		}
		whileDown = NotDecided
	}

	found := s.findExampleWithout(nil, goal)
	if found != nil {
		found.down, found.whileDown = down, whileDown
	}
	return found
}

// findExampleWithout returns an example in which the given servers stay down, or nil.
func (s *Session) findExampleWithout(stayDown []raft.ID, goal exampleGoal) *example {
	if s.code.Playback != nil {
		return nil
	}

	// Random faults belong to every future of a run, so a Demo must work in spite of them. A user sees only a
	// replay of its steps, so that replay must give the same run as the search.
	faults := s.randomFaultsAhead()
	if search := s.searchExample(faults, stayDown, goal.play); search != nil && search.isReproducible(s, faults) {
		return &example{search: search, demo: search.demo(goal.title, len(s.Stops()))}
	}

	// An example without these faults still decides the question.
	if len(faults) > 0 {
		if search := s.searchExample(nil, stayDown, goal.play); search != nil {
			return &example{search: search}
		}
	}
	return nil
}

// answerYes returns the answer that an example gives.
func (s *Session) answerYes(question, reason string, found *example) Answer {
	if found.demo == nil {
		reason += " It cannot be shown here, because the later random faults of this run interfere."
	}
	return Answer{
		Question: question, Decision: Yes, Reason: reason, Demo: found.demo,
		Votes: found.search.votes, Candidate: s.presentCandidate(found.search),
		Down: found.down, WhileDown: found.whileDown,
	}
}

// presentCandidate returns the candidate of a demonstration if the present logs give it the same
// votes, and otherwise raft.None.
func (s *Session) presentCandidate(search *exampleSearch) raft.ID {
	if len(search.votes) == 0 {
		return raft.None
	}
	present := s.proofCluster().BallotWithout(search.candidate, search.stayDown)
	if !slices.Equal(votesIn(&present), search.votes) {
		return raft.None
	}
	return search.candidate
}
