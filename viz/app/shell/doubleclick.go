package shell

import (
	"math"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// The second click of a double click is ignored if the first changed the control under the pointer. Otherwise it would
// undo the first click, or press a control that the user hasn't seen yet.

// Two clicks count as a double click within this time and distance.
const (
	doubleClickTicks  = TicksPerSecond / 2
	doubleClickPoints = 8
)

// pastClick records a click that was handled.
type pastClick struct {
	at     draw.Point
	until  uint64 // first tick at which a new click counts as separate
	target clickTarget
}

// clickTarget holds the node properties that tell the user what a click will do.
type clickTarget struct {
	id, label         string
	selected, hasCard bool
}

// targetOf returns n's clickTarget, given the open card. Either may be nil.
func targetOf(n *ui.Node, card *thingCard) clickTarget {
	if n == nil {
		return clickTarget{}
	}
	switch n.ID {
	case command("fire").node, command("play").node, "stops/next": // clicked repeatedly even as their labels change
		return clickTarget{id: n.ID}
	}
	return clickTarget{id: n.ID, label: n.Label, selected: n.Selected, hasCard: card != nil && card.node == n.ID}
}

// swallows reports whether to ignore a new click because it forms a double click with c but hits a changed control.
func (c *pastClick) swallows(at draw.Point, target clickTarget, tick uint64) bool {
	distance := math.Hypot(float64(at.X-c.at.X), float64(at.Y-c.at.Y))
	isDouble := tick < c.until && distance <= doubleClickPoints
	if !isDouble || target == c.target {
		return false
	}
	c.until = tick + doubleClickTicks // more clicks may follow
	return true
}
