package scene

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// slideCards is the maximum number of clients on a slide. Above fewClients, it omits clients
// that are cut off or have had no operation.
const (
	slideCards = 5
	fewClients = 3
)

const cutOff = "cut off"

// arrangeSlideClients places cards in a column at the left, or in a row at the top, and takes
// their room from g.ring.
func (sl *slide) arrangeSlideClients(g *Geometry, upright bool) {
	all, gap := len(sl.View.Clients), sl.em(0.4)
	card := draw.Rect{X: g.Area.X, Y: g.Area.Y, W: sl.em(7.6), H: sl.em(2.9)}
	for _, c := range sl.latestClients(slideCards) {
		if sl.sideOf(c.ID) != "" {
			card.H = sl.em(4.1)
			break
		}
	}
	n := int((g.Area.H - sl.em(1.4)) / (card.H + gap))
	if upright {
		n = int((g.Area.W + gap) / (card.W + gap))
	}
	if n = min(n, all, slideCards); n <= 0 || upright && g.Area.H < sl.em(14) {
		return
	}
	shown := sl.latestClients(n)
	if n = len(shown); n > 0 {
		g.overflow = all - n
	}
	var step draw.Point
	if upright {
		g.Cards, step.X = chips, card.W+gap
		card.X += (g.Area.W - float32(n)*step.X + gap) / 2
		g.ring.Y, g.ring.H = g.ring.Y+card.H+gap, g.ring.H-card.H-gap
	} else {
		step.Y = card.H + gap
		card.Y += (g.Area.H - sl.em(1.4) - float32(n)*step.Y) / 2
		g.ring.X, g.ring.W = g.ring.X+card.W+gap, g.ring.W-card.W-gap
	}
	for _, c := range shown {
		g.clients = append(g.clients, clientPlace{c.ID, card})
		sl.take(card)
		card.X, card.Y = card.X+step.X, card.Y+step.Y
	}
	if g.overflow > 0 {
		last := g.clients[n-1].rect
		g.clientHead = draw.Point{X: last.X + last.W/2, Y: last.Y + last.H + sl.em(0.9)}
		if upright { // away from the top server
			g.clientHead.X = g.Area.X + g.Area.W - sl.em(2.4)
		}
		sl.take(sl.textRect(g.clientHead, sl.em(4.5), sizeSlide, draw.Center))
	}
}

// latestClients returns up to n clients with the latest outstanding or else completed operations, by
// increasing ID. Under a workload it returns the first n, which do not change.
func (sl *slide) latestClients(n int) []*cluster.ClientView {
	sl.latest = sl.latest[:0]
	for i := range sl.View.Clients {
		// Scenarios set up logs with many clients, and cut them off afterwards.
		c := &sl.View.Clients[i]
		if op, _, _ := sl.outcome(c); len(sl.View.Clients) <= fewClients || loaded(sl.View) || op != nil && sl.sideOf(c.ID) != cutOff {
			sl.latest = append(sl.latest, c)
		}
	}
	if !loaded(sl.View) {
		slices.SortStableFunc(sl.latest, func(a, b *cluster.ClientView) int {
			return cmp.Or(cmp.Compare(b.Since, a.Since), cmp.Compare(b.Last.Index, a.Last.Index))
		})
	}
	latest := sl.latest[:min(n, len(sl.latest))]
	slices.SortFunc(latest, func(a, b *cluster.ClientView) int { return cmp.Compare(a.ID, b.ID) })
	return latest
}

// loaded reports whether idle clients start operations by themselves.
func loaded(v *cluster.View) bool { return v.Load.Workload != script.NoWorkload }

