package scene

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// loaded reports whether idle clients start operations by themselves.
func loaded(v *cluster.View) bool {
	return v.Load.Workload != script.NoWorkload && v.Load.Workload != ""
}

// letterOf returns the value of an Append if it is short enough for a bead, or "". op may be nil.
func letterOf(op *kv.Op) string {
	if op == nil || op.Kind != kv.Append {
		return ""
	}
	if value := strings.TrimRight(op.Value, " "); len(value) <= 2 {
		return value
	}
	return ""
}

// clientHeading draws the heading of the column of clients that belong to no island.
func (st *stage) clientHeading(g *Geometry) {
	d := &g.shared
	if d.n == 0 || d.row || st.Options.closeUp() || st.Options.InTurns {
		return
	}
	key, same, reach := "", !loaded(st.View), true
	for i, p := range g.clients {
		reach = reach && (p.side != noSide || p.to|p.from == 0)
		if _, op := operationOf(&st.View.Clients[i]); op != nil {
			key, same = op.Key, same && letterOf(op) != "" && (key == "" || key == op.Key)
		}
	}
	note := ""
	if len(g.sides) > 1 && reach {
		note = "reach all sides"
	} else if same && key != "" {
		note = st.texts.begin().str("append to ").str(key).end()
	}
	row := draw.Rect{X: d.rect.X, Y: d.rect.Y - st.pt(50), W: d.rect.W + st.pt(10), H: st.pt(20)}
	st.caption(row, draw.SansBold, 14, st.theme.Dim, "Clients")
	row.Y += row.H
	st.caption(row, draw.Sans, sizeBody, st.theme.Dim, note)
}

func (st *stage) clients(g *Geometry) {
	th := st.theme
	for i := range g.clients {
		c, p := &st.View.Clients[i], &g.clients[i]
		if p.counted {
			continue
		}
		me, radius := ThingClient(c.ID), min(st.pt(10), p.rect.H/4)
		op, _ := operationOf(c)
		stroke, width := th.Line, float32(1.25)
		switch {
		case st.Options.Selected == me:
			stroke, width = th.Text, 2
		case c.Busy && c.TimedOut:
			stroke = th.Warning
		case st.Options.Hover == me:
			stroke = th.Dim
		case st.weightOf(op) == letterStressed:
			stroke, width = th.Accent, 2
		}
		st.List.Box(p.rect, radius, th.Panel, stroke, width)
		st.card(c, p)
		st.highlight(op, p.rect, radius)
		st.causeBox(me, p.rect, radius)
		st.clientNode(c, p.rect)
	}
	for i := noSide; i < len(g.sides); i++ {
		d := &g.shared
		if i != noSide {
			d = &g.sides[i].deck
		}
		if d.shown < d.n {
			r, _ := d.card(d.shown)
			st.text(r.Center(), st.texts.begin().str("+").num(uint64(d.n-d.shown)).end(), draw.Sans, sizeNote, draw.Center, th.Dim)
		}
	}
}

