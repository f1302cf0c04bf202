package charts

import (
	"math"

	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// PlotID is the node of a plot. The place of the pointer selects the element.
const PlotID = "plot"

// Receiver returns the value that receives the wheel and the drags in a view: a [widget.Scroller],
// or a [widget.Wheeler] that is also a [widget.Grabber].
func (p *Panel) Receiver(v View) any {
	switch {
	case p.Timed(v):
		return timeAxis{p}
	case v == Futures:
		return laneScroller{p}
	}
	return &p.written
}

// Point tells the charts the place of the pointer, and whether it is a finger.
func (p *Panel) Point(at draw.Point, finger bool) {
	p.pointer = at
	p.finger = finger
}

// Hover highlights the element at the pointer if that is over the plot. It reports whether the
// picture has changed.
func (p *Panel) Hover(overPlot bool) bool {
	before := p.pointed
	p.pointed = story.Subject{}
	if overPlot && !p.finger {
		p.pointed = p.pick()
	}
	return p.pointed != before
}

// pick returns the element at the pointer.
func (p *Panel) pick() story.Subject {
	if p.finger {
		return p.plot.Pick(p.pointer, ui.TouchLeast/2)
	}
	return p.plot.Pick(p.pointer, 9)
}

// Picked returns the story for a press at the pointer. It is the zero value beside all elements.
func (p *Panel) Picked() story.Subject {
	about := p.pick()
	if entry := p.space.in.Events.Stored(about.Event); entry != nil {
		return story.Subject{Index: entry.Index, Term: entry.Term}
	}
	return about
}

// highlighted returns the element under the pointer, or else the one with the keyboard's focus.
func (p *Panel) highlighted(focus string) story.Subject {
	if focus == "" || p.pointed != (story.Subject{}) {
		return p.pointed
	}
	for i := range p.plot.Targets {
		if t := &p.plot.Targets[i]; t.ID == focus {
			return t.About
		}
	}
	return story.Subject{}
}

// bindPlot gives the elements of a plot with a time axis their intents.
func (p *Panel) bindPlot(c widget.Surface) {
	plot := &p.plot
	for i := range plot.Targets {
		if t := &plot.Targets[i]; t.ID != "" {
			c.On(t.ID, widget.ShowExplanation{About: t.About})
		}
	}
	if !plot.Area.Empty() {
		span := names.Clock(plot.From.Duration()) + " to " + names.Clock(plot.To.Duration())
		c.Add(ui.Node{ID: c.On(PlotID, PressPlot{}), Role: ui.RoleImage, Label: "Range of time", Value: span, Rect: plot.Area})
	}
}

// Pinch zooms and moves the window with two fingers. Call it in each tick, with the fingers on a
// view with a time axis. It may return nil.
func (p *Panel) Pinch(fingers []ui.Finger) widget.Intent {
	var none [2]draw.Point
	old := p.pinched
	p.pinched = none
	if len(fingers) != 2 {
		return nil
	}
	now := [2]draw.Point{fingers[0].At, fingers[1].At}
	p.pinched = now
	if old == none || old == now {
		return nil
	}
	const minDistance = 20 // the distance of closer fingers is mostly noise
	from, to := (old[0].X+old[1].X)/2, (now[0].X+now[1].X)/2
	factor := max(widget.Distance(old[0], old[1]), minDistance) / max(widget.Distance(now[0], now[1]), minDistance)
	return SetWindow(p.window.Scaled(float64(factor), p.plot.TimeAt(from)).Moved(p.share(from - to)))
}

// share converts a distance in points to a share of the window.
func (p *Panel) share(by float32) float64 { return float64(by / max(p.plot.Area.W, 1)) }

// laneScroller scrolls the lanes of a view without a time axis.
type laneScroller struct{ panel *Panel }

func (s laneScroller) Scroll(by draw.Point) { s.panel.top += by.Y }

// timeAxis has the gestures of a view with a time axis.
type timeAxis struct{ panel *Panel }

const (
	wheelOctave = 160 // the distance of the wheel that doubles the window, in points
	axisHeight  = 26  // of the labels above the plot, in points
)

// Wheel zooms at the pointer. It moves the window with Shift or sideways, and the lanes over their
// names.
func (t timeAxis) Wheel(in widget.Input) widget.Intent {
	p := t.panel
	switch {
	case p.plot.Area.Empty():
		return nil
	case in.Pointer.X < p.plot.Area.X:
		p.top += in.Wheel.Y
		return nil
	case in.Wheel.Y == 0 || in.Shift:
		return SetWindow(p.window.Moved(p.share(in.Wheel.X + in.Wheel.Y)))
	}
	return SetWindow(p.window.Scaled(math.Exp2(float64(in.Wheel.Y)/wheelOctave), p.plot.TimeAt(in.Pointer.X)))
}

// Grab moves the window and the lanes with the pointer. On the axis, it moves the playhead.
func (t timeAxis) Grab(in widget.Input, n *ui.Node) widget.Gesture {
	p, last := t.panel, in.Start
	area := p.plot.Area
	if widget.IsControl(n) || area.Empty() {
		return widget.Gesture{}
	}
	if axis := (draw.Rect{X: area.X, Y: area.Y - axisHeight, W: area.W, H: axisHeight}); axis.Contains(in.Start) {
		return t.scrubbing()
	}
	return widget.Gesture{Move: func(in widget.Input) widget.Intent {
		window := p.window.Moved(p.share(last.X - in.Pointer.X))
		p.top = p.top + last.Y - in.Pointer.Y
		last = in.Pointer
		return SetWindow(window)
	}}
}

// scrubbing returns the gesture that keeps the playhead at the pointer.
func (t timeAxis) scrubbing() widget.Gesture {
	p, lastX := t.panel, float32(-1)
	return widget.Gesture{Holds: true, Move: func(in widget.Input) widget.Intent {
		if in.Pointer.X == lastX {
			return nil
		}
		lastX = in.Pointer.X
		return widget.Scrub(min(max(p.plot.TimeAt(lastX), p.window.From), p.window.To))
	}}
}
