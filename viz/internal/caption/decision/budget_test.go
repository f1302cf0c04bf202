package decision

import (
	"math"
	"testing"

	"raftarium/internal/testutil/denserun"
	"raftarium/tests/builtin"
)

func TestAReplayPaysForSearches(t *testing.T) {
	const budget = 1000
	code := builtin.Code()
	s := new(Search)
	s.work = func() { s.advanceToTime(denserun.Open(t, code), denserun.End) }
	defer s.Stop()
	denserun.Check(t, code, budget, func() bool { return s.Work(budget) })
}

func TestTheSearchForATwinPaysForSearches(t *testing.T) {
	code := builtin.Code()
	event, cost := denserun.LongestSearch(t, code)
	s := &Search{budget: math.MaxInt}
	replay := denserun.Open(t, code)
	s.advanceToEvent(replay, event-1)

	// The candidate is earlier than the next event, so the search ends after that event.
	before := s.budget
	s.findTwin(replay, candidate{toldEvent: new(toldEvent)})
	if paid := before - s.budget - tellingCost; paid < cost {
		t.Errorf("event %d searched for as long as %d events, but the search paid for %d", event, cost, paid)
	}
}
