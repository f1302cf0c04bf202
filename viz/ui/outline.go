package ui

import (
	"cmp"
	"slices"
	"strings"
)

// outline contains the nesting and the reading order of the nodes in a tree.
type outline struct {
	parent []int // the parent of each node, by index in the tree; -1 at the top
	order  []int // the nodes in reading order, each after its parent
}

// panelOrder is the reading order of the parts of the window, by ID. Other parts, such as the cards
// of a lesson or of a violation, have the position of "".
var panelOrder = [...]string{
	"top", "", "stage", "keys", "tools", "logs",
	"panel", "inspector", "inspector/outlook", "inspector/story", "story", "recording", "narration",
	"time", "bar", "transport", "drawer",
}

// outline returns the nesting and the reading order of the nodes.
func (t *Tree) outline() outline {
	n := len(t.Nodes)
	o := outline{parent: make([]int, n), order: make([]int, 0, n)}
	children := make([][]int, n+1) // the last list contains the children of the window
	var holders []int
	for i := range t.Nodes {
		p := t.holder(holders, i)
		o.parent[i] = p
		if p < 0 {
			p = n
		}
		children[p] = append(children[p], i)
		if t.Nodes[i].Role.holds() {
			holders = append(holders, i)
		}
	}
	var read func(i int)
	read = func(i int) {
		slices.SortStableFunc(children[i], func(a, b int) int { return cmp.Compare(t.place(o.parent[a], a), t.place(o.parent[b], b)) })
		for _, c := range children[i] {
			o.order = append(o.order, c)
			read(c)
		}
	}
	read(n)
	return o
}

// holder returns the innermost of the holders that contains the middle of node i, or -1.
func (t *Tree) holder(holders []int, i int) int {
	n := &t.Nodes[i]
	// The moves of a task lie on the cluster, but Tab must reach them as a panel of their own.
	if n.Role == RoleDialog || n.Role == RoleMenu || n.ID == "moves" {
		return -1
	}
	if n.Fold && i > 0 && t.Nodes[i-1].Role == RoleHeading {
		return i - 1
	}
	at, best := n.Rect.Center(), -1
	for _, j := range holders {
		h := &t.Nodes[j]
		// A button above a table is no part of it.
		if !h.Rect.Contains(at) || n.Role == RoleButton && (h.Role == RoleTable || h.Role == RoleRow) {
			continue
		}
		if best < 0 || h.Rect.W*h.Rect.H <= t.Nodes[best].Rect.W*t.Nodes[best].Rect.H || h.Role == RoleDialog || h.Role == RoleMenu {
			best = j
		}
	}
	return best
}

// place returns the sort key of node i among the children of a parent.
func (t *Tree) place(parent, i int) float32 {
	n := &t.Nodes[i]
	switch {
	case parent < 0:
		return float32(panelPlace(n))
	case t.Nodes[parent].ID == "top" || t.Nodes[parent].ID == "transport":
		return n.Rect.X // these nodes are drawn from both ends
	case strings.HasPrefix(n.ID, "link/"):
		return 1 // the ends of links come last: there are many, and servers are more informative
	}
	return 0
}

func panelPlace(n *Node) int {
	if n.Role == RoleDialog || n.Role == RoleMenu {
		return len(panelOrder)
	}
	if i := slices.Index(panelOrder[:], n.ID); i >= 0 {
		return i
	}
	return slices.Index(panelOrder[:], "")
}

// panel returns the outermost part of the window that contains node i. It returns i for a part that
// takes the focus as a whole, and -1 for a node outside all parts.
func (o *outline) panel(t *Tree, i int) int {
	if o.parent[i] < 0 && !t.Nodes[i].Role.holds() {
		return -1
	}
	for o.parent[i] >= 0 {
		i = o.parent[i]
	}
	return i
}
