package scene

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// SpaceTime is the input of the space-time view.
type SpaceTime struct {
	Window Window
	// Outline shows the parts that Events does not cover.
	Outline *Timeline
	// Events has the events of the window. Without pages, only its End is used.
	Events chart.Range
	Rows   Rows
	// Top is the scroll position, if not all lanes have room.
	Top float32
	// Cone highlights the causal past and future of an event.
	Cone chart.Cone
	// Chain is the story of a violation. All other events are faint, unless there is a cone.
	Chain []story.Line
	// Hover is the element under the pointer, and Open that of the open story.
	Hover, Open story.Subject
	// Passes selects the messages that are not faint. nil selects all.
	Passes func(*chart.Event) bool
	// Title, if not "", adds a heading and a legend, for a picture that stands alone.
	Title string
}

// Rows has the places of the lanes, in units of the distance between two servers.
type Rows struct {
	Nodes  []netsim.NodeID // from top to bottom
	Y      [chart.Nodes + 1]float32
	Height float32
}

// The heights of a client's lane, and of the additional room between two sides.
const (
	clientRow = 0.6
	cutRow    = 0.45
)

// Nodes returns the number of servers and clients in the run.
func (t *Timeline) Nodes() int {
	n := t.traffic.clients
	for i := range t.lanes {
		n += min(len(t.lanes[i].spans), 1)
	}
	return n
}

// Rows orders the lanes by a partition. Clients are on the outer edge of their side.
func (t *Timeline) Rows(sides chart.Sides) (r Rows) {
	add := func(n netsim.NodeID, height float32) {
		r.Nodes, r.Y[n], r.Height = append(r.Nodes, n), r.Height+height/2, r.Height+height
	}
	clients := func(side uint8) {
		for id := range t.traffic.clients {
			if n := chart.ClientNode(kv.ClientID(id + 1)); sides[n] == side && r.Y[n] == 0 {
				add(n, clientRow)
			}
		}
	}
	clients(0)
	for i, side := range slices.Compact(slices.Sorted(slices.Values(sides[1 : len(t.lanes)+1]))) {
		if i == 0 {
			clients(side)
		} else {
			r.Height += cutRow
		}
		for k := range t.lanes {
			if sides[k+1] == side && len(t.lanes[k].spans) > 0 {
				add(netsim.NodeID(k+1), 1)
			}
		}
		clients(side)
	}
	return r
}

// Approach moves the lanes a step towards their places in to. It reports whether one has moved.
func (r *Rows) Approach(to *Rows) (moved bool) {
	step := func(at *float32, goal float32) {
		d := goal - *at
		moved = moved || d != 0
		*at = goal
		if max(d, -d) > 0.01 {
			*at -= d * 0.75
		}
	}
	r.Nodes = to.Nodes
	step(&r.Height, to.Height)
	for _, n := range r.Nodes {
		step(&r.Y[n], to.Y[n])
	}
	return moved
}

// diagram draws one frame of the space-time view.
type diagram struct {
	*plotter
	View *cluster.View
	*SpaceTime
	p          *Plot
	top, pitch float32
	end        netsim.Time // the last time that is drawn
	exact      bool        // Events covers the window
	crowd      float32     // events for each point of the width
	splits     []chart.Split
	drawn      []*chart.Event // the messages that may get a label
}

// Above these values of diagram.crowd, arrows have no heads, and routine messages are left out.
const (
	crowdHeads  = 0.6
	crowdArrows = 1.8
)

