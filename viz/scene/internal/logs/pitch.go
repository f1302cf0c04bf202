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

// The pitch is the distance from one cell to the next. This file chooses the number of visible indexes ("columns"),
// and the pitch follows from it. As the logs grow, the cells narrow in a few steps, so that not every new entry
// moves the others. When the labels would lose their room, the logs scroll instead. Only a few things matter more
// than the labels, such as keeping a conflict in view: see requiredColumns.
//
// In this file, base is the number of entries at the start of the logs that need no column, and "under load" means
// that clients start operations by themselves.
//
// A tall cell has its term below its label. A low cell has it on a tab beside the label, and so needs more width.
// lt.Cells.W is the width for all cells together, and lt.Last the last index of any log. The constants are at scale 1,
// but variables and results are already scaled by lt.Pt.

// Pitches, at scale 1.
const (
	pitchLeast       = 2  // of cells that merge into blocks
	pitchTerm        = 16 // of cells that show only their term
	pitchWithLetter  = 22 // of the narrowest cells with a letter
	pitchLetter      = 29 // of cells with a letter and a term
	pitchComfortable = 40 // of comfortable cells; texts beside the cells get more room only beyond it
	pitchLow         = 58 // of low cells, with room for the tab of a term
)

// spaceNeed describes the room that the entries near the end of the logs ask for.
type spaceNeed struct {
	columns       int        // the number of columns for all entries, and for the notes and marks after them
	labelWidth    float32    // the width of the widest label; the cells have room for it while the logs are short
	commandWidth  float32    // the same for the newest commands only; the cells narrow as far as this width
	firstConflict raft.Index // the first index with a conflict, or the one after the last
}

// arrangeCells chooses the width of the cells and the visible indexes. arrangeRows and arrangeColumns must have set the
// height of a cell and Cells.W. setPitch must precede firstColumn, which reads Columns.
func (lt *table) arrangeCells(base raft.Index, scroll Scroll) {
	columns := lt.countColumns(base, scroll)
	if int(lt.Last-base) > columns {
		// The logs must scroll. The arrows for that take room from the cells, so count again.
		lt.reserveArrows()
		columns = lt.countColumns(base, scroll)
	}
	lt.setPitch(columns)

	lt.First = lt.firstColumn(base, scroll)
	lt.firstShown = raft.Index(lt.First) + 1
	lt.lastShown = lt.firstShown + raft.Index(lt.Columns) - 1
}

// countColumns returns the number of visible indexes: as many as stay legible, or more if more are required. It also
// sets lt.widestLabel.
func (lt *table) countColumns(base raft.Index, scroll Scroll) int {
	entries := int(lt.Last - base)
	need := lt.measureNeed(base)
	if s := lt.in.Series; s != nil {
		need.labelWidth = s.widestLabel
	}
	lt.widestLabel = need.labelWidth

	required := lt.requiredColumns(entries, need.firstConflict, scroll)
	required = max(required, lt.columnsSinceOverwrite())

	columns := max(lt.legibleColumns(entries, need), required)
	if lt.in.Series != nil && entries <= maxWholeLog {
		columns = lt.seriesColumns(entries)
	}
	return max(min(columns, lt.columnsAt(pitchLeast)), 1)
}

// columnsAt returns the number of columns that have room at a pitch at scale 1.
func (lt *table) columnsAt(pitch float32) int { return int(lt.Cells.W / lt.Pt(pitch)) }

// labelPadding returns the part of the pitch that a label cannot use. A low cell has its term there.
func (lt *table) labelPadding() float32 {
	const besideLabel, withTermTab = 10, 21
	if lt.hasTallCells() {
		return lt.Pt(besideLabel)
	}
	return lt.Pt(withTermTab)
}

// usualPitch returns the pitch of short logs with short labels.
func (lt *table) usualPitch() float32 {
	const (
		minTall, maxTall = 50, 59
		pitchPhone       = 38
		burst            = 5   // a phone has room for the leader's no-op and this many Appends
		wideAspect       = 1.3 // if the logs are the topic, a cell is this many times as wide as high
		minWideCells     = 4   // unless fewer cells than this would fit
	)

	room := lt.Cells.W
	pitch := lt.Pt(pitchLow)
	switch {
	case lt.hasTallCells():
		pitch = max(min(lt.cellHeight, lt.Pt(maxTall)), lt.Pt(minTall))
	case room < burst*pitch && !lt.in.Pair.Paired:
		pitch = min(lt.Pt(pitchPhone), room/(burst+1))
	}
	if lt.in.LogsFirst {
		wide := max(lt.cellHeight*wideAspect, lt.Pt(pitchLow))
		pitch = max(pitch, min(wide, room/minWideCells))
	}
	return pitch
}

