package shell

import (
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/dialog/rulelist"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/ui"
)

// This file connects the exercise "Find the bug" with its dialogs. The user opens a run of a Raft with a seeded
// bug, reads a bug report in the place of the caption, and answers with the first wrong event and the missing
// rule.

// bugTrace is the number of events in the trace of a run with a seeded bug. It is large because the
// first wrong event may be far back.
const bugTrace = 1 << 16

// closeBugReport closes the card with the bug report.
type closeBugReport struct{}

// findBugs shows the list of seeded bugs.
func (m *model) findBugs() {
	if len(m.code.Bugs) == 0 {
		m.say("This program has no seeded bugs: they are in the code of raftarium itself.")
		return
	}
	showDialog{onscreen.DialogBugs}.apply(m)
}

// openBug opens the run of a seeded bug.
func (m *model) openBug(name string) {
	b, ok := m.code.Bug(name)
	if !ok {
		m.sayProblem("There is no seeded bug " + name + ".")
		return
	}
	m.openInNewEntry(Open{Name: "bug:" + b.Name, Text: b.Scenario}, onscreen.FromBugList)
}

func (closeBugReport) apply(m *model) { m.showsBugReport = false }

// openBugAnswer opens the dialog in which the user enters an answer. It keeps what they have entered before.
func (m *model) openBugAnswer() {
	if _, ok := m.code.Bug(m.view.Bug); !ok {
		m.sayProblem("This run has no seeded bug.")
		return
	}
	showDialog{onscreen.DialogAnswer}.apply(m)
	m.bugAnswer.Begin(&m.code, m.view.Bug)
}

func (s *Shell) drawBugs() {
	bugreport.DrawList(s.surface(), &s.model.dialogFrame, bugreport.ListIn{Bugs: s.model.code.Bugs, Current: s.model.view.Bug})
}

func (s *Shell) drawBugAnswer() {
	var groups []bugreport.RuleGroup
	for _, g := range rulelist.Groups(s.model.rules) {
		groups = append(groups, bugreport.RuleGroup{Heading: g.Name, Rules: g.Rules})
	}
	s.model.bugAnswer.Draw(s.surface(), &s.model.dialogFrame, bugreport.AnswerIn{Rules: groups})
}

// bugAnswerKeys reads the digits of the event number from the keyboard.
func (s *Shell) bugAnswerKeys(in *ui.Input) {
	for _, r := range in.Runes {
		if r >= '0' && r <= '9' {
			s.applyUnlessNil(func() { s.model.bugAnswer.TypeDigit(r) })
		}
	}
	for _, k := range in.Keys {
		if k.Name == "Backspace" {
			s.applyUnlessNil(s.model.bugAnswer.EraseDigit)
		}
	}
}
