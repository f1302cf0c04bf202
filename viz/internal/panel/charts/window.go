package charts

import (
	"cmp"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/scene"
)

// Window returns the range of time of the views with a time axis.
func (p *Panel) Window() scene.Window { return p.window }

// SetWindow shows a range of time that the user has chosen, within a run with an end.
func (p *Panel) SetWindow(w scene.Window, end netsim.Time) {
	p.window = w.Within(end)
	p.chosen = true
	p.linked = false
}

// Choices has the user's choices that a link contains.
type Choices struct {
	Window *scene.Window  // nil if the view picks one
	Key    string         // of the histories; "" if the view picks one
	Other  *travel.Future // the future beside the current one; nil if the view picks one
}

// Choices returns the present choices.
func (p *Panel) Choices() Choices {
	c := Choices{Key: p.histories.key, Other: p.pair.other}
	if p.chosen {
		c.Window = &p.window
	}
	return c
}

// Restore shows the choices of a link. now is the time of the playhead.
func (p *Panel) Restore(c Choices, now netsim.Time) {
	p.histories.key = c.Key
	p.pair.other = cmp.Or(c.Other, p.pair.other)
	p.window = scene.Window{}
	p.chosen = c.Window != nil
	if p.chosen {
		p.window = *c.Window
		p.linked = true
		p.followed = now
	}
}

// FrameViolation discards the window and the key, so that the next layout shows the violation.
func (p *Panel) FrameViolation() {
	p.window = scene.Window{}
	p.chosen = false
	p.linked = false
	p.space.framed = false
	p.histories.key = ""
}

// followPlayhead moves the window if the playhead has left it.
func (p *Panel) followPlayhead(l *layout) {
	now, end := l.frame.View.Now, l.Run.End().At
	if now == p.followed || l.InTransit {
		return
	}
	const lead = 0.8 // the place of a moving playhead, as a share of the window
	place := float64(now-p.window.From) / float64(max(p.window.Length(), 1))
	looksElsewhere := p.chosen && !p.window.Contains(p.followed)
	hasRoom := p.window.Contains(end + p.window.Length()/5)
	switch {
	case l.Playing && looksElsewhere:
	case l.Playing && place > lead && !hasRoom:
		p.window = p.window.Moved(place - lead)
	case place < 0 || place > 1:
		p.window = p.window.Moved(place - 0.5).Within(end)
	}
	p.followed = now
}
