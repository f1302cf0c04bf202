package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// A panel opts in to input by implementing the interfaces in this file. The shell finds the panel that is under the
// pointer or has focus, and calls whichever methods it implements. Plain clicks go through [Surface.On] instead.

// Input holds the user's input for one tick.
type Input struct {
	*ui.Input
	Shift bool // the Shift key is held
}

// Scroller is a panel that scrolls with the wheel, a drag or the arrow keys.
type Scroller interface {
	// Scroll scrolls by the given number of points. Positive is down and to the right.
	Scroll(by draw.Point)
}

// ScrollPosition implements [Scroller] for the panel that embeds it. The panel calls ClampScroll when it's drawn.
type ScrollPosition struct {
	ScrollY float32 // in points
}

// Scroll scrolls vertically.
func (p *ScrollPosition) Scroll(by draw.Point) { p.ScrollY += by.Y }

// ClampScroll keeps ScrollY between 0 and limit.
func (p *ScrollPosition) ClampScroll(limit float32) { p.ScrollY = min(max(p.ScrollY, 0), limit) }

// Fitter is a Scroller that knows whether its contents fit.
type Fitter interface {
	// Fits reports whether the contents fit vertically in the last layout pass.
	Fits() bool
}

// Wheeler is a panel that handles the mouse wheel itself.
type Wheeler interface {
	// Wheel handles wheel input. It may return nil.
	Wheel(in Input) Intent
}

// Grabber is a panel with its own gestures.
type Grabber interface {
	// Grab returns the gesture that a press starts. n is the node under the pointer, or nil.
	Grab(in Input, n *ui.Node) Gesture
}

// KeyHandler is a panel that handles keys for its own nodes.
type KeyHandler interface {
	// Key returns the intent for pressing k while n has focus, or nil if n doesn't use that key.
	Key(n *ui.Node, k ui.Key) Intent
}

// Gesture handles a press or drag in progress. The zero value does nothing.
type Gesture struct {
	// Move is called on each tick of a drag, including the release. It may return nil.
	Move func(in Input) Intent
	// Holds makes Move run on every tick of the press, which then can't count as a click or open a menu.
	Holds bool
	// End runs when the press ends or is cancelled. It may be nil.
	End func()
	// First is applied when the press starts, and Last when it ends or is cancelled. Either may be nil.
	First, Last Intent
}

// Scrolling returns a gesture that scrolls p vertically as the pointer is dragged.
func Scrolling(p Scroller, from draw.Point) Gesture {
	return Gesture{Move: func(in Input) Intent {
		p.Scroll(draw.Point{Y: from.Y - in.Pointer.Y})
		from = in.Pointer
		return nil
	}}
}

// sidewaysDistance is how far a finger must move sideways before it drags a control, in points. It's more than a click
// tolerates, because a thumb often rolls sideways as it starts to swipe.
const sidewaysDistance = 14

// UnlessSwiped returns the gesture for a press on a draggable control in a panel that scrolls. A mouse always gets
// control. A finger gets it only with a tap or a sideways drag, and otherwise gets scroll. Neither gesture may have a First
// or a Last, because it isn't yet known which one applies.
func UnlessSwiped(press Input, control, scroll Gesture) Gesture {
	if !press.Touch {
		return control
	}

	var chosen *Gesture // nil until the direction is clear
	choose := func(in Input) *Gesture {
		dx, dy := in.Pointer.X-in.Start.X, in.Pointer.Y-in.Start.Y
		across, along := max(dx, -dx), max(dy, -dy)
		switch {
		case in.HasMoved() && 2*along > across:
			return &scroll
		case across > sidewaysDistance || in.Released:
			return &control
		}
		return nil
	}
	move := func(in Input) Intent {
		if chosen == nil {
			chosen = choose(in)
		}
		if chosen == nil {
			return nil
		}
		return chosen.Move(in)
	}
	end := func() {
		if chosen != nil && chosen.End != nil {
			chosen.End()
		}
	}
	return Gesture{Holds: true, Move: move, End: end}
}

// KeyIntent passes k and the focused node n to panel if it's a [KeyHandler]. Otherwise it returns nil.
func KeyIntent(panel any, n *ui.Node, k ui.Key) Intent {
	if p, ok := panel.(KeyHandler); ok {
		return p.Key(n, k)
	}
	return nil
}

// pageRows is how many rows PageUp and PageDown scroll.
const pageRows = 6

// keyRows maps each scroll key to a distance in rows.
var keyRows = map[string]float32{"ArrowUp": -1, "ArrowDown": 1, "PageUp": -pageRows, "PageDown": pageRows}

// ScrollByKey scrolls panel if k is a scroll key and the focused node n is the panel as a whole. It reports whether it
// handled k.
func ScrollByKey(panel any, n *ui.Node, k ui.Key) bool {
	p, scrolls := panel.(Scroller)
	rows := keyRows[k.Name]
	isPanel := n.Role == ui.RoleGroup || n.Role == ui.RoleTable
	if !scrolls || rows == 0 || !isPanel {
		return false
	}
	p.Scroll(draw.Point{Y: ScrollRow * rows})
	return true
}

// IsControl reports whether n is a control, meaning anything but an image or a status. n may be nil.
func IsControl(n *ui.Node) bool { return n != nil && n.Role != ui.RoleImage && n.Role != ui.RoleStatus }

// Distance returns the Manhattan distance between a and b. For Euclidean distance, use [draw.Distance].
func Distance(a, b draw.Point) float32 {
	dx, dy := a.X-b.X, a.Y-b.Y
	return max(dx, -dx) + max(dy, -dy)
}

// ScrollRow is the scroll distance for one list row, in points.
const ScrollRow = 24

// ScrollEnd is a scroll position past the end of any content.
const ScrollEnd = 1e6

// RowCounter converts scroll distances to whole rows. It carries the remainder over, because a touchpad scrolls less
// than a row at a time.
type RowCounter float32

// Add accumulates a scroll distance and returns how many whole rows of the given height to scroll.
func (c *RowCounter) Add(by, height float32) int {
	*c += RowCounter(by / height)
	rows := int(*c)
	*c -= RowCounter(rows)
	return rows
}
