package logs

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// This file chooses the distance of the cells, their pitch. Cells narrow in a few steps as the logs grow, and the
// logs scroll when the labels would lose their room.

// Pitches, at scale 1.
const (
	pitchLeast  = 2
	pitchTerm   = 16 // of cells that show only their term
	pitchLetter = 29 // of cells with a letter and a term
	pitchAmple  = 40 // that cells keep before texts beside them get more room
	pitchLow    = 58 // of low cells, with room for the tab of a term
)

// demand describes the room that the entries near the end of the logs ask for.
type demand struct {
	columns  int        // for all entries, with the notes and marks after them
	label    float32    // the width of the widest label
	commands float32    // the width of the widest label of the newest commands
	conflict raft.Index // the first index with a conflict, or the one after the last
}

// arrangeCells chooses the width of the cells and the visible indexes. base is the number of entries without a column.
func (lt *table) arrangeCells(base raft.Index, scroll Scroll) {
	columns := lt.countColumns(base, scroll)
	if int(lt.Last-base) > columns {
		lt.reserveArrows()
		columns = lt.countColumns(base, scroll)
	}
	lt.setPitch(columns)

	lt.First = lt.firstColumn(base, scroll)
	lt.from = raft.Index(lt.First) + 1
	lt.to = lt.from + raft.Index(columns) - 1
}

// countColumns returns the number of visible indexes.
func (lt *table) countColumns(base raft.Index, scroll Scroll) int {
	entries := int(lt.Last - base)
	d := lt.measureDemand(base)
	if s := lt.in.Series; s != nil {
		d.label = s.label
	}
	lt.label = d.label
	required := lt.requiredColumns(entries, d.conflict, scroll)
	required = max(required, lt.columnsSinceOverwrite())
	if !lt.splitsAcross() && lt.subjectIsOverwritten() { // its cell must have room for both entries
		required = min(required, int(lt.Cells.W/lt.pitchForBoth()))
	}

	columns := max(lt.legibleColumns(entries, d), required)
	if lt.in.Series != nil && entries <= maxWholeLog {
		columns = lt.seriesColumns(entries)
	}
	return max(min(columns, lt.columnsAt(pitchLeast)), 1)
}

// columnsAt returns the number of columns that have room at a pitch at scale 1.
func (lt *table) columnsAt(pitch float32) int { return int(lt.Cells.W / lt.Pt(pitch)) }

// padding returns the part of the pitch that a label cannot use. A low cell has its term there.
func (lt *table) padding() float32 {
	if lt.stacked() {
		return lt.Pt(10)
	}
	return lt.Pt(21)
}

// usualPitch returns the pitch of short logs with short labels.
func (lt *table) usualPitch() float32 {
	const (
		minStacked, maxStacked = 50, 59
		pitchPhone             = 38
		burst                  = 5 // Appends, for which a phone has room after the no-op
		subjectAspect          = 1.3
		minSubjectCells        = 4
	)
	room := lt.Cells.W
	pitch := lt.Pt(pitchLow)
	switch {
	case lt.stacked():
		pitch = max(min(lt.height, lt.Pt(maxStacked)), lt.Pt(minStacked))
	case room < burst*pitch && !lt.in.Pair.Paired:
		pitch = min(lt.Pt(pitchPhone), room/(burst+1))
	}
	if lt.in.LogsFirst {
		wide := max(lt.height*subjectAspect, lt.Pt(pitchLow))
		pitch = max(pitch, min(wide, room/minSubjectCells))
	}
	return pitch
}

func (lt *table) measureDemand(base raft.Index) demand {
	const (
		noteColumns    = 2
		labelUnderLoad = 54 // the width must not change with each entry
	)
	d := demand{columns: int(lt.Last - base), conflict: lt.Last + 1}
	if lt.below > 0 { // nextIndex is often the one after the leader's log
		d.columns++
	}
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		if c := lt.committedConflict(s); c > 0 && s.Standing != cluster.Outside {
			d.conflict = min(d.conflict, c)
			d.columns = max(d.columns, int(s.Raft.Last()-base)+noteColumns)
		}
	}

	if facts.UnderLoad(lt.View) {
		d.label = lt.Pt(labelUnderLoad)
		d.commands = d.label
		return d
	}
	for i := range lt.View.Servers {
		lt.measureLabels(&lt.View.Servers[i], &d)
	}
	return d
}

// measureLabels adds the labels of a server's recent entries to a demand.
func (lt *table) measureLabels(s *cluster.ServerView, d *demand) {
	const newest = 5 // entries at the end of a log, whose labels keep their room as it grows
	firstRecent := max(lt.Last, facts.RecentEntries) - facts.RecentEntries + 1
	for i := max(s.Raft.FirstIndex(), firstRecent); i <= s.Raft.Last(); i++ {
		e := s.Raft.Entry(i)
		if e.Kind == raft.EntryNoOp {
			continue
		}
		w := lt.labelWidth(s, i)
		d.label = max(d.label, w)
		if e.Kind != raft.EntryConfig && i+newest > s.Raft.Last() {
			d.commands = max(d.commands, w)
		}
	}
}

