package scenarios

import (
	"flag"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/puzzle/solve"
	shipped "raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
)

// This file has the helpers that play the moves of a task in turns.

var unmerged = flag.Bool("unmerged", false, "search the moves of tasks without merging equal positions, which takes minutes")

// taskIn returns the task in turns at the last stop of a file.
func taskIn(t testing.TB, file shipped.Scenario) *lecture.Task {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(file.Text), file.File())
	if err != nil {
		t.Fatalf("parsing %s: %v", file.Name, err)
	}
	stops, err := lecture.Stops(code, sc)
	if err != nil {
		t.Fatalf("finding the stops of %s: %v", file.Name, err)
	}
	if len(stops) == 0 {
		t.Fatalf("%s has no stops, want one with a task", file.Name)
	}
	last := stops[len(stops)-1]
	if last.Turns == nil {
		t.Fatalf("%s ends with the stop %q, want a turn-based task", file.Name, last.Text)
	}
	if last.Failed != "" {
		t.Fatalf("%s: an expectation fails at the last stop: %s", file.Name, last.Failed)
	}
	return last.Turns
}

// firstPosition returns the start of a task, on real Raft if real is set.
func firstPosition(t testing.TB, task *lecture.Task, real bool) solve.Position {
	t.Helper()
	p, err := solve.Start(code, task, real)
	if err != nil {
		t.Fatalf("starting the task (on real Raft: %t): %v", real, err)
	}
	return p
}

// follow plays moves by their names. Like a replay, it skips those that are not offered.
func follow(t testing.TB, p solve.Position, names ...string) solve.Position {
	t.Helper()
	for _, name := range names {
		m := lecture.Find(p.Offered(), name)
		if m == nil {
			continue
		}
		var err error
		if p, err = p.After(m); err != nil {
			t.Fatalf("playing the move %q of %q: %v", name, names, err)
		}
	}
	return p
}

// search visits the positions after all sequences of up to depth moves, with the search of `run --solve`.
func search(t testing.TB, first solve.Position, depth int, visit func(solve.Position)) {
	t.Helper()
	s := solve.Search{Depth: depth, Unmerged: *unmerged, Visit: func(p solve.Position) error {
		visit(p)
		return nil
	}}
	if err := s.Run(first); err != nil {
		t.Fatalf("searching %d moves ahead: %v", depth, err)
	}
}

// wander visits the ends of random attempts, which are much longer than those of a search. Each begins with
// a part of the solution, so that many win.
func wander(t testing.TB, first solve.Position, attempts int, visit func(solve.Position)) {
	const mostMoves = 24
	solution := first.Task.Solution
	for seed := range attempts {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		end := follow(t, first, solution[:random.IntN(len(solution))]...)
		for offered := end.Offered(); len(offered) > 0 && len(end.Played) < mostMoves; offered = end.Offered() {
			end = follow(t, end, offered[random.IntN(len(offered))].Name)
		}
		visit(end)
	}
}
