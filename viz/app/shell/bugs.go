package shell

import (
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/dialog/rulelist"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// bugTrace is the number of events in the trace of a run with a seeded bug. It is large because the
// first wrong event may be far back.
const bugTrace = 1 << 16

// closeClue closes the card with the bug report.
type closeClue struct{}

// findBugs shows the list of seeded bugs.
func (m *model) findBugs() {
	if len(m.code.Bugs) == 0 {
		m.say("This program has no seeded bugs: they are in the code of raftarium itself.", false)
		return
	}
	showDialog{onscreen.DialogBugs}.apply(m)
}

// openBug opens the run of a seeded bug.
func (m *model) openBug(name string) {
	b, ok := m.code.Bug(name)
	if !ok {
		m.say("There is no seeded bug "+name+".", true)
		return
	}
	m.openInNewEntry(Open{Name: "bug:" + b.Name, Text: b.Scenario}, onscreen.FromBugList)
}

func (closeClue) apply(m *model) { m.clue = false }

// openAnswer shows the answer in its present state.
func (m *model) openAnswer() {
	if _, ok := m.code.Bug(m.view.Bug); !ok {
		m.say("This run has no seeded bug.", true)
		return
	}
	showDialog{onscreen.DialogAnswer}.apply(m)
	m.answer.Begin(&m.code, m.view.Bug)
}

// clueCard returns the card with the bug report.
func (s *Shell) clueCard() headline.Card {
	title := "Bug report for " + s.view.Bug
	return headline.Card{
		ID:      "clue",
		Caption: widget.Caption{Title: title, Lead: title, Tone: widget.Wrong, Text: bugreport.Text(&s.code, s.view.Bug)},
		Buttons: []ui.Button{widget.CloseButton(s.on("clue/close", closeClue{}))},
	}
}

func (s *Shell) drawBugs() {
	bugreport.DrawList(s.surface(), &s.dialogFrame, bugreport.ListIn{Bugs: s.code.Bugs, Current: s.view.Bug})
}

func (s *Shell) drawAnswer() {
	var groups []bugreport.RuleGroup
	for _, g := range rulelist.Groups(s.rules) {
		groups = append(groups, bugreport.RuleGroup{Heading: g.Name, Rules: g.Rules})
	}
	s.answer.Draw(s.surface(), &s.dialogFrame, bugreport.AnswerIn{Rules: groups})
}

// answerKeys reads the digits of the event number from the keyboard.
func (s *Shell) answerKeys(in *ui.Input) {
	for _, r := range in.Runes {
		if r >= '0' && r <= '9' {
			s.request(func() { s.answer.TypeDigit(r) })
		}
	}
	for _, k := range in.Keys {
		if k.Name == "Backspace" {
			s.request(s.answer.EraseDigit)
		}
	}
}
