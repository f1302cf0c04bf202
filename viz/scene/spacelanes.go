package scene

import (
	"cmp"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// spans calls visit for each time in the window during which a server kept its role and term.
func (d *diagram) spans(visit func(n netsim.NodeID, s span, to netsim.Time)) {
	var open [script.MaxServers + 1]span
	for i := range open {
		open[i].role = laneAway
	}
	change := func(id int, next span) {
		if s := open[id]; s.role != next.role || s.term != next.term {
			open[id] = next
			inWindow := s.from <= d.end && next.from >= d.Window.From
			if s.role != laneAway && inWindow {
				visit(netsim.NodeID(id), s, min(next.from, d.Events.End.At))
			}
		}
	}
	for i := 0; d.exact && i < len(d.Events.Pages); i++ {
		for _, s := range d.Events.Pages[i].States {
			change(int(s.Server), span{from: s.At, term: s.Term, role: glanceRole(&s.Glance)})
		}
	}
	for i := 0; !d.exact && i < len(d.Outline.lanes); i++ {
		for _, s := range d.Outline.lanes[i].spans {
			change(i+1, s)
		}
	}
	for id := range open {
		change(id, span{from: d.Events.End.At, role: laneAway})
	}
}

func glanceRole(g *cluster.Glance) laneRole {
	switch {
	case g.Away:
		return laneAway
	case !g.Up:
		return laneDown
	case g.Paused:
		return lanePaused
	case g.Role == raft.Leader:
		return laneLeads
	case g.Role == raft.Candidate:
		return laneStands
	}
	return laneFollows
}

// thick returns the height of a leader's lane.
func (d *diagram) thick() float32 { return min(d.pt(12), d.pitch*0.36) }

// serverLanes draws the role of each server as the shape of its lane, and its term as the colour.
func (d *diagram) serverLanes() {
	d.spans(func(n netsim.NodeID, s span, to netsim.Time) {
		a, b := draw.Point{X: d.p.edge(s.from), Y: d.y(n)}, draw.Point{X: d.p.edge(to), Y: d.y(n)}
		c, h := d.ink(d.theme.Term(s.term)), d.pt(3)
		if len(d.Chain) > 0 {
			c = c.Mix(d.theme.Background, 0.45)
		}
		switch s.role {
		case laneDown:
			d.List.DashedLine(d.theme.Down, 1.5, 2, 6, a, b)
		case lanePaused:
			d.List.DashedLine(d.theme.Down, h, 8, 4, a, b)
		case laneStands:
			d.List.DashedLine(c, d.thick()*0.7, 5, 3, a, b)
		case laneLeads:
			h = d.thick()
			fallthrough
		default:
			d.List.Rect(draw.Rect{X: a.X, Y: a.Y - h/2, W: max(b.X-a.X, 0.75), H: h}, 0, c)
		}
		if s.term > 0 {
			d.p.target(story.Subject{Elected: s.term}, a, b, -3)
		}
	})
}

// terms names the spans that have room, because a colour alone does not tell the term.
func (d *diagram) terms() {
	d.spans(func(n netsim.NodeID, s span, to netsim.Time) {
		x, end := max(d.p.edge(s.from), d.p.Area.X), d.p.edge(to)
		if end-x < d.pt(18) || d.pitch < d.pt(34) && s.role != laneLeads || s.term == 0 && s.role < lanePaused {
			return
		}
		t, c := d.texts.begin(), d.theme.Dim
		switch {
		case s.role == laneDown:
			t.str(cmp.Or(d.View.Playback.Absence(endpointOf(n).Server, s.from), "crashed"))
		case s.role == lanePaused:
			t.str("paused")
		case d.exact && (s.role == laneLeads && s.from > d.Window.From || s.role == laneStands && end-x < d.pt(60)):
			return // the label of the election has the term
		case end-x >= d.pt(60):
			t.str("term ")
			fallthrough
		default:
			t.num(uint64(s.term))
			c = d.theme.Readable(d.theme.Term(s.term), d.theme.Background)
		}
		if w := d.width(t.end(), draw.Sans, sizeNote) + 8; w <= end-x {
			d.plotLabel(d.p, draw.Point{X: x + w/2, Y: d.y(n) + d.thick()/2 + d.pt(10)}, t.end(), draw.Sans, c)
		}
	})
}

// cuts draws a band between neighbouring lanes while they are on different sides. Without the single
// events, it shades the servers that are cut off, as the timeline does.
func (d *diagram) cuts() {
	shade := func(from, to netsim.Time, y, h float32) {
		if x := d.p.edge(from); to > d.Window.From && from < d.end {
			d.List.Rect(draw.Rect{X: x, Y: y - h/2, W: max(d.p.edge(min(to, d.Events.End.At))-x, 1), H: h}, 0, d.theme.Danger.Fade(0.15))
		}
	}
	d.partitions(func(band draw.Rect) { d.List.Rect(band, 0, d.theme.Danger.Fade(0.15)) })
	opacity, _ := d.stripColors()
	d.cutLinks(func(strip draw.Rect, _ nodeSet) { d.List.Rect(strip, 0, d.theme.Danger.Fade(opacity)) })
	for k := 0; !d.exact && k < len(d.Outline.lanes); k++ {
		l := &d.Outline.lanes[k]
		for i, s := range l.spans {
			if s.cut {
				shade(s.from, l.end(i, d.end), d.y(netsim.NodeID(k+1)), d.pitch*0.7)
			}
		}
	}
}

// partitions calls visit for each band between two sides.
func (d *diagram) partitions(visit func(band draw.Rect)) {
	for i := 0; d.exact && i < len(d.splits); {
		s, to := &d.splits[i], d.end
		for i < len(d.splits) && d.splits[i].Sides == s.Sides {
			i++
		}
		if i < len(d.splits) {
			to = min(to, d.splits[i].At)
		}
		for k := 1; k < len(d.Rows.Nodes) && to > max(s.At, d.Window.From); k++ {
			if a, b := d.Rows.Nodes[k-1], d.Rows.Nodes[k]; s.Sides.Apart(a, b) {
				x, h := d.p.edge(s.At), d.bandHeight(a, b)
				visit(draw.Rect{X: x, Y: (d.y(a) + d.y(b) - h) / 2, W: max(d.p.edge(to)-x, 1), H: h})
			}
		}
	}
}

// bandHeight returns the height of a band between two neighbouring lanes.
func (d *diagram) bandHeight(a, b netsim.NodeID) float32 {
	return max(d.y(b)-d.y(a)-d.pitch*0.9, d.pitch*0.14)
}

// volumes draws the numbers of messages, losses and answered operations as columns.
func (d *diagram) volumes() {
	tr := &d.Outline.traffic
	from, to := max(tr.count(d.Window.From)-1, 0), min(tr.count(d.end), tr.count(d.Events.End.At)-1)
	stride := 1
	for float32((to-from)/stride) > min(d.p.Area.W/6, 1500/float32(tr.clients+2)) {
		stride *= 2
	}
	from -= from % stride // the columns stay the same while the window moves
	columns := func(value func(*sample) uint64, each func(a, b netsim.Time, rate float32)) {
		for i := from; i < to; i += stride {
			if a, b := &tr.samples[i], &tr.samples[min(i+stride, to)]; value(b) > value(a) {
				each(a.at, b.at, float32(value(b)-value(a))/float32(max(b.at-a.at, 1)))
			}
		}
	}
	row := func(y, height float32, c draw.Color, value, scale func(*sample) uint64) {
		var most float32
		columns(scale, func(_, _ netsim.Time, rate float32) { most = max(most, rate) })
		columns(value, func(a, b netsim.Time, rate float32) {
			x, h := d.p.edge(a), max(height*min(rate/most, 1), 1)
			d.List.Rect(draw.Rect{X: x, Y: y + height/2 - h, W: max(d.p.edge(b)-x-1, 1), H: h}, 0, c)
		})
	}
	caption := func(y float32, s string) {
		d.plotLabel(d.p, draw.Point{X: d.p.Area.X, Y: y}, s, draw.Sans, d.theme.Text)
	}
	if len(d.Events.Pages) == 0 { // otherwise the actions have this row
		messages := func(s *sample) uint64 { return s.messages }
		row(d.y(0), d.pt(actionsRow-6), d.theme.Down.Fade(0.6), messages, messages)
		row(d.y(0), d.pt(actionsRow-6), d.theme.Danger, func(s *sample) uint64 { return s.lost }, messages)
		caption(d.y(0), "messages")
	}
	named := false
	for _, n := range d.Rows.Nodes {
		if id := int(endpointOf(n).Client); id > 0 {
			done := func(s *sample) uint64 {
				if id > len(s.done) {
					return 0
				}
				return uint64(s.done[id-1])
			}
			if row(d.y(n), d.barHeight(), d.theme.Down.Fade(0.6), done, done); !named {
				named = true
				caption(d.y(n), "answered operations")
			}
		}
	}
}

func (d *diagram) barHeight() float32 { return min(d.pt(20), d.pitch*clientRow*0.8) }

// operations draws each operation as a bar from its invocation to its return. The operations of a
// client that overlap share the height of its lane.
func (d *diagram) operations() {
	if d.crowd > crowdArrows || len(d.Events.Pages) == 0 {
		return
	}
	each := func(visit func(c *cluster.Completion, to netsim.Time, open bool)) {
		for _, page := range d.Events.Pages {
			for i := range page.Done {
				visit(&page.Done[i], page.Done[i].At, false)
			}
		}
		for i := range d.Events.Last().Open {
			visit(&d.Events.Last().Open[i], d.Events.To, true)
		}
	}
	var counted, placed [script.MaxClients + 1]tracks
	each(func(c *cluster.Completion, to netsim.Time, _ bool) { counted[c.Client].add(c.Invoked, to) })
	each(func(c *cluster.Completion, to netsim.Time, open bool) {
		track, h := placed[c.Client].add(c.Invoked, to), d.barHeight()/float32(len(counted[c.Client]))
		if to < d.Window.From || c.Invoked > d.end {
			return
		}
		x := d.p.edge(c.Invoked)
		b := opBar{Rect: draw.Rect{X: x, Y: d.y(chart.ClientNode(c.Client)) - d.barHeight()/2 + h*float32(track), W: d.p.edge(to) - x, H: h},
			about: story.Subject{Client: c.Client, Seq: max(c.Result.Seq, 1)}, open: open || c.Result.Expired,
			fill: d.theme.Raised.Fade(0.8), line: d.theme.Down, ink: d.theme.Text}
		if d.focused() || c.Invoked > d.View.Now {
			b.fill, b.line, b.ink = d.theme.Raised.Fade(0.5), d.theme.Line, d.theme.Dim
		}
		if b.about == d.Hover || b.about == d.Open {
			b.line = d.theme.Text
		}
		if b.W >= d.pt(leastBar) {
			t := d.texts.begin().shortOp(&c.Op)
			if c.Op.Kind == kv.Get && !b.open {
				t.str(" → ").str(chart.Quote(c.Result.Value))
			} else if c.Op.Kind == kv.CompareAndSwap && !b.open {
				t.str(" ").str(cluster.SwapResult(c.Result.Swapped))
			} else if note := " · given up"; b.open && !open && d.width(t.end()+note, draw.Sans, sizeNote)+10 <= b.Intersect(d.p.Area).W {
				t.str(note)
			}
			if !b.open {
				t.str(d.View.Playback.Outcome(c.Client, c.Result.Seq))
			}
			b.label = t.end()
		}
		d.opBar(d.p, &b)
	})
}

// tracks distributes intervals that overlap. It has the end of the last interval in each track.
type tracks []netsim.Time

// add returns the track for an interval.
func (t *tracks) add(from, to netsim.Time) int {
	best := -1
	for i, end := range *t {
		if end <= from && (best < 0 || end > (*t)[best]) {
			best = i
		}
	}
	if best < 0 {
		best, *t = len(*t), append(*t, 0)
	}
	(*t)[best] = to
	return best
}

// opBar is the bar of an operation.
type opBar struct {
	draw.Rect
	about           story.Subject
	label           string
	open            bool // it has no result
	fill, line, ink draw.Color
}

// leastBar is the width of a bar with a label, at scale 1.
const leastBar = 40

func (pl *plotter) opBar(p *Plot, b *opBar) {
	r, y := b.Rect, b.Center().Y
	switch r.W = max(r.W-1.5, 1); {
	case r.W < 9 || r.H < 6:
		pl.List.Rect(r, 0, b.line.Mix(b.fill, 0.3))
	case b.open:
		pl.List.DashedBox(r, 4, b.fill, b.line, 1.25, 5, 3)
	default:
		pl.List.Box(r, 4, b.fill, b.line, 1.25)
	}
	in := min(r.W, r.H) / 2
	p.target(b.about, draw.Point{X: r.X + in, Y: y}, draw.Point{X: r.X + r.W - in, Y: y}, r.H/2-2)
	if r.X, r.W = max(r.X, p.Area.X), r.Intersect(p.Area).W; r.H < pl.pt(12) || r.W < pl.pt(leastBar-2) {
		return
	}
	label := pl.fit(b.label, draw.Sans, sizeNote, r.W-8)
	pl.text(draw.Point{X: r.X + 5, Y: y}, label, draw.Sans, sizeNote, draw.Left, b.ink)
	r.W = pl.width(label, draw.Sans, sizeNote) + 8
	pl.take(r)
}
