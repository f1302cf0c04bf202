package cluster

import (
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/netsim/cluster/script"
)

// This file finds the example that supports a Yes. It prefers examples in which the current faults last, and which can
// be replayed as a future of the run.

// exampleGoal describes the example that a question needs.
type exampleGoal struct {
	title       string
	play        attemptFunc // steers a copy of the run towards the goal
	needsRepair bool        // provably impossible unless a server restarts or a link heals
}

// attemptFunc plays one attempt. If it reaches its goal, reason says why that was possible.
type attemptFunc func(*exampleSearch) (reason string, reached bool)

// example is an attempt that has reached its goal.
type example struct {
	search *exampleSearch // the attempt, with its candidate and its votes
	demo   *Demo          // nil if the attempt only works without the run's random faults

	// These are zero if there are no faults, or if the question says that they last.
	faults    proof.Faults // when the question was asked
	whileDown Decision     // whether the goal can be reached if they last
}

// find returns an example for the goal, or nil. It has no effect on the run.
func (goal exampleGoal) find(s *Session) *example {
	faults := s.proofCluster().Faults()
	if !faults.Any() || s.faultsLast() {
		return goal.findDuring(s, faults)
	}

	whileDown := No
	if !goal.needsRepair {
		if found := goal.findDuring(s, faults); found != nil {
			found.faults, found.whileDown = faults, Yes
			return found
		}
		whileDown = NotDecided
	}

	found := goal.findDuring(s, proof.Faults{})
	if found != nil {
		found.faults, found.whileDown = faults, whileDown
	}
	return found
}

// findDuring returns an example in which the given faults last, or nil.
func (goal exampleGoal) findDuring(s *Session, lasting proof.Faults) *example {
	if s.code.Playback != nil {
		return nil
	}

	// Random faults occur in every future of a run, so a Demo must work despite them. The user only sees a replay of
	// its steps, which must therefore match the search exactly.
	faults := s.randomFaultsAhead()
	if search := goal.search(s, faults, lasting); search != nil && search.isReproducible(s, faults) {
		return &example{search: search, demo: search.demo(goal.title, len(s.Stops()))}
	}

	// An example without these faults still decides the question.
	if len(faults) > 0 {
		if search := goal.search(s, nil, lasting); search != nil {
			return &example{search: search}
		}
	}
	return nil
}

// search returns the first attempt that succeeds, or nil. faults are the random faults that still happen
// during each attempt.
func (goal exampleGoal) search(s *Session, faults []script.Step, lasting proof.Faults) *exampleSearch {
	budget := searchEvents
	for attempt := 0; attempt < maxAttempts && budget > 0; attempt++ {
		run := demoRun{session: s.Checkpoint(), budget: &budget}
		run.session.plan.ahead = faults
		search := &exampleSearch{demoRun: run, tactics: tacticsOf(attempt), lasting: lasting}
		if reason, reached := goal.play(search); reached && !search.failed {
			search.reason = reason
			return search
		}
	}
	return nil
}
