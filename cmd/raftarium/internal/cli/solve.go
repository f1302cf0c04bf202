package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"raftarium/internal/puzzle/solve"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

// defaultSolveDepth is the number of moves that --solve searches in a task without a solution.
const defaultSolveDepth = 6

// solveLimit ends each search of --solve after about a minute. It is a variable for the tests.
var solveLimit = solve.Work{Positions: 250_000, Events: 10_000_000}

// searchJSON is the result of --solve for one task.
type searchJSON struct {
	searchedJSON
	// Shortest is a shortest win that passes no dead end, and Line has it as a line of the file.
	Shortest []string `json:"shortest,omitempty"`
	Line     string   `json:"solution_line,omitempty"`
	// AfterDeadEnd is a shortest win that passes a dead end, and DeadEnd the text of that.
	AfterDeadEnd []string `json:"win_after_dead_end,omitempty"`
	DeadEnd      string   `json:"dead_end,omitempty"`
	// RealRaft is the search with the rules of a puzzle on, and OnRealRaft its shortest win.
	RealRaft   *searchedJSON `json:"real_raft,omitempty"`
	OnRealRaft []string      `json:"win_on_real_raft,omitempty"`

	stored int // number of moves in the stored solution
}

// searchedJSON is the extent of one search.
type searchedJSON struct {
	Depth     int    `json:"depth"` // all sequences of so many moves were tried
	Positions uint64 `json:"positions"`
	Stopped   string `json:"stopped,omitempty"` // the reason for an early end
}

// failed reports whether the search has found a fault of the task.
func (s *searchJSON) failed() bool { return s.AfterDeadEnd != nil || s.OnRealRaft != nil }

// checkSolve refuses --solve for a run that cannot use it.
func checkSolve(o runOptions, sc *script.Scenario) error {
	if o.solve && !hasTask(sc) {
		return misusef("--solve: the scenario has no task in turns, which needs `move` and `goal` lines; try `%s run puzzle-1 --solve`", o.program)
	}
	return nil
}

// solver does the searches of --solve.
type solver struct {
	code     cluster.Code
	scenario *script.Scenario
	streams  Streams // for the progress
}

// searchTask searches the moves of the task at a stop, and those of a puzzle also on real Raft.
func (s *solver) searchTask(ctx context.Context, task *lecture.Task, stop *lecture.Stop) (*searchJSON, error) {
	result := &searchJSON{stored: len(task.Solution)}
	depth := cmp.Or(result.stored, defaultSolveDepth)

	var err error
	result.searchedJSON, err = s.searchWins(ctx, task, false, depth, func(win solve.Position) {
		switch {
		case win.DeadEnd == "" && result.Shortest == nil:
			result.Shortest = win.Names()
		case win.DeadEnd != "" && result.AfterDeadEnd == nil:
			result.AfterDeadEnd = win.Names()
			result.DeadEnd = win.DeadEnd
		}
	})
	if len(result.Shortest) > 0 {
		result.Line = fmt.Sprintf("at %v  %v", stop.At.Duration(), script.Solution{Moves: result.Shortest})
	}
	if err != nil || ctx.Err() != nil || !task.IsPuzzle() {
		return result, err
	}

	if result.Stopped != "" { // the next depth would only reach the limit again
		depth = max(result.Depth, len(result.Shortest))
	}
	searched, err := s.searchWins(ctx, task, true, depth, func(win solve.Position) {
		if result.OnRealRaft == nil && len(win.Played) > 0 {
			result.OnRealRaft = win.Names()
		}
	})
	result.RealRaft = &searched
	return result, err
}

// searchWins runs one search, shows its progress, and calls found with each win, the shorter ones first.
// The limit and an interrupt are no errors.
func (s *solver) searchWins(ctx context.Context, task *lecture.Task, real bool, depth int, found func(solve.Position)) (searchedJSON, error) {
	first, err := solve.Start(s.code, task, real)
	if err != nil {
		return searchedJSON{}, err
	}
	m := meter{w: s.streams.Err, on: s.streams.Terminal, start: time.Now()}
	defer m.clear()

	search := solve.Search{Depth: depth, Limit: solveLimit, Unmerged: hasResendMove(s.scenario)}
	win := ""
	search.Visit = func(p solve.Position) error {
		if ctx.Err() != nil {
			return errInterrupted
		}
		if p.Won {
			found(p)
			win = cmp.Or(win, ", a win in "+count(len(p.Played), "move"))
		}
		if m.due(time.Now()) {
			ShowProgress(m.w, fmt.Sprintf("searching move %d of %d%s, %d of at most %d positions%s",
				len(p.Played), depth, ifElse(real, " on real Raft", ""), search.Done.Positions, solveLimit.Positions, win))
		}
		return nil
	}

	err = search.Run(first)
	result := searchedJSON{Depth: search.Searched, Positions: search.Done.Positions}
	if errors.Is(err, solve.ErrLimit) || errors.Is(err, errInterrupted) {
		result.Stopped = err.Error()
		return result, nil
	}
	return result, err
}

// hasResendMove reports whether a move can deliver old messages. Equal positions may differ in those.
func hasResendMove(sc *script.Scenario) bool {
	for _, future := range sc.Branches() {
		for _, step := range future.Steps {
			move, _ := step.Action.(script.Move)
			if _, resends := move.Action.(script.Resend); resends {
				return true
			}
		}
	}
	return false
}

// lines returns the extent of the searches and their findings.
func (s *searchJSON) lines(future int) []string {
	lines := []string{inFuture(future) + "the search " + s.extent()}
	switch {
	case s.Line == "":
		lines = append(lines, "  no win within "+count(uint64(s.Depth), "move")+ifElse(s.AfterDeadEnd == nil, "", " avoids the dead ends"))
	case len(s.Shortest) < s.stored:
		lines = append(lines, fmt.Sprintf("  a shortest win has %s, and the stored solution %d:", count(len(s.Shortest), "move"), s.stored), s.Line)
	default:
		lines = append(lines, "  a shortest win has "+count(len(s.Shortest), "move")+":", s.Line)
	}
	if s.AfterDeadEnd != nil {
		lines = append(lines, fmt.Sprintf("  ✗ the task FAILED: these moves win after the dead end %q: %s", s.DeadEnd, strings.Join(s.AfterDeadEnd, ", ")))
	}

	if s.RealRaft == nil {
		return lines
	}
	lines = append(lines, "on real Raft, it "+s.RealRaft.extent())
	if s.OnRealRaft != nil {
		return append(lines, "  ✗ the task FAILED: these moves win without the flaw: "+strings.Join(s.OnRealRaft, ", "))
	}
	return append(lines, "  ✓ none wins")
}

func (s *searchedJSON) extent() string {
	tried := "tried all sequences of up to " + count(uint64(s.Depth), "move")
	if s.Stopped == "" {
		return fmt.Sprintf("%s (%s)", tried, count(s.Positions, "position"))
	}
	return fmt.Sprintf("%s, and then stopped: %s", tried, s.Stopped)
}
