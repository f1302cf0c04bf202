package logs

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// noteLines is a note in one or two lines.
type noteLines struct {
	first, second string
	w             float32 // in the smallest font
}

// slots is a range of the places for entries in a row, without its end.
type slots struct{ from, end raft.Index }

// placeNote writes a note into the free slots from an index on, and returns those that it takes. It stands before
// or after the subject's frame, and is omitted if it has no room on either side.
func (lt *table) placeNote(n note, from raft.Index, y float32) slots {
	free := slots{from, lt.to + 1}
	if framed := lt.in.Subject.Index; !lt.frame.Empty() && framed >= from {
		if before := (slots{from, framed}); lt.drawNote(n, before, y) {
			return before
		}
		free.from = framed + 1
	}
	if lt.drawNote(n, free, y) {
		return free
	}
	return slots{}
}

// drawNote writes a note at the start of some slots, in two lines if it needs them and the row is high. It reports
// whether the note has room.
func (lt *table) drawNote(n note, free slots, y float32) bool {
	const highCell, largest = 40, 14
	if n.long == "" || free.from >= free.end {
		return false
	}
	font, color := draw.Sans, lt.Theme.Dim
	if n.warns {
		font, color = draw.SansBold, lt.Theme.Warning
	}
	r := lt.span(free.from, free.end-1, y)
	indent := lt.Pt(noteIndent)
	room := r.W - indent

	lines := lt.breakNote(n.long, font, room)
	if lines.w > room && n.short != "" {
		lines = lt.breakNote(n.short, font, room)
	}
	if lines.w > room {
		return false
	}
	size := float32(canvas.Small)
	if lt.height >= lt.Pt(highCell) {
		size = max(min(plane.Whole(size*room/lines.w), largest), size)
	}

	at := draw.Point{X: r.X + indent, Y: y + lt.height/2}
	if lines.second != "" {
		at.Y -= lt.Pt(size * 0.65)
		lt.Text(draw.Point{X: at.X, Y: at.Y + lt.Pt(size*1.3)}, lines.second, font, size, draw.Left, color)
	}
	lt.Text(at, lines.first, font, size, draw.Left, color)
	return true
}

// noteIndent is the distance of a note from the edge of its first slot, at scale 1.
const noteIndent = 4

// breakNote breaks a text that is wider than room at the space that gives the narrowest lines, if the row is
// high enough for two.
func (lt *table) breakNote(s string, font draw.Font, room float32) noteLines {
	best := noteLines{first: s, w: lt.Width(s, font, canvas.Small)}
	if best.w <= room || !lt.stacked() {
		return best
	}
	for i := range len(s) {
		if s[i] != ' ' {
			continue
		}
		if w := max(lt.Width(s[:i], font, canvas.Small), lt.Width(s[i+1:], font, canvas.Small)); w < best.w {
			best = noteLines{first: s[:i], second: s[i+1:], w: w}
		}
	}
	return best
}
