package scene

import (
	"raftarium/netsim"
	"raftarium/viz/ui"
)

// thingNode is a node of the tree that stands for a thing.
type thingNode struct {
	id    string
	thing Thing
}

// instant is the target of a link to a moment of the run. event is 0 if only the time is known.
type instant struct {
	event netsim.EventID
	at    netsim.Time
}

// instantNode is a node of the tree that links to an instant.
type instantNode struct {
	id string
	instant
}

// Begin forgets the things and instants of the last frame. Call it before each layout.
func (s *Scratch) Begin() { s.things, s.instants = s.things[:0], s.instants[:0] }

// Thing returns the thing of a node that was drawn since Begin, or the zero Thing.
func (s *Scratch) Thing(nodeID string) Thing {
	for i := range s.things {
		if s.things[i].id == nodeID {
			return s.things[i].thing
		}
	}
	return Thing{}
}

// Instant returns the target of a link that was drawn since Begin. event is 0 if only the time is
// known. ok is false if the node is no link to an instant.
func (s *Scratch) Instant(nodeID string) (event netsim.EventID, at netsim.Time, ok bool) {
	for _, n := range s.instants {
		if n.id == nodeID {
			return n.event, n.at, true
		}
	}
	return 0, 0, false
}

// addThing adds the node of a thing to the tree.
func (cv *canvas) addThing(t Thing, n ui.Node) {
	if cv.isCause(t) {
		n.Value = cv.texts.begin().str(n.Value).str(", a cause of the violation").end()
	}
	cv.things = append(cv.things, thingNode{n.ID, t})
	cv.Tree.Add(n)
}

// addInstant adds a node to the tree as a button that links to an instant.
func (cv *canvas) addInstant(to instant, n ui.Node) {
	cv.instants = append(cv.instants, instantNode{n.ID, to})
	n.Role, n.Focusable = ui.RoleButton, true
	cv.Tree.Add(n)
}

// picked reports whether a thing is selected or under the pointer.
func (cv *canvas) picked(t Thing) bool { return cv.Options.Selected == t || cv.Options.Hover == t }
