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

// This file highlights the causal past and future of an event, or the causes of a violation.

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

// ConeShade is the opacity of the shade on the causal past and future, in the colour of text.
const ConeShade = 0.14

// cone shades the part of each lane that is in the causal past or future. The shade is grey, because
// each hue belongs to a term.
func (d *diagram) cone() {
	if d.Cone.Of == 0 {
		return
	}
	h := min(d.pitch*outline.ClientRow*0.9, d.Pt(30))
	for _, n := range d.Rows.Nodes {
		shade := func(from, to netsim.Time) {
			if x := d.p.Edge(from); from >= 0 && to > from {
				d.List.Rect(draw.Rect{X: x, Y: d.y(n) - h/2, W: d.p.Edge(to) - x, H: h}, 5, d.Theme.Text.Fade(ConeShade))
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
	d.List.Circle(at, d.Pt(13), 0, d.Theme.Text, 2)
	if d.Hover.Event == e.ID {
		note := e.Note
		if m := d.Events.Stored(e.ID); m != nil {
			note = d.Texts.Begin().Server(m.Server).Str(" stores entry ").Num(uint64(m.Index)).Str(" of term ").Num(uint64(m.Term)).End()
		}
		d.Tip(d.p, at, d.Texts.Begin().Clock(e.At).Str(" · ").Str(cluster.Describe(&e.Record)).End(), note)
	}
}

// chainMarks marks a violation, the event that it contradicts, and the effects of a missing rule.
func (d *diagram) chainMarks() {
	for _, l := range slices.Backward(d.Chain) {
		e := d.Events.Event(l.Event)
		if e == nil || !d.Window.Contains(e.At) {
			continue
		}
		switch at := d.place(e); {
		case l.Kind == story.Violated:
			if l.Server != 0 {
				at.Y = d.y(netsim.NodeID(l.Server))
			}
			d.CauseBadge(at, d.thick()*0.75+2)
			d.laneLabel(at, "violation", draw.SansBold, d.Theme.Danger)
		case l.Contradicted:
			d.List.Circle(at, d.Pt(11), 0, d.Theme.Danger, 2)
			d.laneLabel(at, "contradicted later", draw.SansBold, d.Theme.Danger)
		case l.Kind == story.Departed:
			d.List.Circle(at, d.Pt(14), 0, d.Theme.Warning, 2)
			d.laneLabel(at, "rule is off", draw.SansBold, d.Theme.Warning)
		}
	}
}
