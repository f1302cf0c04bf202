package scene

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// LogScroll selects the visible part of the logs.
type LogScroll struct {
	// Follow keeps the end of the longest log in view.
	Follow bool
	// First is the number of cells to the left of the view. Follow overrides it.
	First float32
	// FirstRow is the number of servers above the view, if not all have room.
	FirstRow int
}

// LogGrid describes the layout of the logs, for scrolling and dragging.
type LogGrid struct {
	Cells   draw.Rect  // the area of the cells, without names and indices
	First   float32    // number of cells to the left of Cells
	Columns float32    // number of cells that fit into Cells
	Pitch   float32    // distance from one cell to the next
	Last    raft.Index // the last index of the longest log
	Rows    int        // number of visible servers
	Key     string     // the key whose value the logs show, or ""
}

// MaxFirst returns the largest useful value of LogScroll.First.
func (g *LogGrid) MaxFirst() float32 { return max(float32(g.Last)-g.Columns, 0) }

// logLayout is the layout that all rows share.
type logLayout struct {
	LogGrid
	left, right    float32
	row, high, gap float32    // distance of rows, height of cells, space between cells
	below          float32    // the part of a row that the marks of matchIndex and nextIndex need
	wide           raft.Index // the column that has room for an overwritten entry and its successor, or 0
	label          float32    // width of the widest label near the end of the logs
	from, to       raft.Index // the visible indexes
	shared         raft.Index // the entries up to this index are one cell
	paired         bool       // the logs are those of one of two futures, whose values have a table
	dense          bool       // cells are too narrow for text, and merge into runs
	underlined     bool       // a line replaces the ticks

	columns [columnSession + 1]logColumn
	seer    *cluster.ServerView // the leader whose matchIndex and nextIndex show, or nil
	members bool                // columnState has the voters in place of the key's value
	votes   voteColumn
	reasons reasonColumn // of refusals, in place of columns
}

// logColumn is a column to the right of the cells. It is hidden if w is 0.
type logColumn struct {
	x, w  float32
	align draw.Align
}

const (
	columnCommit = iota
	columnState
	columnSession
)

const (
	wholeMost    = 16 // length of the longest log to which Options.Whole applies
	lookBack     = 16 // number of entries at the end of a log that decide on the key and the cells' width
	newest       = 5  // number of entries at the end of a log whose labels keep their room as it grows
	pitchTerm    = 16 // of cells that show only their term
	pitchLetter  = 29 // of cells with a letter and a term
	stackedHigh  = 32 // minimum height of a cell with its term below its label
	twoLinesHigh = 28 // minimum height of a cell with an overwritten entry above its successor
)

// x returns the left edge of the cell of an index.
func (l *logLayout) x(i raft.Index) float32 {
	x := l.Cells.X + float32(i-l.from)*l.Pitch
	if l.wide >= l.from && i > l.wide {
		x += float32(int(l.Pitch * (1 + arrowRoom)))
	}
	return x
}

// span returns the rectangle of a range of indexes in the row at y.
func (l *logLayout) span(from, to raft.Index, y float32) draw.Rect {
	return draw.Rect{X: l.x(from), Y: y, W: l.x(to+1) - l.x(from) - l.gap, H: l.high}
}

func (l *logLayout) radius() float32 { return min(l.high*0.2, l.Pitch*0.13) }

// headSize returns the font size of the heading.
func (lt *logTable) headSize() float32 {
	if lt.high >= lt.pt(stackedHigh) && lt.Cells.W >= lt.pt(36)*lt.Columns {
		return 14
	}
	return sizeNote
}

