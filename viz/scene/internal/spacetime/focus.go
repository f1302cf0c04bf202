package spacetime

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/outline"
)

// This file highlights events, in one of two ways. The cone of an event is its causal past and future: the events
// that happened before or after it, in Lamport's sense. The chain of a violation is the list of the events that
// led to it. If the view has both, the cone decides which events are faint.

// hasHighlight reports whether some events are highlighted. Cone.Of is the event whose cone shows, or 0.
func (d *diagram) hasHighlight() bool { return d.Cone.Of != 0 || len(d.Chain) > 0 }

// emphasis is the strength with which an element is drawn.
type emphasis uint8

const (
	faintly emphasis = iota
	plainly
	boldly
)

// emphasis returns the strength of an event. With a cone, its event, the direct causes of that event and the
// messages that it sent are bold, and concurrent events are faint. With only a chain, the chain is bold and the
// rest is faint.
func (d *diagram) emphasis(id netsim.EventID) emphasis {
	relation := d.Cone.Relation(id) // Concurrent also for an event that the cone does not cover
	switch {
	case relation == chart.Direct:
		return boldly
	case relation != chart.Concurrent || !d.hasHighlight():
		return plainly
	case d.Cone.Of == 0 && d.inChain(id):
		return boldly
	}
	return faintly
}

// inChain reports whether an event is in the chain, which is sorted by the IDs of its events.
func (d *diagram) inChain(id netsim.EventID) bool {
	compare := func(l story.Line, id netsim.EventID) int { return int(l.Event) - int(id) }
	_, found := slices.BinarySearchFunc(d.Chain, id, compare)
	return found
}

// ConeShade is the opacity of the shade on the causal past and future, in the colour of text.
const ConeShade = 0.14

// drawCone shades the part of each lane that is in the causal past or future. The shade is grey, because
// each hue belongs to a term.
func (d *diagram) drawCone() {
	if d.Cone.Of == 0 {
		return
	}
	h := min(d.laneDistance*outline.ClientRow*0.9, d.Pt(30))
	for _, n := range d.Rows.Nodes {
		shade := func(from, to netsim.Time) {
			if x := d.plot.Edge(from); from >= 0 && to > from {
				d.List.Rect(draw.Rect{X: x, Y: d.y(n) - h/2, W: d.plot.Edge(to) - x, H: h}, 5, d.Theme.Text.Fade(ConeShade))
			}
		}
		// Until and Since are -1 for a node without such an event, and then nothing is shaded.
		shade(0, d.Cone.Until[n])
		shade(d.Cone.Since[n], d.Events.End.At)
	}
}

// drawConeEvent draws a ring around the event whose cone is shown, and a tooltip if the pointer is on that event.
func (d *diagram) drawConeEvent() {
	e := d.Events.Event(d.Cone.Of)
	if e == nil {
		return
	}
	at := d.eventPoint(e)
	d.List.Circle(at, d.Pt(13), 0, d.Theme.Text, 2)
	if d.Hover.Event == e.ID {
		note := e.Note
		if m := d.Events.Stored(e.ID); m != nil {
			t := d.Texts.Begin().Server(m.Server).Str(" stores entry ").Num(uint64(m.Index))
			note = t.Str(" of term ").Num(uint64(m.Term)).End()
		}
		d.DrawTip(d.plot, at, d.Texts.Begin().Clock(e.At).Str(" · ").Str(cluster.Describe(&e.Record)).End(), note)
	}
}

// drawChainMarks marks three kinds of events in the chain: the violation (Violated), the earlier event that it
// contradicts (Contradicted), and each event that a disabled rule of Raft would have changed (Departed). It goes
// backwards, so that the violation gets the room for its label first.
func (d *diagram) drawChainMarks() {
	for _, l := range slices.Backward(d.Chain) {
		e := d.Events.Event(l.Event)
		if e == nil || !d.Window.Contains(e.At) {
			continue
		}
		at := d.eventPoint(e)
		switch {
		case l.Kind == story.Violated:
			if l.Server != 0 {
				at.Y = d.y(netsim.NodeID(l.Server))
			}
			d.DrawCauseBadge(at, d.leaderThickness()*0.75+2)
			d.drawLaneLabel(at, "violation", draw.SansBold, d.Theme.Danger)
		case l.Contradicted:
			d.List.Circle(at, d.Pt(11), 0, d.Theme.Danger, 2)
			d.drawLaneLabel(at, "contradicted later", draw.SansBold, d.Theme.Danger)
		case l.Kind == story.Departed:
			d.List.Circle(at, d.Pt(14), 0, d.Theme.Warning, 2)
			d.drawLaneLabel(at, "rule is off", draw.SansBold, d.Theme.Warning)
		}
	}
}
