package cluster

import (
	"slices"

	"raftarium/netsim/cluster/internal/proof"
	"raftarium/netsim/cluster/script"
)

// This file finds the example that supports a Yes. It prefers examples in which the current faults last, and which can
// be replayed as a future of the run.

// exampleGoal describes the example that a question needs.
type exampleGoal struct {
	title string
	play  attemptFunc // steers a copy of the run towards the goal
	// isRuledOut reports whether the goal is provably impossible while the given faults last.
	isRuledOut func(lasting proof.Faults) bool
	// leaders, if not nil, is a second starting point, for examples that need a labelled leader.
	leaders *statedLeaders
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
	repairs   Repairs
}

// find returns an example for the goal, or nil. It has no effect on the run.
func (goal exampleGoal) find(s *Session) *example {
	faults := s.proofCluster().Faults()
	if !faults.Any() || s.faultsLast() {
		return goal.findDuring(s, faults)
	}

	whileDown := No
	if !goal.isRuledOut(faults) {
		if found := goal.findDuring(s, faults); found != nil {
			found.faults = faults
			found.whileDown = Yes
			found.repairs = Repairs{Choices: []Faults{faults}}
			return found
		}
		whileDown = NotDecided
	}

	found := goal.findDuring(s, proof.Faults{})
	if found == nil {
		return nil
	}
	found = goal.withFewestRepairs(s, faults, found)
	found.faults = faults
	found.whileDown = whileDown
	return found
}

// maxFaultsToCompare limits withFewestRepairs, whose work doubles with each fault. A partition counts as one.
const maxFaultsToCompare = 6

// withFewestRepairs finds the smallest sets of faults that must end, and returns an example for the first of them.
// afterAll is an example in which all faults end.
func (goal exampleGoal) withFewestRepairs(s *Session, faults proof.Faults, afterAll *example) *example {
	if faults.Count() > maxFaultsToCompare {
		afterAll.repairs = Repairs{Choices: []Faults{faults}}
		return afterAll
	}

	var first *example
	repairs := Repairs{AreNeeded: true}
	for _, ended := range faults.Subsets() {
		lasting := faults.Without(ended)
		hasSmallerChoice := slices.ContainsFunc(repairs.Choices, ended.Includes)
		if hasSmallerChoice || (lasting.Any() && goal.isRuledOut(lasting)) {
			continue
		}

		found := afterAll
		if lasting.Any() {
			found = goal.findDuring(s, lasting)
		}
		if found == nil {
			repairs.AreNeeded = false // there is neither an example nor a proof
			continue
		}
		repairs.Choices = append(repairs.Choices, ended)
		if first == nil {
			first = found
		}
	}
	first.repairs = repairs
	return first
}

// findDuring returns an example in which the given faults last, or nil.
func (goal exampleGoal) findDuring(s *Session, lasting proof.Faults) *example {
	if s.code.Playback != nil {
		return nil
	}

	// Random faults occur in every future of a run, so a Demo must work despite them. The user only sees a replay of
	// its steps, which must therefore match the search exactly.
	faults := s.randomFaultsAhead()
	blank := exampleSearch{lasting: lasting}
	if search := goal.search(s, faults, blank); search != nil && search.isReproducible(s, faults) {
		return &example{search: search, demo: search.demo(goal.title, len(s.Stops()))}
	}

	// An example without these faults still decides the question.
	if len(faults) > 0 {
		if search := goal.search(s, nil, blank); search != nil {
			return &example{search: search}
		}
	}
	return goal.findWithLeaders(lasting)
}

// findWithLeaders is like findDuring, for an example that begins with the election of the labelled leaders.
func (goal exampleGoal) findWithLeaders(lasting proof.Faults) *example {
	if goal.leaders == nil || goal.leaders.session() == nil {
		return nil
	}
	search := goal.search(goal.leaders.session(), nil, exampleSearch{lasting: lasting, hasInventedPast: true})
	if search == nil {
		return nil
	}

	demo := search.demo(goal.title, 0)
	demo.Steps = demo.Scenario.Steps
	demo.IsNewRun = true
	return &example{search: search, demo: demo}
}

// search returns the first attempt that succeeds, or nil. Each attempt is a copy of blank. faults are the random faults
// that still happen during it.
func (goal exampleGoal) search(s *Session, faults []script.Step, blank exampleSearch) *exampleSearch {
	budget := searchEvents
	for attempt := 0; attempt < maxAttempts && budget > 0; attempt++ {
		search := new(blank)
		search.demoRun = demoRun{session: s.Checkpoint(), budget: &budget}
		search.session.plan.ahead = faults
		search.tactics = tacticsOf(attempt)
		if reason, reached := goal.play(search); reached && !search.failed {
			search.reason = reason
			return search
		}
	}
	return nil
}
