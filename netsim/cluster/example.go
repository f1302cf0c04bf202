package cluster

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file finds the example behind the answer Yes. It prefers one in which the servers that are down stay down, and
// one that can become a future of the run.

// exampleGoal describes the example that a question needs.
type exampleGoal struct {
	title        string
	play         attemptFunc
	needsRestart bool // a proof shows that there is no example unless some server restarts
}

// example is an attempt that has reached its goal.
type example struct {
	search *exampleSearch
	demo   *Demo // nil if the attempt works only without the random faults of the run

	// These are zero if all servers are up: see Answer.
	down      []raft.ID
	whileDown Decision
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

	// Random faults belong to every future of a run, so a Demo must work in spite of them.
	_, schedule := Plan(nil, Schedule(s.cfg))
	faults := slices.DeleteFunc(slices.Clone(s.plan.ahead), func(st script.Step) bool { return !st.In(schedule) })
	if search := s.searchExample(faults, stayDown, goal.play); search != nil && search.replays(s, faults) {
		return &example{search: search, demo: s.demoOf(search, goal.title)}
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

// demoOf returns the demonstration that a successful attempt has played on a copy of s.
func (s *Session) demoOf(search *exampleSearch, title string) *Demo {
	played := search.session
	sc := played.Scenario()
	length := played.Now().Duration()
	if sc.Config.Loss == 0 {
		sc.Config.For = length.Truncate(time.Millisecond) + time.Millisecond
	} else {
		// The loss ends at HealAt, which must be after the last step.
		sc.Config.For = 2 * (length.Truncate(time.Second) + ProgressBound)
	}
	return &Demo{Title: title, Steps: search.steps, Stops: played.Stops()[len(s.Stops()):], Scenario: sc, Digest: played.Digest()}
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
