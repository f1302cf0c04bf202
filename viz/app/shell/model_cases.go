package shell

import (
	"raftarium/internal/cases"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
)

// This file connects the built-in cases of "Find the bug" to their list and to the saved progress. For how a case
// plays, see guide.Case.

// caseNumber returns the open run's 1-based number among the built-in cases, or 0.
func (m *model) caseNumber() int { return cases.Number(&m.origin.file) }

// builtInLibrary returns our own library. Its progress includes the cases, even while a teacher's library is in use.
func (m *model) builtInLibrary() *library.Library {
	if m.library.Custom {
		return m.otherLibrary
	}
	return &m.library
}

// saveSolvedCase ticks the open case if it's built in and both its questions are behind the user.
func (m *model) saveSolvedCase() {
	stops := m.guide.Stops()
	// A run that contradicts its script has no open questions either.
	if m.caseNumber() == 0 || m.guide.Case.Unsolved() || stops[len(stops)-1].Failed != "" {
		return
	}
	const taskIsOpen, moves = false, 0
	progress := m.builtInLibrary().LoadProgress(m.host)
	m.builtInLibrary().SaveProgress(m.host, &progress, m.origin.file.Name, stops, len(stops)-1, taskIsOpen, moves)
}

// listedCases returns the cases for the list that "Find the bug" opens.
func (m *model) listedCases() (list []bugreport.Case) {
	progress := m.builtInLibrary().LoadProgress(m.host)
	for _, file := range cases.All() {
		list = append(list, bugreport.Case{
			Title:  file.Heading(),
			Solved: progress.Lessons[file.Name].Done,
			Open:   openFromLibrary{Scenario: &file},
		})
	}
	return list
}

// nextCaseButton returns the button that leads on from the end of a built-in case.
func (m *model) nextCaseButton() widget.Item {
	all := cases.All()
	if next := m.caseNumber(); next < len(all) { // the number is 1-based, so it's also the next case's index
		return widget.Item{Label: "Next case", Intent: openFromLibrary{Scenario: &all[next]}}
	}
	return widget.Item{Label: "All cases", Intent: showDialog{onscreen.DialogBugs}}
}
