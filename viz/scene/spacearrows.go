package scene

import (
	"slices"
	"sort"

	"raftarium/netsim"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// mostArrows limits the arrows of a frame, apart from highlighted ones. Only a burst of messages at
// one instant exceeds it.
const mostArrows = 2500

// arrows draws the messages, and the highlighted ones above the others. A crowded window keeps the
// elections, and some of the losses.
func (d *diagram) arrows() {
	for _, n := range d.Rows.Nodes {
		if n > script.MaxServers {
			d.List.Rect(draw.Rect{X: d.p.Area.X, Y: d.y(n) - 0.5, W: max(d.p.edge(d.end)-d.p.Area.X, 0), H: 1}, 0, d.theme.Line)
		}
	}
	if len(d.Events.Pages) == 0 {
		return
	}
	var bold []*chart.Event
	var lastLoss [chart.Nodes + 1]netsim.Time // column of the last cross, by receiver
	left, column := mostArrows, max(d.Window.Length()/60, 1)
	for _, page := range d.Events.Pages {
		for i := range page.Events {
			e := &page.Events[i]
			if e.At < d.Window.From || e.Sent > d.end {
				continue
			}
			how := d.emphasis(e.ID)
			switch {
			case how == boldly:
				bold = append(bold, e)
			case e.Topic == chart.NoMessage || left == 0:
			case d.crowd <= crowdArrows || e.Topic == chart.Election || e.Kind == netsim.Lost && lastLoss[e.Node] != e.At/column:
				lastLoss[e.Node], left = e.At/column, left-1
				d.arrow(e, how)
			}
		}
	}
	for _, m := range d.Events.Last().Flying {
		if d.crowd <= crowdArrows && left > 0 && m.Sent <= d.end {
			left--
			d.flight(&m)
		}
	}
	for _, e := range bold {
		d.wait(e)
		if e.Topic != chart.NoMessage {
			d.arrow(e, boldly)
		}
	}
}

// wait connects a highlighted event with its cause on the same lane: the time for which a timer ran,
// or for which a save or a message waited for the disk.
func (d *diagram) wait(e *chart.Event) {
	lane, to, cause := e.Node, d.place(e), d.Events.Event(e.Cause)
	if e.Topic != chart.NoMessage {
		lane, to = e.Peer, draw.Point{X: d.p.X(e.Sent), Y: d.y(e.Peer)}
	} else if !story.Commentary(&e.Record) {
		d.List.Circle(to, d.pt(4), d.theme.Text, d.theme.Background, 1.5)
		d.p.target(story.Subject{Event: e.ID}, to, to, 4)
	}
	if cause != nil && d.emphasis(cause.ID) == boldly && cause.At < d.end {
		if lane > script.MaxServers { // below the label of the operation
			to.Y += d.barHeight() / 2
		}
		d.List.Line(d.theme.Text, d.pt(1.5), draw.Point{X: d.p.edge(cause.At), Y: to.Y}, draw.Point{X: min(max(to.X, d.p.edge(cause.At)), d.p.edge(d.end)), Y: to.Y})
	}
}

// place returns the point of an event. A message that a partition stops ends at the first band on its
// way. Another lost message ends shortly before its receiver, or on the lane of a crashed one.
func (d *diagram) place(e *chart.Event) draw.Point {
	at := draw.Point{X: d.p.X(e.At), Y: d.y(e.Node)}
	if e.Kind != netsim.Lost || e.Why == netsim.LostDown {
		return at
	}
	nodes, dir := d.Rows.Nodes, 1
	from, to := slices.Index(nodes, e.Peer), slices.Index(nodes, e.Node)
	if to < from {
		dir = -1
	}
	n := sort.Search(len(d.splits), func(i int) bool { return d.splits[i].At > e.At })
	if e.Why == netsim.LostCut && n > 0 && min(from, to) >= 0 && d.splits[n-1].Sides.Apart(e.Peer, e.Node) {
		for i := from; i != to; i += dir {
			if a, b := nodes[min(i, i+dir)], nodes[max(i, i+dir)]; d.splits[n-1].Sides.Apart(a, b) {
				// Messages for farther lanes go deeper, so that the crosses of a broadcast are apart.
				depth := min(float32((to-i)*dir-1)*0.3-0.35, 0.45)
				at.Y = (d.y(a)+d.y(b))/2 + float32(dir)*depth*d.bandHeight(a, b)
				return at
			}
		}
	}
	at.Y -= float32(dir) * d.pitch * 0.36
	return at
}

// stroke returns the colour and the width of a message.
func (d *diagram) stroke(topic chart.Topic, term raft.Term, how emphasis) (draw.Color, float32) {
	c, thin := d.ink(d.theme.Term(term)), min(max(1.25-d.crowd, 0.4), 1)
	switch {
	case how == boldly && topic == chart.Service:
		return d.theme.Text, d.pt(2.25)
	case how == boldly:
		return c, d.pt(2.75)
	case how == faintly:
		return c.Fade(0.14 * thin), d.pt(1)
	case topic == chart.Heartbeat || d.p.Coarse:
		return c.Fade(0.36 * thin), d.pt(1)
	case topic == chart.Service || d.focused():
		return c.Fade(0.62 * thin), d.pt(1.1)
	case topic == chart.Election:
		return c, d.pt(1 + 0.6*thin)
	}
	return c.Fade(0.85 * thin), d.pt(1 + 0.4*thin)
}

// arrow draws a message from its sending to its arrival or loss.
func (d *diagram) arrow(e *chart.Event, how emphasis) {
	if how == plainly && d.Passes != nil && !d.Passes(e) {
		how = faintly
	}
	if d.Options.Selected == ThingMessage(e.Number) {
		how = boldly
	}
	c, width := d.stroke(e.Topic, e.Term, how)
	a, b, about := draw.Point{X: d.p.X(e.Sent), Y: d.y(e.Peer)}, d.place(e), story.Subject{Event: e.ID}
	if e.Node > script.MaxServers && e.Kind != netsim.Lost { // it ends at the edge of the bar
		b.Y += min(max(a.Y-b.Y, -1), 1) * d.barHeight() / 2
	}
	if d.crowd <= crowdArrows || e.Topic == chart.Election || how == boldly {
		from, to := d.visible(a, b)
		if refusal(e.Payload) && d.crowd <= crowdHeads {
			d.List.DashedLine(c, width, 6, 4, from, to)
		} else {
			d.List.Line(c, width, from, to)
		}
		if how != faintly && d.crowd <= crowdLabels {
			d.drawn = append(d.drawn, e)
		}
		d.p.target(about, from, to, 0)
	}
	switch {
	case e.At > d.end:
	case e.Kind == netsim.Lost:
		strength := [...]float32{faintly: 0.25, plainly: 1, boldly: 1}[how]
		if e.Topic == chart.Heartbeat && how == plainly {
			strength = 0.55
		}
		d.cross(b, d.pt(min(max(4.5-2*d.crowd, 2.5), 4)), d.theme.Danger.Fade(strength))
		d.p.target(about, b, b, 4)
	case how == boldly || how == plainly && d.crowd <= crowdHeads:
		v, long, wide := direction(a, b), 4+2.6*width, 1.4+1.2*width
		back := draw.Point{X: b.X - v.X*long, Y: b.Y - v.Y*long}
		d.List.Polygon(c, b, draw.Point{X: back.X - v.Y*wide, Y: back.Y + v.X*wide}, draw.Point{X: back.X + v.Y*wide, Y: back.Y - v.X*wide})
	}
}

// flight draws the way so far of a message whose fate is not known.
func (d *diagram) flight(m *netsim.Flight) {
	topic, term := chart.TopicOf(m.Payload)
	c, width := d.stroke(topic, term, d.emphasis(0))
	a, share := draw.Point{X: d.p.X(m.Sent), Y: d.y(m.From)}, min(float32(d.end-m.Sent)/float32(max(m.Due-m.Sent, 1)), 1)
	a, b := d.visible(a, draw.Point{X: d.p.X(d.end), Y: a.Y + share*(d.y(m.To)-a.Y)})
	d.List.Line(c, width, a, b)
	if d.end < d.Window.To {
		d.List.Circle(b, width+1, c, 0, 0)
	}
	d.p.target(story.Subject{Event: m.Cause}, a, b, 0)
}

// visible returns the part of a line from left to right that is within the width of the plot.
func (d *diagram) visible(a, b draw.Point) (from, to draw.Point) {
	at := func(p draw.Point) draw.Point {
		if x := min(max(p.X, d.p.Area.X-8), d.p.Area.X+d.p.Area.W+8); x != p.X && b.X > a.X {
			return draw.Point{X: x, Y: a.Y + (b.Y-a.Y)*(x-a.X)/(b.X-a.X)}
		}
		return p
	}
	return at(a), at(b)
}
