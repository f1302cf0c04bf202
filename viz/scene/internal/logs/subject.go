package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// showsSubject reports whether the subject's index has a column of its own in the view, and gets a frame.
func (lt *table) showsSubject() bool {
	i := lt.in.Subject.Index
	hasColumn := i >= lt.from && i <= lt.to && i > lt.shared && !lt.dense
	return hasColumn && !lt.HasMarked() && !lt.in.Subject.Failed
}

// subjectHasRival reports whether a row has another entry than the subject at its index. A frame around the
// column would then include that entry, and perhaps its tick, so the subject's cells get frames instead.
func (lt *table) subjectHasRival() bool {
	subject := &lt.in.Subject
	return subject.Term != 0 && slices.ContainsFunc(lt.View.Servers, func(s cluster.ServerView) bool {
		e := s.Raft.Entry(subject.Index)
		return e != nil && e.Term != subject.Term
	})
}

// frameCells draws the frames in a server's row at y: those of a lesson's cells, or that of the subject if its
// column has none. The frames of marked things replace both.
func (lt *table) frameCells(s *cluster.ServerView, y float32) {
	if lt.HasMarked() {
		for i := max(lt.from, lt.shared+1); i <= lt.to && !lt.dense; i++ {
			if lt.cellIsMarked(s, i) {
				lt.frameSpan(i, i, y)
			}
		}
		return
	}
	for _, cells := range lt.in.Focus.Cells {
		from, to := max(cells.From, lt.from), min(cells.To, lt.to)
		if cells.Server == s.ID && from <= to {
			lt.frameSpan(from, to, y)
		}
	}
	if lt.showsSubject() && lt.subjectHasRival() && lt.hasOrHadSubject(s) {
		lt.frameSpan(lt.in.Subject.Index, lt.in.Subject.Index, y)
	}
}

// cellIsMarked reports whether a server's cell is marked, or the operation of an entry that the cell shows.
func (lt *table) cellIsMarked(s *cluster.ServerView, i raft.Index) bool {
	isMarked := func(e *raft.Entry) bool {
		if e == nil {
			return false
		}
		op := lt.Entries.Decode(e).ID
		return lt.IsMarked(thing.OfCell(s.ID, i)) || lt.IsMarked(thing.OfOperation(op.Client, op.Seq))
	}
	return isMarked(s.Raft.Entry(i)) || isMarked(lt.shownOverwritten(s, i))
}

// hasOrHadSubject reports whether a server stores the subject's entry, or has overwritten it.
func (lt *table) hasOrHadSubject(s *cluster.ServerView) bool {
	i, term := lt.in.Subject.Index, lt.in.Subject.Term
	present, old := s.Raft.Entry(i), facts.Overwritten(s, i)
	has := present != nil && present.Term == term
	had := old != nil && old.Term == term
	return has || had
}

func (lt *table) frameSpan(from, to raft.Index, y float32) {
	distance := min(lt.gap/2+1, (lt.row-lt.height)/2)
	frame := lt.span(from, to, y).Inset(-distance)
	lt.List.Box(frame, lt.radius()+distance, 0, lt.Theme.Accent, lt.Pt(2.5))
}

// frameColumn draws the frame of the subject's column, and its badge. Call it before the heading and
// the rows, which lie above the frame.
func (lt *table) frameColumn(area draw.Rect) {
	if !lt.showsSubject() || lt.subjectHasRival() {
		return
	}
	i := lt.in.Subject.Index
	th := lt.Theme
	stroke := min(lt.Pt(2), max(lt.gap/2, 1.5))
	rowGap := lt.row - lt.height - lt.below
	cellsEnd := lt.Cells.Y + lt.Cells.H - rowGap // with the marks below the last row
	frame := draw.Rect{X: lt.x(i) - lt.gap/2, Y: area.Y + stroke/2, W: lt.x(i+1) - lt.x(i)}
	frame.H = min(cellsEnd+min(rowGap, lt.Pt(9))+stroke/2, area.Y+area.H-stroke/2) - frame.Y

	count := lt.placeBadge(area, frame.Center().X, cellsEnd)
	if count != "" { // the frame ends behind the badge
		frame.H = lt.badge.Y + lt.badge.H*0.8 - frame.Y
	}
	lt.frame = frame
	lt.List.Box(frame, lt.radius()+lt.gap/2, th.Accent.Fade(0.09), th.Accent, stroke)
	if count == "" {
		return
	}

	lt.List.Rect(lt.badge, lt.badge.H/2, th.Accent)
	lt.Text(lt.badge.Center(), count, draw.SansBold, lt.headSize(), draw.Center, th.OnAccent)
	label := lt.Texts.Begin().Str("Copies of entry ").Num(uint64(i)).End()
	lt.Tree.Add(ui.Node{ID: "logs/copies", Role: ui.RoleText, Label: label, Value: count, Rect: lt.badge})
}

// placeBadge sets the badge of the column whose middle is at x, and returns its text, or "". The badge is below the
// cells, which end at cellsEnd. It gives way to the name of a violation.
func (lt *table) placeBadge(area draw.Rect, x, cellsEnd float32) (count string) {
	const minHeight = 15
	subject := &lt.in.Subject
	top := cellsEnd + min(lt.Pt(7), max(lt.row-lt.height-lt.below, lt.Pt(4))/2)
	bottom := area.Y + area.H
	if subject.Voters == 0 || lt.subjectHasLost() || bottom-top < lt.Pt(minHeight) || lt.namesViolation() {
		return ""
	}

	count = lt.Texts.Begin().Str("on ").Num(uint64(subject.Copies)).Str(" of ").Num(uint64(subject.Voters)).End()
	height := min(bottom-top, lt.Pt(lt.headSize()*1.5))
	width := max(lt.Width(count, draw.SansBold, lt.headSize()), lt.Pitch) + height*0.7
	lt.badge = plane.Centred(draw.Rect{W: width, H: height}, draw.Point{X: x, Y: top + height/2}, area)
	if lt.hasShortLegend(bottom - lt.Cells.Y - lt.Cells.H) {
		lt.moveBadgeOffLegend()
	}
	return count
}

// moveBadgeOffLegend moves the badge aside if the first item of the legend, which shares its line, would have room on
// neither side of it. The badge stays below its column.
func (lt *table) moveBadgeOffLegend() {
	item := lt.Width(notKnownCommitted, draw.Sans, canvas.Small) + lt.Pt(legendIndent+legendSpacing) + 1
	toRight := lt.left + item - lt.badge.X
	toLeft := lt.badge.X + lt.badge.W + item - lt.right
	distance := min(toRight, toLeft)
	if distance <= 0 || distance >= lt.badge.W/2 {
		return
	}
	if toLeft < toRight {
		distance = -distance
	}
	lt.badge.X += distance
}

// subjectHasLost reports whether the cluster has committed another entry at the index of the subject. A count
// of the subject's copies would then seem to describe the committed cells.
func (lt *table) subjectHasLost() bool {
	subject := &lt.in.Subject
	e := facts.EntryAt(lt.View, subject.Server, subject.Index)
	committed := facts.CommittedTerm(lt.View, subject.Index)
	return e != nil && committed != 0 && e.Term != committed
}

// interruptFrame removes the frame of the column behind a label in r, so that it strikes no word through.
func (lt *table) interruptFrame(r draw.Rect) {
	if plane.Overlap(lt.frame, r) {
		lt.List.Rect(r, 0, lt.Theme.Background)
	}
}
