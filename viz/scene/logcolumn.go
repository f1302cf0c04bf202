package scene

import (
	"raftarium/raft"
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
	rowGap := lt.row - lt.high - lt.below
	cellsEnd := lt.Cells.Y + lt.Cells.H - rowGap // with the marks below the last row
	frame := draw.Rect{X: lt.x(subject.Index) - lt.gap/2, Y: area.Y + width/2, W: lt.x(subject.Index+1) - lt.x(subject.Index)}
	frame.H = min(cellsEnd+min(rowGap, lt.pt(9))+width/2, area.Y+area.H-width/2) - frame.Y
	count, size := lt.placeBadge(area, frame.Center().X, cellsEnd)
	if lt.badge.Y > cellsEnd { // the frame ends behind the badge
		frame.H = lt.badge.Y + lt.badge.H*0.8 - frame.Y
	}
	lt.frame = frame
	lt.List.Box(frame, lt.radius()+lt.gap/2, lt.theme.Accent.Fade(0.09), lt.theme.Accent, width)
	if count == "" {
		return
	}
	lt.List.Rect(lt.badge, lt.badge.H/2, lt.theme.Accent)
	lt.text(lt.badge.Center(), count, draw.SansBold, size, draw.Center, lt.theme.OnAccent)
	label := lt.texts.begin().str("Copies of entry ").num(uint64(subject.Index)).end()
	lt.Tree.Add(ui.Node{ID: "logs/copies", Role: ui.RoleText, Label: label, Value: count, Rect: lt.badge})
}

// placeBadge sets the badge of the column whose middle is at x, and returns its text, or "", and its font
// size. The badge is below the cells, which end at cellsEnd. Without room there, it takes the place of the
// index in the heading.
func (lt *logTable) placeBadge(area draw.Rect, x, cellsEnd float32) (count string, size float32) {
	subject := &lt.Options.Subject
	if subject.Voters == 0 {
		return "", 0
	}
	count = lt.texts.begin().num(uint64(subject.Copies)).str(" of ").num(uint64(subject.Voters)).end()
	top := cellsEnd + min(lt.pt(7), max(lt.row-lt.high-lt.below, lt.pt(4))/2)
	room := area.Y + area.H - top
	legendHasViolation := len(lt.View.Verdict.Violations) > 0
	if room < lt.pt(17) || legendHasViolation {
		top = area.Y
		room = lt.Cells.Y - area.Y - lt.pt(2)
	}
	size, padding := float32(sizeNote), lt.pt(8)
	height := min(room, lt.pt(18))
	if lt.high >= lt.pt(stackedHigh) && room >= lt.pt(24) {
		size, padding = 15, lt.pt(32)
		height = lt.pt(24)
	}
	badge := draw.Rect{W: max(lt.width(count, draw.SansBold, size)+padding, lt.Pitch+padding/2), H: height}
	lt.badge = centred(badge, draw.Point{X: x, Y: top + height/2}, area)
	return count, size
}

// countsAnotherEntry reports whether the badge of a column counts the copies of another entry than the
// committed one. A tick above it would suggest that these copies were enough.
func (lt *logTable) countsAnotherEntry(i raft.Index) bool {
	subject, v := &lt.Options.Subject, lt.View
	if subject.Index != i || subject.Voters == 0 || v.Ledger == nil || v.Server(subject.Server) == nil {
		return false
	}
	e := v.Server(subject.Server).Raft.Entry(i)
	return e != nil && e.Term != v.Ledger.CommittedTerm(i)
}

// underBadge reports whether the badge covers a part of r. A text there is left out, so that no other
// text moves.
func (lt *logTable) underBadge(r draw.Rect) bool { return !lt.badge.Intersect(r).Empty() }

// interruptFrame removes the frame of the column behind a note in r, so that it strikes no word through.
func (lt *logTable) interruptFrame(r draw.Rect) {
	if !lt.frame.Intersect(r).Empty() {
		lt.List.Rect(r, 0, lt.theme.Background)
	}
}
