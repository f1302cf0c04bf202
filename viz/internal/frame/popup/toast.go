package popup

import (
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// Toast is feedback on the last command. It briefly replaces the caption.
type Toast struct {
	Text string
	Line string // the action line, "" if there is none
	Bad  bool   // Text reports an error
	Undo bool   // its button undoes the last command's actions
	// Silent gives the text only to screen readers, because the caption already describes the action.
	Silent bool
	// Restore, if not nil, brings back the run that was just replaced.
	Restore widget.Intent

	age int // in ticks
}

// These are the lifetimes of a toast and of its text, in ticks.
const (
	toastTicks = 6 * playback.TicksPerSecond
	textTicks  = toastTicks / 2
)

// ShowsText reports whether the headline should show the text. The text expires before the Undo link does, unless it's
// an error.
func (t *Toast) ShowsText() bool { return !t.Silent && (t.Bad || t.age < textTicks) }

// OffersUndo reports whether the toast has an Undo link.
func (t Toast) OffersUndo() bool { return t.Undo || t.Restore != nil }

// Tick ages the toast by one tick, and reports whether the toast or its text just expired.
func (t *Toast) Tick() (changed bool) {
	t.age++
	return t.age == textTicks || t.Expired()
}

// Expired reports whether the toast's time is up.
func (t *Toast) Expired() bool { return t.age >= toastTicks }
