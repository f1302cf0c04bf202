package tasks

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
)

// SolutionJSON is the result of playing a turn-based task's stored solution.
type SolutionJSON struct {
	Future int        `json:"future,omitempty"`
	Line   int        `json:"line,omitempty"`
	Moves  []moveJSON `json:"moves"` // the moves that could be played
	Wins   bool       `json:"wins"`
	Text   string     `json:"text"` // the goal's text on a win, or the reason for failure
	// Warning repeats Text if the task fails, but can still be played, so that a course with it opens.
	Warning string `json:"warning,omitempty"`
	// Moment is the puzzle's decisive moment, when its rule makes a difference to these moves.
	Moment *momentJSON `json:"moment,omitempty"`
	// Search is the result of --solve. If the file has no solution, Moves holds the shortest win found.
	Search *searchJSON `json:"search,omitempty"`

	realRaftHolds bool
	undecided     bool   // there's no stored solution, and the search was interrupted before it found one
	skipped       string // the first move skipped in a replay on real Raft, if any
}

type momentJSON struct {
	Move    int    `json:"move"` // 1-based
	Without string `json:"without"`
	With    string `json:"with"`
}

type moveJSON struct {
	Name   string `json:"name"`
	Effect string `json:"effect"`
	// Narration describes the turn. It's only set with --explain.
	Narration []string `json:"narration,omitempty"`

	lines []string // Narration with timestamps
}

// IsTaskStep reports whether st is part of a turn-based task.
func IsTaskStep(st script.Step) bool { return script.TaskLine(st.Action) }

// HasTask reports whether any step in sc is part of a turn-based task.
func HasTask(sc *script.Scenario) bool { return sc.HasStep(IsTaskStep) }

// Failed reports whether the task has a defect that its author must fix.
func (s *SolutionJSON) Failed() bool {
	searchFailed := s.Search != nil && s.Search.failed()
	return !s.undecided && (!s.Wins || searchFailed)
}

// Lines formats the solution's moves and outcome, followed by any search results.
func (s *SolutionJSON) Lines() []string {
	if s.Search == nil {
		return s.playedLines()
	}
	return append(s.playedLines(), s.Search.lines(s.Future)...)
}

func (s *SolutionJSON) playedLines() (lines []string) {
	if len(s.Moves) > 0 {
		lines = append(lines, "the task's solution (the verdict above does not include these moves):")
	}
	for i, m := range s.Moves {
		lines = append(lines, fmt.Sprintf("  %d %s%s", i+1, m.Name, words.Either(m.Effect == "", "", ": "+m.Effect)))
		lines = append(lines, m.lines...)
	}
	if m := s.Moment; m != nil {
		lines = append(lines, fmt.Sprintf("  the puzzle's missing rule matters in move %d", m.Move), "    without the rule: "+m.Without, "    with the rule: "+m.With)
	}
	if s.Wins {
		lines = append(lines, fmt.Sprintf("  ✓ %sthe solution wins in %s: %s", findings.FuturePrefix(s.Future), words.Count(len(s.Moves), "move"), s.Text))
		if s.realRaftHolds {
			lines = append(lines, "  ✓ on real Raft, the same moves do not win")
		}
		return lines
	}
	place := words.Either(s.Line == 0, "", fmt.Sprintf(" (line %d)", s.Line))
	return append(lines, fmt.Sprintf("  ✗ %sthe task FAILED%s: %s", findings.FuturePrefix(s.Future), place, s.Text))
}