// measureNeed returns the room that the entries near the end of the logs ask for.
func (lt *table) measureNeed(base raft.Index) spaceNeed {
	const (
		noteColumns    = 2  // for the note after a log with a conflict
		labelUnderLoad = 54 // a fixed width, because the pitch must not change with each entry
	)
	need := spaceNeed{columns: int(lt.Last - base), firstConflict: lt.Last + 1}
	if lt.progressHeight > 0 { // nextIndex is often the one after the leader's log
		need.columns++
	}
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		// The conflict of a server that is no member does not claim room.
		if c := lt.committedConflict(s); c > 0 && s.Standing != cluster.Outside {
			need.firstConflict = min(need.firstConflict, c)
			need.columns = max(need.columns, int(s.Raft.Last()-base)+noteColumns)
		}
	}

	if facts.UnderLoad(lt.View) {
		need.labelWidth = lt.Pt(labelUnderLoad)
		need.commandWidth = need.labelWidth
		return need
	}
	for i := range lt.View.Servers {
		lt.measureLabels(&lt.View.Servers[i], &need)
	}
	return need
}

// measureLabels adds the labels of a server's recent entries to a need.
func (lt *table) measureLabels(s *cluster.ServerView, need *spaceNeed) {
	const newest = 5 // entries at the end of a log, whose labels keep their room as it grows
	firstRecent := max(lt.Last, facts.RecentEntries) - facts.RecentEntries + 1
	for i := max(s.Raft.FirstIndex(), firstRecent); i <= s.Raft.Last(); i++ {
		e := s.Raft.Entry(i)
		if e.Kind == raft.EntryNoOp {
			continue
		}
		w := lt.labelWidth(s, i)
		need.labelWidth = max(need.labelWidth, w)
		if e.Kind != raft.EntryConfig && i+newest > s.Raft.Last() {
			need.commandWidth = max(need.commandWidth, w)
		}
	}
}

// labelWidth returns the width that the texts of a server's entry ask for, without the padding.
func (lt *table) labelWidth(s *cluster.ServerView, i raft.Index) float32 {
	const maxLabel, minLongValue = 96, 24
	const secondDigit = 7 // the extra width of the tab of a term from 10 on
	e := s.Raft.Entry(i)
	w := min(lt.Width(lt.cellLabel(e), draw.SansBold, canvas.Small), lt.Pt(maxLabel))

	// One long value must not hide the other entries. If fewer than three would fit, it gets the room of one of four.
	kind := lt.Entries.Decode(e).Op.Kind
	hasValue := kind == kv.Put || kind == kv.Append
	if hasValue && 3*(w+lt.labelPadding()) > lt.Cells.W {
		w = min(w, max(lt.Cells.W/4-lt.labelPadding()-1, lt.Pt(minLongValue)))
	}
	if e.Term > 9 && !lt.hasTallCells() {
		w += lt.Pt(secondDigit)
	}
	return w
}

// requiredColumns returns the number of columns that must show, even at the expense of the labels, or 0. Under load,
// they reach back to the end of a follower's log. Otherwise they hold a whole short log if the caller asks for that, or
// else all entries from the first conflict on, if each keeps room for its term. conflict is the index of that conflict,
// or lt.Last+1 if there is none.
func (lt *table) requiredColumns(entries int, conflict raft.Index, scroll Scroll) int {
	sinceConflict := int(lt.Last + 1 - conflict)
	switch {
	case lt.failedCell().Index > 0: // the cell that a failed test names must stay legible
		return 0
	case facts.UnderLoad(lt.View):
		lag := lt.View.Active * 5 / 4 // a follower lacks up to one entry of each active client; add a quarter
		losesLetters := float32(lag)*lt.Pt(pitchLetter) > lt.Cells.W
		if losesLetters && !scroll.Follow { // a user who scrolls wants to see single cells
			return 0
		}
		return lag
	case lt.in.ShowWholeLogs && entries <= maxWholeLog:
		return min(entries, lt.columnsAt(pitchTerm))
	case sinceConflict <= lt.columnsAt(pitchTerm):
		return sinceConflict
	}
	return 0
}

