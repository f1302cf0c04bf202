package cluster

import (
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file finds the example that supports a Yes. It prefers examples in which crashed servers stay down, and which
// can be replayed as a future of the run.

// exampleGoal describes the example that a question needs.
type exampleGoal struct {
	title        string
	play         attemptFunc // steers a copy of the run towards the goal
	needsRestart bool        // provably impossible unless some server restarts
}

// attemptFunc plays one attempt. If it reaches its goal, reason says why that was possible.
type attemptFunc func(*exampleSearch) (reason string, reached bool)

// example is an attempt that has reached its goal.
type example struct {
	search *exampleSearch // the attempt, with its candidate and its votes
	demo   *Demo          // nil if the attempt only works without the run's random faults

	// These are zero if all servers are up.
	down      []raft.ID // servers that were down when the question was asked
	whileDown Decision  // whether the goal can be reached if they stay down
}

// find returns an example for the goal, or nil. It has no effect on the run.
func (goal exampleGoal) find(s *Session) *example {
	down := s.proofCluster().Down()
	if len(down) == 0 {
		return goal.findWithout(s, nil)
	}

	whileDown := No
	if !goal.needsRestart {
		if found := goal.findWithout(s, down); found != nil {
			found.down, found.whileDown = down, Yes
			return found
		}
		whileDown = NotDecided
	}

	found := goal.findWithout(s, nil)
	if found != nil {
		found.down, found.whileDown = down, whileDown
	}
	return found
}

// findWithout returns an example in which the given servers stay down, or nil.
func (goal exampleGoal) findWithout(s *Session, stayDown []raft.ID) *example {
	if s.code.Playback != nil {
		return nil
	}

	// Random faults occur in every future of a run, so a Demo must work despite them. The user only sees a replay of
	// its steps, which must therefore match the search exactly.
	faults := s.randomFaultsAhead()
	if search := goal.search(s, faults, stayDown); search != nil && search.isReproducible(s, faults) {
		return &example{search: search, demo: search.demo(goal.title, len(s.Stops()))}
	}

	// An example without these faults still decides the question.
	if len(faults) > 0 {
		if search := goal.search(s, nil, stayDown); search != nil {
			return &example{search: search}
		}
	}
	return nil
}

// search returns the first attempt that succeeds, or nil. faults are the random faults that still happen
// during each attempt.
func (goal exampleGoal) search(s *Session, faults []script.Step, stayDown []raft.ID) *exampleSearch {
	budget := searchEvents
	for attempt := 0; attempt < maxAttempts && budget > 0; attempt++ {
		run := demoRun{session: s.Checkpoint(), budget: &budget}
		run.session.plan.ahead = faults
		search := &exampleSearch{demoRun: run, tactics: tacticsOf(attempt), stayDown: stayDown}
		if reason, reached := goal.play(search); reached && !search.failed {
			search.reason = reason
			return search
		}
	}
	return nil
}
