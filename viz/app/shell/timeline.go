package shell

import (
	"math"
	"slices"
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// timelinePanel shows the whole run in Details: a lane for each server, and a strip for each other
// future. A drag moves the playhead.
type timelinePanel struct {
	scale, track scene.TimeStrip // of the lanes and of the track in the last layout

}

// shownLanes returns the visible part of the current future, and the end of the scale. A lesson hides
// the events after the playhead, and a question those after it.
func (m *model) shownLanes() (*scene.Timeline, netsim.Time) {
	t, end := m.player.Timeline(m.travel.Current()), m.travel.Current().Until()
	for _, o := range m.others() {
		end = max(end, o.Until())
	}
	if m.guide.InLesson() {
		return t.Until(m.view.Events, m.view.Now), end
	}
	if h, ok := m.travel.Horizon(); ok {
		return t.Until(h.Events, h.At), end
	}
	return t, end
}

// mostStrips is the maximum number of strips. The dialog lists all futures.
const mostStrips = 3

// others returns the futures that have a strip: the neighbours of the current one.
func (r *run) others() []*travel.Future {
	all := r.travel.Futures()
	if len(all) == 1 || r.guide.Conceals() {
		return nil
	}
	at := slices.Index(all, r.travel.Current())
	from := max(min(at-mostStrips/2-1, len(all)-mostStrips-1), 0)
	return slices.Concat(all[from:at], all[at+1:min(from+mostStrips+1, len(all))])
}

// height returns the preferred height of the lanes.
func (p *timelinePanel) height(s *Shell, o *scene.Options) float32 {
	return o.TimelineHeight(len(s.view.Servers)) + float32(len(s.others()))*o.FutureHeight()
}

// leastLanes is the height that the lanes keep beside strips, in points.
const leastLanes = ui.TouchLeast + 6

func (p *timelinePanel) draw(s *Shell, f frame, r draw.Rect) {
	c, others, current := &s.ctx, s.others(), s.travel.Current()
	c.Panel(r, "time", "Timeline")
	if len(others) > 0 {
		b := s.commands.IconButton("futures", draw.IconBranch)
		b.Value = plain.Plural(len(s.travel.Futures()), "future", "futures")
		side, w := widget.CutRight(&r, c.ControlHeight()+6), c.ControlHeight()
		c.Button(draw.Rect{X: side.X, Y: side.Y + max(side.H-w-6, 0), W: w, H: min(w, side.H)}, b)
	}
	row := f.Options.FutureHeight()
	others = others[:min(len(others), int(max(r.H-leastLanes, 0)/row))]
	below := widget.CutBottom(&r, row*float32(len(others)))
	t, end := s.shownLanes()
	p.scale = f.Timeline(r, t, end)
	if h, ok := s.travel.Horizon(); ok {
		p.drawConcealed(c, h.At)
	}
	for _, o := range others {
		at, name := widget.CutTop(&below, row), s.travel.Name(o)
		id := s.on("future/"+strconv.Itoa(slices.Index(s.travel.Futures(), o)+1), switchFuture{o})
		if c.Hover == id {
			c.List.Rect(at, 0, c.Theme.Raised)
		}
		f.Future(at, &p.scale, s.player.Timeline(o), s.travel.Parting(current, o).At, name)
		n := ui.Node{ID: id, Role: ui.RoleButton, Label: name, Value: "another future", Rect: at, Focusable: true}
		if c.Touch { // too low for a finger, which has the button
			n.Role = ui.RoleImage
			n.Focusable = false
		}
		c.Add(n)
	}
}

// drawConcealed marks the part of the lanes after a question.
func (p *timelinePanel) drawConcealed(c *ui.Context, from netsim.Time) {
	const concealed = "hidden until you have chosen"
	r := p.scale.Strip
	widget.CutLeft(&r, p.scale.X(from)-r.X+6)
	if c.Width(draw.Sans, ui.SizeBody, concealed) < r.W {
		c.List.DashedBox(r, 4, 0, c.Theme.Line, 1, 3, 5)
		c.Text(r.Center(), concealed, draw.Sans, ui.SizeBody, draw.Center, 0, c.Theme.Dim)
	}
}

// fineStep is the distance above the timeline, in points, that halves the speed of a drag.
const fineStep = 40

// grab moves the playhead to the pointer, and then with it. Above the timeline, the drag is finer.
func (p *timelinePanel) grab(s *Shell, in *ui.Input, n *ui.Node) widget.Gesture {
	if n == nil || n.Role != ui.RoleSlider {
		return widget.Gesture{}
	}
	s.leave()
	s.player.Dragging = true
	scale, top, last, aimed := p.scale, n.Rect.Y, in.Start.X, netsim.Time(-1)
	if n.ID == scene.TrackID {
		scale = p.track
	}
	at := float64(scale.Snap(s.player.Timeline(s.travel.Current()), last))
	return widget.Gesture{
		Holds: true,
		Move: func(in widget.Input) widget.Intent {
			gain := math.Exp2(-float64(max(top-in.Pointer.Y, 0)) / fineStep)
			at += float64(in.Pointer.X-last) * gain * float64(scale.End) / float64(max(scale.Strip.W, 1))
			last = in.Pointer.X
			if to := netsim.Time(max(at, 0)); to != aimed {
				aimed = to
				s.Apply(scrub(to))
			}
			return nil
		},
		End: func() {
			s.player.Dragging = false
			s.player.OnArrival(s.visited)
		},
	}
}

// key gives the focused slider the keys of time. PageUp and PageDown move by a tenth of the run.
func (p *timelinePanel) key(s *Shell, n *ui.Node, k ui.Key) bool {
	switch c := byKey(widget.KeyName(k)); {
	case n.Role != ui.RoleSlider:
		return false
	case k.Name == "PageUp":
		s.Apply(scrub(s.view.Now + s.travel.End().At/10))
	case k.Name == "PageDown":
		s.Apply(scrub(s.view.Now - s.travel.End().At/10))
	case c != nil && c.Group == groupTime:
		s.Apply(c.intent(&s.model))
	default:
		return false
	}
	return true
}
