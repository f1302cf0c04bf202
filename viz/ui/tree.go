package ui

import (
	"slices"

	"raftarium/viz/draw"
)

// Role is the purpose of a node. The names are those of ARIA.
type Role string

// The roles in use.
const (
	RoleButton   Role = "button"
	RoleSlider   Role = "slider"
	RoleSwitch   Role = "switch"
	RoleTab      Role = "tab"
	RoleMenu     Role = "menu"
	RoleMenuItem Role = "menuitem"
	RoleTextBox  Role = "textbox"
	RoleImage    Role = "img"    // a drawn object: a server, a client, a message, a log cell
	RoleGroup    Role = "group"  // a panel
	RoleText     Role = "text"   // a text
	RoleStatus   Role = "status" // a text that a screen reader announces when it changes
	RoleDialog   Role = "dialog"
)

// These roles give the tree its structure. The pointer ignores their nodes.
const (
	RoleHeading      Role = "heading"
	RoleTabList      Role = "tablist"
	RoleTable        Role = "table"
	RoleRow          Role = "row"
	RoleRowHeader    Role = "rowheader"
	RoleColumnHeader Role = "columnheader"
	roleCell         Role = "cell" // an image in a row, only in the mirror
)

// takesPointer reports whether the pointer can hit nodes with this role.
func (r Role) takesPointer() bool {
	switch r {
	case RoleGroup, RoleText, RoleHeading, RoleTabList, RoleTable, RoleRow, RoleRowHeader, RoleColumnHeader:
		return false
	}
	return true
}

// isContainer reports whether a node with this role is the parent of the later nodes whose middle is inside
// its rectangle: see parentOf.
func (r Role) isContainer() bool {
	switch r {
	case RoleGroup, RoleDialog, RoleMenu, RoleTabList, RoleTable, RoleRow:
		return true
	}
	return false
}

// isModal reports whether a node with this role keeps the keyboard focus inside itself.
func (r Role) isModal() bool { return r == RoleDialog || r == RoleMenu }

// Node is an element of the interface.
type Node struct {
	// ID is unique and does not change between frames: "button/crash", "server/2", "client/1",
	// "message/812", "cell/3/17", "slider/loss".
	ID    string
	Role  Role
	Label string
	Value string // its present value: "5 %", "leader, currentTerm 7"
	Rect  draw.Rect
	// Focusable reports whether Tab and the arrows can reach the node.
	Focusable bool
	Disabled  bool
	Selected  bool // pressed, checked or chosen
	// Fold marks the button of a section that can be folded. Selected means that the section is
	// open. The node before it is the section's heading.
	Fold bool
	// Min, Max and Now are the range and the value of a slider.
	Min, Max, Now float64
	// Key is the keyboard shortcut, or "".
	Key string
}

// Tree contains the nodes on the screen in drawing order: later nodes are on top. It is a flat list. The
// nesting and the reading order follow from the roles and the rectangles: see outline.go.
type Tree struct {
	Nodes []Node
	// recent contains the IDs of the nodes that had the keyboard focus, the latest last. Tab
	// returns to them.
	recent []string
}

// Reset empties the tree and keeps its memory.
func (t *Tree) Reset() { t.Nodes = t.Nodes[:0] }

// Add appends a node and returns it. The caller may change the node until the next call of Add.
//
//go:noinline
func (t *Tree) Add(n Node) *Node {
	t.Nodes = append(t.Nodes, n)
	return &t.Nodes[len(t.Nodes)-1]
}

// At returns the topmost node at p that is a control, a status or an image, or nil.
func (t *Tree) At(p draw.Point) *Node {
	for i := len(t.Nodes) - 1; i >= 0; i-- {
		n := &t.Nodes[i]
		if n.Role.takesPointer() && n.Rect.Contains(p) {
			return n
		}
	}
	return nil
}

// Find returns the node with the given ID, or nil.
func (t *Tree) Find(id string) *Node {
	for i := range t.Nodes {
		if t.Nodes[i].ID == id {
			return &t.Nodes[i]
		}
	}
	return nil
}

// Mirror returns the nodes in reading order, each after the node that contains it. Each panel
// begins with a heading. scale is the number of device pixels per point. key returns the keyboard
// shortcut of a node.
func (t *Tree) Mirror(scale float32, key func(*Node) string) []MirrorNode {
	o := outlineOf(t.Nodes)
	out := make([]MirrorNode, 0, len(t.Nodes)+len(panelOrder))
	for _, i := range o.order {
		n := &t.Nodes[i]
		m := MirrorNode{
			ID: n.ID, Role: n.Role, Label: n.Label, Value: n.Value,
			Rect:      [4]float32{wholePixels(n.Rect.X, scale), wholePixels(n.Rect.Y, scale), wholePixels(n.Rect.W, scale), wholePixels(n.Rect.H, scale)},
			Focusable: n.Focusable, Disabled: n.Disabled, Selected: n.Selected, Min: n.Min, Max: n.Max, Now: n.Now, Key: key(n),
		}
		parent := o.parent[i]
		if parent >= 0 {
			m.In = t.Nodes[parent].ID
		}

		m.adaptToARIA(t.Nodes, i, parent)
		out = append(out, m)

		// Users of screen readers jump from heading to heading, so each panel gets one.
		isPanel := parent < 0 && (n.Role == RoleGroup || n.Role == RoleDialog)
		if isPanel && n.Label != "" {
			out = append(out, MirrorNode{ID: n.ID + "/heading", Role: RoleHeading, Label: n.Label, Rect: m.Rect, In: n.ID, Level: 2})
		}
	}
	return out
}

// maxRecent is the maximum number of remembered focused nodes.
const maxRecent = 32

// rememberFocus records that a node has the focus.
func (t *Tree) rememberFocus(id string) {
	isLatest := len(t.recent) > 0 && t.recent[len(t.recent)-1] == id
	if id == "" || isLatest {
		return
	}
	if i := slices.Index(t.recent, id); i >= 0 {
		t.recent = slices.Delete(t.recent, i, i+1)
	} else if len(t.recent) == maxRecent {
		t.recent = slices.Delete(t.recent, 0, 1)
	}
	t.recent = append(t.recent, id)
}
