package scene

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// slideGrid is the layout of the logs on a slide.
type slideGrid struct {
	from, to   raft.Index // the visible indices
	left       float32    // of the first cell
	pitch, gap float32    // of the columns
	command    float32    // width of the longest visible command
	fold       float32    // width of a first column for snapshots that end before from, or 0

	// A last column shows the value of a key, or the members if the servers disagree on them.
	key     string
	members bool
	extra   float32 // its width, 0 if there is none
}

// span returns the rectangle of a range of indices in a row.
func (l *slideGrid) span(from, to raft.Index, row draw.Rect) draw.Rect {
	row.X, row.W = l.left+float32(from-l.from)*l.pitch, float32(to-from+1)*l.pitch-l.gap
	return row
}

// logRange returns the last indices of the logs, at most n. Of the entries that are in all
// snapshots it keeps two.
func logRange(v *cluster.View, n int) (from, to raft.Index) {
	for i := range v.Servers {
		r := &v.Servers[i].Raft
		if to = max(to, r.Last(), r.Incoming.Index); i == 0 || r.FirstIndex() < from {
			from = r.FirstIndex()
		}
	}
	return max(max(from, 3)-2, to+1-min(to, raft.Index(max(n, 1)))), to
}

// snapshotBefore reports whether a server has a snapshot that ends before an index.
func snapshotBefore(s *cluster.ServerView, i raft.Index) bool {
	return s.Raft.FirstIndex() > 1 && s.Raft.FirstIndex() <= i
}

func (sl *slide) arrangeSlideGrid(area draw.Rect, values bool) slideGrid {
	names, least := sl.em(3), sl.em(1.5)
	l := slideGrid{left: area.X + names, key: sl.slideKey(), members: sl.membersDiffer()}
	for i := range sl.View.Servers {
		s := &sl.View.Servers[i]
		least = max(least, sl.width(sl.termText(s.Raft.Term), draw.SansBold, sizeSlide)+sl.em(0.6))
		if l.members {
			l.extra = max(l.extra, sl.em(3.6), min(sl.width(sl.extraOf(&l, s), draw.Sans, sizeSlide)+sl.em(0.7), area.W*0.4))
		} else if value, _ := valueAt(s, l.key); values && len(value) > 0 {
			l.extra = sl.em(4.6)
		}
	}
	room := area.W - names
	l.from, l.to = logRange(sl.View, int(room/least))
	if l.from == 1 && !l.members && float32(l.to)*least*1.4 > room-l.extra { // whole logs matter more
		l.extra = 0
	}
	room -= l.extra
	l.from, l.to = logRange(sl.View, int(room/least))
	for i := range sl.View.Servers {
		if snapshotBefore(&sl.View.Servers[i], l.from) && room > sl.em(10) {
			l.fold = sl.em(5.2)
			room, l.left = room-l.fold, l.left+l.fold
			l.from, l.to = logRange(sl.View, int(room/least))
			break
		}
	}
	l.pitch = float32(int(max(min(room/float32(max(l.to+1-l.from, 3)), sl.em(6.5)), least)))
	l.gap = float32(int(min(l.pitch*0.2, sl.em(0.5))))
	for i := range sl.View.Servers {
		for k := l.from; k <= l.to; k++ {
			if e := sl.View.Servers[i].Raft.Entry(k); e != nil {
				l.command = max(l.command, sl.width(sl.cell(e), draw.Sans, sizeSlide))
			}
		}
	}
	return l
}

// slideKey returns the key of the latest operation, or else the first key, or "" if there is none.
func (sl *slide) slideKey() string {
	if s := mostApplied(sl.View); s != nil && len(s.KV.Keys) > 0 {
		return s.KV.Keys[0].Key
	}
	return ""
}

// membersDiffer reports whether a server uses a joint configuration, or one in which not all
// servers of the stage vote.
func (sl *slide) membersDiffer() bool {
	for i := range sl.View.Servers {
		if c := &sl.View.Servers[i].Raft.Config; len(c.Outgoing) > 0 || len(c.Voters) > 0 && len(c.Voters) != len(sl.View.Servers) {
			return true
		}
	}
	return false
}

// extraOf returns the text of a server in the last column.
func (sl *slide) extraOf(l *slideGrid, s *cluster.ServerView) string {
	t := sl.texts.begin()
	switch {
	case l.members && len(s.Raft.Config.Voters) > 0:
		return t.config(&raft.Config{Voters: s.Raft.Config.Voters, Outgoing: s.Raft.Config.Outgoing}, "").end()
	case l.members || !s.Up:
		return "–"
	}
	value, _ := valueAt(s, l.key)
	return sl.quoted("", value, l.extra-sl.em(0.5))
}

