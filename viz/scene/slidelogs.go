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

func (f *Frame) arrangeSlideGrid(area draw.Rect) slideGrid {
	names, least := f.em(3), f.em(1.5)
	l := slideGrid{left: area.X + names, key: f.slideKey(), members: f.membersDiffer()}
	for i := range f.View.Servers {
		s := &f.View.Servers[i]
		least = max(least, f.width(f.termText(s.Raft.Term), draw.SansBold, sizeSlide)+f.em(0.6))
		if l.members {
			l.extra = max(l.extra, f.em(3.6), min(f.width(f.extraOf(&l, s), draw.Sans, sizeSlide)+f.em(0.7), area.W*0.4))
		} else if value, _ := valueAt(s, l.key); len(value) > 0 {
			l.extra = f.em(4.6)
		}
	}
	room := area.W - names
	l.from, l.to = logRange(f.View, int(room/least))
	if l.from == 1 && !l.members && float32(l.to)*least*1.4 > room-l.extra { // whole logs matter more
		l.extra = 0
	}
	room -= l.extra
	l.from, l.to = logRange(f.View, int(room/least))
	for i := range f.View.Servers {
		if snapshotBefore(&f.View.Servers[i], l.from) && room > f.em(10) {
			l.fold = f.em(5.2)
			room, l.left = room-l.fold, l.left+l.fold
			l.from, l.to = logRange(f.View, int(room/least))
			break
		}
	}
	l.pitch = float32(int(max(min(room/float32(max(l.to+1-l.from, 3)), f.em(6.5)), least)))
	l.gap = float32(int(min(l.pitch*0.2, f.em(0.5))))
	for i := range f.View.Servers {
		for k := l.from; k <= l.to; k++ {
			if e := f.View.Servers[i].Raft.Entry(k); e != nil {
				l.command = max(l.command, f.width(f.scratch().cell(e), draw.Sans, sizeSlide))
			}
		}
	}
	return l
}

// slideKey returns the key of the latest operation, or else the first key, or "" if there is none.
func (f *Frame) slideKey() string {
	if latest := f.latestClients(1); len(latest) > 0 && !f.loaded() {
		if op, _, _ := f.outcome(latest[0]); op != nil && op.Key != "" {
			return op.Key
		}
	}
	if s := mostApplied(f.View); s != nil && len(s.KV.Keys) > 0 {
		return s.KV.Keys[0].Key
	}
	return ""
}

// membersDiffer reports whether a server uses a joint configuration, or one in which not all
// servers of the stage vote.
func (f *Frame) membersDiffer() bool {
	for i := range f.View.Servers {
		if c := &f.View.Servers[i].Raft.Config; len(c.Outgoing) > 0 || len(c.Voters) > 0 && len(c.Voters) != len(f.View.Servers) {
			return true
		}
	}
	return false
}

// extraOf returns the text of a server in the last column.
func (f *Frame) extraOf(l *slideGrid, s *cluster.ServerView) string {
	t := f.scratch().texts.begin()
	switch {
	case l.members && len(s.Raft.Config.Voters) > 0:
		return t.config(&raft.Config{Voters: s.Raft.Config.Voters, Outgoing: s.Raft.Config.Outgoing}, "").end()
	case l.members || !s.Up:
		return "–"
	}
	value, _ := valueAt(s, l.key)
	return f.quoted("", value, l.extra-f.em(0.5))
}