// SpaceTime draws servers and clients as lanes along the time, and messages as arrows between them.
// The cost of a frame does not grow with the window: a long one has less detail.
func (f *Frame) SpaceTime(area draw.Rect, in *SpaceTime, p *Plot) {
	pl := f.plotter()
	d := diagram{plotter: pl, View: f.View, SpaceTime: in, p: p, end: min(in.Window.To, in.Events.End.At)}
	pl.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Space-time", Rect: area})
	pl.List.Clip(area)
	area.Y, area.H = area.Y+4, area.H-4
	if n := len(in.Chain); n > 0 {
		pl.plotHeading(&area, "space/violation", "Causes of the "+in.Chain[n-1].Text, d.chainDetail(), d.theme.Danger)
	} else if in.Title != "" {
		title := pl.texts.begin().str(in.Title).str(" · ").clock(in.Window.From).str(" s to ").clock(max(d.end, in.Window.From)).str(" s").end()
		pl.plotHeading(&area, "space/title", title, "", d.theme.Text)
	}
	if in.Title != "" {
		d.legend(&area)
	}
	names := pl.pt(72)
	if pl.Options.Narrow {
		names = pl.pt(42)
	}
	pl.beginPlot(p, area, in.Window, names)
	d.arrange()
	d.names(area.X)
	d.bandLabels(area.X)
	pl.plotScrollbar(p, in.Top)

	pl.List.Clip(p.Area)
	d.cuts()
	d.cone()
	d.serverLanes()
	if d.crowd > crowdArrows && len(in.Chain) == 0 {
		d.volumes()
	}
	d.arrows()
	pl.plotPlayhead(p, !d.focused())
	d.operations()
	d.marks()
	d.cutLinks(d.cutLabel)
	d.terms()
	d.arrowLabels()
	d.focus()
	pl.List.Clip(draw.Rect{})
	d.list()
}

// chainDetail describes the violation, and the last effect of a missing rule.
func (d *diagram) chainDetail() string {
	t := d.texts.begin().str(d.Chain[len(d.Chain)-1].Detail)
	for _, l := range slices.Backward(d.Chain) {
		if l.Kind == story.Departed {
			return t.str(".\nAt ").clock(l.At).str(" s, ").str(l.Text).str(". ").str(l.Detail).end()
		}
	}
	return t.end()
}

// arrange sets the height of the lanes and the level of detail.
func (d *diagram) arrange() {
	a, r := d.p.Area, &d.Events
	d.exact = r.Complete && r.To >= d.end
	d.crowd = d.pt(float32(d.Outline.eventsIn(d.Window))) / min(a.W, 1200)
	for _, page := range r.Pages {
		for _, s := range page.Splits {
			if n := len(d.splits); n == 0 || !d.splits[n-1].Same(&s) {
				d.splits = append(d.splits, s)
			}
		}
	}
	d.p.Coarse = d.crowd > crowdArrows
	room := a.H - d.pt(actionsRow)
	d.pitch = min(max(room/max(d.Rows.Height, 1), d.pt(22)), d.pt(110))
	d.p.Hidden = max(d.pitch*d.Rows.Height-room-0.5, 0)
	d.Top = min(max(d.Top, 0), d.p.Hidden)
	d.top = a.Y + d.pt(actionsRow) - d.Top
}

// actionsRow is the height of the row above the lanes, at scale 1. It has the actions, or the number
// of messages.
const actionsRow = 22

// y returns the middle of a node's lane. Actions and other events without a lane are above all.
func (d *diagram) y(n netsim.NodeID) float32 {
	if int(n) >= len(d.Rows.Y) || d.Rows.Y[n] == 0 {
		return d.top - d.pt(actionsRow/2)
	}
	return d.top + d.pitch*d.Rows.Y[n]
}

// focused reports whether some events are highlighted.
func (d *diagram) focused() bool { return d.Cone.Of != 0 || len(d.Chain) > 0 }

// emphasis is the strength with which an element is drawn.
type emphasis uint8

const (
	faintly emphasis = iota
	plainly
	boldly
)

func (d *diagram) emphasis(id netsim.EventID) emphasis {
	switch r := d.Cone.Relation(id); {
	case r == chart.Direct:
		return boldly
	case r != chart.Concurrent || !d.focused():
		return plainly
	case d.Cone.Of == 0:
		if _, in := slices.BinarySearchFunc(d.Chain, id, func(l story.Line, id netsim.EventID) int { return int(l.Event) - int(id) }); in {
			return boldly
		}
	}
	return faintly
}

// names draws the name of each lane, with its state at the playhead if that is in view.
func (d *diagram) names(left float32) {
	for _, n := range d.Rows.Nodes {
		e := endpointOf(n)
		name := d.texts.begin().endpoint(e).end()
		if e.Client != 0 {
			d.plotName(d.p, left, d.y(n), d.pitch*clientRow, ThingClient(e.Client), name, "")
			continue
		}
		state := "absent"
		if s := d.View.Server(e.Server); !d.Window.Contains(d.View.Now) {
			state = ""
		} else if s != nil {
			state = role(s)
		}
		d.plotName(d.p, left, d.y(n), d.pitch, ThingServer(e.Server), name, state)
	}
}

