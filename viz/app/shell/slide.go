package shell

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// A drag of a slider is one action with the value at the release. While time passes, a slider that
// is held in one place takes effect earlier. That is a separate action, because the run continues
// with the new value.

// heldSlider is a held slider whose value has not taken effect.
type heldSlider struct {
	id    string
	value int64
	rest  int // ticks since its last move
}

// restTicks is the delay, in ticks, before the value of a held slider takes effect.
const restTicks = 15

// slideTo moves a slider to the position of the pointer.
func (p *controlsPanel) slideTo(s *Shell, sl *Slider, n *ui.Node, x float32) {
	v := sl.at(ui.SliderValue(n, x))
	change := sl.set(&s.model, v)
	if _, action := change.(act); action || sl.late {
		if p.held == nil || p.held.id != sl.ID || p.held.value != v {
			p.held = &heldSlider{id: sl.ID, value: v}
		}
		return
	}
	if v != sl.now(&s.model) {
		s.Apply(change)
	}
}

// slideRest counts the ticks for which a slider is held in one place.
func (p *controlsPanel) slideRest(s *Shell) {
	if p.held == nil || !s.player.Playing && !s.player.Seeking() {
		return
	}
	p.held.rest++
	if p.held.rest == restTicks {
		p.slide(s, p.held)
	}
}

// slide applies the value of a held slider. A late slider applies its value only at the release.
func (p *controlsPanel) slide(s *Shell, h *heldSlider) {
	if sl := slider(h.id); !sl.late && h.value != sl.now(&s.model) {
		s.Apply(sl.set(&s.model, h.value))
	}
}

// key moves a slider by a key. It reports whether the key moves sliders.
func (p *controlsPanel) key(s *Shell, n *ui.Node, k ui.Key) bool {
	sl := sliderOf(n)
	if sl == nil {
		return false
	}
	v := sl.now(&s.model)
	switch k.Name {
	case "ArrowLeft":
		v = sl.step(v, -1)
	case "ArrowRight":
		v = sl.step(v, 1)
	case "Home":
		v = sl.stops[0]
	case "End":
		v = sl.stops[len(sl.stops)-1]
	default:
		return false
	}
	if v != sl.now(&s.model) {
		s.Apply(sl.set(&s.model, v))
	}
	return true
}

// grab starts the drag of a slider, or else scrolls the panel.
func (p *controlsPanel) grab(s *Shell, in *ui.Input, n *ui.Node) widget.Gesture {
	sl := sliderOf(n)
	if sl == nil || n.Disabled {
		return widget.Scrolling(p, in.Start)
	}
	track := *n
	return widget.Gesture{Holds: true, End: func() { p.held = nil }, Move: func(in widget.Input) widget.Intent {
		p.slideTo(s, sl, &track, in.Pointer.X)
		switch {
		case !in.Released || p.held == nil:
		case sl.late:
			s.Apply(sl.set(&s.model, p.held.value))
		default:
			p.slide(s, p.held)
		}
		return nil
	}}
}

// sliderOf returns the slider of a node, or nil.
func sliderOf(n *ui.Node) *Slider {
	for i := range sliders {
		if n != nil && sliders[i].node == n.ID {
			return &sliders[i]
		}
	}
	return nil
}
