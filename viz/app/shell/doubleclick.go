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

// targetOf describes a node, which may be nil.
func (s *Shell) targetOf(n *ui.Node) clickTarget {
	if n == nil {
		return clickTarget{}
	}
	switch n.ID {
	case command("fire").node, command("play").node, "stops/next": // users repeat them, although their labels change
		return clickTarget{id: n.ID}
	}
	return clickTarget{id: n.ID, label: n.Label, selected: n.Selected, hasCard: s.card != nil && s.card.node == n.ID}
}

// clickOnce handles a click, unless it is the second of a double click and finds a changed control.
func (s *Shell) clickOnce(in *ui.Input) {
	last := s.lastClick
	target := s.targetOf(s.nodeAt(in.Start))
	distance := math.Hypot(float64(in.Start.X-last.at.X), float64(in.Start.Y-last.at.Y))
	isDouble := s.tick < last.until && distance <= doubleClickPoints
	if isDouble && target != last.target {
		s.lastClick.until = s.tick + doubleClickTicks // a series of clicks may go on
		return
	}
	s.click(in)
	s.lastClick = pastClick{at: in.Start, until: s.tick + doubleClickTicks, target: target}
}
