package spacetime

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/outline"
	"raftarium/viz/scene/internal/plot"
	"raftarium/viz/ui"
)

// list adds the events around the playhead to the tree, without heartbeats. With a chain, it adds
// those of the chain. If the window is too long for single events, it adds the leaders.
func (d *diagram) list() {
	const maxPast = plot.MaxListed * 2 / 3
	d.Tree.Add(ui.Node{ID: "space/events", Role: ui.RoleGroup, Label: "Events", Rect: d.p.Area})
	if len(d.Events.Pages) == 0 {
		d.listLeaders()
		return
	}

	first, last := d.Events.Bounds()
	from := min(max(d.View.Events, first), last)
	for n := 0; from > first && n < maxPast; from-- {
		if d.isListed(d.Events.Event(from)) {
			n++
		}
	}
	for id, n := from, 0; id <= last && n < plot.MaxListed; id++ {
		if e := d.Events.Event(id); d.isListed(e) {
			d.listEvent(e)
			n++
		}
	}
}

func (d *diagram) isListed(e *chart.Event) bool {
	if !d.Window.Contains(e.At) || story.Commentary(&e.Record) {
		return false
	}
	if len(d.Chain) > 0 {
		return slices.ContainsFunc(d.Chain, func(l story.Line) bool { return l.Event == e.ID })
	}
	notable := e.Note != "" || e.Topic > chart.Heartbeat
	return notable && (d.Passes == nil || d.Passes(e))
}

func (d *diagram) listEvent(e *chart.Event) {
	description := cluster.Describe(&e.Record)
	if e.Note != "" {
		description += ". " + e.Note
	}
	id := d.Texts.Begin().Str("space/event/").Num(uint64(e.ID)).End()
	clock := d.Texts.Begin().Clock(e.At).End()
	d.AddListed(d.p, story.Subject{Event: e.ID}, id, clock, description, d.place(e))
}

func (d *diagram) listLeaders() {
	type leadership struct {
		outline.Span
		node netsim.NodeID
	}
	var all []leadership
	d.spans(func(n netsim.NodeID, s outline.Span, _ netsim.Time) {
		if s.Role == outline.Leader {
			all = append(all, leadership{s, n})
		}
	})
	slices.SortStableFunc(all, func(a, b leadership) int { return cmp.Compare(a.Term, b.Term) })

	t := &d.Texts
	for i, l := range all[:min(len(all), plot.MaxListed)] {
		id := t.Begin().Str("space/leader/").Num(uint64(i)).End()
		clock := t.Begin().Clock(l.From).End()
		description := t.Begin().Endpoint(facts.EndpointOf(l.node)).Str(" leads term ").Num(uint64(l.Term)).End()
		d.AddListed(d.p, story.Subject{Elected: l.Term}, id, clock, description, draw.Point{X: d.p.Edge(l.From), Y: d.y(l.node)})
	}
}
