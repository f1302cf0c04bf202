package guide

import "raftarium/viz/internal/player/playback"

// Direction identifies one of the two keys on a presentation remote.
type Direction uint8

// Forward is the Next key, and Backward is Back.
const (
	NoDirection Direction = iota
	Forward
	Backward
)

// savedAttempt remembers a lecturer's work on a task after Next or Back returned to the task's start. It's easy to
// press a key once too often, so the opposite key brings the work back.
type savedAttempt struct {
	playhead  playback.Playhead // where the lecturer left off
	task      int               // the task's stop
	returnKey Direction         // NoDirection if no attempt is saved
}
