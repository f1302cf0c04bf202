// Package eventlog draws lists of events: the event log, and the lines of an explanation.
package eventlog

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// feed draws lines with a time, a mark and words.
type feed struct {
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
func (fd *feed) wordsIndent(clock string) float32 {
	const usualClock, markRoom = 38, 34
	return max(fd.Width(clock, draw.Sans, canvas.Small), fd.Pt(usualClock)) + fd.Pt(markRoom)
}

// withEvent adds the number of the event in a run with a seeded bug, whose answer contains one.
func (fd *feed) withEvent(s string, id netsim.EventID) string {
	if fd.View.Bug == "" {
		return s
	}
	return fd.Texts.Begin().Str(s).Str(" (event ").Num(uint64(id)).Str(")").End()
}
