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

func (p *painter) notes() {
	const cornerRoom = noteHeight / 2     // the tip keeps away from the round corners
	previous := make([]span, len(p.rows)) // the latest note below each row
	for _, m := range p.table.marks {
		if m.words == "" {
			continue
		}
		targetX := p.target(m).Center().X
		place := p.placeNote(NoteWidth(m.words), targetX, previous[m.row])
		previous[m.row] = place

		box := draw.Rect{X: place.x, Y: p.rows[m.row].note + 1, W: place.w, H: noteHeight}
		tipX := max(min(targetX, place.end()-cornerRoom), place.x+cornerRoom)
		DrawNote(p.list, p.theme, m.words, box, draw.Point{X: tipX, Y: box.Y - tipHeight}, p.colour(m.tone))
	}
}

// placeNote centres a note below its target. If it would cover the previous note of its row, it follows that one instead.
func (p *painter) placeNote(width, targetX float32, previous span) span {
	const gap = 4
	place := span{max(targetX-width/2, p.nameX), width} // the arrows are at the left of the names
	overlaps := place.x < previous.end()+gap && previous.x < place.end()+gap
	if previous.w > 0 && overlaps {
		place.x = previous.end() + gap
	}
	place.x = min(place.x, p.Width-width)
	return place
}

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
