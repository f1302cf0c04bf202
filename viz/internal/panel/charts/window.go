package charts

import (
	"cmp"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/scene"
)

// In this package, the window is the range of time that Space-time and Histories show. Both views share it.
// It has one of three origins:
//
//   - While it is zero, the next layout picks one that suits the view.
//   - The user has zoomed or dragged it (Panel.windowChosen). It then stays when the user changes the view,
//     but a violation still moves it.
//   - It comes from a link (also Panel.windowFromLink). It then stays even for a violation, so that the
//     link shows what its author saw.
//
// In each case, the window follows a playhead that moves out of it: see followPlayhead.

// Window returns the range of time of the views with a time axis.
func (p *Panel) Window() scene.Window { return p.window }

// SetWindow shows a range of time that the user has chosen. It limits the range to a run that lasts until
// end.
func (p *Panel) SetWindow(w scene.Window, end netsim.Time) {
	p.window = w.Within(end)
	p.windowChosen = true
	p.windowFromLink = false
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
	if p.windowChosen {
		c.Window = &p.window
	}
	return c
}

// Restore shows the choices of a link. now is the time of the playhead.
func (p *Panel) Restore(c Choices, now netsim.Time) {
	p.histories.key = c.Key
	p.pair.other = cmp.Or(c.Other, p.pair.other)
	p.window = scene.Window{}
	p.windowChosen = c.Window != nil
	if p.windowChosen {
		p.window = *c.Window
		p.windowFromLink = true
		p.lastPlayhead = now
	}
}

// FrameViolation discards the window and the key, so that the next layout shows the violation.
func (p *Panel) FrameViolation() {
	p.window = scene.Window{}
	p.windowChosen = false
	p.windowFromLink = false
	p.space.causesFramed = false
	p.histories.key = ""
}

// followPlayhead moves the window after the playhead. During play, the window scrolls so that the playhead
// stays near its right edge. After a jump out of the window, it centres the playhead. A user who has
// dragged the window away from the playhead keeps that view during play.
func (p *Panel) followPlayhead(l *layout) {
	now, end := l.frame.View.Now, l.Run.End().At

	// A resting playhead must not pull back a window that the user drags. During a long jump (InTransit), the window
	// waits for the destination.
	if now == p.lastPlayhead || l.InTransit {
		return
	}
	lookingElsewhere := p.windowChosen && !p.window.Contains(p.lastPlayhead)
	p.lastPlayhead = now
	if l.Playing && lookingElsewhere {
		return
	}

	// place is 0 with the playhead at the left edge of the window, and 1 at the right edge.
	const playingPlace = 0.8
	place := float64(now-p.window.From) / float64(max(p.window.Length(), 1))
	showsEndOfRun := p.window.Contains(end + p.window.Length()/5) // with a fifth of the window to spare
	switch {
	case l.Playing && place > playingPlace && !showsEndOfRun:
		p.window = p.window.Moved(place - playingPlace)
	case place < 0 || place > 1:
		p.window = p.window.Moved(place - 0.5).Within(end)
	}
}
