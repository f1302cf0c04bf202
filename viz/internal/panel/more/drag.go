package more

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// A drag of a slider becomes one action, with the value at the release, so that the run does not get an
// action for each stop on the way. But a user who holds a slider still while time passes wants to see the
// effect. So after RestTicks, the held value takes effect as an action of its own.
// A "stop" is one of the values that a drag can select.
//
// That is the rule for a slider with the effect atRest. One with atRelease starts a new run, so it waits for the
// release. One with atOnce adds no action, so it follows each move.

// heldSlider is a held slider whose value has not taken effect.
type heldSlider struct {
	slider *Slider
	value  int64
	rest   int // ticks since its last move
}

// RestTicks is the delay, in ticks, before the value of a held slider takes effect.
const RestTicks = 15

// Grab implements [widget.Grabber]. It starts the drag of a slider, or else scrolls the panel.
func (p *Panel) Grab(in widget.Input, n *ui.Node) widget.Gesture {
	s := SliderOf(n)
	if s == nil || n.Disabled {
		return widget.Scrolling(p, in.Start)
	}
	track := *n // a copy, because the gesture lasts longer than this layout
	move := func(in widget.Input) widget.Intent {
		return p.hold(s, s.nearest(ui.SliderValue(&track, in.Pointer.X)), in.Released)
	}
	return widget.Gesture{Holds: true, Move: move, End: func() { p.held = nil }}
}

// hold moves a slider to a value. It returns the move if that takes effect now.
func (p *Panel) hold(s *Slider, value int64, released bool) widget.Intent {
	if s.effect == atOnce {
		return s.MoveTo(value)
	}
	if p.held == nil || p.held.value != value {
		p.held = &heldSlider{slider: s, value: value}
	}
	switch {
	case !released:
		return nil
	case s.effect == atRelease:
		// MoveTo would do nothing for the value that the slider shows. Here the change decides itself whether to
		// start a new run, because the scenario may have another value than the one shown.
		return Move(func(r Run) widget.Intent { return s.change(r, value) })
	}
	return s.MoveTo(value)
}

// Tick counts the ticks for which a slider is held in one place while time passes. It returns the move
// that is due, or nil.
func (p *Panel) Tick(timePasses bool) widget.Intent {
	h := p.held
	if h == nil || !timePasses {
		return nil
	}
	h.rest++
	// rest equals RestTicks only once, so a slider that stays in place adds no further action.
	if h.rest != RestTicks || h.slider.effect != atRest {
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
