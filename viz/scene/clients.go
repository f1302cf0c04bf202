package scene

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// clientLinks draws a faint line from each client to the server of its request. A link that is cut
// both ways is a red line that ends at a bar. It draws no other cuts of clients, because a
// partition cuts many links that no client uses. A client that is selected or under the pointer
// shows all its cuts.
func (st *stage) clientLinks(g *Geometry) {
	th, v := st.theme, st.View
	for i := range v.Clients {
		c := &v.Clients[i]
		if !c.Busy || c.Server == raft.None || c.Resting || g.slide {
			continue
		}
		p, q, ok := g.Line(script.Endpoint{Client: c.ID}, script.Endpoint{Server: c.Server})
		if !ok || cutOf(v, script.Endpoint{Client: c.ID}, script.Endpoint{Server: c.Server}) != nil {
			continue
		}
		st.List.DashedLine(th.Dim.Fade(faintDim), 1, 1.5, 4.5, p, q)
	}
	for i := range v.Network.Cuts {
		c := &v.Network.Cuts[i]
		if c.From.Server != raft.None && c.To.Server != raft.None {
			continue
		}
		p, q, ok := g.Lane(c.From, c.To)
		if !ok || g.slide && cutOf(v, c.To, c.From) != nil || !st.cutMatters(c.From, c.To) {
			continue
		}
		if cutOf(v, c.To, c.From) != nil {
			if c.From.Server == raft.None {
				end := g.clearOf(mix(p, q, 0.5), direction(p, q), g.Radius*1.4) // where requests are lost
				st.List.DashedLine(th.Danger.Fade(faintDanger), 1.25, 3, 6, p, end)
				st.cutMark(end, direction(p, q), max(5*st.unit(g), 4))
			}
			continue
		}
		st.List.DashedLine(th.Danger.Fade(faintDanger), 1.25, 3, 6, p, q)
		// The mark is near the client, where the links of different clients are apart.
		at := 0.16 + 0.05*float32((c.From.Server+c.To.Server)%8)
		if c.From.Server != raft.None {
			at = 1 - at
		}
		st.cutMark(mix(p, q, at), direction(p, q), max(5*st.unit(g), 4))
	}
}

// cutMatters reports whether a cut between a client and a server is drawn.
func (st *stage) cutMatters(a, b script.Endpoint) bool {
	client, server := a.Client, b.Server
	if a.Server != raft.None {
		client, server = b.Client, a.Server
	}
	me := ThingClient(client)
	if st.picked(me) {
		return true
	}
	c := st.View.Client(client)
	return c != nil && c.Busy && !c.Resting && c.Server == server
}

func (st *stage) clients(g *Geometry) {
	if len(g.clients) == 0 {
		return
	}
	if !st.Options.Narrow {
		st.head(g.clientHead, "CLIENTS")
	}
	for i := range g.clients {
		c, r := &st.View.Clients[i], g.clients[i].rect
		me := ThingClient(c.ID)
		selected, hover := st.Options.Selected == me, st.Options.Hover == me
		stroke, width := st.theme.Line, float32(1.25)
		switch {
		case selected:
			stroke, width = st.theme.Accent, 2
		case c.Busy && c.Try > 1:
			stroke = st.theme.Warning
		case hover:
			stroke = st.theme.Accent.Fade(0.6)
		}
		st.List.Box(r, 6, st.theme.Panel, stroke, width)
		switch {
		case g.Cards == cards:
			st.card(c, r)
		case g.Cards == lines:
			st.cardLine(c, r)
		default:
			st.chip(c, r)
		}
		if op, _ := operationOf(c); !selected {
			st.highlight(op, r, 6)
		}
		st.causeBox(me, r, 6)
		st.clientNode(c, r)
	}
	if g.overflow > 0 {
		last := g.clients[len(g.clients)-1].rect
		at := draw.Point{X: last.X + last.W + st.pt(6), Y: last.Y + last.H/2}
		if at.X+st.pt(28) > g.clientHead.X+st.pt(158) {
			at = draw.Point{X: g.clients[0].rect.X, Y: last.Y + last.H + st.pt(14)}
		}
		st.text(at, st.texts.begin().str("+").num(uint64(g.overflow)).end(), draw.Sans, sizeLabel, draw.Left, st.theme.Dim)
	}
}

