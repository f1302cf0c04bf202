package shell

import (
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/rulelesson"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file handles scenarios with stops, such as lessons and the rules' demonstrations.

// The guide moves between a lesson's stops. The functions below handle going past either end, and the PageUp and
// PageDown keys.

// futuresHidden is shown when a control would give away the answer to a lesson's question.
const futuresHidden = "Other futures are hidden until you have answered the questions."

// resumeStops returns to the stops after the user has left them.
func (m *model) resumeStops() { m.guide.Resume() }

// nextStop advances the lesson. After the last stop it acts like the onward button, which usually opens the next lesson
// or puzzle. An embed never leaves its lesson.
func (m *model) nextStop() {
	m.showLessonView()
	if m.guide.Next() { // false at the end of the lesson
		return
	}
	switch {
	case m.guide.Demo() != nil: // a demonstration has its own final button
		m.perform(m.guide.Demo().Last.Intent)
	case !m.embedded && m.inListedCase():
		m.perform(m.nextCaseButton().Intent)
	case !m.embedded && (m.inIntro() || m.puzzleNumber() > 0 || m.adjacentLesson(1) != nil || m.demonstratedRule() != nil):
		m.perform(m.onwardButton().Intent)
	default:
		m.say("This is the last stop.")
	}
}

// answer submits a choice for the open question, and plays on to the result.
func (m *model) answer(choice int) {
	m.showLessonView()
	m.guide.Answer(choice)
}

// showLessonView returns to the view that a lesson's captions describe. A lecturer's view stays, because they may want
// to show the next step in it.
func (m *model) showLessonView() {
	if m.guide.InLesson() && !m.guide.InCase() && !m.presenting {
		m.screen.ShowTab(m.firstTab())
	}
}

// shownNote identifies the lesson's current caption. It is the zero value outside a lesson.
func (m *model) shownNote() noteID {
	if !m.guide.Active() {
		return noteID{}
	}
	return noteID{stops: m.guide.StopList, stop: m.guide.Current(), playing: m.guide.PlaysToStop()}
}

// previousStop goes to the stop before the playhead. In a presentation, it carries on into the previous lesson.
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

// pageKey returns the Command.intent function for "PageDown" or "PageUp". These keys move between stops in a lesson,
// move between notable events in a presentation, and otherwise scroll the logs.
func pageKey(name string) func(*model) intent {
	const entriesPerPage = 8
	forward := name == "PageDown"
	return func(m *model) intent {
		// Don't let an extra press skip an unsolved task, except when presenting. If the run is still playing towards a
		// stop, the key just jumps ahead to it.
		atTask := m.guide.TaskOpen() && !m.guide.PlaysToStop() && !m.presenting
		switch {
		case forward && m.inTurnBasedTask() && m.guide.Turns.Attempt().Running(): // a move is still playing
			return navigation.Next{}
		case forward && atTask:
			return widget.Say{Text: "This is a task. Solve it, or press Skip."}
		case m.guide.Active() && forward:
			return navigation.Next{}
		case m.guide.Active():
			return navigation.Previous{}
		case m.presenting:
			return toNotable{forward}
		case forward:
			return scrollLogs{By: entriesPerPage}
		}
		return scrollLogs{By: -entriesPerPage}
	}
}

// scrollLogs scrolls the logs by the given number of entries.
type scrollLogs struct{ By int }

func (i scrollLogs) apply(m *model) { m.logs.Move(i.By) }

// A lesson introduces the screen gradually using two script keywords. "hide" removes parts that it hasn't explained
// yet, such as terms or tools. "press" makes the run wait for the user to perform an action with a button among the
// servers, called the cue.
//
// Two restrictions are easy to confuse. hidesTools removes buttons from the bars, but their keys may still work.
// actionsLocked refuses the user's actions altogether. Both apply in turn-based tasks.

// hiddenParts returns the parts that the lesson is hiding. A user who opens a drawer or another view by keyboard sees
// everything, including the controls for getting back.
func (m *model) hiddenParts() script.Parts {
	hasLeftView := m.screen.Tab() != m.firstTab() || m.screen.Drawer() != onscreen.NoDrawer
	if hasLeftView && !m.inTurnBasedTask() && !m.guide.InCase() {
		return 0
	}
	return m.guide.Staging.Hidden()
}

// palette returns the theme to draw with. A lesson may simplify its colours, but not those of the library's thumbnails.
func (m *model) palette() *ui.Theme {
	theme := m.settings.Palette(m.host)
	if m.screen.ShowsLibrary() {
		return theme
	}
	return m.guide.Picture.Palette(theme)
}

// hidesTools reports whether the bars omit the actions and playback controls, leaving only navigation between stops.
func (m *model) hidesTools() bool {
	return m.inTurnBasedTask() || m.hiddenParts().Has(script.PartTools)
}

// showsCue reports whether the cluster view shows a "press" button.
func (m *model) showsCue() bool {
	return m.screen.Tab() == onscreen.TabCluster && m.guide.Staging.Cue() != nil
}

// commandsWhileLocked lists the commands that still work while actions are locked. "earlier", "later" and "back" are
// PageUp, PageDown and Escape.
var commandsWhileLocked = []string{
	"earlier", "later", "library", "tour", "open", "save", "link", "frame", "shot", "present", "theme", "large", "motion",
	"words", "keys", "back", "bugs",
}

// keyIntent returns the intent for pressing c's key. While the playback controls are hidden, their keys move between
// stops.
func (m *model) keyIntent(c *Command) intent {
	if m.showsWrittenHistory() && c.Group != groupRun && c.Group != groupView {
		return widget.Say{Text: "Go back to the run first."}
	}
	if m.hidesTools() || m.actionsLocked() {
		// "actions" is the Enter key. With no selection or tool to act on, it advances like Space ("play") and the
		// right arrow ("step").
		isIdleEnter := c.ID == "actions" && m.selected.Kind == scene.Nothing && !m.toolArmed()
		forward := c.ID == "play" || c.ID == "step" || isIdleEnter
		switch {
		case m.inTurnBasedTask() && forward:
			return pageKey("PageDown")(m)
		case forward:
			return navigation.Next{}
		case c.ID == "stepback":
			return navigation.Previous{}
		}
	}
	return m.commandIntent(c)
}

// commandIntent returns c's intent, or a hint if c is locked. Keys, buttons and menus must all ask here. Only a
// script's press bypasses it; see Shell.unlockedIntent.
func (m *model) commandIntent(c *Command) intent {
	i := c.intent(m)
	switch i.(type) {
	case script.Action, choices.StartOperations: // if locked, model.act refuses all but the cued action
		return i
	}
	undoesMove := c.ID == "undo" && m.inTurnBasedTask()
	if m.actionsLocked() && !undoesMove && !slices.Contains(commandsWhileLocked, c.ID) {
		return m.lockedHint()
	}
	return i
}

// inspectable reports whether clicking t may open its card or Details.
func (m *model) inspectable(t scene.Thing) bool {
	return !m.actionsLocked() && (hasFloatingCard(t) || !m.hidesTools())
}

// The "Watch it break" button in the rule list opens a rule's demonstration. It plays like a lesson and links can name
// it, but the library doesn't list it, and it isn't part of the course.

// watchRule opens the named rule's demonstration.
func (m *model) watchRule(name string) {
	file := m.ruleLessons.Find(rulelesson.FileName(name))
	if file == nil {
		m.sayProblem("There is no scenario about " + name + ".")
		return
	}
	openFromLibrary{Scenario: file}.apply(m)
}

// hasDemonstration reports whether watchRule can open anything for the named rule.
func (m *model) hasDemonstration(name string) bool {
	_, exists := m.ruleLessons.Text(name)
	return exists
}

// demonstratedRule returns the rule whose demonstration is open, or nil.
func (m *model) demonstratedRule() *raft.Rule {
	if r := m.ruleLessons.Rule(m.origin.file.Name); r != nil && m.isBuiltIn() {
		return r
	}
	return nil
}

// expectDamage requests a final verdict for a demonstration's first future. Otherwise the top bar would miss a
// violation that only the end of the run reveals, such as a lost write.
func (m *model) expectDamage() {
	if m.demonstratedRule() != nil && m.travel.Current().Parent() == nil {
		m.player.ExpectViolation()
	}
}

// otherFutureButton returns the button that jumps to the first note in the other future of a rule's demonstration, or
// the zero value.
func (m *model) otherFutureButton() widget.Item {
	r := m.demonstratedRule()
	withRule := slices.IndexFunc(m.guide.Stops(), func(s lecture.Stop) bool { return s.Future > 0 })
	switch {
	case r == nil || withRule < 0:
		return widget.Item{}
	case rule.IsOff(m.view, r.Name):
		return widget.Item{Label: "With the rule", Intent: navigation.GoToStop(withRule)}
	}
	return widget.Item{Label: "Without it", Intent: navigation.GoToStop(0)}
}

// showRule opens the rule list at the named rule.
type showRule struct{ name string }

func (i showRule) apply(m *model) {
	showDialog{onscreen.DialogRules}.apply(m)
	m.ruleList.Show(i.name)
}

// offersChoices reports whether a question's choices are on the screen, with nothing in front of them.
func (m *model) offersChoices() bool {
	if m.screen.Modal() || m.showsExamAnswer() {
		return false
	}
	return m.guide.Case.Choosing() || (m.player.AtQuestion() && m.guide.Questions.ChoicesShown())
}
