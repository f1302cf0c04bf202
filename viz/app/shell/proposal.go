package shell

import (
	"slices"
	"strconv"

	"raftarium/raft"
	"raftarium/viz/internal/voice"
	"raftarium/viz/ui"
)

// This file connects the step that the sentence proposes with the controls on the screen.

// shownBar describes the bar of the last layout. The zero value is that of a wide window.
type shownBar struct {
	short     bool // More has the button Lose a reply, and Crash does not name its target
	shortFire bool // the button Fire has no room for its whole label
}

// fireLabel returns the label of the button Fire.
func (m *model) fireLabel() string {
	if m.shownBar.shortFire {
		return "Fire " + strconv.Itoa(m.choices().Firing())
	}
	return m.choices().FireLabel()
}

// proposesPlay reports whether the sentence must propose Play. A presentation is silent about a pause
// that the lecturer has chosen. If Auto waits there, Play is the only step that has a button.
func (m *model) proposesPlay() bool {
	if m.presenting {
		return m.speaker.Waits(m.player)
	}
	return m.awaitsPlay()
}

// lacksKeys reports whether the user may have no keyboard.
func (m *model) lacksKeys() bool { return m.phone || m.touch }

// proposedControls returns the words with which the sentence names the controls.
func (m *model) proposedControls() voice.Controls {
	c := voice.Controls{Fire: m.fireLabel(), Crash: "Crash leader", LoseReply: loseLabel, NoKeys: m.lacksKeys()}
	if m.shownBar.short {
		c.Crash = "Crash"
		c.LoseReply = "More, then " + loseLabel
	}
	if due := m.library.DueLesson(&m.course); due != nil && !m.embedded {
		c.Lesson = "Lessons for " + m.library.LessonName(due)
		if m.phone {
			c.Lesson = "the menu at the top, then Lessons"
		}
	}
	return c
}

// proposedNode returns the ID of the control for the step that the sentence proposes, or "". Play
// highlights itself, and the card of a server has its own buttons.
func (m *model) proposedNode() string {
	switch m.sentenceNow().Next {
	case voice.Fire:
		return command("fire").node
	case voice.Partition:
		return command("partition").node
	case voice.Heal:
		return command("heal").node
	case voice.Crash:
		if id := m.selected.Server; id == raft.None || id == m.choices().Leader() { // the button prefers the selection
			return command("crash").node
		}
	case voice.LoseReply:
		if m.shownBar.short && m.drawer != drawerMore {
			return command("more").node
		}
		return command("lose").node
	case voice.Lesson:
		if m.phone {
			return "menu/program"
		}
		return command("tour").node
	case voice.RepairNetwork:
		return command("more").node
	case voice.FreeDisks:
		switch {
		case !m.lacksKeys():
		case m.drawer == drawerMore:
			return command("command").node
		default:
			return command("more").node
		}
	}
	return ""
}

// highlightedID returns the ID of the button that the sentence proposes. It returns "" while a task or a
// card has its own step.
func (s *Shell) highlightedID() string {
	_, task := s.guide.Task()
	cardHasStep := s.showsCue() || slices.ContainsFunc(s.headlineIn.Buttons, func(b ui.Button) bool { return b.Kind == ui.Primary })
	examHidesSentence := s.showsOutlook() || s.invitesQuestions()
	if task || cardHasStep || examHidesSentence {
		return ""
	}
	return s.proposed
}