// card draws a client in two lines: its operation and the state of its request.
func (st *stage) card(c *cluster.ClientView, r draw.Rect) {
	th, t := st.theme, &st.texts
	y1, y2 := r.Y+r.H*0.33, r.Y+r.H*0.7
	x, right := r.X+st.pt(10), r.X+r.W-st.pt(8)
	name := t.begin().client(c.ID).end()
	st.text(draw.Point{X: x, Y: y1}, name, draw.SansBold, sizeNote, draw.Left, th.Text)
	x += st.pt(27)
	if more := besides(c); more > 0 {
		queued := t.begin().str("+").num(uint64(more)).end()
		w := st.width(queued, draw.Sans, sizeSmall)
		st.List.Rect(draw.Rect{X: right - w - st.pt(6), Y: y1 - st.pt(7), W: w + st.pt(6), H: st.pt(14)}, st.pt(4), th.Raised)
		st.text(draw.Point{X: right - st.pt(3), Y: y1}, queued, draw.Sans, sizeSmall, draw.Right, th.Dim)
		right -= w + st.pt(10)
	}
	top, color := "idle", th.Dim
	if c.Busy {
		top, color = t.begin().op(&c.Op).end(), th.Text
	}
	st.text(draw.Point{X: x, Y: y1}, st.fit(top, draw.Sans, sizeNote, right-x), draw.Sans, sizeNote, draw.Left, color)

	right = r.X + r.W - st.pt(8)
	color = th.Dim
	if c.Busy && c.Try > 1 {
		st.retry(draw.Point{X: right - st.pt(5), Y: y2}, st.pt(4.5), th.Warning)
		right -= st.pt(14)
		color = th.Warning
	}
	switch {
	case c.Busy:
	case c.Last.Expired:
		color = th.Warning
	case c.Swallowed:
		color = th.OK
	}
	st.text(draw.Point{X: x, Y: y2}, st.fit(st.clientLine(c, right-x), draw.Sans, sizeLabel, right-x), draw.Sans, sizeLabel, draw.Left, color)
}

// besides returns the number of operations that are outstanding or queued in addition to the
// displayed one.
func besides(c *cluster.ClientView) int { return c.Queued + max(len(c.Outstanding)-1, 0) }

// clientState returns the second line of a card.
func (st *stage) clientState(c *cluster.ClientView) string {
	t := st.texts.begin()
	switch {
	case c.Registration.Seq != 0:
		t.str("registers → ").server(c.Registration.Server)
		if c.Registration.Try > 1 {
			t.str(" · try ").num(uint64(c.Registration.Try))
		}
		return t.end()
	case c.Busy && c.Resting && c.Refused:
		return t.str("busy · #").num(c.Seq).str(" · try ").num(uint64(c.Try)).end()
	case c.Busy && c.Resting:
		return t.str("waits · #").num(c.Seq).str(" · try ").num(uint64(c.Try)).end()
	case c.Busy && c.Try > 1:
		return t.str("→ ").server(c.Server).str(" · #").num(c.Seq).str(" · try ").num(uint64(c.Try)).end()
	case c.Busy:
		return t.str("→ ").server(c.Server).str(" · #").num(c.Seq).end()
	case c.GaveUp:
		return t.shortOp(&c.Op).str(": no result").end()
	case c.Completed == 0:
		return t.str("no requests yet").end()
	case c.Last.Expired:
		return t.str("#").num(c.Last.Seq).str(" expired: done or not").end()
	case c.LastOp.Kind != kv.Get && st.View.Playback.Outcome(c.ID, c.Last.Seq) != "":
		return t.shortOp(&c.LastOp).str(st.View.Playback.Outcome(c.ID, c.Last.Seq)).end()
	case c.Swallowed:
		return t.str("#").num(c.Last.Seq).str(" ").shortOp(&c.LastOp).str(" applied once").end()
	case c.LastOp.Kind == kv.Get:
		return t.str("#").num(c.Last.Seq).str(" ").str(c.LastOp.Key).str(" = ").str(tailBytes(c.Last.Value, 10)).end()
	}
	return t.str("#").num(c.Last.Seq).str(" ").shortOp(&c.LastOp).str(" done").end()
}