// arrange computes the layout. Rows is 0 if nothing has room.
func (lt *logTable) arrange(area draw.Rect, scroll LogScroll) {
	v, n := lt.View, float32(len(lt.View.Servers))
	var longest *cluster.ServerView
	for i := range v.Servers {
		s := &v.Servers[i]
		if longest == nil || s.Raft.Last() > longest.Raft.Last() {
			longest = s
		}
		lt.Last = max(lt.Last, rowEnd(s), s.Raft.Incoming.Index)
		if s.Up {
			lt.committed = max(lt.committed, s.Raft.Commit)
		}
	}
	head := min(max((area.H-lt.pt(22)*n)/4, lt.pt(19)), lt.pt(36))
	lt.Pitch = 1
	tooSmall := area.W < lt.pt(140) || area.H < head+lt.pt(14)
	if n == 0 || tooSmall {
		return
	}
	rowBeforeLegend := lt.pt(27)
	if lt.Options.LogsFirst && lt.Options.Answer == nil { // high enough for an overwritten entry above its successor
		rowBeforeLegend = lt.pt(35)
	}
	foot := lt.pt(legendLine) * float32(min(max(int((area.H-head-rowBeforeLegend*n)/lt.pt(legendLine)), 0), 2))
	if lt.Options.hidesTools() && lt.Options.Narrow {
		foot = min(foot, lt.pt(legendLine))
	}
	if len(v.Verdict.Violations) > 0 && area.H-head-lt.pt(15)*n >= lt.pt(legendLine) {
		foot = max(foot, lt.pt(legendLine))
	}
	showsProgress, highest := lt.chooseSeer(), lt.pt(78)
	if showsProgress {
		highest += lt.pt(progressLabelled - 12)
	}
	lt.row = max(float32(int(min((area.H-head-foot)/n, highest))), lt.pt(14))
	lt.high = lt.row - float32(int(min(max(lt.row*0.24-lt.pt(2), 2), lt.pt(16))))
	if !lt.beside.Empty() {
		lt.row = lt.beside.H
		lt.high = min(lt.high, float32(int(lt.row*0.86)))
		head = lt.beside.Center().Y - lt.high/2 - area.Y
	}
	if showsProgress {
		lt.reserveProgress()
	}
	lt.Rows = min(max(int((area.H-head)/lt.row), 1), len(v.Servers))
	lt.left, lt.right = area.X+lt.pt(10), area.X+area.W-lt.pt(10)
	names := lt.pt(38)
	if area.W >= lt.pt(480) && lt.high >= lt.pt(stackedHigh) {
		names = lt.pt(52)
	} else if v.Servers[len(v.Servers)-1].ID > 9 {
		names = lt.pt(44)
	}
	lt.Cells = draw.Rect{X: float32(int(lt.left + names)), Y: float32(int(area.Y + head)), H: lt.row * float32(lt.Rows)}
	lt.Key = lt.keyInUse(longest)
	base := lt.base()
	if lt.Options.Answer != nil {
		lt.arrangeAnswer(base, scroll)
		return
	}
	lt.arrangeColumns(float32(lt.Last - base))
	lt.placeReasons()
	lt.arrangeCells(base, scroll)
}

// base returns the number of entries at the start that need no column: those that two futures share,
// or else those in all snapshots. Their last ones keep a column, which stands for all.
func (lt *logTable) base() raft.Index {
	if lt.shared > 0 {
		return lt.shared - 1
	}
	first := lt.Last + 1
	for i := range lt.View.Servers {
		first = min(first, lt.View.Servers[i].Raft.FirstIndex())
	}
	return max(first, 3) - 3
}

// keyInUse returns the key of the latest command, or "" if there is none to show. Under load it returns
// a key that does not change.
func (lt *logTable) keyInUse(longest *cluster.ServerView) string {
	if lt.Options.Key != "" {
		return lt.Options.Key
	}
	v, r := lt.View, &longest.Raft
	if d := &v.Service.Duplicate; d.Of != nil && !loaded(v) && // a retry that needed no entry
		!slices.ContainsFunc(v.Clients, func(c cluster.ClientView) bool { return c.Since > d.At }) && d.Of.Op.Key != "" {
		return d.Of.Op.Key
	}
	for i := r.Last(); i >= r.FirstIndex() && i+lookBack > r.Last() && !loaded(v); i-- {
		if e := r.Entry(i); lt.decoded(e).op.client == cluster.GivenClient {
			return ""
		} else if lt.decoded(e).op.client != 0 {
			if c, err := kv.DecodeCommand(e.Data); err == nil && c.Op.Key != "" {
				return c.Op.Key
			}
		}
	}
	if s := mostApplied(v); len(s.KV.Keys) > 0 {
		return keyInColumn(s, 0).Key
	}
	if len(v.Clients) == 0 {
		return ""
	}
	return "x"
}