// slideLogs draws the ends of the logs, and below them the violations or a legend. With values,
// it adds the value of a key and a recent duplicate.
func (sl *slide) slideLogs(area draw.Rect, values bool) {
	v, th, t := sl.View, sl.theme, &sl.texts
	if d := recentDuplicate(v, &sl.Options); d != nil && values && area.H >= sl.em(3.8+1.3*float32(len(v.Servers))) {
		area.H -= sl.em(2.2)
		r := draw.Rect{X: area.X, Y: area.Y + area.H, W: area.W, H: sl.em(2.2)}
		sl.service(r, sizeSlide, sizeSlide).duplicate(d, r)
	}
	head, foot := sl.em(1.5), sl.em(1.7)
	if need := head + sl.em(1.3)*float32(len(v.Servers)); need < area.H && need+foot > area.H && len(v.Verdict.Violations) == 0 {
		foot = 0 // all logs in place of the legend
	}
	n := min(len(v.Servers), int((area.H-head-foot)/sl.em(1.3)))
	if n <= 0 || area.W < sl.em(10) {
		return
	}
	pitch := float32(int(min((area.H-head-foot)/float32(n), sl.em(3.9))))
	area.Y += (area.H - head - foot - pitch*float32(n)) / 2
	area.H = head + pitch*float32(n) + foot
	l := sl.arrangeSlideGrid(area, values)
	sl.Tree.Add(ui.Node{ID: "logs", Role: ui.RoleGroup, Label: "Logs", Rect: area})
	row := draw.Rect{X: area.X, Y: area.Y, W: area.W, H: head}
	sl.logHead(row, &LogGrid{Cells: draw.Rect{H: pitch * float32(n)}}, l.left-area.X)
	every := raft.Index((sl.width(t.begin().num(uint64(l.to)).end(), draw.Sans, sizeSlide)+sl.em(0.3))/l.pitch) + 1
	for i := l.from; i <= l.to; i++ {
		r, label := l.span(i, i, row), t.begin().num(uint64(i)).end()
		if i%every == 0 {
			sl.text(r.Center(), label, draw.Sans, sizeSlide, draw.Center, th.Dim)
		}
		sl.Tree.Add(ui.Node{ID: t.begin().str("index/").str(label).end(), Role: ui.RoleColumnHeader, Label: label, Rect: r})
	}
	if l.fold > 0 {
		sl.text(draw.Point{X: l.left - l.fold, Y: row.Center().Y}, "snapshot", draw.Sans, sizeSlide, draw.Left, th.Dim)
	}
	extra := func(s string, color draw.Color) {
		if l.extra > 0 {
			at := draw.Point{X: area.X + area.W - l.extra + sl.em(0.5), Y: row.Center().Y}
			sl.text(at, sl.fitEnds(s, draw.Sans, sizeSlide, l.extra-sl.em(0.5)), draw.Sans, sizeSlide, draw.Left, color)
		}
	}
	if l.members {
		extra("voters", th.Dim)
	} else {
		extra(t.begin().str(l.key).str(" =").end(), th.Dim)
	}
	row.Y, row.H = row.Y+head, pitch
	for i := range n {
		s := &v.Servers[i]
		sl.logRowNodes(s, logNote{}, row, l.left-area.X)
		sl.slideRow(&l, s, row)
		extra(sl.extraOf(&l, s), th.Text)
		row.Y += pitch
	}
	row.Y, row.H = row.Y+sl.em(0.3), foot-sl.em(0.3)
	sl.slideFoot(row, len(v.Servers)-n, l.to > 0 && foot > 0 && !sl.Options.Asking)
}

