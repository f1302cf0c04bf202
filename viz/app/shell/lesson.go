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

// watchRule shows the lesson of a rule, with the rule off.
func (m *model) watchRule(name string) {
	at := slices.IndexFunc(m.rules, func(r raft.Rule) bool { return r.Name == name })
	text, ok := m.lessonOf(name)
	if at < 0 || !ok {
		m.say("There is no scenario about "+name+".", true)
		return
	}
	l, err := rulelesson.New(m.code, m.rules[at], text)
	if err != nil {
		m.showError("The scenario about "+name+" was not opened", err.Error())
		return
	}
	m.sayError(m.inNewEntry(func() error { return m.teach(l, true) }))
}

// teach opens the scenario of a lesson with its rule off or on, and lets time pass.
func (m *model) teach(l *rulelesson.Lesson, off bool) error {
	sc, text := l.Run(off)
	err := m.open(opening{scenario: sc, name: l.Rule.Name, from: onscreen.FromRuleList, toast: popup.Toast{Text: text}})
	if err != nil {
		return err
	}
	m.beginLesson(l)
	m.guide.Leave()
	m.screen.DismissToast()
	m.player.PassTo(l.From, playback.MaxEvents)
	m.player.Playing = true
	return nil
}

// beginLesson makes the open run the run of a lesson.
func (m *model) beginLesson(l *rulelesson.Lesson) {
	m.lesson = l
	m.player.BeginLesson(l.End)
}

// switchLesson restarts the scenario of the lesson with the rule switched to the other state.
func (m *model) switchLesson() {
	if m.lesson != nil {
		m.sayError(m.teach(m.lesson, !m.lesson.IsOff(m.view)))
	}
}

// endLesson closes the lesson. Its run continues.
func (m *model) endLesson() {
	m.lesson = nil
	m.player.EndLesson()
}

// lessonCard returns the card of the lesson.
func (s *Shell) lessonCard() headline.Card {
	in := rulelesson.In{View: s.view, Violation: s.player.Violation(), Ended: s.player.LessonVerdict() != nil}
	return s.lesson.Card(s.surface(), in)
}
