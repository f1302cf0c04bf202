package shell

import (
	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/topbar"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/scene"
)

// In free play, the caption proposes a next step, such as "Crash leader". This file gives the caption the labels
// that the buttons have on this screen, and highlights the proposed button. Only one button is highlighted at a
// time, so the proposal yields to a task or a card that has its own.

// proposesPlay reports whether the caption must propose Play. A presentation does so only while the speed Auto
// waits for the user, because any other pause is the lecturer's choice.
func (m *model) proposesPlay() bool {
	if m.presenting {
		return m.speaker.Waits(m.player)
	}
	return m.awaitsPlay()
}

// proposedControls returns the words with which the caption names the controls.
func (m *model) proposedControls() voice.Controls {
	c := voice.Controls{Fire: m.bar.FireLabel(m.choices()), Crash: "Crash leader", LoseReply: choices.LoseLabel, NoKeys: m.mayLackKeyboard()}
	c.TimeOut = m.mayOfferTimeout()
	if m.bar.Short() {
		c.Crash = "Crash"
		c.LoseReply = "More, then " + choices.LoseLabel
	}
	if m.library.NextLesson(&m.course) != nil && !m.embedded {
		c.Lesson = "Lessons for a guided path"
		if m.isPhone {
			c.Lesson = "the menu at the top, then Lessons"
		}
	}
	return c
}

// mayOfferTimeout reports whether the user sees both the caption and the cluster, and may act there.
func (m *model) mayOfferTimeout() bool {
	cardHidesSentence := m.captionIsCovered() || m.inTask() || m.showsExamAnswer() || m.invitesExamQuestions() || m.player.Alarm
	return m.screen.Tab() == onscreen.TabCluster && !cardHidesSentence
}

// timeoutID is the node of the button for the timeout that the caption proposes.
const timeoutID = "sentence/timeout"

// timeoutCue returns the button for the timeout that the caption proposes, or the zero Cue. The button stands amid
// the servers, because an embed has no bar of actions.
func (s *Shell) timeoutCue() scene.Cue {
	caption := s.model.currentCaption()
	if caption.Next != voice.TimeOut {
		return scene.Cue{}
	}
	return scene.Cue{
		ID:      s.surface().OnFor(timeoutID, script.Timeout{Servers: choices.Only(caption.Target)}, "timeout"),
		Label:   "Time out " + words.Name(caption.Target),
		Focused: s.focusVisible && s.model.focus == timeoutID,
	}
}

// proposedNode returns the ID of the control for the step that the caption proposes, or "". Play highlights itself,
// and the card of a server has its own buttons.
func (m *model) proposedNode(caption voice.Sentence) string {
	switch caption.Next {
	case voice.Fire:
		return command("fire").node
	case voice.Partition:
		return command("partition").node
	case voice.Heal:
		return command("heal").node
	case voice.Crash:
		// The caption proposes to crash the leader. If another server is selected, the button would crash that one.
		if id := m.target().Server; id == raft.None || id == m.choices().Leader() {
			return command("crash").node
		}
	case voice.Restart:
		if caption.Target != raft.None {
			return scene.RestartID(caption.Target)
		}
	case voice.TimeOut:
		return timeoutID
	case voice.LoseReply:
		if m.bar.Short() && m.screen.Drawer() != onscreen.DrawerMore { // a narrow bar moves this button to More
			return command("more").node
		}
		return command("lose").node
	case voice.Lesson:
		if m.isPhone {
			return topbar.MenuID
		}
		return topbar.LessonsID
	case voice.RepairNetwork:
		return command("more").node
	case voice.FreeDisks: // this action must be typed, and without a keyboard the way to its dialog leads through More
		if !m.mayLackKeyboard() {
			return ""
		}
		if m.screen.Drawer() == onscreen.DrawerMore {
			return command("command").node
		}
		return command("more").node
	}
	return ""
}

// highlightedID returns the ID of the button that the caption proposes. It returns "" while a task or a card has its
// own step.
func (s *Shell) highlightedID() string {
	m := &s.model
	cardHasStep := m.showsCue() || s.head.hasPrimaryButton()
	examHidesSentence := m.showsExamAnswer() || m.invitesExamQuestions()
	if m.inTask() || cardHasStep || examHidesSentence || m.showsFailure() {
		return ""
	}
	return s.head.proposedID
}
