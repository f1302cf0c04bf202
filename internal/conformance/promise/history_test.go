package promise

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// The requests that a history allows must agree with the guarantees of Figure 3, in whatever order they arrive.
func TestAllowedRequestsFitOneCorrectCluster(t *testing.T) {
	requests := allRequests(Snapshots)
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		h := history{level: Snapshots}
		var allowed []request
		for range 5 {
			if r := requests[random.IntN(len(requests))]; h.allows(r) {
				h.record(r)
				allowed = append(allowed, r)
			}
		}
		for _, a := range allowed {
			for _, b := range allowed {
				if conflict := conflictBetween(a, b); conflict != "" {
					t.Fatalf("the history allows two requests that together break %s, want one refused:\n%+v\n%+v", conflict, a, b)
				}
			}
		}
	}
}

func conflictBetween(a, b request) string {
	for index := raft.Index(1); index <= min(a.log.last(), b.log.last()); index++ {
		if a.log.termAt(index) == b.log.termAt(index) && a.log.upTo(index) != b.log.upTo(index) {
			return "Log Matching"
		}
	}
	if a.kind == raft.KindRequestVote || b.kind == raft.KindRequestVote {
		return ""
	}
	if a.term == b.term && a.from != b.from {
		return "Election Safety"
	}
	if a.term <= b.term && !plannedTerms[b.term].log.hasPrefix(plannedTerms[a.term].log.upTo(a.commit)) {
		return "Leader Completeness"
	}
	return ""
}

func TestALeaderHasOnlyItsOwnEntriesAndThoseOfItsPredecessor(t *testing.T) {
	for term := raft.Term(1); term <= lastPlannedTerm; term++ {
		t.Run(fmt.Sprint("planned leader of term ", term), func(t *testing.T) {
			l := plannedTerms[term]
			inherited := l.log.before(term)
			what := fmt.Sprintf("log with the terms %v", l.log)
			expect.Equal(t, fmt.Sprintf("%s: starts with the common base %v", what, base), l.log.hasPrefix(base), true)
			expect.Equal(t, what+": last term", l.log.lastTerm(), term)
			expect.Equal(t, fmt.Sprintf("%s: its older entries %v are a prefix of its predecessor's log %v", what, inherited, plannedTerms[l.parent].log),
				plannedTerms[l.parent].log.hasPrefix(inherited), true)
			expect.Equal(t, what+": its terms are in order", slices.IsSorted([]byte(l.log)), true)
		})
	}
}
