package ui

import "strconv"

// A screen reader cannot read a canvas. So the page keeps the mirror: invisible HTML elements, one for each
// node, over the places where the nodes are drawn (web/page/mirror.js). This file prepares the nodes for
// it.

// MirrorNode is a node in the format of the page and the state file, for screen readers and tests.
type MirrorNode struct {
	ID        string     `json:"id"`
	Role      Role       `json:"role"`
	Label     string     `json:"label"`
	Value     string     `json:"value,omitempty"`
	Rect      [4]float32 `json:"rect"` // x, y, width and height in device pixels
	Focusable bool       `json:"focusable,omitempty"`
	Disabled  bool       `json:"disabled,omitempty"`
	Selected  bool       `json:"selected,omitempty"`
	Min       float64    `json:"min,omitempty"`
	Max       float64    `json:"max,omitempty"`
	Now       float64    `json:"now,omitempty"`
	Key       string     `json:"key,omitempty"`
	// In is the ID of the node that contains this one, or "" at the top level.
	In string `json:"in,omitempty"`
	// Level is the level of a heading, at least 2.
	Level int `json:"level,omitempty"`
	// Expanded is "true" or "false" for the button of a section that can be folded.
	Expanded string `json:"expanded,omitempty"`
}

// adaptToARIA makes the mirror of nodes[i] follow the rules of ARIA. parent is an index, or -1.
func (m *MirrorNode) adaptToARIA(nodes []Node, i, parent int) {
	n := &nodes[i]
	switch {
	case n.Fold: // the button that folds a section; Selected means that the section is open
		m.Expanded = strconv.FormatBool(n.Selected)
	case n.Role == RoleHeading && parent >= 0 && nodes[parent].Role == RoleMenu:
		m.Role = RoleText // a menu may contain only items
	case n.Role == RoleHeading:
		m.Level = 3 // a section, below the heading of its panel
		if i+1 < len(nodes) && nodes[i+1].Fold {
			m.Label = "" // the button in it has the label
		}
	case n.Role == RoleImage && parent >= 0 && nodes[parent].Role == RoleRow:
		m.Role = roleCell
	}
}

// wholePixels converts points to device pixels, and rounds them.
func wholePixels(x, scale float32) float32 { return float32(int(x*scale + 0.5)) }