// votersDiffer reports whether a member uses a joint configuration, or other voters than another one.
func votersDiffer(v *cluster.View) bool {
	var first []raft.ID
	for i := range v.Servers {
		switch c := &v.Servers[i].Raft.Config; {
		case len(c.Voters) == 0 || v.Servers[i].Standing == cluster.Outside && len(v.Config.Voters) > 0 && v.Settled:
		case len(c.Outgoing) > 0 || first != nil && !slices.Equal(first, c.Voters):
			return true
		default:
			first = c.Voters
		}
	}
	return false
}

// arrangeColumns places the columns at the right, and gives the remaining width to the cells. A whole
// log of a number of entries matters more than the last columns.
func (lt *logTable) arrangeColumns(entries float32) {
	v, o, c := lt.View, &lt.Options, &lt.columns
	all := lt.right - lt.Cells.X
	commit, gap := lt.pt(45), lt.pt(7)
	if lt.high >= lt.pt(stackedHigh) && all >= lt.pt(400) {
		commit, gap = lt.pt(53), lt.pt(9)
	}
	if !o.hidesTools() {
		c[columnCommit] = logColumn{w: commit, align: draw.Center}
	}
	lt.members = votersDiffer(v) || lt.Key == "" && slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool { return !hasVote(&s) })
	switch state := &c[columnState].w; {
	case lt.members:
		for i := range v.Servers {
			*state = max(*state, commit, min(lt.width(lt.voters(&v.Servers[i]), draw.SansBold, 14), all*0.3))
		}
	case lt.Key != "" && !lt.paired && !v.Playback.Lab():
		*state = min(max(all*0.165, lt.pt(46)), lt.pt(140))
	}
	least := lt.pt(4 * pitchLetter)
	if lt.showsSessions() {
		c[columnSession] = logColumn{w: lt.width(sessionTitle, draw.SansBold, sizeNote) + 2*gap, align: draw.Center}
		if all < lt.pt(400) { // the bar in each row shows the commit index too
			c[columnCommit].w = 0
		}
	}
	if o.Whole && entries <= wholeMost {
		least = max(least, entries*lt.pt(pitchTerm))
	}
	leastWithState := least
	if o.LogsFirst && !lt.members && entries <= wholeMost { // the commands matter more than the value
		leastWithState = max(least, entries*lt.pt(pitchLetter+8))
	}
	room := func() float32 {
		w := all
		for _, column := range c {
			if column.w > 0 {
				w -= column.w + gap
			}
		}
		return w
	}
	if room() < leastWithState {
		c[columnState].w = 0
	}
	lt.Cells.W = min(room(), all-lt.reasonsWidth(all, entries))
	x := lt.Cells.X + lt.Cells.W + gap
	for i := range c {
		c[i].x = x
		if c[i].w > 0 {
			x += c[i].w + gap
		}
	}
}

// needsSubject reports whether the subject's column must be in view, even if the ends of the logs are not.
func (lt *logTable) needsSubject() bool {
	subject := &lt.Options.Subject
	s := lt.View.Server(subject.Server)
	isOverwritten := s != nil && subject.Voters == 0 && overwritten(s, subject.Index) != nil
	return isOverwritten || lt.Options.Lesson && subject.Index > 0
}

// widestPitch returns the distance of cells beyond which a lesson adds empty columns.
func (lt *logTable) widestPitch() float32 { return max(lt.high*1.6, lt.pt(58)) }

// lessonColumns returns the number of columns in which a lesson shows a number of entries in a width:
// one or two more, unless the cells would be too wide for their height. The number grows in steps of
// two, so that every other entry moves nothing.
func (lt *logTable) lessonColumns(entries int, room float32) int {
	columns := max(int(room/lt.widestPitch()), 3)
	for columns <= entries {
		columns += 2
	}
	return columns
}