// card draws the letter of a client's Append, its name, its operation and its state, as far as they
// have room. Without room for the state, the name has its colour.
func (st *stage) card(c *cluster.ClientView, p *clientPlace) {
	th, t, r := st.theme, &st.texts, p.rect
	id, op := operationOf(c)
	name, letter := t.begin().client(c.ID).end(), letterOf(op)
	state, short, color := st.clientState(c, p)
	if st.Options.InTurns && st.isCause(ThingClient(c.ID)) {
		color = th.Danger
	}
	tall, wide := r.H >= st.pt(39), r.W >= st.pt(100)
	pad, mid := st.pt(4), r.Center().Y
	if tall && wide {
		pad = r.W * 0.07
	}
	r.X, r.W = r.X+pad, r.W-pad-st.pt(4)
	if size := min(r.H*0.4, st.pt(14), r.W*0.2); letter != "" && size >= st.pt(8) {
		b := bead{at: draw.Point{X: r.X + size, Y: mid}, letter: letter, fill: th.Text, ink: th.Background}
		switch e := st.weightOf(id); {
		case e == letterStressed: // the card has the mark
		case c.Busy:
			st.emphasize(&b, e)
		default:
			b.fill, b.ink = th.Raised, th.Dim
		}
		st.drawBead(&b, size)
		cutLeft(&r, 2*size+pad*0.8)
	} else {
		letter = ""
		if wide {
			cutLeft(&r, st.pt(3))
		}
	}
	if !wide {
		if c.Busy && color == th.Dim {
			color = th.Text
		}
		st.text(draw.Point{X: r.Center().X, Y: mid}, st.fitting(r.W+st.pt(6), draw.SansBold, sizeNote, name), draw.SansBold, sizeNote, draw.Center, color)
		return
	}
	size, y := float32(sizeNote), mid
	if tall {
		size, y = 14, mid-st.pt(8.5)
		st.text(draw.Point{X: r.X, Y: mid + st.pt(9)}, st.fitting(r.W, draw.Sans, sizeBody, state, short), draw.Sans, sizeBody, draw.Left, color)
	}
	st.text(draw.Point{X: r.X, Y: y}, name, draw.SansBold, size, draw.Left, th.Text)
	cutLeft(&r, st.width(name, draw.SansBold, size)+st.pt(6))
	t.begin()
	if op != nil && letter == "" {
		t.shortOp(op).str(" ")
	}
	if more := besides(c); more > 0 && tall {
		t.str("+").num(uint64(more))
	}
	line := st.fitting(r.W, draw.Sans, sizeNote, strings.TrimSpace(t.end()))
	if tall || line != "" && c.Busy && !c.TimedOut {
		color = th.Text
	} else {
		line = st.fitting(r.W, draw.Sans, sizeNote, state, short)
	}
	st.text(draw.Point{X: r.X, Y: y}, line, draw.Sans, sizeNote, draw.Left, color)
}

// besides returns the number of operations that are outstanding or queued in addition to the
// displayed one.
func besides(c *cluster.ClientView) int { return c.Queued + max(len(c.Outstanding)-1, 0) }

// clientState returns the state of a client in a long and a short form, and its colour. A redirect
// is normal, so only a timeout or an unknown result has the colour of a warning.
func (st *stage) clientState(c *cluster.ClientView, p *clientPlace) (long, short string, color draw.Color) {
	th, t := st.theme, st.texts.begin()
	switch {
	case c.Busy && c.TimedOut:
		long = t.str("timeout, try ").num(uint64(c.Try)).end()
		return long, long[len("timeout, "):], th.Warning
	case p.cutOff && (c.Busy || c.Completed == 0):
		return "", "cut off", th.Dim
	case c.Registration.Seq != 0:
		return "", "registers", th.Dim
	case c.Busy && c.Resting && c.Refused:
		return "leader is busy", "backs off", th.Dim
	case c.Busy && (c.Resting || c.Server == raft.None):
		return "", "waits", th.Dim
	case c.Busy && st.requests(c):
		return "", t.str("asks ").server(c.Server).end(), th.Dim
	case c.Busy:
		return t.str("waits for ").server(c.Server).end(), "waits", th.Dim
	case c.GaveUp:
		return "", "no result", th.Warning
	case c.Last.Expired:
		return "", "expired", th.Warning
	case c.Completed == 0:
		return "", "idle", th.Dim
	case c.LastOp.Kind == kv.Get && len(c.Last.Value) > 0 && wasReplaced(st.View, c.LastOp.Key, c.Last.Index):
		room := max(p.rect.W*0.93-st.pt(8), st.pt(80)) - st.width("reads ", draw.Sans, sizeBody)
		short = st.fit(headBytes(c.Last.Value), draw.Sans, sizeBody, room)
		return st.texts.begin().str("reads ").str(short).end(), short, th.OK
	case c.LastOp.Kind == kv.Get:
		long = t.str("reads ").str(tailBytes(c.Last.Value, 7)).end()
		return long, long[len("reads "):], th.OK
	case c.LastOp.Kind == kv.CompareAndSwap:
		return "", cluster.SwapResult(c.Last.Swapped), th.Text
	case st.View.Playback.Outcome(c.ID, c.Last.Seq) != "":
		long = t.str("returns").str(st.View.Playback.Outcome(c.ID, c.Last.Seq)).end()
		return long, strings.TrimLeft(long[len("returns"):], ": "), th.Text
	case c.Swallowed:
		return "applied once", "once", th.OK
	}
	return "", "done", th.OK
}

