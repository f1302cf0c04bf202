package shell

import "raftarium/viz/ui"

// An action shows its effect only while time runs. This file decides what follows an action in a paused run. If
// time stopped only because of a jump or of Undo, a client's operation starts it again. If the user has paused it,
// it stays paused, and the button Play is highlighted.

// resumeAfterRewind lets time run again if it stopped only as a side effect of a jump or of Undo.
func (m *model) resumeAfterRewind() {
	if m.pause.isSideEffect(m.played) && !timeIsBlocked(m.player) {
		m.player.Playing = true
	}
}

// awaitsPlay reports whether the last action shows its effect only when the user presses Play.
func (m *model) awaitsPlay() bool {
	p := m.player
	if p.Playing || p.Seeking() || !m.pause.delaysEffect(p.Playhead()) {
		return false
	}
	praise, _ := m.guide.Task() // after a solved task, the next step is the next stop
	return !timeIsBlocked(m.player) && !m.speaker.Waits(p) && praise == ""
}

// demotePrimary makes a primary button an ordinary one while Play or the card of a client is highlighted. The
// screen has only one primary button at a time.
func (m *model) demotePrimary(b *ui.Button) {
	if b.Kind == ui.Primary && (m.awaitsPlay() || m.cardHasFields()) {
		b.Kind = ui.Button{}.Kind // the default kind
	}
}
