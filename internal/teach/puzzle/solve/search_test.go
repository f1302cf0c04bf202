package solve_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/puzzle/solve"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

const header = `servers 3
clients 2
latency 5ms
election 1h..2h
snapshot 100
without pre-vote leader-stickiness check-quorum
workload none
at 5ms timeout s1
`

// tasks has moves whose effects show only in later turns. All their lines have the same time.
var tasks = map[string]string{
	"pause": `move "Pause" pause s2
		move "Resume" resume s2
		move "Write" put c1 x a
		move isolate`,
	"session table": `without sessions-in-snapshot
		move "Pay" append c1 x $
		move "Lose" lose reply c1
		move "Write a lot" put c2 y ` + strings.Repeat("a", 100) + `
		move "Reboot" crash s1
		move "Reboot" restart s1
		move "Elect" timeout s1`,
	"disk": `without persistent-vote
		move "Slow" disk s2 300ms
		move "Crash" crash s2
		move "Restart" restart s2
		move timeout wait`,
	"links": `move "Slow" latency s1 s2 150ms
		move "Lossy" loss 100%
		move "Write" put c1 x a
		move wait`,
	"history": `without reads-through-log
		move isolate
		move "Elect" timeout s2
		move "Write" put c1 x a via leader
		move "Read" get c2 x via leader`,
}

func start(t *testing.T, lines string) solve.Position {
	t.Helper()
	text := header
	for line := range strings.Lines(lines + "\ngoal s3 term 99 \"Never.\"\nsolution Wait\nnote Play.\n") {
		text += "at 200ms " + strings.TrimSpace(line) + "\n"
	}
	sc, err := script.Parse(strings.NewReader(text), "task")
	if err != nil {
		t.Fatalf("parsing the task %q: %v", text, err)
	}
	stops, err := lecture.Stops(builtin.Code(), sc)
	if err != nil {
		t.Fatalf("finding the stops of the task %q: %v", text, err)
	}
	if len(stops) == 0 || stops[0].Turns == nil {
		t.Fatalf("got the stops %+v for %q, want a task with turns first", stops, text)
	}
	first, err := solve.Start(builtin.Code(), stops[0].Turns, false)
	if err != nil {
		t.Fatalf("starting the task: %v", err)
	}
	return first
}

// outcomes maps all that a player can see at the end of a turn to the fewest moves that lead there.
func outcomes(t *testing.T, s *solve.Search, first solve.Position) map[string]int {
	t.Helper()
	fewest := map[string]int{}
	s.Visit = func(p solve.Position) error {
		var v cluster.View
		p.View(&v)
		seen := fmt.Sprintln(p.Holds(script.Fact{Kind: script.FactViolation, Property: "linearizability"}))[:4]
		for _, s := range v.Servers {
			seen += fmt.Sprintln(s.Up, s.Paused, s.Raft.Role, s.Raft.Term, s.Raft.Vote, s.Raft.Commit, s.Raft.Log, s.Raft.Snapshot, s.KV.Keys, s.KV.Sessions)
		}
		for _, c := range v.Clients {
			seen += fmt.Sprintln(c.Busy, c.Completed, c.Last.Value)
		}
		if _, known := fewest[seen]; !known {
			fewest[seen] = len(p.Played)
		}
		return nil
	}
	if err := s.Run(first); err != nil {
		t.Fatalf("searching to depth %d (unmerged=%v): %v", s.Depth, s.Unmerged, err)
	}
	return fewest
}

func TestMergingEqualPositionsLosesNoOutcome(t *testing.T) {
	for name, lines := range tasks {
		t.Run(name, func(t *testing.T) {
			first := start(t, lines)
			merged := solve.Search{Depth: slow.Count(3, 5)}
			unmerged := solve.Search{Depth: merged.Depth, Unmerged: true}
			got := outcomes(t, &merged, first)
			want := outcomes(t, &unmerged, first)
			const legend = "the lines show whether linearizability is violated; each server's up, paused, role, term, vote, commit index, log,\n" +
				"snapshot, keys and sessions; and each client's busy, completed operations and last value"
			for outcome, moves := range want {
				if gotMoves, found := got[outcome]; !found {
					t.Fatalf("the merged search misses this outcome, want it after %d moves:\n%s%s", moves, outcome, legend)
				} else if gotMoves != moves {
					t.Fatalf("the merged search needs %d moves for this outcome, want %d:\n%s%s", gotMoves, moves, outcome, legend)
				}
				delete(got, outcome)
			}
			expect.Len(t, "outcomes that only the merged search finds", slices.Sorted(maps.Keys(got)), 0)
			if merged.Done.Positions >= unmerged.Done.Positions {
				t.Errorf("the merged search visited %d positions, want fewer than the unmerged %d", merged.Done.Positions, unmerged.Done.Positions)
			}
		})
	}
}

func TestALimitEndsTheSearchAfterTheShorterSequences(t *testing.T) {
	first := start(t, "move timeout wait")
	for _, limit := range []solve.Work{{Positions: 20}, {Events: 1000}} {
		longest := 0
		s := solve.Search{Depth: 9, Limit: limit, Visit: func(p solve.Position) error {
			if len(p.Played) < longest {
				t.Errorf("limit %+v: the sequence %v comes after a sequence of %d moves, want shorter sequences first", limit, p, longest)
			}
			longest = len(p.Played)
			return nil
		}}
		err := s.Run(first)
		if !errors.Is(err, solve.ErrLimit) {
			t.Errorf("limit %+v: got the error %v, want ErrLimit", limit, err)
		}
		if s.Searched < longest-1 || s.Searched > longest {
			t.Errorf("limit %+v: Searched = depth %v, want %v or %v, the length of the longest sequence visited", limit, s.Searched, longest-1, longest)
		}
	}
}
