// Package denserun tests that a replay pays for the checkers' searches, so that it can't freeze a frame.
//
// In a dense run, many overlapping operations use a key that may be read stale. The checkers then search for an order
// after most reads, and a replay that only counts events takes many times its budget.
package denserun

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/searchwork"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Text is a dense run's scenario. Tests may append steps.
const Text = "servers 3\nclients 5\nkeys 1\nseed 7\nfor 1s\nwindow 3\nfaults crash,partition\nwithout reads-through-log\n"

// End is the end of the run in [Text].
const End = netsim.Time(time.Second)

// Scenario parses [Text], followed by the given steps.
func Scenario(t testing.TB, steps string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(Text+steps), "dense")
	if err != nil {
		t.Fatalf("parsing the dense run: %v", err)
	}
	return sc
}

// Open returns a session at the start of the dense run.
func Open(t testing.TB, code cluster.Code) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(code, Scenario(t, ""), cluster.Options{})
	if err != nil {
		t.Fatalf("opening the dense run: %v", err)
	}
	return s
}

// LongestSearch returns the dense run's most expensive event, and the cost of its searches in events.
func LongestSearch(t testing.TB, code cluster.Code) (event netsim.EventID, cost int) {
	t.Helper()
	s := Open(t, code)
	for done := false; !done; {
		searched := searchwork.Events(func() { done = s.AdvanceWithin(End, 1) })
		if searched > cost {
			event = s.Events()
			cost = searched
		}
	}
	return event, cost
}

// Check calls frame, which replays the dense run with the given budget, until it returns true. It fails the test if a
// frame searches for longer than its budget allows. A search during the run can't pause, so a frame's last event may
// exceed the budget, once in each of two futures.
//
// The test must not be parallel, because [searchwork.Events] also counts the searches of other tests.
func Check(t testing.TB, code cluster.Code, budget int, frame func() (done bool)) {
	t.Helper()
	_, longest := LongestSearch(t, code)
	limit := budget + 2*longest

	total := 0
	for number, done := 1, false; !done; number++ {
		searched := searchwork.Events(func() { done = frame() })
		if searched > limit {
			t.Fatalf("frame %d searched for as long as %d events, want at most %d with a budget of %d", number, searched, limit, budget)
		}
		total += searched
	}
	if total < 2*limit {
		t.Errorf("setup: all frames together searched for as long as %d events, want at least %d", total, 2*limit)
	}
}
