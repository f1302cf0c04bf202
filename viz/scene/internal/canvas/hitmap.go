package canvas

import (
	"slices"

	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/thing"
)

// hitMap records what was drawn in the last frame, for input handling.
//
// The accessibility tree (ui.Tree) knows nodes only by ID. As a view adds nodes, the canvas records what each
// represents: a thing, such as a server, or a link to a position in the run. Click handlers can then look that up
// instead of parsing the ID.
type hitMap struct {
	things  []thingNode
	parts   []part
	links   []linkNode
	symbols []Symbol
}

// thingNode associates a tree node with a thing.
type thingNode struct {
	id    string
	thing thing.Thing
}

// part is an extra clickable area for a thing, such as a message's label.
type part struct {
	owner thing.Thing
	rect  draw.Rect
}

// linkNode associates a tree node with its link target.
type linkNode struct {
	id string
	to check.Moment
}

// ForgetNodes clears everything recorded for the previous frame.
func (m *hitMap) ForgetNodes() {
	m.things = m.things[:0]
	m.parts = m.parts[:0]
	m.links = m.links[:0]
	m.symbols = m.symbols[:0]
}

// SymbolCount returns the number of symbols recorded so far.
func (m *hitMap) SymbolCount() int { return len(m.symbols) }

// KeepSymbols forgets all but the first n symbols.
func (m *hitMap) KeepSymbols(n int) { m.symbols = m.symbols[:n] }

// ThingOf returns the thing that a node represents, or the zero Thing.
func (m *hitMap) ThingOf(nodeID string) thing.Thing {
	for i := range m.things {
		if m.things[i].id == nodeID {
			return m.things[i].thing
		}
	}
	return thing.Thing{}
}

// AddPart records r as an extra clickable area for owner, such as a message's label.
func (m *hitMap) AddPart(owner thing.Thing, r draw.Rect) { m.parts = append(m.parts, part{owner, r}) }

// PartAt returns the owner of the part containing p, or the zero Thing. If parts overlap, the nearest centre wins.
func (m *hitMap) PartAt(p draw.Point) (owner thing.Thing) {
	var nearest float32
	for _, part := range m.parts {
		if !part.rect.Contains(p) {
			continue
		}
		distance := draw.Distance(part.rect.Center(), p)
		// Ties go to the part added later.
		if owner.Kind == thing.Nothing || distance <= nearest {
			owner = part.owner
			nearest = distance
		}
	}
	return owner
}

// LinkTarget returns the position that a node links to. ok is false if the node wasn't added with AddLink.
func (m *hitMap) LinkTarget(nodeID string) (to check.Moment, ok bool) {
	for _, n := range m.links {
		if n.id == nodeID {
			return n.to, true
		}
	}
	return check.Moment{}, false
}

// SymbolAt returns the topmost symbol within reach of p, or the zero Symbol.
func (m *hitMap) SymbolAt(p draw.Point, reach float32) Symbol {
	for _, s := range slices.Backward(m.symbols) {
		if s.isNear(p, reach) {
			return s
		}
	}
	return Symbol{}
}