// clientLine returns clientState, or a shorter text if that has no room.
func (st *stage) clientLine(c *cluster.ClientView, room float32) string {
	line := st.clientState(c)
	if c.Busy || !c.Last.Expired && !c.Swallowed || st.width(line, draw.Sans, sizeLabel) <= room {
		return line
	}
	t := st.texts.begin().str("#").num(c.Last.Seq)
	if c.Last.Expired {
		return t.str(" expired").end()
	}
	return t.str(" ").shortOp(&c.LastOp).str(" once").end()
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

// cardLine draws a client in one line.
func (st *stage) cardLine(c *cluster.ClientView, r draw.Rect) {
	th, t := st.theme, &st.texts
	y := r.Y + r.H/2
	st.text(draw.Point{X: r.X + st.pt(8), Y: y}, t.begin().client(c.ID).end(), draw.SansBold, sizeLabel, draw.Left, th.Text)
	x, right := r.X+st.pt(33), r.X+r.W-st.pt(7)
	state, color := "", th.Dim
	if c.Busy && c.Server != raft.None {
		state = t.begin().str("→ ").server(c.Server).end()
		if c.Try > 1 {
			state, color = t.begin().str("→ ").server(c.Server).str(" ×").num(uint64(c.Try)).end(), th.Warning
		}
	}
	st.text(draw.Point{X: right, Y: y}, state, draw.Sans, sizeLabel, draw.Right, color)
	if state != "" {
		right -= st.width(state, draw.Sans, sizeLabel) + st.pt(6)
	}
	line, color := "", th.Dim
	switch {
	case c.Busy:
		line, color = t.begin().shortOp(&c.Op).end(), th.Text
	case c.Completed == 0 && !c.GaveUp:
		line = "idle"
	default:
		line = st.clientLine(c, right-x)
		switch {
		case c.Last.Expired:
			color = th.Warning
		case c.Swallowed:
			color = th.OK
		}
	}
	st.text(draw.Point{X: x, Y: y}, st.fit(line, draw.Sans, sizeLabel, right-x), draw.Sans, sizeLabel, draw.Left, color)
}

// chip draws a client at the smallest size: its name and its server, and below them the operation
// if there is room.
func (st *stage) chip(c *cluster.ClientView, r draw.Rect) {
	th, t := st.theme, &st.texts
	name := t.begin().client(c.ID).end()
	color := th.Text
	if !c.Busy {
		color = th.Dim
	}
	if r.H < st.pt(34) {
		if c.Busy && c.Try > 1 {
			color = th.Warning
		}
		st.text(r.Center(), name, draw.SansBold, sizeLabel, draw.Center, color)
		return
	}
	y1, y2 := r.Y+r.H*0.32, r.Y+r.H*0.7
	x, right := r.X+st.pt(6), r.X+r.W-st.pt(6)
	st.text(draw.Point{X: x, Y: y1}, name, draw.SansBold, sizeLabel, draw.Left, th.Text)
	line := "idle"
	switch {
	case c.Busy && c.Server != raft.None:
		state, sc := t.begin().str("→ ").server(c.Server).end(), th.Dim
		if c.Try > 1 {
			state, sc = t.begin().str("×").num(uint64(c.Try)).str(" ").server(c.Server).end(), th.Warning
		}
		if st.width(state, draw.Sans, sizeSmall) < right-x-st.width(name, draw.SansBold, sizeLabel)-st.pt(3) {
			st.text(draw.Point{X: right, Y: y1}, state, draw.Sans, sizeSmall, draw.Right, sc)
		}
		line = t.begin().shortOp(&c.Op).end()
	case c.Busy:
		line = t.begin().shortOp(&c.Op).end()
	case c.GaveUp:
		line = "no result"
	case c.Last.Expired:
		line, color = "expired", th.Warning
	case c.Swallowed:
		line, color = t.begin().shortOp(&c.LastOp).str(" once").end(), th.OK
		if st.width(line, draw.Sans, sizeSmall) > right-x {
			line = t.begin().shortOp(&c.LastOp).end()
		}
	case c.Completed > 0 && st.View.Playback.Lab():
		line = t.begin().shortOp(&c.LastOp).str(st.View.Playback.Outcome(c.ID, c.Last.Seq)).end()
	case c.Completed > 0:
		line = t.begin().shortOp(&c.LastOp).str(" ok").end()
	}
	st.text(draw.Point{X: x, Y: y2}, st.fit(line, draw.Sans, sizeSmall, right-x), draw.Sans, sizeSmall, draw.Left, color)
}

// retry draws a circular arrow.
func (st *stage) retry(p draw.Point, r float32, c draw.Color) {
	st.List.Arc(p, r, 0.12, 0.88, c, max(r*0.3, 1.2))
	tip := polar(p, r, 0.1)
	st.arrow(draw.Point{X: tip.X - r*0.1, Y: tip.Y + r*0.05}, draw.Point{X: -0.8, Y: -0.6}, r*0.9, r*1.1, c)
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