// labelWidth returns the width that the texts of a server's entry ask for.
func (lt *table) labelWidth(s *cluster.ServerView, i raft.Index) float32 {
	const maxLabel, minLongValue, digit = 96, 24, 7
	const maxHalf, halfPadding = 40, 7 // of a cell that an overwritten entry shares
	e := s.Raft.Entry(i)
	w := min(lt.Width(lt.cellLabel(e), draw.SansBold, canvas.Small), lt.Pt(maxLabel))

	// One long value must not hide the other entries. If fewer than three would fit, it gets the room of one of four.
	kind := lt.Entries.Decode(e).Op.Kind
	hasValue := kind == kv.Put || kind == kv.Append
	if hasValue && 3*(w+lt.padding()) > lt.Cells.W {
		w = min(w, max(lt.Cells.W/4-lt.padding()-1, lt.Pt(minLongValue)))
	}
	if e.Term > 9 && !lt.stacked() {
		w += lt.Pt(digit)
	}
	if old := facts.Overwritten(s, i); old != nil && overwriteIsRecent(s) && !lt.splitsAcross() {
		half := min(lt.Width(lt.narrowLabel(old).Text, draw.SansBold, canvas.Small), lt.Pt(maxHalf)) + lt.Pt(halfPadding)
		w = max(w, 2*half-lt.padding())
	}
	return w
}

// requiredColumns returns the number of columns that must show, even at the expense of the labels.
func (lt *table) requiredColumns(entries int, conflict raft.Index, scroll Scroll) int {
	sinceConflict := int(lt.Last + 1 - conflict)
	switch {
	case lt.failedCell().Index > 0: // it must stay legible
		return 0
	case facts.UnderLoad(lt.View):
		lag := lt.View.Active * 5 / 4 // a follower lacks up to one entry of each client
		losesLetters := float32(lag)*lt.Pt(pitchLetter) > lt.Cells.W
		if losesLetters && !scroll.Follow { // a user who scrolls wants to see single cells
			return 0
		}
		return lag
	case lt.in.Whole && entries <= maxWholeLog:
		return min(entries, lt.columnsAt(pitchTerm))
	case sinceConflict <= lt.columnsAt(pitchTerm):
		return sinceConflict
	}
	return 0
}

// columnsSinceOverwrite returns the number of columns from the latest overwrite to the ends of the logs. It returns
// 0 if they would lose their letters. The logs then show the overwrite, and not their ends.
func (lt *table) columnsSinceOverwrite() int {
	const pitchWithLetter = 22
	leastPitch := max(lt.Pt(pitchWithLetter), lt.pitchForBoth())
	columns := int(lt.Last + 1 - lt.overwrite)
	if lt.overwrite == 0 || float32(columns)*leastPitch > lt.Cells.W {
		return 0
	}
	return columns
}

// legibleColumns returns the number of columns that meets a demand as far as the labels keep their room.
func (lt *table) legibleColumns(entries int, d demand) int {
	fitting := func(pitch float32) int { return int(lt.Cells.W / pitch) }
	columns := max(fitting(max(lt.usualPitch(), d.label+lt.padding())), 1)

	if missing := d.columns - columns; missing > 0 {
		step := 1 + columns/3 // so that few new entries move the others
		inSteps := columns + (missing+step-1)/step*step
		most := fitting(max(lt.Pt(pitchLetter), d.commands+lt.padding()))
		columns = max(min(inSteps, most), columns)
	}
	if lt.in.Lesson && lt.in.Answer == nil && !facts.UnderLoad(lt.View) {
		columns = min(columns, lt.lessonColumns(max(entries, d.columns-1)))
	}
	return columns
}

// lessonColumns returns the number of columns in which a lesson shows a number of entries: one or two more,
// unless the cells would be too wide for their height. The number grows in steps of two, so that every other
// entry moves nothing.
func (lt *table) lessonColumns(entries int) int {
	const maxAspect, minColumns = 1.6, 3
	widest := max(lt.height*maxAspect, lt.Pt(pitchLow))
	columns := max(int(lt.Cells.W/widest), minColumns)
	for columns <= entries {
		columns += 2
	}
	return columns
}

// setPitch divides the width of the cells among a number of columns.
func (lt *table) setPitch(columns int) {
	const (
		gapShare, minGap, maxGap = 0.11, 3, 7
		rounding                 = 0.01
	)
	pitch := lt.Cells.W / float32(columns)
	lt.Columns = float32(columns)
	lt.dense = pitch < lt.Pt(pitchTerm)-rounding
	if lt.dense {
		lt.Pitch = pitch
		lt.gap = 1
		return
	}
	lt.Pitch = plane.Whole(pitch)
	lt.gap = plane.Whole(plane.Clamp(pitch*gapShare, lt.Pt(minGap), lt.Pt(maxGap)))
}

// firstColumn returns the number of cells to the left of the view.
func (lt *table) firstColumn(base raft.Index, scroll Scroll) float32 {
	first := lt.MaxFirst()
	switch {
	case !scroll.Follow:
		first = min(plane.Whole(max(scroll.First, 0)+0.5), first)
	case lt.failedCell().Index > 0:
		first = min(first, max(plane.Whole(float32(lt.failedCell().Index)-lt.Columns/2), 0))
	case lt.needsSubject():
		first = min(first, float32(lt.in.Subject.Index-1))
	case lt.overwrite > 0:
		first = min(first, float32(lt.overwrite-1))
	}
	if scroll.Follow || lt.shared > 0 {
		first = max(first, float32(base))
	}
	if i := float32(lt.keptCell().Index); i > 0 {
		first = plane.Clamp(first, i-lt.Columns, i-1)
	}
	return first
}

// needsSubject reports whether the subject's column must be in view, even if the ends of the logs are not.
func (lt *table) needsSubject() bool {
	subject := &lt.in.Subject
	if lt.in.Lesson && subject.Index > 0 {
		return true
	}
	s := lt.View.Server(subject.Server)
	return s != nil && subject.Voters == 0 && facts.Overwritten(s, subject.Index) != nil
}
