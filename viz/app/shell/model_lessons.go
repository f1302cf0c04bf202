package shell

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/frame/rulelesson"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// This file leads through one lesson: that of a scenario with stops, or that of a rule.

// The guide moves between the stops of one lesson. This section adds the steps beyond its first and last stop, and
// the keys PageUp and PageDown.

// futuresHidden is the answer to a control that would show the answer to a question of a lesson.
const futuresHidden = "Other futures are hidden until you have answered the questions."

// resumeStops opens the card of the stops again.
func (m *model) resumeStops() { m.guide.Resume() }

// nextStop takes the next step. After the last stop, it presses the button that leads on, usually to the next lesson or
// puzzle. An embed stays in its own lesson.
func (m *model) nextStop() {
	if m.guide.Next() { // false if this lesson has no step left
		return
	}
	switch {
	case m.guide.Demo() != nil: // the demonstration of an exam answer has its own last button
		m.perform(m.guide.Demo().Last.Intent)
	case !m.embedded && (m.inIntro() || m.puzzleNumber() > 0 || m.adjacentLesson(1) != nil):
		m.perform(m.onwardButton().Intent)
	default:
		m.say("This is the last stop.")
	}
}

// previousStop goes to the stop before the playhead. A presentation continues in the lesson before.
func (m *model) previousStop() {
	before := m.adjacentLesson(-1)
	if m.guide.Back() {
		return
	}
	if m.presenting && before != nil {
		openFromLibrary{Scenario: before, step: lastStep}.apply(m)
		return
	}
	m.guide.JumpTo(0)
}

// pageKey returns the function for the key "PageDown" or "PageUp". In a lesson, these keys move between the stops.
// Otherwise they go to the next notable event in a presentation, and else scroll the logs.
func pageKey(name string) func(*model) intent {
	const entriesPerPage = 8
	forward := name == "PageDown"
	return func(m *model) intent {
		// A second press must not skip an unsolved task, unless the user is presenting. While the run still plays to a
		// stop, the key only skips the rest of the way.
		atTask := m.guide.TaskOpen() && !m.guide.PlaysToStop() && !m.presenting
		switch {
		case forward && m.inTurnBasedTask() && m.guide.Turns.Attempt().Running(): // a move is still playing
			return headline.Next{}
		case forward && atTask:
			return widget.Say{Text: "This is a task. Solve it, or press Skip."}
		case m.guide.Active() && forward:
			return headline.Next{}
		case m.guide.Active():
			return headline.Previous{}
		case m.presenting:
			return toNotable{forward}
		case forward:
			return scrollLogs{By: entriesPerPage}
		}
		return scrollLogs{By: -entriesPerPage}
	}
}

// scrollLogs moves the logs by a number of indices.
type scrollLogs struct{ By int }

func (i scrollLogs) apply(m *model) { m.logs.Move(i.By) }

// A lesson introduces the screen step by step, with two lines of its script. "hide" removes parts that it has not
// explained yet, such as the terms or the tools. "press" hands one action to the user: the run waits, and a button
// amid the servers performs the action. The code calls that button the cue.
//
// Two restrictions are easy to confuse. hidesTools is about the screen: the bars lack their buttons, but the user may
// still act by a key. actionsLocked is about the run: the user's own actions are refused. A task in turns, such as a
// puzzle, has both.

// hiddenParts returns the parts that the lesson hides now. A user who opens a drawer or another view
// by its key sees everything, including the controls that lead back.
func (m *model) hiddenParts() script.Parts {
	if !m.inTurnBasedTask() && (m.screen.Tab() != m.firstTab() || m.screen.Drawer() != onscreen.NoDrawer) {
		return 0
	}
	return m.guide.Staging.Hidden()
}

// hidesTools reports whether the bars lack the actions and the controls of time, and only lead through the stops.
func (m *model) hidesTools() bool {
	return m.inTurnBasedTask() || m.hiddenParts().Has(script.PartTools)
}

// showsCue reports whether the cluster has the button of a "press".
func (m *model) showsCue() bool {
	return m.screen.Tab() == onscreen.TabCluster && m.guide.Staging.Cue() != nil
}

// commandsWhileLocked has the IDs of the commands that work while actions are locked: see commands.go. "earlier" and
// "later" are PageUp and PageDown, and "back" is Escape.
var commandsWhileLocked = []string{
	"earlier", "later", "library", "tour", "open", "save", "link", "frame", "shot", "present", "theme", "large", "motion",
	"words", "keys", "back",
}

// keyIntent returns the intent of a command's key. Without the controls of time, their keys move
// between the stops.
func (m *model) keyIntent(c *Command) intent {
	if m.hidesTools() || m.actionsLocked() {
		// "actions" is the key Enter. Without a selection or a tool it has nothing to act on, so it goes forward like
		// Space ("play") and the right arrow ("step").
		isIdleEnter := c.ID == "actions" && m.selected.Kind == scene.Nothing && !m.toolArmed()
		forward := c.ID == "play" || c.ID == "step" || isIdleEnter
		switch {
		case m.inTurnBasedTask() && c.ID == "undo":
			return (*model).undo
		case m.inTurnBasedTask() && forward:
			return pageKey("PageDown")(m)
		case forward:
			return headline.Next{}
		case c.ID == "stepback":
			return headline.Previous{}
		}
	}

	i := c.intent(m)
	switch i.(type) {
	case script.Action, choices.StartOperations: // model.act refuses it, unless it is the action of the cue
		return i
	}
	if m.actionsLocked() && !slices.Contains(commandsWhileLocked, c.ID) {
		return m.lockedHint()
	}
	return i
}

// inspectable reports whether a click on a thing may open its card or Details.
func (m *model) inspectable(t scene.Thing) bool {
	return !m.actionsLocked() && (hasFloatingCard(t) || !m.hidesTools())
}

// The button "Watch it break" in the list of rules opens a rule's lesson: one scenario that violates a property while
// the rule is off, and that the user can repeat with the rule on. It is no lesson of the course, and has no stops.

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
