package scene

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// frameColumn draws the frame of the subject's column, and its badge. Call it before the heading and
// the rows, which lie above the frame.
func (lt *logTable) frameColumn(area draw.Rect) {
	subject := &lt.Options.Subject
	visible := subject.Index >= lt.from && subject.Index <= lt.to && subject.Index > lt.shared
	if !visible || lt.dense {
		return
	}
	width := min(lt.pt(2), max(lt.gap/2, 1.5))
	rowGap := lt.row - lt.high
	cellsEnd := lt.Cells.Y + lt.Cells.H - rowGap
	frame := draw.Rect{X: lt.x(subject.Index) - lt.gap/2, Y: area.Y + width/2, W: lt.Pitch}
	frame.H = min(cellsEnd+min(rowGap, lt.pt(9))+width/2, area.Y+area.H-width/2) - frame.Y
	lt.List.Box(frame, lt.radius()+lt.gap/2, lt.theme.Accent.Fade(0.12), lt.theme.Accent, width)
	if subject.Voters > 0 {
		lt.countCopies(area, frame.Center().X, cellsEnd)
	}
}

// countCopies draws the badge of the column whose middle is at x. The badge is below the cells, which
// end at cellsEnd. Without room there, it takes the place of the index in the heading.
func (lt *logTable) countCopies(area draw.Rect, x, cellsEnd float32) {
	subject := &lt.Options.Subject
	count := lt.texts.begin().num(uint64(subject.Copies)).str(" of ").num(uint64(subject.Voters)).end()
	top := cellsEnd + lt.pt(3)
	room := area.Y + area.H - top
	legendHasViolation := len(lt.View.Verdict.Violations) > 0
	if room < lt.pt(17) || legendHasViolation {
		top = area.Y
		room = lt.Cells.Y - area.Y - lt.pt(2)
	}
	size, padding := float32(sizeNote), lt.pt(8)
	height := min(room, lt.pt(18))
	if lt.high >= lt.pt(stackedHigh) && room >= lt.pt(24) {
		size, padding = 15, lt.pt(24)
		height = lt.pt(24)
	}
	badge := draw.Rect{W: max(lt.width(count, draw.SansBold, size)+padding, lt.Pitch+lt.pt(4)), H: height}
	lt.badge = centred(badge, draw.Point{X: x, Y: top + height/2}, area)
	lt.List.Rect(lt.badge, height/2, lt.theme.Accent)
	lt.text(lt.badge.Center(), count, draw.SansBold, size, draw.Center, lt.theme.OnAccent)
	label := lt.texts.begin().str("Copies of entry ").num(uint64(subject.Index)).end()
	lt.Tree.Add(ui.Node{ID: "logs/copies", Role: ui.RoleText, Label: label, Value: count, Rect: lt.badge})
}

// underBadge reports whether the badge covers a part of r. A text there is left out, so that no other
// text moves.
func (lt *logTable) underBadge(r draw.Rect) bool { return !lt.badge.Intersect(r).Empty() }
