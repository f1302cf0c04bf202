package logs

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plane"
)

// noteLines is a note in one or two lines.
type noteLines struct {
	first, second string
	w             float32 // in the smallest font
}

// drawNote writes a note into the free slots from an index on, in two lines if it needs them and the
// row is high. It returns the number of slots that the note takes.
func (lt *table) drawNote(n note, from raft.Index, y float32) raft.Index {
	const highCell, largest = 40, 14
	if n.long == "" || from > lt.to {
		return 0
	}
	font, color := draw.Sans, lt.Theme.Dim
	if n.warns {
		font, color = draw.SansBold, lt.Theme.Warning
	}
	r := lt.span(from, lt.to, y)
	indent := lt.Pt(noteIndent)
	room := r.W - indent

	lines := lt.breakNote(n.long, font, room)
	if lines.w > room && n.short != "" {
		lines = lt.breakNote(n.short, font, room)
	}
	if lines.w > room {
		return 0
	}
	size := float32(canvas.Small)
	if lt.height >= lt.Pt(highCell) {
		size = max(min(plane.Whole(size*room/lines.w), largest), size)
	}
	w := lines.w * size / canvas.Small

	at := draw.Point{X: r.X + indent, Y: y + lt.height/2}
	frameEndsBefore := from-1 == lt.in.Subject.Index
	if !frameEndsBefore {
		lt.clearBehindNote(r, lt.TextRect(at, w, size, draw.Left), lines.second != "")
	}
	if lines.second != "" {
		at.Y -= lt.Pt(size * 0.65)
		lt.Text(draw.Point{X: at.X, Y: at.Y + lt.Pt(size*1.3)}, lines.second, font, size, draw.Left, color)
	}
	lt.Text(at, lines.first, font, size, draw.Left, color)
	return raft.Index((indent+w+lt.gap)/lt.Pitch) + 1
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

// clearBehindNote interrupts the subject's frame around a note in the slots r. line is the rectangle of one line.
func (lt *table) clearBehindNote(r, line draw.Rect, twoLines bool) {
	margin := lt.Pt(noteIndent)
	if twoLines {
		line.Y -= line.H / 2
		line.H *= 2
	}
	ground := draw.Rect{X: r.X - lt.gap/2 - 1, Y: line.Y - margin, W: line.W + 2*margin + lt.gap, H: line.H + 2*margin}
	lt.interruptFrame(ground.Intersect(draw.Rect{X: ground.X, Y: r.Y, W: ground.W, H: r.H}))
}
