package scene

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// A message has a label if diagram.crowd is at most crowdLabels, and if the usual latency is at least
// latencyLabels points wide, at scale 1.
const (
	crowdLabels   = 0.12
	latencyLabels = 36
)

// refusal reports whether a message refuses a vote or entries.
func refusal(payload any) bool {
	switch m := payload.(type) {
	case *raft.RequestVoteReply:
		return !m.Granted
	case *raft.PreVoteReply:
		return !m.Granted
	case *raft.AppendEntriesReply:
		return !m.Success
	}
	return false
}

// arrowLabels names the messages near their senders, in the words of the stage. A broadcast has one label.
func (d *diagram) arrowLabels() {
	if d.crowd > crowdLabels || d.p.X(d.Window.From+netsim.Time(d.View.Network.Latency.Max))-d.p.Area.X < d.pt(latencyLabels) {
		return
	}
	type sending struct {
		from  netsim.NodeID
		at    netsim.Time
		label string
	}
	named := map[sending]bool{}
	for _, e := range d.drawn {
		label, _ := d.messageLabel(d.View, &cluster.MessageView{Payload: e.Payload})
		a, b, s := draw.Point{X: d.p.X(e.Sent), Y: d.y(e.Peer)}, d.place(e), sending{e.Peer, e.Sent, label}
		for _, way := range [...]float32{0.42, 0.62} {
			k := way * min(d.pitch/max(b.Y-a.Y, a.Y-b.Y, 1), 1)
			if at := (draw.Point{X: a.X + k*(b.X-a.X), Y: a.Y + k*(b.Y-a.Y)}); label != "" && !named[s] && d.p.Area.Contains(at) {
				named[s] = d.plotLabel(d.p, at, label, draw.Sans, d.theme.Dim)
			}
		}
	}
}

// nodeSet is a set of servers and clients.
type nodeSet [chart.Nodes]bool

// unreached returns the set of lanes that a node cannot reach, although no band is between them. A link
// to a client that is cut in both directions counts only for the client.
func (d *diagram) unreached(s *chart.Split, from netsim.NodeID) (set nodeSet) {
	for _, to := range d.Rows.Nodes {
		if s.Cut(from, to) && !s.Sides.Apart(from, to) && (to <= script.MaxServers || !s.Cut(to, from)) {
			set[to] = true
		}
	}
	return set
}

// cutLinks calls visit for each time during which a node cannot reach a set of others on its own side.
// The rectangle is a strip above its lane.
func (d *diagram) cutLinks(visit func(strip draw.Rect, set nodeSet)) {
	for _, n := range d.Rows.Nodes {
		for i := 0; d.exact && i < len(d.splits); {
			from, to, set := d.splits[i].At, d.end, d.unreached(&d.splits[i], n)
			for i < len(d.splits) && d.unreached(&d.splits[i], n) == set {
				i++
			}
			if i < len(d.splits) {
				to = min(to, d.splits[i].At)
			}
			if x, h := d.p.edge(from), min(d.pt(17), d.pitch*0.3); set != (nodeSet{}) && to > max(from, d.Window.From) {
				visit(draw.Rect{X: x, Y: d.y(n) - d.thick()/2 - 2 - h, W: max(d.p.edge(to)-x, 1), H: h}.Intersect(d.p.Area), set)
			}
		}
	}
}

// bandLabels names the wide bands, in the column with the names of the lanes.
func (d *diagram) bandLabels(left float32) {
	d.partitions(func(band draw.Rect) {
		r := draw.Rect{X: left + 12, Y: band.Y, W: d.pt(20), H: band.H}
		if band.Intersect(d.p.Area).H >= d.pt(16) && d.free(r) {
			d.take(r)
			d.text(draw.Point{X: r.X, Y: r.Center().Y}, "cut", draw.Sans, sizeNote, draw.Left, d.theme.Danger)
		}
	})
}

// stripColors returns the opacity of a strip and the colour of its label. Both yield to a violation.
func (d *diagram) stripColors() (shade float32, ink draw.Color) {
	if len(d.Chain) > 0 {
		return 0.06, d.theme.Dim
	}
	return 0.15, d.theme.Danger
}

// cutLabel names the receivers in a strip of cutLinks, at the first free place.
func (d *diagram) cutLabel(strip draw.Rect, set nodeSet) {
	t := d.texts.begin().str("cannot reach")
	for n := range netsim.NodeID(chart.Nodes) {
		if set[n] {
			t.str(" ").endpoint(endpointOf(n))
		}
	}
	r, label := strip, t.end()
	shade, ink := d.stripColors()
	for r.W = d.width(label, draw.Sans, sizeNote) + 10; r.X+r.W <= strip.X+strip.W && r.H >= d.pt(12); r.X += 24 {
		if d.free(r) {
			d.take(r)
			d.List.Rect(d.textRect(r.Center(), r.W, sizeNote, draw.Center).Intersect(r), 0, d.theme.Background.Mix(d.theme.Danger, shade))
			d.text(r.Center(), label, draw.Sans, sizeNote, draw.Center, ink)
			return
		}
	}
}

// legend explains the shapes at the bottom of an area, and takes its room from the area.
func (d *diagram) legend(area *draw.Rect) {
	area.H -= d.pt(26)
	at, long, grey := draw.Point{X: area.X + 14, Y: area.Y + area.H + d.pt(15)}, d.pt(22), d.theme.Dim
	item := func(name string) (from, to draw.Point) {
		from, to = at, draw.Point{X: at.X + long, Y: at.Y}
		d.text(draw.Point{X: to.X + 7, Y: at.Y}, name, draw.Sans, sizeNote, draw.Left, grey)
		at.X = to.X + d.width(name, draw.Sans, sizeNote) + d.pt(24)
		return from, to
	}
	bar := func(name string, c draw.Color, h float32) {
		a, _ := item(name)
		d.List.Rect(draw.Rect{X: a.X, Y: a.Y - d.pt(h)/2, W: long, H: d.pt(h)}, 0, c)
	}
	dashes := func(name string, width, dash, gap float32) {
		a, b := item(name)
		d.List.DashedLine(grey, d.pt(width), dash, gap, a, b)
	}
	bar("leader", grey, 11)
	dashes("candidate", 8, 5, 3)
	bar("follower", grey, 3)
	dashes("crashed", 1.5, 2, 6)
	bar("message", grey, 1)
	dashes("refusal", 1, 6, 4)
	bar("cut", d.theme.Danger.Fade(0.2), 12)
	long = d.pt(8)
	a, _ := item("lost")
	d.cross(draw.Point{X: a.X + long/2, Y: a.Y}, long/2, d.theme.Danger)
	item("colour: term")
}