// sideOf names the servers to which a client can send, or returns "" if these are all servers.
func (sl *slide) sideOf(id kv.ClientID) string {
	var cut [raft.MaxServers + 1]bool
	for _, c := range sl.View.Network.Cuts {
		if c.From == (script.Endpoint{Client: id}) {
			cut[c.To.Server] = true
		}
	}
	ids := make([]raft.ID, 0, raft.MaxServers)
	for i := range sl.View.Servers {
		if to := sl.View.Servers[i].ID; !cut[to] {
			ids = append(ids, to)
		}
	}
	switch len(ids) {
	case len(sl.View.Servers):
		return ""
	case 0:
		return cutOff
	}
	return sl.texts.begin().str("with ").members(ids, "S").end()
}

// slideClients draws each client with its operation, the reply, and its side of a partition.
func (sl *slide) slideClients(g *Geometry) {
	th, t := sl.theme, &sl.texts
	for i, c := range sl.latestClients(len(g.clients)) {
		r, me, stroke := g.clients[i].rect, ThingClient(c.ID), th.Line
		if sl.picked(me) {
			stroke = th.Accent
		}
		sl.List.Box(r, sl.em(0.4), th.Panel, stroke, sl.em(0.08))
		line := func(row, indent float32, s string, font draw.Font, color draw.Color) {
			at := draw.Point{X: r.X + sl.em(0.45) + indent, Y: r.Y + sl.em(0.85+1.2*row)}
			sl.text(at, sl.fitCell(s, font, sizeSlide, r.W-sl.em(0.8)-indent), font, sizeSlide, draw.Left, color)
		}
		name := t.begin().client(c.ID).end()
		line(0, 0, name, draw.SansBold, th.Text)
		op, reply, color := sl.outcome(c)
		if op != nil {
			line(0, sl.width(name, draw.SansBold, sizeSlide)+sl.em(0.4), t.begin().shortOp(op).end(), draw.Sans, th.Text)
		}
		line(1, 0, reply, draw.Sans, color)
		line(2, 0, sl.sideOf(c.ID), draw.Sans, th.Dim)
		current, _ := operationOf(c)
		sl.highlight(current, r, sl.em(0.4))
		sl.causeBox(me, r, sl.em(0.4))
		sl.clientNode(c, r)
	}
	if g.overflow > 0 {
		sl.text(g.clientHead, t.begin().str("+").num(uint64(g.overflow)).str(" more").end(), draw.Sans, sizeSlide, draw.Center, th.Dim)
	}
}

// outcome returns the outstanding or last operation of a client, or nil, and its state.
func (sl *slide) outcome(c *cluster.ClientView) (*kv.Op, string, draw.Color) {
	th, t := sl.theme, sl.texts.begin()
	switch {
	case c.Busy && c.Try > 1:
		return &c.Op, t.str("waits, try ").num(uint64(c.Try)).end(), th.Warning
	case c.Busy && !c.Resting && c.Server != raft.None:
		return &c.Op, t.str("waits for ").server(c.Server).end(), th.Warning
	case c.Busy:
		return &c.Op, "waits", th.Warning
	case c.GaveUp:
		return &c.Op, "no result", th.Warning
	case c.Last.Expired:
		return &c.LastOp, "expired", th.Warning
	case c.Completed == 0:
		return nil, "idle", th.Dim
	case c.LastOp.Kind == kv.Get:
		return &c.LastOp, sl.quoted("reply: ", c.Last.Value, sl.em(6.7)), th.OK
	case sl.View.Playback.Lab():
		return &c.LastOp, "returns" + sl.View.Playback.Outcome(c.ID, c.Last.Seq), th.Text
	}
	return &c.LastOp, "reply: ok", th.OK
}

// quoted returns a prefix and, in quotes, the longest end of a value with which it fits into w.
func (sl *slide) quoted(prefix string, value []byte, w float32) string {
	room := w - sl.width(prefix, draw.Sans, sizeSlide) - sl.width(`""`, draw.Sans, sizeSlide)
	end := sl.valueTail(value, room*sizeNote/sizeSlide) // it measures at sizeNote
	return sl.texts.begin().str(prefix).str(`"`).str(end).str(`"`).end()
}