// arrangeCells chooses the width of the cells and the visible indexes. Cells narrow in a few steps as
// the logs grow, and the logs scroll when the labels would lose their room.
func (lt *logTable) arrangeCells(base raft.Index, scroll LogScroll) {
	v, room, entries := lt.View, lt.Cells.W, int(lt.Last-base)
	usual, least, around := max(min(lt.high, lt.pt(59)), lt.pt(50)), lt.pt(pitchLetter), lt.pt(10)
	if lt.high < lt.pt(stackedHigh) {
		if usual, around = lt.pt(58), lt.pt(21); room < 5*usual && !lt.paired { // a phone has room for five Appends
			usual = min(lt.pt(38), room/6)
		}
	}
	if lt.Options.LogsFirst {
		usual = max(usual, min(max(lt.high*1.3, lt.pt(58)), room/4))
	}
	commands, conflict, needed := float32(0), lt.Last+1, entries
	for i := range v.Servers {
		s := &v.Servers[i]
		if c := lt.conflict(s); c > 0 && s.Standing != cluster.Outside {
			conflict, needed = min(conflict, c), max(needed, int(s.Raft.Last()-base)+2) // with room for its note
		}
		for k := max(s.Raft.FirstIndex(), max(lt.Last, lookBack)-lookBack+1); k <= s.Raft.Last() && !loaded(v); k++ {
			if e := s.Raft.Entry(k); e.Kind != raft.EntryNoOp {
				w := min(lt.width(lt.cellLabel(e), draw.SansBold, sizeNote), lt.pt(84))
				if kind := lt.decoded(e).command.Kind; (kind == kv.Put || kind == kv.Append) && 3*(w+around) > room {
					w = min(w, max(room/4-around-1, lt.pt(24))) // one long value must not hide the other entries
				}
				if e.Term > 9 && lt.high < lt.pt(stackedHigh) {
					w += lt.pt(7) // a second digit
				}
				if old := overwritten(s, k); old != nil && overwriteIsRecent(s) && lt.high < lt.pt(twoLinesHigh) {
					w += lt.struckWidth(old) // it stands beside its successor
				}
				lt.label = max(lt.label, w)
				if e.Kind != raft.EntryConfig && k+newest > s.Raft.Last() {
					commands = max(commands, w)
				}
			}
		}
	}
	if lt.below > 0 { // nextIndex is often the one after the leader's log
		needed = max(needed, entries+1)
	}
	wanted := 0 // columns, even at the expense of the labels
	switch {
	case loaded(v): // the width must not change with each entry
		lt.label, commands = lt.pt(54), lt.pt(54)
		// A follower lacks up to one entry of each client. Scrolling shows single cells.
		if wanted = v.Active * 5 / 4; !scroll.Follow && float32(wanted)*lt.pt(pitchLetter) > room {
			wanted = 0
		}
	case lt.Options.Whole && entries <= wholeMost:
		wanted = min(entries, int(room/lt.pt(pitchTerm)))
	case int(lt.Last+1-conflict) <= int(room/lt.pt(pitchTerm)):
		wanted = int(lt.Last + 1 - conflict)
	}
	// fitting returns the number of columns of a width, beside the extra room of a wide one.
	var extra float32
	fitting := func(width float32) int { return int(room/width - extra) }
	if i := lt.overwrittenSubject(); i > 0 && room/(float32(max(wanted, 2))+1+arrowRoom) >= lt.pt(pitchTerm+2) {
		lt.wide, extra = i, 1+arrowRoom
	}
	columns := max(fitting(max(usual, lt.label+around)), 1)
	if needed > columns {
		step := 1 + columns/3
		columns = max(min(columns+(needed-columns+step-1)/step*step, fitting(max(least, commands+around))), columns)
	}
	if lt.Options.Lesson && lt.Options.Answer == nil && !loaded(v) {
		columns = min(columns, lt.lessonColumns(max(entries, needed-1), room-extra*lt.widestPitch()))
	}
	columns = max(min(max(columns, wanted), int(room/lt.pt(2))), 1)
	lt.Columns, lt.Pitch = float32(columns), room/(float32(columns)+extra)
	lt.gap = float32(int(min(max(lt.Pitch*0.11, lt.pt(3)), lt.pt(7))))
	if lt.dense = lt.Pitch < lt.pt(pitchTerm)-0.01; lt.dense {
		lt.gap = 1
	} else {
		lt.Pitch = float32(int(lt.Pitch)) // whole points keep edges sharp
	}
	lt.First = lt.MaxFirst()
	if !scroll.Follow {
		lt.First = min(float32(int(max(scroll.First, 0)+0.5)), lt.First)
	}
	if scroll.Follow && lt.needsSubject() {
		lt.First = min(lt.First, float32(lt.Options.Subject.Index-1))
	}
	if scroll.Follow || lt.shared > 0 {
		lt.First = max(lt.First, float32(base))
	}
	lt.from = raft.Index(lt.First) + 1
	lt.to = lt.from + raft.Index(columns) - 1
}
