// Package eventlog draws the event log and the lines of an explanation.
//
// The event log ([DrawEvents]) lists a run's notable events, newest first. An explanation ([DrawStoryLine], after
// package story) lists the events that led to one result. In both, a line consists of a timestamp, a small icon called
// its mark, and text that may wrap onto several rows.
package eventlog

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
)

// Unscaled line metrics.
const (
	sidePadding = 12
	rowHeight   = 17 // one row of wrapped text
	linePadding = 7  // top and bottom combined
	topPadding  = 3
	markOffset  = 11 // from the mark's centre to the text
)

// textIndent returns the width taken by the timestamp and mark before a line's text.
func textIndent(cv *canvas.Canvas, clock string) float32 {
	const minClockWidth = 38 // keeps most lines' text aligned
	const markWidth = 34     // for the margin and the mark
	return max(cv.Width(clock, draw.Sans, canvas.Small), cv.Pt(minClockWidth)) + cv.Pt(markWidth)
}

// withEventNumber appends the event number to s if the run has a seeded bug, because students need that number to
// answer the exercise.
func withEventNumber(t *viewtext.Builder, v *cluster.View, s string, id netsim.EventID) string {
	if v.Bug == "" {
		return s
	}
	return t.Begin().Str(s).Str(" (event ").Num(uint64(id)).Str(")").End()
}
