package timeline

import (
	"math"

	"raftarium/netsim"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// fineStep is the distance above the timeline, in points, that halves the speed of a drag.
const fineStep = 40

// pagesPerRun is the number of presses of PageUp that cross the whole run.
const pagesPerRun = 10

// drag is a press that moves the playhead.
type drag struct {
	scale scene.TimeStrip
	top   float32 // of the pressed node
	lastX float32
	at    float64     // the time under the pointer, which may be outside the run
	aimed netsim.Time // by the last intent, or -1
}

// Grab implements [widget.Grabber]. The playhead moves to the pointer, and then with it.
func (p *Panel) Grab(in widget.Input, n *ui.Node) widget.Gesture {
	if n == nil || n.Role != ui.RoleSlider {
		return widget.Gesture{}
	}
	d := &drag{scale: p.lanes, top: n.Rect.Y, lastX: in.Start.X, aimed: -1}
	if n.ID == scene.TrackID {
		d.scale = p.track
	}
	d.at = float64(d.scale.Snap(p.in.Outlines.Timeline(p.in.Run.Current()), d.lastX))
	return widget.Gesture{Holds: true, First: BeginDrag{}, Move: d.move, Last: EndDrag{}}
}

// move follows the pointer. Above the timeline, the drag is finer.
func (d *drag) move(in widget.Input) widget.Intent {
	above := max(d.top-in.Pointer.Y, 0)
	gain := math.Exp2(-float64(above) / fineStep)
	d.at += float64(in.Pointer.X-d.lastX) * gain * float64(d.scale.End) / float64(max(d.scale.Strip.W, 1))
	d.lastX = in.Pointer.X

	to := netsim.Time(max(d.at, 0))
	if to == d.aimed {
		return nil
	}
	d.aimed = to
	return widget.Scrub(to)
}

// Key implements [widget.KeyHandler]. The focused slider has the keys of time, and PageUp and PageDown.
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
