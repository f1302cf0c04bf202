package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// A panel gets input by implementing the small interfaces of this file. The shell looks for the panel under the
// pointer or the focus, and calls the methods that it has. Clicks need none of them, because [Surface.On] binds
// those.

// Input is the input of one tick.
type Input struct {
	*ui.Input
	Shift bool // the Shift key is held
}

// Scroller is a panel that the wheel, a drag and the arrow keys scroll.
type Scroller interface {
	// Scroll moves the contents by a distance in points, positive down and to the right.
	Scroll(by draw.Point)
}

// Fitter is a Scroller that knows whether it has room for all its contents.
type Fitter interface {
	// Fits reports whether the last layout left nothing above or below the panel's area.
	Fits() bool
}

// Wheeler is a panel that gives the wheel another meaning.
type Wheeler interface {
	// Wheel handles a turn of the wheel. It may return nil.
	Wheel(in Input) Intent
}

// Grabber is a panel with its own gestures.
type Grabber interface {
	// Grab returns the gesture that a press starts. n is the node under the pointer, or nil.
	Grab(in Input, n *ui.Node) Gesture
}

// KeyHandler is a panel whose nodes give keys another meaning.
type KeyHandler interface {
	// Key returns the intent of a key while n has the focus, or nil if the key has no meaning for n.
	Key(n *ui.Node, k ui.Key) Intent
}

// Gesture is a press in progress. The zero Gesture has no effect.
type Gesture struct {
	// Move receives each tick of a drag, including the release. It may return nil.
	Move func(in Input) Intent
	// Holds sends every tick of the press to Move. The press is then no click and opens no menu.
	Holds bool
	// End runs when the press ends or is cancelled. It may be nil.
	End func()
	// First is applied when the press starts, and Last when it ends or is cancelled. Both may be nil.
	First, Last Intent
}

// Scrolling returns the gesture that drags the contents of a panel up and down.
func Scrolling(p Scroller, from draw.Point) Gesture {
	return Gesture{Move: func(in Input) Intent {
		p.Scroll(draw.Point{Y: from.Y - in.Pointer.Y})
		from = in.Pointer
		return nil
	}}
}

// KeyIntent returns the intent of a key for the focused node n of a panel, or nil.
func KeyIntent(panel any, n *ui.Node, k ui.Key) Intent {
	if p, ok := panel.(KeyHandler); ok {
		return p.Key(n, k)
	}
	return nil
}

// pageRows is the number of rows by which PageUp and PageDown scroll.
const pageRows = 6

// keyRows has the rows by which each key scrolls down.
var keyRows = map[string]float32{"ArrowUp": -1, "ArrowDown": 1, "PageUp": -pageRows, "PageDown": pageRows}

// ScrollByKey scrolls a panel that has the focus as a whole, on the node n. It reports whether the key
// scrolls.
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

// IsControl reports whether a node is a button or another control. Each role but an image and a status counts as one. n
// may be nil.
func IsControl(n *ui.Node) bool { return n != nil && n.Role != ui.RoleImage && n.Role != ui.RoleStatus }

// Distance returns the sum of the horizontal and the vertical distance of two points.
// For the straight distance, use plane.Distance.
func Distance(a, b draw.Point) float32 {
	dx, dy := a.X-b.X, a.Y-b.Y
	return max(dx, -dx) + max(dy, -dy)
}

// ScrollRow is the distance that scrolls a list by one row, in points.
const ScrollRow = 24

// ScrollEnd is a scroll position beyond all contents.
const ScrollEnd = 1e6

// RowCounter converts scrolled distances to whole rows. It keeps the remainder, because a touchpad
// scrolls by less than a row at a time.
type RowCounter float32

// Add adds a distance, and returns the number of rows of a height that are now complete.
func (c *RowCounter) Add(by, height float32) int {
	*c += RowCounter(by / height)
	rows := int(*c)
	*c -= RowCounter(rows)
	return rows
}
