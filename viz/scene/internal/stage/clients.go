package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
)

// clientHeading draws the heading of the column of clients that belong to no island.
func (st *stage) clientHeading(g *Geometry) {
	d := &g.shared
	if d.n == 0 || d.row || st.in.closeUp() || st.in.InTurns {
		return
	}
	note := ""
	if g.partitioned() && g.sharedClientsReachAll() {
		note = "reach all sides"
	} else if key := st.commonAppendKey(); key != "" {
		note = st.Texts.Begin().Str("append to ").Str(key).End()
	}

	row := draw.Rect{X: d.rect.X, Y: d.rect.Y - st.Pt(50), W: d.rect.W + st.Pt(10), H: st.Pt(20)}
	st.caption(row, draw.SansBold, cardTitle, st.Theme.Dim, "Clients")
	row.Y += row.H
	st.caption(row, draw.Sans, canvas.Body, st.Theme.Dim, note)
}

// sharedClientsReachAll reports whether no client outside the islands has a cut link.
func (g *Geometry) sharedClientsReachAll() bool {
	return !slices.ContainsFunc(g.clients, func(c clientPlace) bool { return c.side == noSide && c.to|c.from != 0 })
}

// commonAppendKey returns the key to which the operations of all clients append a letter, or "".
func (st *stage) commonAppendKey() (key string) {
	if facts.UnderLoad(st.View) {
		return ""
	}
	for i := range st.View.Clients {
		_, op := facts.OperationOf(&st.View.Clients[i])
		if op == nil {
			continue
		}
		otherKey := key != "" && key != op.Key
		if otherKey || letterOf(op) == "" {
			return ""
		}
		key = op.Key
	}
	return key
}

// clients draws the cards of the clients, and the numbers of those without one.
func (st *stage) clients(g *Geometry) {
	for i := range g.clients {
		if p := &g.clients[i]; !p.counted {
			st.card(&st.View.Clients[i], p)
		}
	}
	for i := noSide; i < len(g.sides); i++ {
		if d := g.deckOf(i); d.shown < d.n {
			r, _ := d.card(d.shown)
			more := st.Texts.Begin().Str("+").Num(uint64(d.n - d.shown)).End()
			st.Text(r.Center(), more, draw.Sans, canvas.Small, draw.Center, st.Theme.Dim)
		}
	}
}
