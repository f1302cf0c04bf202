package ui

import "strconv"

// Screen readers can't read a canvas, so the page maintains a "mirror": an invisible HTML element on top of each node
// (web/page/mirror.js). This file prepares the nodes for it.

// MirrorNode is a node's JSON form, used by the page for screen readers and by the state file for tests.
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
	// In is the parent node's ID, or "" at the top level.
	In string `json:"in,omitempty"`
	// Level is the heading level, starting at 2.
	Level int `json:"level,omitempty"`
	// Expanded is "true" or "false" for a collapsible section's button.
	Expanded string `json:"expanded,omitempty"`
}

// adaptToARIA adjusts m, which mirrors nodes[i], to follow ARIA's rules. parent is an index into nodes, or -1.
func (m *MirrorNode) adaptToARIA(nodes []Node, i, parent int) {
	n := &nodes[i]
	switch {
	case n.Fold: // a collapsible section's button; Selected means expanded
		m.Expanded = strconv.FormatBool(n.Selected)
	case n.Role == RoleHeading && parent >= 0 && nodes[parent].Role == RoleMenu:
		m.Role = RoleText // a menu may contain only items
	case n.Role == RoleHeading:
		m.Level = 3 // a section, one level below its panel
		if i+1 < len(nodes) && nodes[i+1].Fold {
			m.Label = "" // the button inside it carries the label
		}
	case n.Role == RoleImage && parent >= 0 && nodes[parent].Role == RoleRow:
		m.Role = roleCell
	}
}

// toPixels converts points to whole device pixels.
func toPixels(x, scale float32) float32 { return float32(int(x*scale + 0.5)) }
