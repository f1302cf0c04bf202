package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
)

// The column of shared clients has the heading "Clients". Its second line states something true of all of them, so that
// their cards needn't repeat it.

// The heading starts clientHeadingHeight above the cards, within the space that the arranger reserves. Both lengths are
// unscaled.
const (
	clientHeadingHeight = 50
	clientHeadingSpace  = clientHeadingHeight + 4
)

// drawClientHeading draws the shared clients' heading, adding "reach all sides" or "append to x" if either applies.
func drawClientHeading(cv *canvas.Canvas, v *cluster.View, g *Geometry) {
	cards := &g.sharedCards
	if cards.clients == 0 || cards.aboveServers { // a row of cards has no space for a heading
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

// commonAppendKey returns the key that every client's operation appends a letter to. It returns "" if there's no such
// key, or if a workload is generating the operations.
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
