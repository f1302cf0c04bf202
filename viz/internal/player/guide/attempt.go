package guide

import (
	"slices"

	"raftarium/viz/internal/player/playback"
)

// In a presentation, a lecturer steps through the stops of a lesson with a remote control. If the lecturer has worked
// on a task, either key can lead back to its start. A key is easily pressed once too often, so the opposite key then
// brings the work back.

// Direction is one of the two keys of a remote control.
type Direction uint8

// The directions.
const (
	NoDirection Direction = iota
	Forward
	Backward
)

// leftAttempt is a lecturer's work on a task, which a key of the remote control has left for the start of the task.
type leftAttempt struct {
	playhead playback.Playhead // at which the lecturer has left it
	task     int               // the stop of the task
	wayBack  Direction         // the key that returns to it; NoDirection if there is no attempt
}

// leaveAttempt jumps to the current stop. In a task of a presentation, a step in the direction wayBack
// then undoes the jump.
func (g *Guide) leaveAttempt(wayBack Direction) {
	// Read the attempt before the jump, and store it afterwards, because JumpTo moves the playhead and clears
	// g.attempt.
	left := leftAttempt{playhead: g.player.Playhead(), task: g.Current(), wayBack: wayBack}
	_, inTask := g.Task()
	g.JumpTo(max(left.task, 0))
	if inTask && g.owner.Setting().Presenting {
		g.attempt = left
	}
}

// WayToAttempt returns the direction of the step that returns to an attempt, or NoDirection.
func (g *Guide) WayToAttempt() Direction {
	a := &g.attempt
	// The way back is open only while the presentation still rests at the start of that task. It closes when the user
	// deletes the attempt's future, or acts again and so enters a future that no stop describes.
	exists := slices.Contains(g.player.Travel.Futures(), a.playhead.Future)
	if !exists || !g.owner.Setting().Presenting || g.InUnscriptedFuture() || !g.At(a.task) {
		return NoDirection
	}
	return a.wayBack
}

// returnToAttempt jumps to the instant at which the lecturer has left the attempt.
func (g *Guide) returnToAttempt() {
	to := g.attempt.playhead
	g.attempt = leftAttempt{}
	g.player.JumpTo(to, playback.Arrival{Arrived: g.pauseAtStop})
}
