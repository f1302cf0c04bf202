package shell

import (
	"slices"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/scenarios"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
)

// This file connects the cases of "Find the bug" to their list and to the saved progress. For how a case plays, see
// guide.Case.

// caseSeries holds either the built-in cases or those of a teacher's course, in order.
type caseSeries struct {
	files   []scenarios.Scenario
	library *library.Library // stores their progress
}

// listed returns the cases for the list that "Find the bug" opens.
func (s caseSeries) listed(store widget.Store) (list []bugreport.Case) {
	progress := s.library.LoadProgress(store)
	for _, file := range s.files {
		list = append(list, bugreport.Case{
			Title:  file.Heading(),
			Solved: progress.Lessons[file.Name].Done,
			Open:   openFromLibrary{Scenario: &file},
		})
	}
	return list
}

// builtInCases returns our own cases. The built-in library stores their progress, even while a teacher's is in use.
func (m *model) builtInCases() caseSeries {
	ours := &m.library
	if ours.Custom {
		ours = m.otherLibrary
	}
	return caseSeries{files: cases.All(), library: ours}
}

// courseCases returns the cases in the teacher's library, if there is one.
func (m *model) courseCases() caseSeries {
	s := caseSeries{library: m.addressLibrary()}
	if !s.library.Custom {
		return s
	}
	for _, file := range s.library.All {
		if cases.Is(&file) {
			s.files = append(s.files, file)
		}
	}
	return s
}

// openCase returns the series that the open run belongs to, and its index there. The index is -1 if "Find the bug"
// doesn't list the run.
func (m *model) openCase() (series caseSeries, index int) {
	if !cases.Is(&m.origin.file) {
		return caseSeries{}, -1
	}
	series = m.courseCases()
	if !slices.Contains(series.files, m.origin.file) {
		series = m.builtInCases()
	}
	return series, slices.Index(series.files, m.origin.file)
}

// inListedCase reports whether "Find the bug" lists the open run.
func (m *model) inListedCase() bool {
	_, index := m.openCase()
	return index >= 0
}

// caseNumber returns the open run's 1-based number among the built-in cases, or 0.
func (m *model) caseNumber() int { return cases.Number(&m.origin.file) }

// saveSolvedCase ticks the open case if it's listed and the user has answered its last question. A link to a later
// stop only skips that question.
func (m *model) saveSolvedCase() {
	series, index := m.openCase()
	if index < 0 || !m.guide.Case.SolvedByUser() {
		return
	}
	stops := m.guide.Stops()
	const taskIsOpen, moves = false, 0
	progress := series.library.LoadProgress(m.host)
	series.library.SaveProgress(m.host, &progress, m.origin.file.Name, stops, len(stops)-1, taskIsOpen, moves)
}

// nextCaseButton returns the button that leads on from the end of a listed case.
func (m *model) nextCaseButton() widget.Item {
	series, index := m.openCase()
	if next := index + 1; next < len(series.files) {
		return widget.Item{Label: "Next case", Intent: openFromLibrary{Scenario: &series.files[next]}}
	}
	return widget.Item{Label: "All cases", Intent: showDialog{onscreen.DialogBugs}}
}
