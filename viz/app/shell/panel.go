package shell

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// Each layout records the area of each panel that it draws. The wheel, a drag and the arrow keys then go to the
// topmost panel at their place, so that no panel has to test whether an input is meant for it.

// frame is the scene's frame, with which the parts of the scene are drawn.
type frame = *scene.Frame

// placed is a panel with its area in the last layout. The panel receives the input in this area if
// it is a widget.Grabber, a widget.KeyHandler, a widget.Scroller or a widget.Wheeler.
type placed struct {
	panel any
	area  draw.Rect
}

// place directs the input in an area to a panel. It reports whether the panel is visible, and the
// caller must draw it.
func (s *Shell) place(panel any, r draw.Rect) bool {
	if r.Empty() {
		return false
	}
	s.placed = append(s.placed, placed{panel, r})
	return true
}

// panelAt returns the topmost panel at a point, or nil.
func (s *Shell) panelAt(at draw.Point) any {
	for _, p := range slices.Backward(s.placed) {
		if p.area.Contains(at) {
			return p.panel
		}
	}
	return nil
}

// surface returns the surface on which the panels draw.
func (s *Shell) surface() widget.Surface {
	return widget.Surface{Context: &s.ctx, Bindings: s.bindings}
}
