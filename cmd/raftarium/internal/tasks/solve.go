package tasks

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/puzzle/solve"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// defaultSolveDepth is how many moves deep --solve searches if a task has no stored solution.
const defaultSolveDepth = 6

// solveLimit caps each search at about a minute's work. It's a variable so that tests can lower it.
var solveLimit = solve.Work{Positions: 250_000, Events: 10_000_000}

// searchJSON is the result of --solve for one task.
type searchJSON struct {
	searchExtentJSON
	// Shortest is a shortest win that avoids all dead ends. Line is the same win as a scenario line.
	Shortest []string `json:"shortest,omitempty"`
	Line     string   `json:"solution_line,omitempty"`
	// AfterDeadEnd is a shortest win that passes through a dead end, and DeadEnd is that dead end's text.
	AfterDeadEnd []string `json:"win_after_dead_end,omitempty"`
	DeadEnd      string   `json:"dead_end,omitempty"`
	// RealRaft describes the search with the puzzle's rules switched back on. OnRealRaft is the shortest win it found.
	RealRaft   *searchExtentJSON `json:"real_raft,omitempty"`
	OnRealRaft []string          `json:"win_on_real_raft,omitempty"`

	stored int // number of moves in the stored solution
}

// searchExtentJSON records how far a search got.
type searchExtentJSON struct {
	Depth     int    `json:"depth"` // all move sequences up to this length were tried
	Positions uint64 `json:"positions"`
	Stopped   string `json:"stopped,omitempty"` // why the search ended early, if it did
}

// failed reports whether the search found a defect in the task.
func (s *searchJSON) failed() bool { return s.AfterDeadEnd != nil || s.OnRealRaft != nil }

// Solver implements --solve.
type Solver struct {
	Code     cluster.Code
	Scenario *script.Scenario
	Streams  cli.Streams // for progress output
}

// searchTask searches for winning move sequences. For a puzzle, it repeats the search on real Raft.
func (s *Solver) searchTask(ctx context.Context, task *lecture.Task, stop *lecture.Stop) (*searchJSON, error) {
	result := &searchJSON{stored: len(task.Solution)}
	depth := cmp.Or(result.stored, defaultSolveDepth)

	var err error
	result.searchExtentJSON, err = s.searchWins(ctx, task, false, depth, func(win solve.Position) {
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

	if result.Stopped != "" { // going deeper would just hit the limit again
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

// searchWins runs one search with a progress meter, and calls found for each win, shortest first. Hitting the limit or
// being interrupted sets Stopped rather than returning an error.
func (s *Solver) searchWins(ctx context.Context, task *lecture.Task, realRaft bool, depth int, found func(solve.Position)) (searchExtentJSON, error) {
	first, err := solve.Start(s.Code, task, realRaft)
	if err != nil {
		return searchExtentJSON{}, err
	}
	m := cli.NewMeter(s.Streams, "")
	defer m.Stop()

	search := solve.Search{Depth: depth, Limit: solveLimit, Unmerged: hasResendMove(s.Scenario)}
	win := ""
	search.Visit = func(p solve.Position) error {
		if ctx.Err() != nil {
			return cli.ErrInterrupted
		}
		if p.Won {
			found(p)
			win = cmp.Or(win, ", a win in "+words.Count(len(p.Played), "move"))
		}
		if m.Due(time.Now()) {
			cli.ShowProgress(s.Streams.Err, fmt.Sprintf("searching move %d of %d%s, %d of at most %d positions%s",
				len(p.Played), depth, words.Either(realRaft, " on real Raft", ""), search.Done.Positions, solveLimit.Positions, win))
		}
		return nil
	}

	err = search.Run(first)
	result := searchExtentJSON{Depth: search.Searched, Positions: search.Done.Positions}
	if errors.Is(err, solve.ErrLimit) || errors.Is(err, cli.ErrInterrupted) {
		result.Stopped = err.Error()
		return result, nil
	}
	return result, err
}

// hasResendMove reports whether any move redelivers old messages. If so, the search can't merge equal positions,
// because their old messages may differ.
func hasResendMove(sc *script.Scenario) bool {
	return sc.HasStep(func(st script.Step) bool {
		move, _ := st.Action.(script.Move)
		_, resends := move.Action.(script.Resend)
		return resends
	})
}

// lines returns the extent of the searches and their findings.
func (s *searchJSON) lines(future int) []string {
	lines := []string{findings.FuturePrefix(future) + "the search " + s.extent()}
	switch {
	case s.Line == "":
		lines = append(lines, "  no win within "+words.Count(uint64(s.Depth), "move")+words.Either(s.AfterDeadEnd == nil, "", " avoids the dead ends"))
	case len(s.Shortest) < s.stored:
		lines = append(lines, fmt.Sprintf("  a shortest win has %s, but the stored solution has %d:", words.Count(len(s.Shortest), "move"), s.stored), s.Line)
	default:
		lines = append(lines, "  a shortest win has "+words.Count(len(s.Shortest), "move")+":", s.Line)
	}
	if s.AfterDeadEnd != nil {
		lines = append(lines, fmt.Sprintf("  ✗ the task FAILED: these moves win after the dead end %q: %s", s.DeadEnd, strings.Join(s.AfterDeadEnd, ", ")))
	}

	if s.RealRaft == nil {
		return lines
	}
	lines = append(lines, "on real Raft, the search "+s.RealRaft.extent())
	if s.OnRealRaft != nil {
		return append(lines, "  ✗ the task FAILED: these moves win even without the flaw: "+strings.Join(s.OnRealRaft, ", "))
	}
	return append(lines, "  ✓ no sequence wins")
}

func (s *searchExtentJSON) extent() string {
	tried := "tried all sequences of up to " + words.Count(uint64(s.Depth), "move")
	if s.Stopped == "" {
		return fmt.Sprintf("%s (%s)", tried, words.Count(s.Positions, "position"))
	}
	return fmt.Sprintf("%s, and then stopped: %s", tried, s.Stopped)
}
