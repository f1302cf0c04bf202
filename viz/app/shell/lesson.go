package shell

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/frame/rulelesson"
	"raftarium/viz/internal/player/playback"
)

// The button "Watch it break" in the list of rules opens a rule's lesson: one scenario that violates a property
// while the rule is off, and that the user can repeat with the rule on. It is no lesson of the course, and has no
// stops.

// watchRule shows the lesson of a rule, with the rule off.
func (m *model) watchRule(name string) {
	at := slices.IndexFunc(m.rules, func(r raft.Rule) bool { return r.Name == name })
	text, ok := m.lessonOf(name)
	if at < 0 || !ok {
		m.sayProblem("There is no scenario about " + name + ".")
		return
	}
	l, err := rulelesson.New(m.code, m.rules[at], text)
	if err != nil {
		m.showError("The scenario about "+name+" was not opened", err.Error())
		return
	}
	const ruleOff = true
	m.sayError(m.inNewHistoryEntry(func() error { return m.openRuleLesson(l, ruleOff) }))
}

// openRuleLesson opens the scenario of a lesson with its rule off or on, and lets time pass.
func (m *model) openRuleLesson(l *rulelesson.Lesson, off bool) error {
	sc, text := l.Run(off)
	err := m.open(opening{scenario: sc, name: l.Rule.Name, from: onscreen.FromRuleList, toast: popup.Toast{Text: text}})
	if err != nil {
		return err
	}
	m.beginRuleLesson(l)
	m.guide.Leave() // any stops of the scenario are ignored
	m.screen.DismissToast()
	m.player.PassTo(l.From, playback.MaxEvents) // skips the start of the scenario
	m.player.Playing = true
	return nil
}

// beginRuleLesson makes the open run the run of a lesson.
func (m *model) beginRuleLesson(l *rulelesson.Lesson) {
	m.ruleLesson = l
	m.player.BeginLesson(l.End)
}

// switchRuleLesson restarts the scenario of the lesson with the rule switched to the other state.
func (m *model) switchRuleLesson() {
	if m.ruleLesson != nil {
		m.sayError(m.openRuleLesson(m.ruleLesson, !m.ruleLesson.IsOff(m.view)))
	}
}

// endRuleLesson closes the lesson. Its run continues.
func (m *model) endRuleLesson() {
	m.ruleLesson = nil
	m.player.EndLesson()
}

func (s *Shell) ruleLessonCard() headline.Card {
	m := &s.model
	in := rulelesson.In{View: m.view, Violation: m.player.Violation(), Ended: m.player.LessonVerdict() != nil}
	return m.ruleLesson.Card(s.surface(), in)
}
