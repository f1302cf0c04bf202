package canvas

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/ui"
)

// A node is an element of the tree of controls (ui.Tree), which screen readers and the keyboard use. The tree
// knows a node only by its ID. While a view adds its nodes, the canvas records what each one stands for: a thing,
// such as a server, or a link to a moment of the run. The handler of a press then looks that up, and need not
// parse the ID.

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
func (cv *Canvas) ForgetNodes() {
	cv.things = cv.things[:0]
	cv.parts = cv.parts[:0]
	cv.instants = cv.instants[:0]
	cv.symbols = cv.symbols[:0]
}

// AddThing adds the node of a thing to the tree. n.Value is the description that a screen reader speaks after the
// label, and AddThing extends it for a cause of a violation.
func (cv *Canvas) AddThing(t thing.Thing, n ui.Node) {
	if cv.IsCause(t) {
		n.Value = cv.Texts.Begin().Str(n.Value).Str(", a cause of the violation").End()
	}
	cv.things = append(cv.things, thingNode{id: n.ID, thing: t})
	cv.Tree.Add(n)
}

// ThingOf returns the thing of a node, or the zero Thing.
func (cv *Canvas) ThingOf(nodeID string) thing.Thing {
	for i := range cv.things {
		if cv.things[i].id == nodeID {
			return cv.things[i].thing
		}
	}
	return thing.Thing{}
}

// AddPart records an area that belongs to a thing, such as the label of a message.
func (cv *Canvas) AddPart(of thing.Thing, r draw.Rect) { cv.parts = append(cv.parts, part{of, r}) }

// PartAt returns the thing whose part is nearest to a point among those that contain it, or the zero Thing.
func (cv *Canvas) PartAt(p draw.Point) (of thing.Thing) {
	var nearest float32
	for _, part := range cv.parts {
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

// AddClient adds a client to the tree, with its state in words.
func (cv *Canvas) AddClient(c *cluster.ClientView, r draw.Rect) {
	t := &cv.Texts
	me := thing.OfClient(c.ID)
	cv.AddThing(me, ui.Node{
		ID:    t.Begin().Str("client/").Num(uint64(c.ID)).End(),
		Label: t.Begin().Str("Client ").Client(c.ID).End(),
		Value: viewtext.ClientState(t, c),
		Role:  ui.RoleImage, Rect: r, Focusable: true, Selected: cv.Selected == me,
	})
}

// AddInstant adds a node to the tree as a button that links to an instant.
func (cv *Canvas) AddInstant(to Instant, n ui.Node) {
	cv.instants = append(cv.instants, instantNode{id: n.ID, to: to})
	n.Role = ui.RoleButton
	n.Focusable = true
	cv.Tree.Add(n)
}

// InstantOf returns the target of a link. ok is false if the node is no link to an instant.
func (cv *Canvas) InstantOf(nodeID string) (to Instant, ok bool) {
	for _, n := range cv.instants {
		if n.id == nodeID {
			return n.to, true
		}
	}
	return Instant{}, false
}
