package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/ui"
)

// An action shows its effect only while time runs. This file decides what follows an action in a paused run. If
// time stopped only because of a jump or of Undo, a client's operation starts it again. If the user has paused it,
// it stays paused, and the button Play is highlighted.

// pause describes why time stands still. It is the zero value while time runs.
type pause struct {
	// byUser reports that the user has stopped time. Such a pause outlasts jumps and actions.
	byUser bool
	// rewoundRun is the run in which a jump or Undo has stopped time, or nil. It is a pointer and not a flag, so that
	// it has no effect once another run is open. owner.Jumped and restoreRun set it.
	rewoundRun *playback.Run
	// lastActionAt is the playhead just after the last action. model.act sets it, and a jump clears it.
	lastActionAt playback.Playhead
	// actionHadNoEffect reports that this action has changed nothing.
	actionHadNoEffect bool
}

// resumeAfterRewind lets time run again if it stopped only as a side effect of a jump or of Undo.
func (m *model) resumeAfterRewind() {
	rewound := m.pause.rewoundRun == m.played && !m.pause.byUser
	if rewound && !m.timeIsBlocked() {
		m.player.Playing = true
	}
}

// timeIsBlocked reports whether a violation, an open question or the limit of memory holds time.
func (m *model) timeIsBlocked() bool {
	return m.player.Alarm || m.player.AtQuestion() || m.player.Full()
}

// awaitsPlay reports whether the last action shows its effect only when the user presses Play.
func (m *model) awaitsPlay() bool {
	p := m.player
	if p.Playing || p.Seeking() || m.pause.lastActionAt != p.Playhead() || m.pause.actionHadNoEffect {
		return false
	}
	praise, _ := m.guide.Task() // after a solved task, the next step is the next stop
	return !m.timeIsBlocked() && !m.speaker.Waits(p) && praise == ""
}

// changesNothing reports whether an action finds no server or link to act on.
func changesNothing(s *cluster.Session, v *cluster.View, a script.Action) bool {
	if _, promotes := a.(script.Promote); promotes && len(v.Changes) > 0 {
		return false // a pending change may bring a learner
	}
	return s.Ignores(a)
}

// demotePrimary makes a primary button an ordinary one while Play or the card of a client is highlighted. The
// screen has only one primary button at a time.
func (m *model) demotePrimary(b *ui.Button) {
	if b.Kind == ui.Primary && (m.awaitsPlay() || m.cardHasFields()) {
		b.Kind = ui.Button{}.Kind // the default kind
	}
}
