package rows

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// A note is a callout below a row that shows a mark's label. Its tip points at the marked item.
const (
	notePadding  = 8
	tipHeight    = 5
	tipHalfWidth = 6
	tipOverlap   = 2 // overlap with the box, so that no seam shows
)

// NoteWidth returns the width of a note with the given text.
func NoteWidth(note string) float32 { return boldWidth(note, smallText) + 2*notePadding }

// DrawNote draws a callout in box. It points at tip, which may be above or below the box.
func DrawNote(list *draw.List, theme *ui.Theme, note string, box draw.Rect, tip draw.Point, colour draw.Color) {
	base := box.Y + tipOverlap
	if tip.Y > box.Y {
		base = box.Y + box.H - tipOverlap
	}
	list.Polygon(colour, tip, draw.Point{X: tip.X + tipHalfWidth, Y: base}, draw.Point{X: tip.X - tipHalfWidth, Y: base})
	list.Rect(box, cornerRadius, colour)
	list.Text(box.Center(), note, draw.SansBold, smallText, draw.Center, theme.OnAccent)
}
