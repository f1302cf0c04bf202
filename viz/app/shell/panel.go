package shell

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// panel is a part of the window with its own state, layout and input. Each has its own file. A
// panel reads the run and the selection, and changes them only through intents: see [Shell.on].
type panel interface {
	draw(s *Shell, f frame, r draw.Rect)
}

// scroller is a panel that the wheel, a drag and the arrows scroll.
type scroller interface {
	// scroll moves the contents by a distance in points, positive down and to the right.
	scroll(s *Shell, by draw.Point)
}

// wheeler is a panel that gives the wheel another meaning.
type wheeler interface {
	wheel(s *Shell, in *ui.Input)
}

// grabber is a panel with its own gestures.
type grabber interface {
	// grab returns the gesture that a press starts. n is the node under the pointer, or nil.
	grab(s *Shell, in *ui.Input, n *ui.Node) gesture
}

// keyer is a panel whose nodes take keys while they have the focus.
type keyer interface {
	// key reports whether the key has a meaning for n.
	key(s *Shell, n *ui.Node, k ui.Key) bool
}

// gesture is a press in progress. The zero gesture has no effect.
type gesture struct {
	// move receives each tick of a drag, including the release.
	move func(in *ui.Input)
	// holds sends every tick of the press to move. The press is then no click and opens no menu.
	holds bool
	// end runs when the press ends or is cancelled. It may be nil.
	end func()
}

// scrolling returns the gesture that drags the contents of a panel up and down.
func (s *Shell) scrolling(p scroller, from draw.Point) gesture {
	return gesture{move: func(in *ui.Input) {
		p.scroll(s, draw.Point{Y: from.Y - in.Pointer.Y})
		from = in.Pointer
	}}
}

// placed is a panel with its place in the last layout.
type placed struct {
	panel
	area draw.Rect
}

// place draws a panel, unless its area is empty, and directs the input in this area to it.
func (s *Shell) place(p panel, f frame, r draw.Rect) {
	if !r.Empty() {
		s.placed = append(s.placed, placed{p, r})
		p.draw(s, f, r)
	}
}

// panelAt returns the topmost panel at a point, or nil.
func (s *Shell) panelAt(at draw.Point) panel {
	for _, p := range slices.Backward(s.placed) {
		if p.area.Contains(at) {
			return p.panel
		}
	}
	return nil
}

// rowCounter converts scrolled distances to whole rows. It keeps the remainder, because a touchpad
// scrolls by less than a row at a time.
type rowCounter float32

// scrollRow is the distance that scrolls a list by one row, in points.
const scrollRow = 24

func (c *rowCounter) add(by, height float32) int {
	*c += rowCounter(by / height)
	n := int(*c)
	*c -= rowCounter(n)
	return n
}

// frame is the scene's frame, with which the parts of the scene are drawn.
type frame = *scene.Frame
