package timeline

import (
	"math"

	"raftarium/netsim"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Pressing on the timeline moves the playhead to the pointer, and dragging scrubs. In a long run a single point covers
// many events, so scrubbing gets finer as the pointer moves up from the timeline.

// fineStep is the distance above the timeline, in points, that halves the speed of a drag.
const fineStep = 40

// clickJitter is how far the pointer may slip during a click on a diamond, in points.
const clickJitter = 2

// pagesPerRun is how many PageUp presses it takes to cross the whole run.
const pagesPerRun = 10

// drag holds the state of a scrubbing gesture.
type drag struct {
	scale     scene.TimeStrip // copied, so that later layout passes don't affect the drag
	top       float32         // top edge of the pressed node
	lastX     float32         // previous pointer position
	at        float64         // the time that the drag has reached, which may be outside the run
	lastScrub netsim.Time     // last Scrub sent, to avoid repeats; initially -1
	snapped   bool            // the press went to a diamond, and the pointer hasn't really moved since
}

// Grab implements [widget.Grabber]. The playhead jumps to the pointer and then follows it.
func (p *Panel) Grab(in widget.Input, n *ui.Node) widget.Gesture {
	if n == nil || n.Role != ui.RoleSlider {
		return widget.Gesture{}
	}
	d := &drag{scale: p.lanes, top: n.Rect.Y, lastX: in.Start.X, lastScrub: -1}
	if n.ID == scene.TimelineID {
		d.scale = p.compact
	}

	// Start at the pointer, or snap to a nearby diamond.
	start := d.scale.Snap(p.in.outline(), d.lastX)
	d.at = float64(start)
	d.snapped = start != d.scale.TimeAt(d.lastX)
	return widget.Gesture{Holds: true, First: BeginDrag{}, Move: d.move, Last: EndDrag{}}
}

func (d *drag) move(in widget.Input) widget.Intent {
	moved := float64(in.Pointer.X - d.lastX)
	d.snapped = d.snapped && math.Abs(moved) <= clickJitter
	if !d.snapped {
		above := max(d.top-in.Pointer.Y, 0)
		gain := math.Exp2(-float64(above) / fineStep) // 1 on the timeline, halving with each fineStep above it
		d.at += moved * gain * float64(d.scale.End) / float64(max(d.scale.Strip.W, 1))
		d.lastX = in.Pointer.X
	}

	to := netsim.Time(max(d.at, 0))
	if to == d.lastScrub {
		return nil
	}
	d.lastScrub = to
	return widget.Scrub(to)
}

// Key implements [widget.KeyHandler]. While the timeline has focus, PageUp and PageDown jump through the run, and the
// playback shortcuts work as usual.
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