// slideRow draws the name of a server, its snapshot, its entries and its commit index.
func (sl *slide) slideRow(l *slideGrid, s *cluster.ServerView, row draw.Rect) {
	th, t, y := sl.theme, &sl.texts, row.Center().Y
	margin := float32(int(row.H * 0.11))
	row.Y, row.H = row.Y+margin, row.H-2*margin
	ink, last := th.Text, s.Raft.Last()
	if !s.Up {
		ink = th.Dim
	}
	sl.text(draw.Point{X: row.X, Y: y}, t.begin().server(s.ID).end(), draw.SansBold, sizeSlide*1.1, draw.Left, ink)
	if starred(s) {
		draw.Star(sl.List, draw.Point{X: row.X + sl.em(2.05), Y: y}, sl.em(0.5), sl.ink(th.Term(s.Raft.Term)))
	}
	if first := s.Raft.FirstIndex(); first > l.from || first > 1 && l.fold > 0 {
		r := l.span(l.from, max(first, l.from)-1, row)
		r.X, r.W = r.X-l.fold, r.W+l.fold
		if first < l.from {
			r.W -= sl.em(1.2)
			if last >= first {
				sl.text(draw.Point{X: l.left - l.gap, Y: y}, "…", draw.Sans, sizeSlide, draw.Right, th.Dim)
			}
		}
		sl.List.Box(r, sl.em(0.2), th.Raised, th.Down, sl.em(0.08))
		sl.firstFit(r, ink, t.begin().str("snapshot ≤ ").num(uint64(first-1)).end(), "snapshot", t.begin().str("≤").num(uint64(first-1)).end())
	}
	for i := max(l.from, s.Raft.FirstIndex()); i <= l.to; i++ {
		if i <= last {
			sl.slideCell(l, s, i, l.span(i, i, row))
		} else if old := overwritten(s, i); old != nil && last >= l.from && i > s.Raft.Incoming.Index {
			sl.slideStruck(old, l.span(i, i, row))
		}
	}
	switch in, at := &s.Raft.Incoming, (draw.Point{X: l.left + sl.em(0.3), Y: y}); {
	case in.Index >= max(last+1, l.from):
		r := l.span(max(last+1, l.from), in.Index, row)
		done := r
		done.W *= float32(s.Raft.Have) / float32(max(in.Size, 1))
		sl.List.Rect(done, sl.em(0.2), th.Dim.Fade(0.3))
		sl.List.DashedBox(r, sl.em(0.2), 0, th.Dim, sl.em(0.1), sl.em(0.35), sl.em(0.25))
		sl.firstFit(r, ink, t.begin().str("snapshot, ").share(s.Raft.Have, in.Size).end(), t.begin().share(s.Raft.Have, in.Size).end())
	case last == 0:
		sl.text(at, "empty log", draw.Sans, sizeSlide, draw.Left, th.Dim)
	case last < l.from:
		sl.text(at, t.begin().str("‹ ends at ").num(uint64(last)).end(), draw.Sans, sizeSlide, draw.Left, th.Dim)
	}
	// A crashed server has no commit index.
	if next := min(s.Raft.Commit, l.to) + 1; s.Up && last > 0 && next >= l.from {
		w := max(l.gap*0.55, 2)
		sl.List.Rect(draw.Rect{X: l.span(next, next, row).X - (l.gap+w)/2, Y: row.Y - margin*0.6, W: w, H: row.H + margin*1.2}, w/2, th.Text)
	}
}

// firstFit writes the first of the texts that fits into r.
func (sl *slide) firstFit(r draw.Rect, ink draw.Color, texts ...string) {
	for _, s := range texts {
		if sl.width(s, draw.Sans, sizeSlide) < r.W-sl.em(0.2) {
			sl.text(r.Center(), s, draw.Sans, sizeSlide, draw.Center, ink)
			return
		}
	}
}

// slideCell draws an entry. Its command is beside the term, below it as in Figure 6 of the paper,
// or omitted as in Figure 7.
func (sl *slide) slideCell(l *slideGrid, s *cluster.ServerView, i raft.Index, whole draw.Rect) {
	th, t := sl.theme, &sl.texts
	e, r, radius := s.Raft.Entry(i), whole, sl.em(0.2)
	if old := overwritten(s, i); old != nil && r.W >= sl.em(3.4) {
		r.W -= sl.em(1.5)
		sl.slideStruck(old, draw.Rect{X: r.X + r.W + sl.em(0.15), Y: r.Y, W: sl.em(1.35), H: r.H})
	}
	color, ink, committed := th.Term(e.Term), th.Text, isCommitted(sl.View, s, i)
	shade := color.Fade(0.2)
	what, repeat := sl.cell(e), repeatAt(sl.View, s, i)
	words := cellWords(t, what, e.Term, committed, i <= s.Durable)
	if repeat != nil {
		words = t.str(", ").repeat(repeat).end()
		what, ink = sl.repeatCell(repeat, what, r, radius)
	} else if committed { // also on a crashed server: its log decides later elections
		sl.List.Rect(r, radius, color)
		ink, shade = th.OnTerm, color.Mix(draw.RGB(0xffffff), 0.38)
	} else {
		sl.List.DashedBox(r.Inset(sl.em(0.06)), radius, th.Background.Mix(color, 0.14), sl.ink(color), sl.em(0.12), sl.em(0.35), sl.em(0.25))
	}
	if i > s.Durable {
		sl.hatch(r.Inset(2), th.Text, committed)
	}
	term := sl.termText(e.Term)
	size := float32(sizeSlide)
	if repeat == nil && r.H >= sl.em(2) && r.W >= 1.25*(l.command+sl.width(term, draw.SansBold, size))+sl.em(1.3) {
		size *= 1.25
	}
	termAt, whatAt, termW := r, r, sl.width(term, draw.SansBold, size)+sl.em(0.6)
	switch high := r.H >= sl.em(2.3); {
	case r.W-termW >= l.command+sl.em(0.4) || !high && r.W-termW >= sl.em(3.4):
		whatAt.W -= termW
		termAt.X, termAt.W = r.X+whatAt.W, termW
	case high && r.W >= min(l.command+sl.em(0.3), sl.em(3.4)):
		termAt.H = r.H * 0.47
		whatAt.Y, whatAt.H = r.Y+termAt.H, r.H-termAt.H
	}
	if termAt != r {
		sl.List.Rect(termAt, radius, shade)
		sl.text(whatAt.Center(), sl.fitCell(what, draw.Sans, size, whatAt.W-sl.em(0.25)), draw.Sans, size, draw.Center, ink)
	}
	sl.text(termAt.Center(), term, draw.SansBold, size, draw.Center, ink)
	me := ThingCell(s.ID, i)
	sl.causeBox(me, whole, radius)
	if sl.picked(me) || sl.highlighted(sl.decoded(e).op) {
		sl.List.Box(whole.Inset(-2), radius+2, 0, th.Text, sl.em(0.12))
	}
	sl.addThing(me, ui.Node{
		ID: t.begin().str("cell/").num(uint64(s.ID)).str("/").num(uint64(i)).end(), Role: ui.RoleImage,
		Label: t.begin().str("Entry ").num(uint64(i)).str(" of ").server(s.ID).end(),
		Value: words, Rect: whole, Focusable: true, Selected: sl.Options.Selected == me,
	})
}

