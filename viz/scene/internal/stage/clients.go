package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
)

// During a partition, a client that reaches only one side stands on that side's island, a rectangle with its servers.
// All other clients are called shared, and their side is noSide. They stand in a column at the left, below the heading
// "Clients". A second line of the heading states a fact about all of them, so that their cards need not repeat it.

// drawClientHeading draws the heading of that column, with the note "reach all sides" or "append to x" if one is true.
func (st *stage) drawClientHeading(g *Geometry) {
	cards := &g.sharedCards
	// A row of cards and the close-up of a lesson have no room for the heading. A task in turns omits it too.
	if cards.clients == 0 || cards.aboveServers || st.in.isCloseUp() || st.in.InTurns {
		return
	}

	note := ""
	if g.partitioned() && g.sharedClientsReachAll() {
		note = "reach all sides"
	} else if key := st.commonAppendKey(); key != "" {
		note = st.Texts.Begin().Str("append to ").Str(key).End()
	}

	const aboveCards = 50 // it must fit into the room that arrangeClientColumn keeps for the heading
	row := draw.Rect{X: cards.rect.X, Y: cards.rect.Y - st.Pt(aboveCards), W: cards.rect.W + st.Pt(10), H: st.Pt(20)}
	st.drawFittingText(row, draw.SansBold, cardTitleSize, st.Theme.Dim, "Clients")
	row.Y += row.H
	st.drawFittingText(row, draw.Sans, canvas.Body, st.Theme.Dim, note)
}

// sharedClientsReachAll reports whether no client outside the islands has a cut link.
func (g *Geometry) sharedClientsReachAll() bool {
	// cutTo and cutFrom are bit sets of the servers to and from which its links are cut.
	isSharedAndCut := func(c clientPlace) bool { return c.side == noSide && c.cutTo|c.cutFrom != 0 }
	return !slices.ContainsFunc(g.clients, isSharedAndCut)
}

// commonAppendKey returns the key to which the operations of all clients append a letter, or "". It is also ""
// while clients start operations by themselves.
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

// drawClients draws the cards of the clients. A grid without room for all its cards ends with the number of the
// remaining clients: "+12".
func (st *stage) drawClients(g *Geometry) {
	for i := range g.clients {
		if p := &g.clients[i]; !p.overflows {
			st.drawCard(&st.View.Clients[i], p)
		}
	}

	for i := noSide; i < len(g.sides); i++ { // noSide is -1, so the shared grid comes first
		if cards := g.cardsOf(i); cards.shown < cards.clients {
			r, _ := cards.card(cards.shown)
			more := st.Texts.Begin().Str("+").Num(uint64(cards.clients - cards.shown)).End()
			st.Text(r.Center(), more, draw.Sans, canvas.Small, draw.Center, st.Theme.Dim)
		}
	}
}
