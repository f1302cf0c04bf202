// Package eventlog draws lists of events: the event log, and the lines of an explanation.
package eventlog

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
)

// The event log lists the notable events of the run, newest first (events.go). An explanation, called a story in
// the code, lists the events that led to one result (story.go). In both lists, a line has a time, a small shape
// called its mark, and a text that may wrap into several rows.

// The sizes of a line, at scale 1.
const (
	sidePadding = 12
	rowHeight   = 17 // of one row of its words
	linePadding = 7  // above and below together
	topPadding  = 3
	markOffset  = 11 // from the middle of its mark to its words
)

// wordsIndent returns the room for the time and the mark before the words of a line.
func wordsIndent(cv *canvas.Canvas, clock string) float32 {
	const usualClock = 38 // the least width for the time, so that the texts of most lines align
	const markRoom = 34   // for the margin and the mark
	return max(cv.Width(clock, draw.Sans, canvas.Small), cv.Pt(usualClock)) + cv.Pt(markRoom)
}

// withEvent appends the number of an event to its text, but only in a run with a seeded bug. The student needs
// that number for the answer to the exercise.
func withEvent(t *viewtext.Builder, v *cluster.View, s string, id netsim.EventID) string {
	if v.Bug == "" {
		return s
	}
	return t.Begin().Str(s).Str(" (event ").Num(uint64(id)).Str(")").End()
}
