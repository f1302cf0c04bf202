package guide

import "raftarium/viz/internal/player/playback"

// Direction is one of the two keys of a remote control.
type Direction uint8

// The directions.
const (
	NoDirection Direction = iota
	Forward
	Backward
)

// leftAttempt is a lecturer's work on a task, which a key of the remote control has left for the start of the task.
// Either key can do that. A key is easily pressed once too often, so the opposite key then brings the work back.
type leftAttempt struct {
	playhead playback.Playhead // at which the lecturer has left it
	task     int               // the stop of the task
	wayBack  Direction         // the key that returns to it; NoDirection if there is no attempt
}
