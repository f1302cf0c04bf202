package cli

import (
	"fmt"
	"io"
	"slices"

	"raftarium/netsim/cluster/script"
)

// solutionJSON is the result of the stored solution of a task in turns.
type solutionJSON struct {
	Future int        `json:"future,omitempty"`
	Line   int        `json:"line,omitempty"`
	Moves  []moveJSON `json:"moves"` // those that could be played
	Wins   bool       `json:"wins"`
	Text   string     `json:"text"` // of the goal, or else the reason for the failure
	// Warning describes a weakness of a puzzle whose solution wins, or is "".
	Warning string `json:"warning,omitempty"`
	// Moment is the instant at which the rule of a puzzle acts on these moves.
	Moment *momentJSON `json:"moment,omitempty"`
	// Search is the result of --solve. If the file has no solution, Moves are those of its shortest win.
	Search *searchJSON `json:"search,omitempty"`

	realRaftHolds bool
	undecided     bool   // the task has no stored solution, and an interrupt came before the search found one
	skipped       string // the first move that a replay on real Raft has skipped, or ""
}

type momentJSON struct {
	Move    int    `json:"move"` // from 1
	Without string `json:"without"`
	With    string `json:"with"`
}

type moveJSON struct {
	Name   string `json:"name"`
	Effect string `json:"effect"`
	// Narration has the sentences of the turn, with --explain.
	Narration []string `json:"narration,omitempty"`

	lines []string // the narration with its times
}

func isTaskStep(st script.Step) bool { return script.TaskLine(st.Action) }

// hasTask reports whether a scenario has lines of a task in turns.
func hasTask(sc *script.Scenario) bool {
	return slices.ContainsFunc(sc.Branches(), func(f script.Future) bool { return slices.ContainsFunc(f.Steps, isTaskStep) })
}

// warnOfSolutions writes the warnings of the solutions in a file.
func warnOfSolutions(w io.Writer, file string, solutions []solutionJSON) {
	for i := range solutions {
		if s := &solutions[i]; s.Warning != "" {
			fmt.Fprintf(w, "warning: %s: %s%s\n", s.place(file), inFuture(s.Future), s.Warning)
		}
	}
}

// place returns the name of a file, with the line of the solution if it is known.
func (s *solutionJSON) place(file string) string {
	if s.Line == 0 {
		return script.Visible(file)
	}
	return fmt.Sprintf("%s:%d", script.Visible(file), s.Line)
}

// failed reports whether the task has a fault that its author must correct.
func (s *solutionJSON) failed() bool {
	searchFailed := s.Search != nil && s.Search.failed()
	return !s.undecided && (!s.Wins || searchFailed)
}

// lines returns the moves of a solution, its result, and that of the search.
func (s *solutionJSON) lines() []string {
	if s.Search == nil {
		return s.playedLines()
	}
	return append(s.playedLines(), s.Search.lines(s.Future)...)
}

func (s *solutionJSON) playedLines() (lines []string) {
	if len(s.Moves) > 0 {
		lines = append(lines, "the solution, which is no part of the verdict above:")
	}
	for i, m := range s.Moves {
		lines = append(lines, fmt.Sprintf("  %d %s%s", i+1, m.Name, ifElse(m.Effect == "", "", ": "+m.Effect)))
		lines = append(lines, m.lines...)
	}
	if m := s.Moment; m != nil {
		lines = append(lines, fmt.Sprintf("  the rule acts in move %d", m.Move), "    without it: "+m.Without, "    with it: "+m.With)
	}
	if s.Wins {
		result := count(len(s.Moves), "move") + ifElse(s.realRaftHolds, ", and fails on real Raft", "")
		return append(lines, fmt.Sprintf("  ✓ %sthe solution wins in %s: %s", inFuture(s.Future), result, s.Text))
	}
	place := ifElse(s.Line == 0, "", fmt.Sprintf(" (line %d)", s.Line))
	return append(lines, fmt.Sprintf("  ✗ %sthe task FAILED%s: %s", inFuture(s.Future), place, s.Text))
}
