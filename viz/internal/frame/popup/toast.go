package popup

import (
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// Toast is the answer to the last command. For a moment, it takes the place of the caption.
type Toast struct {
	Text  string
	Line  string // the action line, "" if there is none
	Bad   bool   // it reports an error
	Undo  int    // the number of actions that its button undoes
	Group string // toasts of the same slider replace each other and are undone together
	// Silent leaves the text to screen readers, because the caption describes the action.
	Silent bool
	// Restore brings back the run that a new one has replaced. It is nil if there is none.
	Restore widget.Intent

	age int // in ticks
}

// The times for which a toast and its text are shown, in ticks.
const (
	toastTicks = 6 * playback.TicksPerSecond
	textTicks  = toastTicks / 2
)

// ShowsText reports whether the headline shows the text. Undo stays longer, and so does an error.
func (t *Toast) ShowsText() bool { return !t.Silent && (t.Bad || t.age < textTicks) }

// OffersUndo reports whether the toast has the link Undo.
func (t Toast) OffersUndo() bool { return t.Undo > 0 || t.Restore != nil }

// Tick counts a tick, and reports whether the text or the whole toast has just ended.
func (t *Toast) Tick() (changed bool) {
	t.age++
	return t.age == textTicks || t.Over()
}

// Over reports whether the toast's time has ended.
func (t *Toast) Over() bool { return t.age >= toastTicks }
