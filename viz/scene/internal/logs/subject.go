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

// The subject is the entry that the caption is about. Usually a frame surrounds its whole column, and a badge below
// the column counts its copies: "on 3 of 5". If some server has a different entry at that index, only the cells of
// the subject get frames.
//
// Two other kinds of frames replace that of the subject. A lesson can name ranges of cells (In.Focus.Cells). And a
// card or a step of the book can mark things on the canvas, which takes precedence over both.

// showsSubject reports whether the subject gets a frame. Its index needs a column of its own in the view, outside the
// block that two futures share and outside merged cells. Things that are marked on the canvas (HasMarked) take
// precedence, and the cell of a failed test has a red mark instead.
func (lt *table) showsSubject() bool {
	i := lt.in.Subject.Index
	hasColumn := i >= lt.firstShown && i <= lt.lastShown && i > lt.lastShared && !lt.mergesCells
	return hasColumn && !lt.HasMarked() && len(lt.in.Focus.Cells) == 0 && !lt.in.Subject.Failed
}

// conflictsWithSubject reports whether a server has a different entry at the index of the subject. A frame around the
// column would then include that entry, and perhaps the tick that says it is committed.
func (lt *table) conflictsWithSubject() bool {
	subject := &lt.in.Subject
	return subject.Term != 0 && slices.ContainsFunc(lt.View.Servers, func(s cluster.ServerView) bool {
		e := s.Raft.Entry(subject.Index)
		return e != nil && e.Term != subject.Term
	})
}

// drawCellFrames draws the frames around single cells or ranges of cells in a server's row at y.
func (lt *table) drawCellFrames(s *cluster.ServerView, y float32) {
	if lt.HasMarked() {
		for i := max(lt.firstShown, lt.lastShared+1); i <= lt.lastShown && !lt.mergesCells; i++ {
			if lt.cellIsMarked(s, i) {
				lt.drawFrameAround(i, i, y)
			}
		}
		return
	}

	for _, cells := range lt.in.Focus.Cells {
		from, to := max(cells.From, lt.firstShown), min(cells.To, lt.lastShown)
		if cells.Server == s.ID && from <= to && !cells.Overwritten {
			lt.drawFrameAround(from, to, y)
		}
	}
	subject := raft.Entry{Index: lt.in.Subject.Index, Term: lt.in.Subject.Term}
	if lt.showsSubject() && lt.conflictsWithSubject() && facts.Stores(s, &subject) {
		lt.drawFrameAround(subject.Index, subject.Index, y)
	}
}

// cellIsMarked reports whether a server's cell is marked, even an empty one, or the operation of its entry. If the card
// is about the entry that has left the cell, that entry gets the frame instead.
func (lt *table) cellIsMarked(s *cluster.ServerView, i raft.Index) bool {
	cell := thing.OfCell(s.ID, i)
	if i >= s.Raft.FirstIndex() && lt.IsMarked(cell) && cell != lt.in.openedOverwrite() {
		return true
	}
	e := s.Raft.Entry(i)
	return e != nil && lt.operationIsMarked(e)
}

func (lt *table) operationIsMarked(e *raft.Entry) bool {
	op := lt.Entries.Decode(e).ID
	return lt.IsMarked(thing.OfOperation(op.Client, op.Seq))
}

// overwrittenIsFramed reports whether the card, the lesson or the caption is about an overwritten entry of a group.
func (lt *table) overwrittenIsFramed(g *group, e *raft.Entry) bool {
	if lt.HasMarked() {
		opened := g.rank == rankCard && lt.in.openedOverwrite().Index == e.Index
		return opened || lt.operationIsMarked(e)
	}
	for _, cells := range lt.in.Focus.Cells {
		if g.hasCells(cells) && cells.From <= e.Index && e.Index <= cells.To {
			return true
		}
	}
	isSubject := e.Index == lt.in.Subject.Index && e.Term == lt.in.Subject.Term
	return isSubject && lt.showsSubject() && lt.conflictsWithSubject()
}

// drawFrameAround draws a frame around a range of cells in the row at y.
func (lt *table) drawFrameAround(from, to raft.Index, y float32) {
	distance := min(lt.cellGap/2+1, (lt.rowPitch-lt.cellHeight)/2)
	frame := lt.cellsRect(from, to, y).Inset(-distance)
	lt.List.Box(frame, lt.cornerRadius()+distance, 0, lt.Theme.Accent, lt.Pt(2.5))
}