// slideStruck draws the term of an overwritten entry, struck through.
func (sl *slide) slideStruck(e *raft.Entry, r draw.Rect) {
	th, c := sl.theme, r.Center()
	ink, d := th.Readable(th.Term(e.Term), th.Background), sl.em(0.55)
	sl.List.Box(r.Inset(0.5), sl.em(0.2), 0, ink.Fade(0.4), 1)
	sl.firstFit(r, ink, sl.termText(e.Term))
	sl.List.Line(ink, sl.em(0.08), draw.Point{X: c.X - d, Y: c.Y + d/2}, draw.Point{X: c.X + d, Y: c.Y - d/2})
}

// slideFoot draws the violations, or the number of logs without room, or the legend.
func (sl *slide) slideFoot(r draw.Rect, hidden int, legend bool) {
	th, t := sl.theme, sl.texts.begin()
	at := draw.Point{X: r.X, Y: r.Center().Y}
	switch list := sl.View.Verdict.Violations; {
	case len(list) > 0:
		line := t.str("Violation: ").str(string(list[0].Property)).end()
		for i := 1; i < len(list); i++ { // further properties, as far as they have room
			name := string(list[i].Property)
			if !strings.Contains(line, name) && sl.width(line, draw.SansBold, sizeSlide)+sl.width(name, draw.SansBold, sizeSlide) < r.W-sl.em(2.4) {
				line = t.str(", ").str(name).end()
			}
		}
		sl.causeBadge(draw.Point{X: at.X + sl.em(0.6), Y: at.Y}, sl.em(0.6))
		at.X += sl.em(1.6)
		sl.text(at, sl.fit(line, draw.SansBold, sizeSlide, r.W-sl.em(1.6)), draw.SansBold, sizeSlide, draw.Left, th.Danger)
		sl.Tree.Add(ui.Node{ID: "logs/violation", Role: ui.RoleText, Label: line, Rect: r})
	case hidden > 0:
		sl.text(at, t.str("+").plural(hidden, "more log", "more logs").end(), draw.Sans, sizeSlide, draw.Left, th.Dim)
	case legend && r.W >= sl.em(22):
		at.X += min(r.W-sl.em(22), sl.em(3))
		item := func(w float32, label string) draw.Rect {
			mark := draw.Rect{X: at.X, Y: at.Y - sl.em(0.4), W: sl.em(w), H: sl.em(0.8)}
			at.X += mark.W + sl.em(0.35)
			sl.text(at, label, draw.Sans, sizeSlide, draw.Left, th.Dim)
			at.X += sl.width(label, draw.Sans, sizeSlide) + sl.em(0.9)
			return mark
		}
		sl.List.Rect(item(0.8, "committed"), 2, th.Dim)
		sl.List.DashedBox(item(0.8, "uncommitted"), 2, 0, th.Dim, sl.em(0.08), sl.em(0.22), sl.em(0.16))
		sl.List.Rect(item(0.2, "commit index"), 1, th.Text)
	}
}
