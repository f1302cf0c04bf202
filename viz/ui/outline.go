package ui

import (
	"cmp"
	"slices"
	"strings"
)

// Screen readers and the Tab key need the nodes nested and in reading order, but a Tree is a flat list in drawing
// order. This file derives both. A node's parent is the smallest container, such as a panel or table row, that was
// drawn before it and covers its centre. Panels are read in panelOrder, and their contents mostly in drawing order.

// outline holds a tree's nesting and reading order.
type outline struct {
	parent []int // each node's parent index, or -1 at the top level
	order  []int // node indexes in reading order, parents first
}

// panelOrder lists the window's parts in reading order, using the IDs assigned in viz/internal. "" stands for any
// unlisted part, such as a lesson's card. Dialogs and menus come last.
//
// The IDs here and in parentOf and sortKey are plain strings. If you rename a node, update them too, or it will
// silently lose its place.
var panelOrder = [...]string{
	"top", "", "stage", "keys", "tools", "logs", "leases",
	"panel", "inspector", "inspector/outlook", "inspector/story", "story", "recording", "narration",
	"time", "bar", "transport", "drawer",
}

func outlineOf(nodes []Node) outline {
	n := len(nodes)
	o := outline{parent: make([]int, n), order: make([]int, 0, n)}
	children := make([][]int, n+1) // children[n] holds the top-level nodes
	var containers []int           // containers seen so far
	keys := make([]float32, n)     // each node's sortKey
	for i := range nodes {
		p := parentOf(nodes, containers, i)
		o.parent[i] = p
		keys[i] = sortKey(nodes, p, i)
		if p < 0 {
			p = n
		}
		children[p] = append(children[p], i)
		if nodes[i].Role.isContainer() {
			containers = append(containers, i)
		}
	}

	// Walk depth first from the top level.
	byKey := func(a, b int) int { return cmp.Compare(keys[a], keys[b]) }
	var visit func(i int)
	visit = func(i int) {
		if len(children[i]) > 1 {
			slices.SortStableFunc(children[i], byKey)
		}
		for _, c := range children[i] {
			o.order = append(o.order, c)
			visit(c)
		}
	}
	visit(n)
	return o
}

// parentOf returns the index of node i's parent, or -1 for a top-level node. containers lists the indexes of the
// containers before i.
func parentOf(nodes []Node, containers []int, i int) int {
	n := &nodes[i]
	// A task's move buttons are drawn over the cluster, but Tab must treat them as a separate panel.
	if n.Role.isModal() || n.ID == "moves" {
		return -1
	}
	// A collapsible section's button belongs to its heading.
	if n.Fold && i > 0 && nodes[i-1].Role == RoleHeading {
		return i - 1
	}

	center := n.Rect.Center()
	best := -1
	for _, j := range containers {
		container := &nodes[j]
		// A button drawn over a table isn't part of it.
		buttonOverTable := n.Role == RoleButton && (container.Role == RoleTable || container.Role == RoleRow)
		if !container.Rect.Contains(center) || buttonOverTable {
			continue
		}
		// The smallest container wins, but a dialog or a menu covers all earlier ones.
		isSmallest := best < 0 || container.Rect.W*container.Rect.H <= nodes[best].Rect.W*nodes[best].Rect.H
		if isSmallest || container.Role.isModal() {
			best = j
		}
	}
	return best
}

// sortKey orders node i among its siblings. Ties keep their drawing order.
func sortKey(nodes []Node, parent, i int) float32 {
	n := &nodes[i]
	switch {
	case parent < 0:
		return float32(panelRank(n))
	case nodes[parent].ID == "top" || nodes[parent].ID == "transport":
		return n.Rect.X // these bars are drawn from both ends, but read from the left
	case strings.HasPrefix(n.ID, "link/"):
		return 1 // links come last, since there are many and servers are more informative
	}
	return 0
}

// panelRank returns a top-level node's rank in the reading order.
func panelRank(n *Node) int {
	if n.Role.isModal() {
		return len(panelOrder)
	}
	if i := slices.Index(panelOrder[:], n.ID); i >= 0 {
		return i
	}
	return slices.Index(panelOrder[:], "")
}

// panel returns the index of node i's outermost container, which is i itself for a panel. It returns -1 for a top-level
// node that isn't a container.
func (o *outline) panel(t *Tree, i int) int {
	if o.parent[i] < 0 && !t.Nodes[i].Role.isContainer() {
		return -1
	}
	for o.parent[i] >= 0 {
		i = o.parent[i]
	}
	return i
}