// slideLogs draws the ends of the logs, and below them the violations or a legend.
func (f *Frame) slideLogs(area draw.Rect) {
	v, th, t := f.View, f.theme(), &f.scratch().texts
	head, foot := f.em(1.5), f.em(1.7)
	if need := head + f.em(1.3)*float32(len(v.Servers)); need < area.H && need+foot > area.H && len(v.Verdict.Violations) == 0 {
		foot = 0 // all logs in place of the legend
	}
	n := min(len(v.Servers), int((area.H-head-foot)/f.em(1.3)))
	if n <= 0 || area.W < f.em(10) {
		return
	}
	pitch := float32(int(min((area.H-head-foot)/float32(n), f.em(3.9))))
	area.Y += (area.H - head - foot - pitch*float32(n)) / 2
	area.H = head + pitch*float32(n) + foot
	l := f.arrangeSlideGrid(area)
	f.Tree.Add(ui.Node{ID: "logs", Role: ui.RoleGroup, Label: "Logs", Rect: area})
	row := draw.Rect{X: area.X, Y: area.Y, W: area.W, H: head}
	f.logHead(row, &LogGrid{Cells: draw.Rect{H: pitch * float32(n)}}, l.left-area.X)
	every := raft.Index((f.width(t.begin().num(uint64(l.to)).end(), draw.Sans, sizeSlide)+f.em(0.3))/l.pitch) + 1
	for i := l.from; i <= l.to; i++ {
		r, label := l.span(i, i, row), t.begin().num(uint64(i)).end()
		if i%every == 0 {
			f.text(r.Center(), label, draw.Sans, sizeSlide, draw.Center, th.Dim)
		}
		f.Tree.Add(ui.Node{ID: t.begin().str("index/").str(label).end(), Role: ui.RoleColumnHeader, Label: label, Rect: r})
	}
	if l.fold > 0 {
		f.text(draw.Point{X: l.left - l.fold, Y: row.Center().Y}, "snapshot", draw.Sans, sizeSlide, draw.Left, th.Dim)
	}
	extra := func(s string, color draw.Color) {
		if l.extra > 0 {
			at := draw.Point{X: area.X + area.W - l.extra + f.em(0.5), Y: row.Center().Y}
			f.text(at, f.fitEnds(s, draw.Sans, sizeSlide, l.extra-f.em(0.5)), draw.Sans, sizeSlide, draw.Left, color)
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
		f.logRowNodes(s, logNote{}, row, l.left-area.X)
		f.slideRow(&l, s, row)
		extra(f.extraOf(&l, s), th.Text)
		row.Y += pitch
	}
	row.Y, row.H = row.Y+f.em(0.3), foot-f.em(0.3)
	f.slideFoot(row, len(v.Servers)-n, l.to > 0 && foot > 0 && !f.Options.Asking)
}

// slideRow draws the name of a server, its snapshot, its entries and its commit index.
func (f *Frame) slideRow(l *slideGrid, s *cluster.ServerView, row draw.Rect) {
	th, t, y := f.theme(), &f.scratch().texts, row.Center().Y
	margin := float32(int(row.H * 0.11))
	row.Y, row.H = row.Y+margin, row.H-2*margin
	ink, last := th.Text, s.Raft.Last()
	if !s.Up {
		ink = th.Dim
	}
	f.text(draw.Point{X: row.X, Y: y}, t.begin().server(s.ID).end(), draw.SansBold, sizeSlide*1.1, draw.Left, ink)
	if starred(s) {
		draw.Star(f.List, draw.Point{X: row.X + f.em(2.05), Y: y}, f.em(0.5), f.ink(th.Term(s.Raft.Term)))
	}
	if first := s.Raft.FirstIndex(); first > l.from || first > 1 && l.fold > 0 {
		r := l.span(l.from, max(first, l.from)-1, row)
		r.X, r.W = r.X-l.fold, r.W+l.fold
		if first < l.from {
			r.W -= f.em(1.2)
			if last >= first {
				f.text(draw.Point{X: l.left - l.gap, Y: y}, "…", draw.Sans, sizeSlide, draw.Right, th.Dim)
			}
		}
		f.List.Box(r, f.em(0.2), th.Raised, th.Down, f.em(0.08))
		f.firstFit(r, ink, t.begin().str("snapshot ≤ ").num(uint64(first-1)).end(), "snapshot", t.begin().str("≤").num(uint64(first-1)).end())
	}
	for i := max(l.from, s.Raft.FirstIndex()); i <= l.to; i++ {
		if i <= last {
			f.slideCell(l, s, i, l.span(i, i, row))
		} else if old := overwritten(s, i); old != nil && last >= l.from && i > s.Raft.Incoming.Index {
			f.slideStruck(old, l.span(i, i, row))
		}
	}
	switch in, at := &s.Raft.Incoming, (draw.Point{X: l.left + f.em(0.3), Y: y}); {
	case in.Index >= max(last+1, l.from):
		r := l.span(max(last+1, l.from), in.Index, row)
		done := r
		done.W *= float32(s.Raft.Have) / float32(max(in.Size, 1))
		f.List.Rect(done, f.em(0.2), th.Dim.Fade(0.3))
		f.List.DashedBox(r, f.em(0.2), 0, th.Dim, f.em(0.1), f.em(0.35), f.em(0.25))
		f.firstFit(r, ink, t.begin().str("snapshot, ").share(s.Raft.Have, in.Size).end(), t.begin().share(s.Raft.Have, in.Size).end())
	case last == 0:
		f.text(at, "empty log", draw.Sans, sizeSlide, draw.Left, th.Dim)
	case last < l.from:
		f.text(at, t.begin().str("‹ ends at ").num(uint64(last)).end(), draw.Sans, sizeSlide, draw.Left, th.Dim)
	}
	// A crashed server has no commit index.
	if next := min(s.Raft.Commit, l.to) + 1; s.Up && last > 0 && next >= l.from {
		w := max(l.gap*0.55, 2)
		f.List.Rect(draw.Rect{X: l.span(next, next, row).X - (l.gap+w)/2, Y: row.Y - margin*0.6, W: w, H: row.H + margin*1.2}, w/2, th.Text)
	}
}

// firstFit writes the first of the texts that fits into r.
func (f *Frame) firstFit(r draw.Rect, ink draw.Color, texts ...string) {
	for _, s := range texts {
		if f.width(s, draw.Sans, sizeSlide) < r.W-f.em(0.2) {
			f.text(r.Center(), s, draw.Sans, sizeSlide, draw.Center, ink)
			return
		}
	}
}

// slideCell draws an entry. Its command is beside the term, below it as in Figure 6 of the paper,
// or omitted as in Figure 7.
func (f *Frame) slideCell(l *slideGrid, s *cluster.ServerView, i raft.Index, whole draw.Rect) {
	th, t := f.theme(), &f.scratch().texts
	e, r, radius := s.Raft.Entry(i), whole, f.em(0.2)
	if old := overwritten(s, i); old != nil && r.W >= f.em(3.4) {
		r.W -= f.em(1.5)
		f.slideStruck(old, draw.Rect{X: r.X + r.W + f.em(0.15), Y: r.Y, W: f.em(1.35), H: r.H})
	}
	color, ink, committed := th.Term(e.Term), th.Text, f.committed(s, i)
	shade := color.Fade(0.2)
	if committed { // also on a crashed server: its log decides later elections
		f.List.Rect(r, radius, color)
		ink, shade = th.OnTerm, color.Mix(draw.RGB(0xffffff), 0.38)
	} else {
		f.List.DashedBox(inset(r, f.em(0.06)), radius, th.Background.Mix(color, 0.14), f.ink(color), f.em(0.12), f.em(0.35), f.em(0.25))
	}
	if i > s.Durable {
		f.hatch(inset(r, 2), th.Text, committed)
	}
	what, term := f.scratch().cell(e), f.termText(e.Term)
	size := float32(sizeSlide)
	if r.H >= f.em(2) && r.W >= 1.25*(l.command+f.width(term, draw.SansBold, size))+f.em(1.3) {
		size *= 1.25
	}
	termAt, whatAt, termW := r, r, f.width(term, draw.SansBold, size)+f.em(0.6)
	switch high := r.H >= f.em(2.3); {
	case r.W-termW >= l.command+f.em(0.4) || !high && r.W-termW >= f.em(3.4):
		whatAt.W -= termW
		termAt.X, termAt.W = r.X+whatAt.W, termW
	case high && r.W >= min(l.command+f.em(0.3), f.em(3.4)):
		termAt.H = r.H * 0.47
		whatAt.Y, whatAt.H = r.Y+termAt.H, r.H-termAt.H
	}
	if termAt != r {
		f.List.Rect(termAt, radius, shade)
		f.text(whatAt.Center(), f.fitCell(what, draw.Sans, size, whatAt.W-f.em(0.25)), draw.Sans, size, draw.Center, ink)
	}
	f.text(termAt.Center(), term, draw.SansBold, size, draw.Center, ink)
	me := ThingCell(s.ID, i)
	f.causeBox(me, whole, radius)
	if f.Options.Selected == me || f.Options.Hover == me {
		f.List.Box(inset(whole, -2), radius+2, 0, th.Text, f.em(0.12))
	}
	f.addThing(me, ui.Node{
		ID: t.begin().str("cell/").num(uint64(s.ID)).str("/").num(uint64(i)).end(), Role: ui.RoleImage,
		Label: t.begin().str("Entry ").num(uint64(i)).str(" of ").server(s.ID).end(),
		Value: cellWords(t, what, e.Term, committed, i <= s.Durable), Rect: whole, Focusable: true, Selected: f.Options.Selected == me,
	})
}

// slideStruck draws the term of an overwritten entry, struck through.
func (f *Frame) slideStruck(e *raft.Entry, r draw.Rect) {
	th, c := f.theme(), r.Center()
	ink, d := th.Readable(th.Term(e.Term), th.Background), f.em(0.55)
	f.List.Box(inset(r, 0.5), f.em(0.2), 0, ink.Fade(0.4), 1)
	f.firstFit(r, ink, f.termText(e.Term))
	f.List.Line(ink, f.em(0.08), draw.Point{X: c.X - d, Y: c.Y + d/2}, draw.Point{X: c.X + d, Y: c.Y - d/2})
}

// slideFoot draws the violations, or the number of logs without room, or the legend.
func (f *Frame) slideFoot(r draw.Rect, hidden int, legend bool) {
	th, t := f.theme(), f.scratch().texts.begin()
	at := draw.Point{X: r.X, Y: r.Center().Y}
	switch list := f.View.Verdict.Violations; {
	case len(list) > 0:
		line := t.str("Violation: ").str(string(list[0].Property)).end()
		for i := 1; i < len(list); i++ { // further properties, as far as they have room
			name := string(list[i].Property)
			if !strings.Contains(line, name) && f.width(line, draw.SansBold, sizeSlide)+f.width(name, draw.SansBold, sizeSlide) < r.W-f.em(2.4) {
				line = t.str(", ").str(name).end()
			}
		}
		f.causeBadge(draw.Point{X: at.X + f.em(0.6), Y: at.Y}, f.em(0.6))
		at.X += f.em(1.6)
		f.text(at, f.fit(line, draw.SansBold, sizeSlide, r.W-f.em(1.6)), draw.SansBold, sizeSlide, draw.Left, th.Danger)
		f.Tree.Add(ui.Node{ID: "logs/violation", Role: ui.RoleText, Label: line, Rect: r})
	case hidden > 0:
		f.text(at, t.str("+").plural(hidden, "more log", "more logs").end(), draw.Sans, sizeSlide, draw.Left, th.Dim)
	case legend && r.W >= f.em(22):
		at.X += min(r.W-f.em(22), f.em(3))
		item := func(w float32, label string) draw.Rect {
			mark := draw.Rect{X: at.X, Y: at.Y - f.em(0.4), W: f.em(w), H: f.em(0.8)}
			at.X += mark.W + f.em(0.35)
			f.text(at, label, draw.Sans, sizeSlide, draw.Left, th.Dim)
			at.X += f.width(label, draw.Sans, sizeSlide) + f.em(0.9)
			return mark
		}
		f.List.Rect(item(0.8, "committed"), 2, th.Dim)
		f.List.DashedBox(item(0.8, "uncommitted"), 2, 0, th.Dim, f.em(0.08), f.em(0.22), f.em(0.16))
		f.List.Rect(item(0.2, "commit index"), 1, th.Text)
	}
}
