package ui

import (
	"slices"

	"raftarium/viz/draw"
)

// Role is a node's purpose, named as in ARIA.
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
	RoleText     Role = "text"   // static text
	RoleStatus   Role = "status" // text that screen readers announce when it changes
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

// hitTestable reports whether the pointer can hit nodes with this role.
func (r Role) hitTestable() bool {
	switch r {
	case RoleGroup, RoleText, RoleHeading, RoleTabList, RoleTable, RoleRow, RoleRowHeader, RoleColumnHeader:
		return false
	}
	return true
}

// isContainer reports whether nodes with this role adopt later nodes whose centres they cover; see parentOf.
func (r Role) isContainer() bool {
	switch r {
	case RoleGroup, RoleDialog, RoleMenu, RoleTabList, RoleTable, RoleRow:
		return true
	}
	return false
}

// isModal reports whether nodes with this role trap the keyboard focus.
func (r Role) isModal() bool { return r == RoleDialog || r == RoleMenu }

// Node is an element of the interface.
type Node struct {
	// ID is unique and stable across frames, such as "button/crash", "server/2", "client/1", "message/812",
	// "cell/3/17", "slider/loss".
	ID    string
	Role  Role
	Label string
	Value string // current value, such as "5 %" or "leader, currentTerm 7"
	Rect  draw.Rect
	// Focusable reports whether Tab and the arrows can reach the node.
	Focusable bool
	Disabled  bool
	Selected  bool // pressed, checked or chosen
	// Fold marks a collapsible section's button, for which Selected means expanded. The preceding node is the section's
	// heading.
	Fold bool
	// Min, Max and Now are a slider's range and current value.
	Min, Max, Now float64
	// Key is the keyboard shortcut, or "".
	Key string
}

// Tree holds the on-screen nodes in drawing order, so later nodes are on top. Despite its name it's a flat list;
// outline.go derives the nesting and reading order from the roles and rectangles.
type Tree struct {
	Nodes []Node
	// recent lists the IDs of recently focused nodes, newest last, so that Tab can return to them.
	recent []string
}

// Reset empties the tree but keeps its memory.
func (t *Tree) Reset() { t.Nodes = t.Nodes[:0] }

// Add appends n.
//
//go:noinline
func (t *Tree) Add(n Node) { t.Nodes = append(t.Nodes, n) }

// At returns the topmost node at p that is a control, status, image, dialog or menu, or nil.
func (t *Tree) At(p draw.Point) *Node {
	for i := len(t.Nodes) - 1; i >= 0; i-- {
		n := &t.Nodes[i]
		if n.Role.hitTestable() && n.Rect.Contains(p) {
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

// Mirror returns the nodes in reading order, parents first, with a heading added to each labelled panel. scale is in
// device pixels per point, and key returns a node's keyboard shortcut.
func (t *Tree) Mirror(scale float32, key func(*Node) string) []MirrorNode {
	o := outlineOf(t.Nodes)
	out := make([]MirrorNode, 0, len(t.Nodes)+len(panelOrder))
	for _, i := range o.order {
		n := &t.Nodes[i]
		m := MirrorNode{
			ID: n.ID, Role: n.Role, Label: n.Label, Value: n.Value,
			Rect:      [4]float32{toPixels(n.Rect.X, scale), toPixels(n.Rect.Y, scale), toPixels(n.Rect.W, scale), toPixels(n.Rect.H, scale)},
			Focusable: n.Focusable, Disabled: n.Disabled, Selected: n.Selected, Min: n.Min, Max: n.Max, Now: n.Now, Key: key(n),
		}
		parent := o.parent[i]
		if parent >= 0 {
			m.In = t.Nodes[parent].ID
		}

		m.adaptToARIA(t.Nodes, i, parent)
		out = append(out, m)

		// Screen reader users navigate by heading, so give each panel one.
		isPanel := parent < 0 && (n.Role == RoleGroup || n.Role == RoleDialog)
		if isPanel && n.Label != "" {
			out = append(out, MirrorNode{ID: n.ID + "/heading", Role: RoleHeading, Label: n.Label, Rect: m.Rect, In: n.ID, Level: 2})
		}
	}
	return out
}

// maxRecent limits the length of Tree.recent.
const maxRecent = 32

// rememberFocus makes id the newest entry in t.recent, evicting the oldest if it's full.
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
