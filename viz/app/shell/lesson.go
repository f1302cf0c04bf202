package shell

import (
	"slices"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/playback"
	"raftarium/viz/internal/setup"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// ruleLesson is a scenario that shows the purpose of a rule. With the rule off, the scenario
// violates the property that the rule defends. With the rule on, the property holds.
type ruleLesson struct {
	rule raft.Rule
	sc   *script.Scenario // the scenario with the rule off
	from netsim.Time      // the start of the lesson, shortly before the violation
	end  netsim.Time
}

// The intents of lessons.
type (
	// watchRule shows the lesson of a rule, with the rule off.
	watchRule struct{ Name string }
	// switchLesson restarts the scenario of the lesson with the rule switched to the other state.
	switchLesson struct{}
	// endLesson closes the lesson. Its run continues.
	endLesson struct{}
)

// lessonLead is the virtual time between the start of a lesson and the violation. A progress
// violation is a long stall, so its lesson starts earlier.
const lessonLead = 150 * time.Millisecond

func (i watchRule) apply(m *model) {
	at := slices.IndexFunc(m.rules, func(r raft.Rule) bool { return r.Name == i.Name })
	text, ok := m.lessonOf(i.Name)
	if at < 0 || !ok {
		m.say("There is no scenario about "+i.Name+".", true)
		return
	}
	sc, err := script.Parse(strings.NewReader(text), i.Name)
	if err == nil {
		err = sc.Check(m.code.Known())
	}
	if err != nil {
		m.showError("The scenario about "+i.Name+" was not opened", err.Error())
		return
	}
	l := &ruleLesson{rule: m.rules[at], sc: sc, end: netsim.Time(sc.Config.For)}
	l.from = l.end
	if broke, found := breaks(m.code, sc); found {
		l.from = broke.At
		if broke.Property == check.Progress {
			l.from -= netsim.Time(cluster.ProgressBound)
		}
	}
	l.from = max(l.from-netsim.Time(lessonLead), 0)
	m.inNewEntry(func() { m.teach(l, true) })
}

// breaks returns the first violation of a scenario. ok is false if there is none.
func breaks(code cluster.Code, sc *script.Scenario) (check.Violation, bool) {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		return check.Violation{}, false // the caller that opens the run reports the error
	}
	for end := netsim.Time(sc.Config.For); !s.AdvanceTo(end); {
	}
	v := s.Final()
	if len(v.Violations) == 0 {
		return check.Violation{}, false
	}
	return v.Violations[0], true
}

// teach opens the scenario of a lesson with its rule off or on, and lets time pass.
func (m *model) teach(l *ruleLesson, off bool) {
	sc, text := setup.Clone(l.sc), "Without "+l.rule.Name+"."
	if !off {
		sc.Config.Without = slices.DeleteFunc(sc.Config.Without, func(name string) bool { return name == l.rule.Name })
		text = "The same scenario with " + l.rule.Name + "."
	}
	before := m.travel
	m.restart(sc, l.rule.Name, text, "")
	if m.travel == before {
		return // the run could not be opened, and the toast contains the reason
	}
	m.beginLesson(l)
	leaveStops{}.apply(m)
	m.dialog = noDialog
	m.menu = nil
	m.drawer = noDrawer
	m.tab = tabCluster
	m.toast = nil
	m.player.PassTo(l.from, playback.MaxEvents)
	m.player.Playing = true
}

// beginLesson makes the open run the run of a lesson.
func (m *model) beginLesson(l *ruleLesson) {
	m.lesson = l
	m.player.BeginLesson(l.end)
}

func (switchLesson) apply(m *model) {
	if m.lesson != nil {
		m.teach(m.lesson, !m.lessonOff())
	}
}

func (endLesson) apply(m *model) {
	m.lesson = nil
	m.player.EndLesson()
}

// lessonOff reports whether the rule of the lesson is off now.
func (m *model) lessonOff() bool { return slices.Contains(m.view.Without, m.lesson.rule.Name) }

// lessonState describes the result of the lesson so far in one sentence. held reports whether the
// property held to the end.
func (m *model) lessonState() (text string, held bool) {
	l := m.lesson
	broke, ended := m.player.Violation(), m.player.LessonVerdict() != nil
	switch {
	case broke != nil && m.lessonOff():
		return "It broke: " + string(broke.Property) + ".", false
	case broke != nil:
		return "It broke with the rule on: something else was changed.", false
	case ended && m.lessonOff():
		return "Nothing broke: something else was changed.", false
	case ended:
		return "It held: the same servers, seed and faults, and nothing was violated.", true
	case m.lessonOff():
		return "The rule is off. Watch: " + l.rule.Defends + " is about to break.", false
	}
	return "The rule is on, and all else is as it was.", false
}

// lessonSwitch returns the button that switches the rule of the lesson.
func (s *Shell) lessonSwitch(id string) ui.Button {
	b := ui.Button{ID: s.on(id, switchLesson{}), Label: "With the rule", Kind: ui.Primary}
	if !s.lessonOff() {
		b.Label = "Without the rule"
	}
	return b
}

// lessonCard returns the card of the lesson.
func (s *Shell) lessonCard() headline.Card {
	r := &s.lesson.rule
	c := headline.Card{
		ID: "lesson", Caption: widget.Caption{Title: "Lesson about a rule", Lead: r.Name, More: []string{r.Summary + " It defends " + r.Defends + " (" + r.Section + ")."}},
		Buttons: []ui.Button{widget.CloseButton(s.on("lesson/end", endLesson{})), s.lessonSwitch("lesson/switch")},
	}
	var held bool
	c.Text, held = s.lessonState()
	if held {
		c.Tone = widget.Right
	} else if s.player.Violation() != nil {
		c.Tone = widget.Violated
	}
	return c
}