// drawSubjectColumn draws the frame of the subject's column, and its badge. It sets lt.subjectFrame and lt.copiesBadge.
// Call it before the heading, the rows and the legend, which lie above the frame or keep clear of these rectangles.
func (lt *table) drawSubjectColumn(area draw.Rect) {
	if !lt.showsSubject() || lt.conflictsWithSubject() {
		return
	}
	i := lt.in.Subject.Index
	th := lt.Theme
	stroke := min(lt.Pt(2), max(lt.cellGap/2, 1.5))
	rowGap := lt.rowPitch - lt.cellHeight - lt.progressHeight
	cellsEnd := lt.Cells.Y + lt.Cells.H - rowGap // with the marks below the last row
	if rows := lt.overwriteRows.framedRows(&lt.overwrites, &lt.in.Subject); rows > 0 {
		cellsEnd = lt.overwriteRows.y(rows) - rowGap
	}
	// The frame runs through the gaps beside the column, from the top of the heading to just below the last row.
	frame := draw.Rect{X: lt.cellX(i) - lt.cellGap/2, Y: area.Y + stroke/2, W: lt.cellX(i+1) - lt.cellX(i)}
	frame.H = min(cellsEnd+min(rowGap, lt.Pt(9))+stroke/2, area.Y+area.H-stroke/2) - frame.Y

	count := lt.placeBadge(area, frame.Center().X, cellsEnd)
	if count != "" { // the frame ends behind the badge
		frame.H = lt.copiesBadge.Y + lt.copiesBadge.H*0.8 - frame.Y
	}
	lt.subjectFrame = frame
	lt.List.Box(frame, lt.cornerRadius()+lt.cellGap/2, th.Accent.Fade(0.09), th.Accent, stroke)
	if count == "" {
		return
	}

	lt.List.Rect(lt.copiesBadge, lt.copiesBadge.H/2, th.Accent)
	lt.Text(lt.copiesBadge.Center(), count, draw.SansBold, lt.headingFontSize(), draw.Center, th.OnAccent)
	label := lt.Texts.Begin().Str("Copies of entry ").Num(uint64(i)).End()
	lt.Tree.Add(ui.Node{ID: "logs/copies", Role: ui.RoleText, Label: label, Value: count, Rect: lt.copiesBadge})
}

// placeBadge sets table.copiesBadge for the column whose middle is at x, and returns the badge's text. The badge is
// below the cells, which end at cellsEnd. The text is "" if there is no badge, for example because the legend needs
// the room for the name of a violation.
func (lt *table) placeBadge(area draw.Rect, x, cellsEnd float32) (count string) {
	const minHeight = 15
	subject := &lt.in.Subject
	top := cellsEnd + min(lt.Pt(7), max(lt.rowPitch-lt.cellHeight-lt.progressHeight, lt.Pt(4))/2)
	bottom := area.Y + area.H
	// Voters is 0 if the caption counts no copies.
	hasCount := subject.Voters != 0 && !lt.otherEntryIsCommitted()
	hasRoom := bottom-top >= lt.Pt(minHeight) && !lt.namesViolation()
	if !hasCount || !hasRoom {
		return ""
	}

	count = lt.Texts.Begin().Str("on ").Num(uint64(subject.Copies)).Str(" of ").Num(uint64(subject.Voters)).End()
	height := min(bottom-top, lt.Pt(lt.headingFontSize()*1.5))
	width := max(lt.Width(count, draw.SansBold, lt.headingFontSize()), lt.Pitch) + height*0.7
	lt.copiesBadge = plane.CentredWithin(draw.Rect{W: width, H: height}, draw.Point{X: x, Y: top + height/2}, area)
	if lt.hasShortLegend(bottom - lt.Cells.Y - lt.Cells.H - lt.overwriteRows.height) {
		lt.moveBadgeOffLegend()
	}
	return count
}

// moveBadgeOffLegend moves the badge aside if the first item of the legend, which shares its line, would have room on
// neither side of it. The badge stays below its column.
func (lt *table) moveBadgeOffLegend() {
	itemWidth := lt.Width(notKnownCommitted, draw.Sans, canvas.Small) + lt.Pt(legendIndent+legendSpacing) + 1
	toRight := lt.left + itemWidth - lt.copiesBadge.X                    // the move that makes room at the badge's left
	toLeft := lt.copiesBadge.X + lt.copiesBadge.W + itemWidth - lt.right // the move that makes room at the badge's right
	distance := min(toRight, toLeft)
	// One side has room already, or the badge would no longer be below the middle of its column.
	if distance <= 0 || distance >= lt.copiesBadge.W/2 {
		return
	}

	if toLeft < toRight {
		distance = -distance
	}
	lt.copiesBadge.X += distance
}

// otherEntryIsCommitted reports whether the cluster has committed another entry at the index of the subject. A count
// of the subject's copies would then seem to describe the committed cells.
func (lt *table) otherEntryIsCommitted() bool {
	subject := &lt.in.Subject
	e := facts.EntryAt(lt.View, subject.Server, subject.Index)
	committed := facts.CommittedTerm(lt.View, subject.Index)
	return e != nil && committed != 0 && e.Term != committed
}

// eraseFrameBehind covers the frame of the subject's column with the background in r, so that the frame does not
// strike through a label there.
func (lt *table) eraseFrameBehind(r draw.Rect) {
	if plane.Overlap(lt.subjectFrame, r) {
		lt.List.Rect(r, 0, lt.Theme.Background)
	}
}
