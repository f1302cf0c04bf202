package ui

import (
	"cmp"
	"slices"
	"strings"
)

// Screen readers and the Tab key need the nodes nested and in reading order, but a Tree is a flat list in
// drawing order. This file derives both. A node belongs to the smallest container, such as a panel or a
// table row, that was drawn before it and covers its middle. The panels are read in the fixed order of
// panelOrder, and the nodes in a panel mostly in drawing order.

// outline contains the nesting and the reading order of the nodes in a tree.
type outline struct {
	parent []int // the parent of each node, by index in the tree; -1 at the top
	order  []int // the nodes in reading order, each after its parent
}

// panelOrder is the reading order of the parts of the window, by the IDs that the packages below viz/internal give
// them. A part that is not listed, such as the card of a lesson, is read at the position of "". Dialogs and menus come
// last. These IDs, and those in parentOf and sortKey, are plain strings. Change them here when you rename a node, or it
// silently loses its place.
var panelOrder = [...]string{
	"top", "", "stage", "keys", "tools", "logs",
	"panel", "inspector", "inspector/outlook", "inspector/story", "story", "recording", "narration",
	"time", "bar", "transport", "drawer",
}

// outlineOf returns the nesting and the reading order of the nodes.
func outlineOf(nodes []Node) outline {
	n := len(nodes)
	o := outline{parent: make([]int, n), order: make([]int, 0, n)}
	children := make([][]int, n+1) // the last list contains the children of the window
	var containers []int           // among the nodes before i
	for i := range nodes {
		p := parentOf(nodes, containers, i)
		o.parent[i] = p
		if p < 0 {
			p = n
		}
		children[p] = append(children[p], i)
		if nodes[i].Role.isContainer() {
			containers = append(containers, i)
		}
	}

	// Visit the nodes depth first, beginning with the window.
	var read func(i int)
	read = func(i int) {
		slices.SortStableFunc(children[i], func(a, b int) int {
			return cmp.Compare(sortKey(nodes, o.parent[a], a), sortKey(nodes, o.parent[b], b))
		})
		for _, c := range children[i] {
			o.order = append(o.order, c)
			read(c)
		}
	}
	read(n)
	return o
}

// parentOf returns the index of the parent of node i, or -1 for a node at the top level. containers has
// the indices of the containers before it.
func parentOf(nodes []Node, containers []int, i int) int {
	n := &nodes[i]
	// The buttons for the moves of a task lie on the cluster, but Tab must reach them as a panel of their own.
	if n.Role.isModal() || n.ID == "moves" {
		return -1
	}
	// The button that folds a section belongs to the heading of that section.
	if n.Fold && i > 0 && nodes[i-1].Role == RoleHeading {
		return i - 1
	}

	middle := n.Rect.Center()
	best := -1
	for _, j := range containers {
		container := &nodes[j]
		// A button that is drawn over a table is no part of it.
		buttonOverTable := n.Role == RoleButton && (container.Role == RoleTable || container.Role == RoleRow)
		if !container.Rect.Contains(middle) || buttonOverTable {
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

// sortKey orders node i among the children of a parent. Nodes with equal keys stay in drawing order.
func sortKey(nodes []Node, parent, i int) float32 {
	n := &nodes[i]
	switch {
	case parent < 0:
		return float32(panelRank(n))
	case nodes[parent].ID == "top" || nodes[parent].ID == "transport":
		return n.Rect.X // these bars are drawn from both ends, but read from the left
	case strings.HasPrefix(n.ID, "link/"):
		return 1 // the ends of links come last: there are many, and servers are more informative
	}
	return 0
}

// panelRank returns the position of a node of the top level in the reading order.
func panelRank(n *Node) int {
	if n.Role.isModal() {
		return len(panelOrder)
	}
	if i := slices.Index(panelOrder[:], n.ID); i >= 0 {
		return i
	}
	return slices.Index(panelOrder[:], "")
}

// panel returns the index of the outermost container of node i, which is i itself for a panel. It returns
// -1 for a node of the top level that is no container.
func (o *outline) panel(t *Tree, i int) int {
	if o.parent[i] < 0 && !t.Nodes[i].Role.isContainer() {
		return -1
	}
	for o.parent[i] >= 0 {
		i = o.parent[i]
	}
	return i
}
