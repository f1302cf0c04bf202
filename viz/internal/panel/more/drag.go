package more

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Dragging a slider normally adds one action, on release, rather than one for every stop (selectable value) that it
// passes. But someone who holds a slider still while the run is playing wants to see the effect, so after RestTicks the
// held value is applied as a separate action.
//
// That's the default mode, applyWhenStill. An applyOnRelease slider starts a new run, so it always waits for release.
// An applyImmediately slider adds no actions, so it applies every movement.

// heldSlider is a slider being dragged, with its pending value.
type heldSlider struct {
	slider    *Slider
	value     int64
	idleTicks int // ticks since it last moved
}

// RestTicks is the delay, in ticks, before the value of a held slider takes effect.
const RestTicks = 15

// Grab implements [widget.Grabber]. It drags the slider under the pointer, or scrolls the panel if there is none or a
// finger swipes over it.
func (p *Panel) Grab(in widget.Input, n *ui.Node) widget.Gesture {
	scroll := widget.Scrolling(p, in.Start)
	s := SliderOf(n)
	if s == nil || n.Disabled {
		return scroll
	}
	node := *n // copied, because the gesture outlives this layout pass
	move := func(in widget.Input) widget.Intent {
		return p.hold(s, s.nearest(ui.SliderValue(&node, in.Pointer.X)), in.Released)
	}
	drag := widget.Gesture{Holds: true, Move: move, End: func() { p.held = nil }}
	return widget.UnlessSwiped(in, drag, scroll)
}

// hold drags s to value. It returns a [Move] if the value should apply now, and nil otherwise.
func (p *Panel) hold(s *Slider, value int64, released bool) widget.Intent {
	if s.apply == applyImmediately {
		return s.MoveTo(value)
	}
	if p.held == nil || p.held.value != value {
		p.held = &heldSlider{slider: s, value: value}
	}
	switch {
	case !released:
		return nil
	case s.apply == applyOnRelease:
		// MoveTo would ignore the value that the slider already shows, but the scenario's own value may differ. Let
		// s.change decide whether to start a new run.
		return Move(func(r Run) widget.Intent { return s.change(r, value) })
	}
	return s.MoveTo(value)
}

// Tick tracks how long a slider has been held still while the run plays. It returns a [Move] when the value is due, and
// nil otherwise.
func (p *Panel) Tick(timePasses bool) widget.Intent {
	h := p.held
	if h == nil || !timePasses {
		return nil
	}
	h.idleTicks++
	// Testing for equality means that a stationary slider fires only once.
	if h.idleTicks != RestTicks || h.slider.apply != applyWhenStill {
		return nil
	}
	return h.slider.MoveTo(h.value)
}

// Key implements [widget.KeyHandler]. It moves the focused slider.
func (p *Panel) Key(n *ui.Node, k ui.Key) widget.Intent {
	s := SliderOf(n)
	if s == nil {
		return nil
	}
	switch k.Name {
	case "ArrowLeft":
		return s.moveBy(-1)
	case "ArrowRight":
		return s.moveBy(1)
	case "Home":
		return s.MoveTo(s.stops[0])
	case "End":
		return s.MoveTo(s.stops[len(s.stops)-1])
	}
	return nil
}
