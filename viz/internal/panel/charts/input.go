package charts

import (
	"math"

	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The plot is the area of a chart that has a time axis. It may show thousands of messages or operations
// (its elements), so it is a single node for the pointer, and the place of the pointer picks the element.
// The wheel and a pinch zoom the visible range of time (the window), and a drag moves it. A drag on the
// axis moves the playhead instead.

// PlotID is the node of a plot. The place of the pointer selects the element.
const PlotID = "plot"

// Receiver returns the value that receives the wheel and the drags in a view: a [widget.Scroller],
// or a [widget.Wheeler] that is also a [widget.Grabber].
// A view that is neither a plot nor Futures shows a written history.
func (p *Panel) Receiver(v View) any {
	switch {
	case p.HasTimeAxis(v):
		return timeAxis{p}
	case v == Futures:
		return laneScroller{p}
	}
	return &p.written
}

// SetPointer tells the charts the place of the pointer, and whether it is a finger.
func (p *Panel) SetPointer(at draw.Point, finger bool) {
	p.pointer = at
	p.finger = finger
}

// Hover highlights the element at the pointer if that is over the plot. It reports whether the
// picture has changed.
func (p *Panel) Hover(overPlot bool) bool {
	before := p.hovered
	p.hovered = story.Subject{}
	if overPlot && !p.finger {
		p.hovered = p.pick()
	}
	return p.hovered != before
}

// pick returns the element that is nearest to the pointer, or the zero value if none is within reach.
func (p *Panel) pick() story.Subject {
	const mouseReach = 9 // in points
	if p.finger {
		return p.plot.Pick(p.pointer, ui.TouchLeast/2)
	}
	return p.plot.Pick(p.pointer, mouseReach)
}

// Picked returns the subject of the explanation that a press at the pointer opens, or the zero value if no
// element is there. For an event that stores a log entry, the subject is that entry.
func (p *Panel) Picked() story.Subject {
	about := p.pick()
	if entry := p.space.in.Events.Stored(about.Event); entry != nil {
		return story.Subject{Index: entry.Index, Term: entry.Term}
	}
	return about
}

// highlighted returns the element under the pointer, or else the one with the keyboard's focus.
func (p *Panel) highlighted(focus string) story.Subject {
	if focus == "" || p.hovered != (story.Subject{}) {
		return p.hovered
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

// Pinch zooms and moves the window with two fingers. Call it in each tick, with the fingers on a view with a time
// axis, because it compares them with those of the previous call. It returns nil unless two fingers were down in both
// ticks, and have moved.
func (p *Panel) Pinch(fingers []ui.Finger) widget.Intent {
	var none [2]draw.Point
	old := p.lastFingers
	p.lastFingers = none
	if len(fingers) != 2 {
		return nil
	}
	now := [2]draw.Point{fingers[0].At, fingers[1].At}
	p.lastFingers = now
	if old == none || old == now {
		return nil
	}

	// The time between the two fingers stays between them: scale around their old middle, and move to the new
	// one.
	const minDistance = 20 // the distance of closer fingers is mostly noise
	from, to := (old[0].X+old[1].X)/2, (now[0].X+now[1].X)/2
	factor := max(widget.Distance(old[0], old[1]), minDistance) / max(widget.Distance(now[0], now[1]), minDistance)
	return SetWindow(p.window.Scaled(float64(factor), p.plot.TimeAt(from)).Moved(p.windowShare(from - to)))
}

// windowShare converts a distance in points to a share of the window.
func (p *Panel) windowShare(by float32) float64 { return float64(by / max(p.plot.Area.W, 1)) }

// laneScroller scrolls the lanes of a view without a time axis.
type laneScroller struct{ panel *Panel }

func (s laneScroller) Scroll(by draw.Point) { s.panel.top += by.Y }

// timeAxis has the gestures of a view with a time axis.
type timeAxis struct{ panel *Panel }

const (
	wheelDoubling = 160 // the distance of the wheel that doubles the window, in points
	axisHeight    = 26  // of the labels above the plot, in points
)

// Wheel zooms at the pointer. With Shift, or turned sideways, it moves the window instead. Over the names
// at the left of the plot, it scrolls the lanes.
func (t timeAxis) Wheel(in widget.Input) widget.Intent {
	p := t.panel
	switch {
	case p.plot.Area.Empty():
		return nil
	case in.Pointer.X < p.plot.Area.X:
		p.top += in.Wheel.Y
		return nil
	case in.Wheel.Y == 0 || in.Shift:
		return SetWindow(p.window.Moved(p.windowShare(in.Wheel.X + in.Wheel.Y)))
	}
	return SetWindow(p.window.Scaled(math.Exp2(float64(in.Wheel.Y)/wheelDoubling), p.plot.TimeAt(in.Pointer.X)))
}

// Grab moves the window and the lanes with the pointer. On the axis, it moves the playhead. n is the node under the
// pointer, and a press on a control starts no drag.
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
		window := p.window.Moved(p.windowShare(last.X - in.Pointer.X))
		p.top = p.top + last.Y - in.Pointer.Y
		last = in.Pointer
		return SetWindow(window)
	}}
}

// scrubbing returns the gesture that keeps the playhead at the pointer.
// It starts at the press, without waiting for a move (Holds), and the playhead stays within the window.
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