// requests reports whether a request of a client is in flight.
func (st *stage) requests(c *cluster.ClientView) bool {
	for i := range st.View.InFlight {
		if st.View.InFlight[i].From.Client == c.ID {
			return true
		}
	}
	return false
}

// wasReplaced reports whether the last known write to a key, up to an index, replaced its value. Such a
// value is shortened at its end. Otherwise the end has the newest Appends. An index of 0 is no limit.
func wasReplaced(v *cluster.View, key string, index raft.Index) bool {
	list := v.Service.Executions
	if index > 0 {
		list = upTo(list, index)
	}
	for _, x := range slices.Backward(list) {
		replaces := x.Op.Kind == kv.Put || x.Swapped
		if x.Op.Key == key && !x.Skipped && (replaces || x.Op.Kind == kv.Append) {
			return replaces && !loaded(v) // the values of a load differ at the end
		}
	}
	return false
}

// headMost is more bytes of a value than a card or a column has room for.
const headMost = 64

// headBytes returns the start of a value.
func headBytes[V string | []byte](v V) string {
	if len(v) <= headMost {
		return script.Visible(string(v))
	}
	return script.Visible(strings.ToValidUTF8(string(v[:headMost]), "")) + text.Ellipsis
}

// tailBytes returns the last n bytes of a value, from the start of a word if possible.
func tailBytes(v []byte, n int) string {
	if len(v) == 0 {
		return "empty"
	}
	if len(v) <= n {
		return string(v)
	}
	end := tail(string(v[len(v)-min(len(v), n+3):]), n)
	return text.Ellipsis + string(v[wordStart(v, len(v)-len(end)):])
}

// clientNode adds a client to the tree, with its state in words.
func (cv *canvas) clientNode(c *cluster.ClientView, r draw.Rect) {
	t := cv.texts.begin()
	switch {
	case c.Busy:
		t.op(&c.Op).str(", number ").num(c.Seq).str(", try ").num(uint64(c.Try))
		switch {
		case c.Registration.Seq != 0 && c.Try == 0:
			t.str(", registers a session first")
		case c.Resting && c.Refused:
			t.str(", backs off because the leader is busy")
		case c.Resting:
			t.str(", backs off before its next try")
		default:
			t.str(", asks ").server(c.Server)
		}
		if c.TimedOut {
			t.str(", after a timeout")
		}
		if n := len(c.Outstanding); n > 1 {
			t.str(", ").num(uint64(n - 1)).str(" more outstanding")
		}
	case c.GaveUp:
		t.str("idle, no result for ").op(&c.Op)
	default:
		t.str("idle, ").num(uint64(c.Completed)).str(" done")
	}
	if c.Last.Expired {
		t.str(", the session of the last operation had ended: it may or may not have happened")
	}
	if c.Swallowed {
		t.str(", a duplicate of the last operation was ignored")
	}
	if c.Queued > 0 {
		t.str(", ").num(uint64(c.Queued)).str(" waiting")
	}
	cv.addThing(ThingClient(c.ID), ui.Node{
		Value: t.end(), ID: t.begin().str("client/").num(uint64(c.ID)).end(), Label: t.begin().str("Client ").client(c.ID).end(),
		Role: ui.RoleImage, Rect: r, Focusable: true, Selected: cv.Options.Selected == ThingClient(c.ID),
	})
}
