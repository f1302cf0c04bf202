package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
)

// The shared clients stand in a column at the left, below the heading "Clients". A second line of the heading states a
// fact about all of them, so that their cards need not repeat it.

// The heading begins clientHeadingHeight above the cards, within the room that the arranger keeps for it. Both lengths
// are at scale 1.
const (
	clientHeadingHeight = 50
	clientHeadingRoom   = clientHeadingHeight + 4
)

// drawClientHeading draws the heading of that column, with the note "reach all sides" or "append to x" if one is true.
func drawClientHeading(cv *canvas.Canvas, v *cluster.View, g *Geometry) {
	cards := &g.sharedCards
	if cards.clients == 0 || cards.aboveServers { // a row of cards has no room for the heading
		return
	}

	note := ""
	if g.hasIslands() && g.clients.sharedReachAll() {
		note = "reach all sides"
	} else if key := commonAppendKey(v); key != "" {
		note = cv.Texts.Begin().Str("append to ").Str(key).End()
	}

	row := draw.Rect{X: cards.rect.X, Y: cards.rect.Y - cv.Pt(clientHeadingHeight), W: cards.rect.W + cv.Pt(10), H: cv.Pt(20)}
	drawFittingText(cv, row, draw.SansBold, cardTitleSize, cv.Theme.Dim, "Clients")
	row.Y += row.H
	drawFittingText(cv, row, draw.Sans, canvas.Body, cv.Theme.Dim, note)
}

// commonAppendKey returns the key to which the operations of all clients append a letter, or "". It is also ""
// while clients start operations by themselves.
func commonAppendKey(v *cluster.View) (key string) {
	if facts.UnderLoad(v) {
		return ""
	}
	for i := range v.Clients {
		_, op := facts.OperationOf(&v.Clients[i])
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
