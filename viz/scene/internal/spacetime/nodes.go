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

// This file draws nothing. It adds events as nodes to the tree of controls (ui.Tree), so that a screen reader can
// read them and the keyboard can select them. The list has at most plot.MaxListed events.
//
// "Node" has two meanings here: a ui.Node is an element of that tree, and a netsim.NodeID names a server or a client.

// addEventNodes adds the events around the playhead to the tree, of which up to two thirds precede the playhead.
// If the window is too long for single events, it adds the leaders instead.
func (d *diagram) addEventNodes() {
	const maxPast = plot.MaxListed * 2 / 3
	d.Tree.Add(ui.Node{ID: "space/events", Role: ui.RoleGroup, Label: "Events", Rect: d.plot.Area})
	if len(d.Events.Pages) == 0 {
		d.addLeaderNodes()
		return
	}

	// Go back from the playhead until maxPast listed events are passed, and list the events from there.
	first, last := d.Events.Bounds()
	from := min(max(d.View.Events, first), last) // the event at the playhead, or the nearest known one
	for n := 0; from > first && n < maxPast; from-- {
		if d.isListed(d.Events.Event(from)) {
			n++
		}
	}
	for id, n := from, 0; id <= last && n < plot.MaxListed; id++ {
		if e := d.Events.Event(id); d.isListed(e) {
			d.addEventNode(e)
			n++
		}
	}
}

// isListed reports whether an event gets a node. While the view shows the causes of a violation, only those do.
// Otherwise an event needs a note, or a message other than a heartbeat, and must pass the user's filter.
func (d *diagram) isListed(e *chart.Event) bool {
	// Commentary, such as a lesson's note, has no effect on the cluster, and may contain the answer to a question.
	if !d.Window.Contains(e.At) || story.Commentary(&e.Record) {
		return false
	}
	if len(d.Chain) > 0 {
		return slices.ContainsFunc(d.Chain, func(l story.Line) bool { return l.Event == e.ID })
	}
	// The topics up to Heartbeat are NoMessage and Heartbeat. A note is the event's sentence in the narration.
	notable := e.Note != "" || e.Topic > chart.Heartbeat
	return notable && (d.Passes == nil || d.Passes(e))
}

// addEventNode adds the node of one event, with its time as the label and its description as the value.
func (d *diagram) addEventNode(e *chart.Event) {
	description := cluster.Describe(&e.Record)
	if e.Note != "" {
		description += ". " + e.Note
	}
	id := d.Texts.Begin().Str("space/event/").Num(uint64(e.ID)).End()
	clock := d.Texts.Begin().Clock(e.At).End()
	d.AddListed(d.plot, story.Subject{Event: e.ID}, id, clock, description, d.eventPoint(e))
}

// addLeaderNodes adds a node for each time in the window during which a server led, in the order of the terms.
func (d *diagram) addLeaderNodes() {
	type leadership struct {
		outline.Span
		node netsim.NodeID
	}
	var all []leadership
	d.eachSpan(func(n netsim.NodeID, s outline.Span, _ netsim.Time) {
		if s.Role == outline.Leader {
			all = append(all, leadership{Span: s, node: n})
		}
	})
	slices.SortStableFunc(all, func(a, b leadership) int { return cmp.Compare(a.Term, b.Term) })

	t := &d.Texts
	for i, l := range all[:min(len(all), plot.MaxListed)] {
		id := t.Begin().Str("space/leader/").Num(uint64(i)).End()
		clock := t.Begin().Clock(l.From).End()
		description := t.Begin().Endpoint(facts.EndpointOf(l.node)).Str(" leads term ").Num(uint64(l.Term)).End()
		at := draw.Point{X: d.plot.Edge(l.From), Y: d.y(l.node)}
		d.AddListed(d.plot, story.Subject{Elected: l.Term}, id, clock, description, at)
	}
}
