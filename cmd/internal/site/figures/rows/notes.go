package rows

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// A note has the words of a mark, in a box below its row. Its tip points at the marked thing.
const (
	notePadding  = 8
	tipHeight    = 5
	tipHalfWidth = 6
	tipOverlap   = 2 // with the box, so that no seam shows
)

// NoteWidth returns the width of the box for the words of a mark.
func NoteWidth(words string) float32 { return boldWidth(words, smallText) + 2*notePadding }

// DrawNote draws the words of a mark in a box, with a tip that points at the marked thing from below or from above.
func DrawNote(list *draw.List, theme *ui.Theme, words string, box draw.Rect, tip draw.Point, colour draw.Color) {
	base := box.Y + tipOverlap
	if tip.Y > box.Y {
		base = box.Y + box.H - tipOverlap
	}
	list.Polygon(colour, tip, draw.Point{X: tip.X + tipHalfWidth, Y: base}, draw.Point{X: tip.X - tipHalfWidth, Y: base})
	list.Rect(box, cornerRadius, colour)
	list.Text(box.Center(), words, draw.SansBold, smallText, draw.Center, theme.OnAccent)
}
