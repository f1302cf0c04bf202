// Package eventlog draws lists of events: the event log, and the lines of an explanation.
package eventlog

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// The event log lists the notable events of the run, newest first (events.go). An explanation, called a story in
// the code, lists the events that led to one result (story.go). In both lists, a line has a time, a small shape
// called its mark, and a text that may wrap into several rows.

// listDrawer draws the lines of the event log or of an explanation.
type listDrawer struct {
	*canvas.Canvas
	View *cluster.View
}

// The sizes of a line, at scale 1.
const (
	sidePadding = 12
	rowHeight   = 17 // of one row of its words
	linePadding = 7  // above and below together
	topPadding  = 3
	markOffset  = 11 // from the middle of its mark to its words
)

// wordsIndent returns the room for the time and the mark before the words of a line.
func (ld *listDrawer) wordsIndent(clock string) float32 {
	const usualClock = 38 // the least width for the time, so that the texts of most lines align
	const markRoom = 34   // for the margin and the mark
	return max(ld.Width(clock, draw.Sans, canvas.Small), ld.Pt(usualClock)) + ld.Pt(markRoom)
}

// withEvent appends the number of an event to its text, but only in a run with a seeded bug. The student needs
// that number for the answer to the exercise.
func (ld *listDrawer) withEvent(s string, id netsim.EventID) string {
	if ld.View.Bug == "" {
		return s
	}
	return ld.Texts.Begin().Str(s).Str(" (event ").Num(uint64(id)).Str(")").End()
}