// ConeShade is the opacity of the shade on the causal past and future, in the colour of text.
const ConeShade = 0.14

// cone shades the part of each lane that is in the causal past or future. The shade is grey, because
// each hue belongs to a term.
func (d *diagram) cone() {
	if d.Cone.Of == 0 {
		return
	}
	h := min(d.pitch*clientRow*0.9, d.pt(30))
	for _, n := range d.Rows.Nodes {
		shade := func(from, to netsim.Time) {
			if x := d.p.edge(from); from >= 0 && to > from {
				d.List.Rect(draw.Rect{X: x, Y: d.y(n) - h/2, W: d.p.edge(to) - x, H: h}, 5, d.theme.Text.Fade(ConeShade))
			}
		}
		shade(0, d.Cone.Until[n])
		shade(d.Cone.Since[n], d.Events.End.At)
	}
}

// focus marks the event of the cone, and explains the event under the pointer.
func (d *diagram) focus() {
	e := d.Events.Event(d.Cone.Of)
	if e == nil {
		return
	}
	at := d.place(e)
	d.List.Circle(at, d.pt(13), 0, d.theme.Text, 2)
	if d.Hover.Event == e.ID {
		note := e.Note
		if m := d.Events.Stored(e.ID); m != nil {
			note = d.texts.begin().server(m.Server).str(" stores entry ").num(uint64(m.Index)).str(" of term ").num(uint64(m.Term)).end()
		}
		d.plotTip(d.p, at, d.texts.begin().clock(e.At).str(" · ").str(cluster.Describe(&e.Record)).end(), note)
	}
}

// list adds the events around the playhead to the tree, without heartbeats. With a chain, it adds
// those of the chain. If the window is too long for single events, it adds the leaders.
func (d *diagram) list() {
	d.Tree.Add(ui.Node{ID: "space/events", Role: ui.RoleGroup, Label: "Events", Rect: d.p.Area})
	if len(d.Events.Pages) == 0 {
		d.listLeaders()
		return
	}
	first, last := d.Events.Bounds()
	wanted := func(id netsim.EventID) bool {
		e := d.Events.Event(id)
		if !d.Window.Contains(e.At) || story.Commentary(&e.Record) {
			return false
		}
		if len(d.Chain) > 0 {
			return slices.ContainsFunc(d.Chain, func(l story.Line) bool { return l.Event == id })
		}
		return (e.Note != "" || e.Topic > chart.Heartbeat) && (d.Passes == nil || d.Passes(e))
	}
	from := min(max(d.View.Events, first), last)
	for n := 0; from > first && n < mostListed*2/3; from-- {
		if wanted(from) {
			n++
		}
	}
	for id, n := from, 0; id <= last && n < mostListed; id++ {
		if e := d.Events.Event(id); wanted(id) {
			n++
			words := cluster.Describe(&e.Record)
			if e.Note != "" {
				words += ". " + e.Note
			}
			d.listed(d.p, story.Subject{Event: id}, d.texts.begin().str("space/event/").num(uint64(id)).end(), d.texts.begin().clock(e.At).end(), words, d.place(e))
		}
	}
}

func (d *diagram) listLeaders() {
	type reign struct {
		span
		node netsim.NodeID
	}
	var all []reign
	d.spans(func(n netsim.NodeID, s span, _ netsim.Time) {
		if s.role == laneLeads {
			all = append(all, reign{s, n})
		}
	})
	slices.SortStableFunc(all, func(a, b reign) int { return int(a.term) - int(b.term) })
	for i, r := range all[:min(len(all), mostListed)] {
		d.listed(d.p, story.Subject{Elected: r.term}, d.texts.begin().str("space/leader/").num(uint64(i)).end(), d.texts.begin().clock(r.from).end(),
			d.texts.begin().endpoint(endpointOf(r.node)).str(" leads term ").num(uint64(r.term)).end(), draw.Point{X: d.p.edge(r.from), Y: d.y(r.node)})
	}
}
