package shell

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/viz/internal/panel/turns"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/widget"
	"raftarium/web/link"
)

// In a puzzle, one rule of Raft is off, and the user looks for the moves that break the cluster. turns.go shows
// the play itself. This file adds the parts that come from the library: the puzzle's number, and the links after
// its end.

// isBuiltIn reports whether the open run is a file of our own library, and not of a teacher's.
func (m *model) isBuiltIn() bool {
	teachers := m.addressLibrary() // the teacher's library if Custom is set, and else our own
	return m.origin.inLibrary && !(teachers.Custom && teachers.Has(&m.origin.file))
}

// puzzleNumber returns the number of the open run among the built-in puzzles, or 0.
func (m *model) puzzleNumber() int {
	if !m.origin.inLibrary {
		return 0
	}
	return m.library.PuzzleNumber(m.origin.file.Name)
}

// runTitle returns the name of the run for the top bar.
func (m *model) runTitle() string {
	if n := m.puzzleNumber(); n > 0 {
		return "Puzzle " + strconv.Itoa(n) + ": " + m.name
	}
	return m.name
}

// addPuzzleLinks adds the source, the lesson and the address of a finished puzzle.
func (m *model) addPuzzleLinks(in *turns.In) {
	var sections []string
	for _, rule := range m.rules {
		inPaper, _, _ := strings.Cut(rule.Section, "dissertation") // Section cites the paper first, if at all
		inPaper = strings.TrimRight(inPaper, "; ")
		if slices.Contains(in.Task.Rules, rule.Name) && inPaper != "" {
			sections = append(sections, inPaper)
		}
	}
	if sections != nil {
		in.Source = "Raft paper " + strings.Join(sections, ", ")
	}
	if m.embedded {
		return
	}

	name, _ := scenarios.LessonFor(in.Task.Rules[0])
	if n := m.library.LessonNumber(name); n > 0 && !m.library.Custom {
		in.Lesson = widget.Item{Label: "More in lesson " + strconv.Itoa(n), Intent: openFromLibrary{Scenario: &m.library.Lessons[n-1]}}
	}
	if host, ok := m.host.(Linker); ok {
		in.Share = widget.Item{Label: "Share this puzzle", Intent: sharePuzzle{host}}
	}
}

// sharePuzzle copies the address of the open puzzle, without the attempt.
type sharePuzzle struct{ host Linker }

func (i sharePuzzle) apply(m *model) {
	l := link.Start{Open: m.origin.file.Name}
	if !m.hasAddressName() {
		text, err := m.addressRun().Annotated(m.guide.WithoutAttempts(*m.player.Base), false)
		if err != nil {
			m.sayProblem("The puzzle cannot be written: " + err.Error())
			return
		}
		l = link.Start{Name: m.name, Scenario: text}
	}
	m.perform(address.CopyAddress(i.host.Address(l), "Copied the link to this puzzle, without your moves."))
}

func (s *Shell) drawPuzzleRules() {
	s.model.library.DrawPuzzleRules(s.surface(), &s.model.dialogFrame, &s.model.course)
}
