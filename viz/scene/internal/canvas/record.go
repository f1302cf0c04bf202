package canvas

import (
	"slices"

	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// record describes the last frame, for the handling of input.
//
// A node is an element of the tree of controls (ui.Tree), which screen readers and the keyboard use. The tree
// knows a node only by its ID. While a view adds its nodes, the canvas records what each one stands for: a thing,
// such as a server, or a link to a moment of the run. The handler of a press then looks that up, and need not
// parse the ID.
type record struct {
	things   []thingNode
	parts    []part
	instants []instantNode
	symbols  []Symbol
}

// thingNode is a node of the tree that stands for a thing.
type thingNode struct {
	id    string
	thing thing.Thing
}

// part is an additional area in which a press selects a thing, such as the label of a message.
type part struct {
	of   thing.Thing
	rect draw.Rect
}

// Instant is the target of a link to a moment of the run.
type Instant struct {
	Event netsim.EventID // 0 if only the time is known
	At    netsim.Time
}

// instantNode is a node of the tree that links to an instant.
type instantNode struct {
	id string
	to Instant
}

// ForgetNodes forgets the things, instants and symbols of the last frame.
func (rec *record) ForgetNodes() {
	rec.things = rec.things[:0]
	rec.parts = rec.parts[:0]
	rec.instants = rec.instants[:0]
	rec.symbols = rec.symbols[:0]
}

// ThingOf returns the thing of a node, or the zero Thing.
func (rec *record) ThingOf(nodeID string) thing.Thing {
	for i := range rec.things {
		if rec.things[i].id == nodeID {
			return rec.things[i].thing
		}
	}
	return thing.Thing{}
}

// AddPart records an area that belongs to a thing, such as the label of a message.
func (rec *record) AddPart(of thing.Thing, r draw.Rect) { rec.parts = append(rec.parts, part{of, r}) }

// PartAt returns the thing whose part is nearest to a point among those that contain it, or the zero Thing.
func (rec *record) PartAt(p draw.Point) (of thing.Thing) {
	var nearest float32
	for _, part := range rec.parts {
		if !part.rect.Contains(p) {
			continue
		}
		distance := plane.Distance(part.rect.Center(), p)
		// The first hit always counts. At equal distances, the part that was added later wins.
		if of.Kind == thing.Nothing || distance <= nearest {
			of = part.of
			nearest = distance
		}
	}
	return of
}

// InstantOf returns the target of a link. ok is false if the node is no link to an instant.
func (rec *record) InstantOf(nodeID string) (to Instant, ok bool) {
	for _, n := range rec.instants {
		if n.id == nodeID {
			return n.to, true
		}
	}
	return Instant{}, false
}

// SymbolAt returns the topmost symbol within a distance of p, or the zero Symbol.
func (rec *record) SymbolAt(p draw.Point, reach float32) Symbol {
	for _, s := range slices.Backward(rec.symbols) {
		if s.reaches(p, reach) {
			return s
		}
	}
	return Symbol{}
}
