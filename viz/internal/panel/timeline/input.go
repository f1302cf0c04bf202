package timeline

import (
	"math"

	"raftarium/netsim"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// A press on the timeline moves the playhead to the pointer, and a drag moves it further. One point of a
// long run covers many events, so the drag becomes finer as the pointer rises above the timeline.

// fineStep is the distance above the timeline, in points, that halves the speed of a drag.
const fineStep = 40

// pagesPerRun is the number of presses of PageUp that cross the whole run.
const pagesPerRun = 10

// drag is a press that moves the playhead.
type drag struct {
	scale     scene.TimeStrip // maps points to time; a copy, so later layouts do not change it
	top       float32         // of the pressed node
	lastX     float32         // of the pointer, at the previous move
	at        float64         // the time that the drag has reached, which may be outside the run
	lastScrub netsim.Time     // the time of the last Scrub, so that a resting pointer repeats none; -1 before the first
}

// Grab implements [widget.Grabber]. The playhead moves to the pointer, and then with it.
func (p *Panel) Grab(in widget.Input, n *ui.Node) widget.Gesture {
	if n == nil || n.Role != ui.RoleSlider {
		return widget.Gesture{}
	}
	d := &drag{scale: p.lanes, top: n.Rect.Y, lastX: in.Start.X, lastScrub: -1}
	if n.ID == scene.TrackID {
		d.scale = p.track
	}

	// Snap returns the time at the pointer, or the exact time of a violation whose mark is near.
	d.at = float64(d.scale.Snap(p.in.Outlines.Timeline(p.in.Run.Current()), d.lastX))
	return widget.Gesture{Holds: true, First: BeginDrag{}, Move: d.move, Last: EndDrag{}}
}

// move follows the pointer. Above the timeline, the drag is finer.
func (d *drag) move(in widget.Input) widget.Intent {
	above := max(d.top-in.Pointer.Y, 0)
	gain := math.Exp2(-float64(above) / fineStep) // 1 on the timeline, and half as much for each fineStep above it
	d.at += float64(in.Pointer.X-d.lastX) * gain * float64(d.scale.End) / float64(max(d.scale.Strip.W, 1))
	d.lastX = in.Pointer.X

	to := netsim.Time(max(d.at, 0))
	if to == d.lastScrub {
		return nil
	}
	d.lastScrub = to
	return widget.Scrub(to)
}

// Key implements [widget.KeyHandler]. While the timeline has the focus, PageUp and PageDown jump through
// the run, and the keys of the commands that control time keep their meaning.
func (p *Panel) Key(n *ui.Node, k ui.Key) widget.Intent {
	if n.Role != ui.RoleSlider {
		return nil
	}
	page := p.in.Run.End().At / pagesPerRun
	switch k.Name {
	case "PageUp":
		return widget.Scrub(p.in.View.Now + page)
	case "PageDown":
		return widget.Scrub(p.in.View.Now - page)
	}
	if command := p.in.Commands.ByKey(widget.KeyName(k)); command != nil && command.Group == widget.TimeGroup {
		return widget.Command(command.ID)
	}
	return nil
}
