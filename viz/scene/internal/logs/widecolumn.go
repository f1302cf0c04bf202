package logs

import (
	"raftarium/netsim"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// One column is wider than the others, so that an overwritten entry and its successor stand side by side, each with
// its command and its term. Half a cell has room for only one of the two, and Figure 8 turns on both.

// wideColumn describes that column. The zero value means that there is none.
type wideColumn struct {
	index          raft.Index
	old, successor float32 // the widths that the two entries need
	extra          float32 // the width of the column beyond the pitch
}

// overwriteArrow is the room between the two entries, at scale 1.
const overwriteArrow = 14

// wideIndex returns the index of the subject if an entry was replaced there, or else the index at which the latest
// overwrite begins. It returns 0 if the cells show no replaced entry.
func (lt *table) wideIndex() (index raft.Index) {
	var latest netsim.EventID
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		isReplaced := func(i raft.Index) bool { return lt.shownOverwritten(s, i) != nil && s.Raft.Entry(i) != nil }
		if isReplaced(lt.in.Subject.Index) {
			return lt.in.Subject.Index
		}
		if last := s.LastOverwrite; last.Event >= latest && isReplaced(last.From) {
			latest, index = last.Event, last.From
		}
	}
	return index
}

// measureWideColumn returns the wide column without its extra width. There is none where the columns must agree with
// those of another future or of an exam, or where they would move all the time.
func (lt *table) measureWideColumn() wideColumn {
	if lt.mergesCells || lt.in.Pair.Paired || lt.in.Answer != nil || facts.UnderLoad(lt.View) {
		return wideColumn{}
	}
	if lt.in.Series != nil {
		return lt.in.Series.wide
	}
	wide := wideColumn{index: lt.wideIndex()}
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		if old, e := facts.Overwritten(s, wide.index), s.Raft.Entry(wide.index); old != nil && e != nil {
			wide.old = max(wide.old, lt.wholeWidth(old))
			wide.successor = max(wide.successor, lt.wholeWidth(e))
		}
	}
	return wide
}

// wholeWidth returns the width at which an entry shows its command and its term.
func (lt *table) wholeWidth(e *raft.Entry) float32 {
	const leastLabel, longestLabel, padding = 11, 60, 8
	term := lt.Width(lt.termNumber(e.Term), draw.SansBold, canvas.Small) + lt.Pt(padding)
	label := plane.Clamp(lt.Width(lt.cellLabel(e), draw.SansBold, canvas.Small), lt.Pt(leastLabel), lt.Pt(longestLabel))
	switch {
	case lt.hasTallCells():
		spelled := lt.Width(lt.termWord(e.Term), draw.Sans, canvas.Small) + lt.Pt(padding)
		return max(label+lt.Pt(padding), term, min(spelled, lt.Pitch-lt.cellGap))
	case lt.cellLabel(e) == "":
		return term
	case e.Kind == raft.EntryNoOp: // a dot
		return term + lt.Pt(leastLabel)
	}
	return term + label
}

// widenColumn changes a finished arrangement of equal columns into one with a wide column, if that is then in view.
// Empty columns give up the room first. Then the others narrow as far as they stay legible, and then the logs scroll.
func (lt *table) widenColumn(base raft.Index, scroll Scroll) {
	wide := lt.measureWideColumn()
	if wide.index == 0 {
		return
	}
	equal := lt.layout
	width := max(wide.old+lt.Pt(overwriteArrow)+wide.successor+lt.cellGap, lt.Pitch)
	entries := int(lt.Last - base)
	need := lt.measureNeed(base)

	count := func() int {
		fitting := func(pitch float32) int { return 1 + int((lt.Cells.W-width)/min(pitch, lt.Pitch)) }
		legible := fitting(max(lt.Pt(pitchWithLetter), need.commandWidth+lt.labelPadding()))
		required := min(lt.requiredColumns(entries, need.firstConflict, scroll), fitting(lt.Pt(pitchTerm)))
		sinceOverwrite := min(lt.columnsSinceOverwrite(), fitting(lt.Pt(pitchWithLetter)))
		return min(max(fitting(lt.Pitch), min(need.columns, legible), required, sinceOverwrite), int(lt.Columns))
	}
	if count() < entries && lt.leftArrowWidth == 0 {
		lt.reserveArrows()
	}
	columns := max(count(), 1)
	lt.Pitch = min(lt.Pitch, plane.Truncate((lt.Cells.W-width)/float32(max(columns-1, 1))))
	lt.Columns = float32(columns)
	wide.extra = plane.Truncate(lt.Cells.W - lt.Columns*lt.Pitch)
	lt.wide = wide
	lt.scrollTo(base, scroll)

	inView := wide.index >= lt.firstShown && wide.index <= lt.lastShown
	scrollsSeries := lt.in.Series != nil && columns < entries
	// The user has scrolled back, but equal columns would show the end. The logs would then follow again, and jump.
	leavesEnd := !scroll.Follow && lt.First < lt.MaxFirst() && equal.First >= equal.MaxFirst()
	if !inView && leavesEnd {
		lt.wide = wideColumn{}
		lt.setPitch(columns)
	} else if !inView || columns < 2 || scrollsSeries {
		lt.layout = equal
	}
}

// splitWideCell divides a cell of the wide column between an overwritten entry and its successor.
func (lt *table) splitWideCell(cell draw.Rect) (old, successor draw.Rect) {
	spare := cell.W - lt.wide.old - lt.Pt(overwriteArrow) - lt.wide.successor
	old = plane.CutLeft(&cell, lt.wide.old+spare*0.45)
	plane.CutLeft(&cell, lt.Pt(overwriteArrow)+spare*0.1)
	return old, cell
}

// drawOverwrittenWhole draws an overwritten entry into r, and an arrow to the place of its successor.
func (lt *table) drawOverwrittenWhole(old *raft.Entry, r, successor draw.Rect) {
	const withTerm = true
	lt.drawOverwrittenBox(r)
	lt.drawCellTexts(r, old, lt.cellLabel(old), withTerm, lt.Theme.Text)
	from := draw.Point{X: r.X + r.W + 1, Y: r.Center().Y}
	draw.Arrow(lt.List, from, draw.Point{X: successor.X - 1, Y: from.Y}, lt.Pt(1.5), lt.Pt(6), lt.Theme.Text)
}
