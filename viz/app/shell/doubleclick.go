package shell

import (
	"math"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// The second click of a double click does nothing if the first one has changed the control under the
// pointer. It would undo the first click, or press a control that the user has not seen.

// The limits within which two clicks are a double click.
const (
	doubleClickTicks  = TicksPerSecond / 2
	doubleClickPoints = 8
)

// pastClick is a click that had an effect.
type pastClick struct {
	at     draw.Point
	until  uint64 // the first tick in which another click is a separate one
	target clickTarget
}

// clickTarget has the properties of a node that tell the user what a click does.
type clickTarget struct {
	id, label         string
	selected, hasCard bool
}

// targetOf describes a node, which may be nil. card is the open card, or nil.
func targetOf(n *ui.Node, card *thingCard) clickTarget {
	if n == nil {
		return clickTarget{}
	}
	switch n.ID {
	case command("fire").node, command("play").node, "stops/next": // users repeat them, although their labels change
		return clickTarget{id: n.ID}
	}
	return clickTarget{id: n.ID, label: n.Label, selected: n.Selected, hasCard: card != nil && card.node == n.ID}
}

// swallows reports whether a new click must be ignored, because it continues c and finds a changed control.
func (c *pastClick) swallows(at draw.Point, target clickTarget, tick uint64) bool {
	distance := math.Hypot(float64(at.X-c.at.X), float64(at.Y-c.at.Y))
	isDouble := tick < c.until && distance <= doubleClickPoints
	if !isDouble || target == c.target {
		return false
	}
	c.until = tick + doubleClickTicks // a series of clicks may go on
	return true
}