// columnsSinceOverwrite returns the number of columns from the latest overwrite to the ends of the logs. It returns
// 0 if so many cells would have no room for a letter. The table then scrolls to the overwrite, and hides the ends.
func (lt *table) columnsSinceOverwrite() int {
	columns := int(lt.Last + 1 - lt.keptOverwrite)
	if lt.keptOverwrite == 0 || float32(columns)*lt.Pt(pitchWithLetter) > lt.Cells.W {
		return 0
	}
	return columns
}

// legibleColumns returns the number of columns that meets a need as far as the labels keep their room.
func (lt *table) legibleColumns(entries int, need spaceNeed) int {
	fitting := func(pitch float32) int { return int(lt.Cells.W / pitch) }
	columns := max(fitting(max(lt.usualPitch(), need.labelWidth+lt.labelPadding())), 1)

	if missing := need.columns - columns; missing > 0 {
		step := 1 + columns/3 // add several columns at once, so that most new entries move nothing
		// Add missing, rounded up to a multiple of step.
		inSteps := columns + (missing+step-1)/step*step
		maxLegible := fitting(max(lt.Pt(pitchLetter), need.commandWidth+lt.labelPadding()))
		columns = max(min(inSteps, maxLegible), columns)
	}
	// A lesson shows short logs in fewer, wider cells.
	if lt.in.Lesson && lt.in.Answer == nil && !facts.UnderLoad(lt.View) {
		columns = min(columns, lt.lessonColumns(max(entries, need.columns-1)))
	}
	return columns
}

// lessonColumns returns the number of columns in which a lesson shows a number of entries: one or two more,
// unless the cells would be too wide for their height. The number grows in steps of two, so that every other
// entry moves nothing.
func (lt *table) lessonColumns(entries int) int {
	const maxAspect, minColumns = 1.6, 3
	widest := max(lt.cellHeight*maxAspect, lt.Pt(pitchLow))
	columns := max(int(lt.Cells.W/widest), minColumns)
	for columns <= entries {
		columns += 2
	}
	return columns
}

// setPitch divides the width of the cells among a number of columns. It sets Columns, Pitch, cellGap and mergesCells.
func (lt *table) setPitch(columns int) {
	const (
		gapShare, minGap, maxGap = 0.11, 3, 7
		rounding                 = 0.01 // a pitch of exactly pitchTerm must not merge because of a rounding error
	)
	pitch := lt.Cells.W / float32(columns)
	lt.Columns = float32(columns)
	lt.mergesCells = pitch < lt.Pt(pitchTerm)-rounding
	if lt.mergesCells {
		lt.Pitch = pitch
		lt.cellGap = 1
		return
	}
	lt.Pitch = plane.Truncate(pitch)
	lt.cellGap = plane.Truncate(plane.Clamp(pitch*gapShare, lt.Pt(minGap), lt.Pt(maxGap)))
}

// firstColumn returns the number of cells to the left of the view. If the user has scrolled, that position holds.
// Otherwise the view shows the first that exists of these: the cell that a failed test names, the entry that the
// caption is about, the latest overwrite, and the ends of the logs.
func (lt *table) firstColumn(base raft.Index, scroll Scroll) float32 {
	first := lt.MaxFirst()
	switch {
	case !scroll.Follow:
		first = min(plane.Truncate(max(scroll.First, 0)+0.5), first)
	case lt.failedCell().Index > 0:
		first = min(first, max(plane.Truncate(float32(lt.failedCell().Index)-lt.Columns/2), 0))
	case lt.keepsSubjectInView():
		first = min(first, float32(lt.in.Subject.Index-1))
	case lt.keptOverwrite > 0:
		first = min(first, float32(lt.keptOverwrite-1))
	}

	// Skip the entries up to base. A user can scroll back to those in snapshots, but not to those that two futures
	// share (lastShared).
	if scroll.Follow || lt.lastShared > 0 {
		first = max(first, float32(base))
	}

	// A cell that must stay in view, such as the selected one, overrides all of the above.
	if i := float32(lt.cellKeptInView().Index); i > 0 {
		first = plane.Clamp(first, i-lt.Columns, i-1)
	}
	return first
}

// keepsSubjectInView reports whether the column that the caption is about must be in view, even if the ends of the logs
// are not. That is so in a lesson, and if the caption is about an overwritten entry and not about its number of
// copies.
func (lt *table) keepsSubjectInView() bool {
	subject := &lt.in.Subject
	if lt.in.Lesson && subject.Index > 0 {
		return true
	}
	s := lt.View.Server(subject.Server)
	countsCopies := subject.Voters != 0 // the column has a badge such as "on 3 of 5"
	return s != nil && !countsCopies && facts.Overwritten(s, subject.Index) != nil
}
