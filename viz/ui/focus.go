package ui

import (
	"slices"

	"raftarium/viz/draw"
)

// The window has too many nodes to visit each with Tab. So Tab moves from panel to panel in reading order,
// and the arrow keys move within a panel, to the nearest node in their direction. An open dialog or menu is
// modal: the focus stays inside it, and there Tab visits every node.

// Dir is the direction in which the keyboard focus moves.
type Dir uint8

// The directions. Next and Prev (Tab and Shift+Tab) move to the next or previous panel. There, the
// node that last had the focus gets it, or else the first node. In a dialog or menu they move to
// the next or previous node. The arrows stay in the panel.
const (
	FocusNext Dir = iota
	FocusPrev
	FocusUp
	FocusDown
	FocusLeft
	FocusRight
)

// NextFocus returns the ID of the node that gets the focus after current. If current is "" or does
// not exist, that is the first node, or for FocusPrev the last one. It returns
// "" if no node can get the focus. The last dialog or menu in the tree keeps the focus.
func NextFocus(t *Tree, current string, dir Dir) string {
	id, _ := nextFocus(t, current, dir)
	return id
}

// NextStop returns the next node for Tab, or for Shift+Tab if back is set. Unlike [NextFocus], it returns
// "" (no focus) after the last panel, instead of wrapping around to the first. In a dialog or menu it wraps
// around.
func NextStop(t *Tree, current string, back bool) string {
	dir := FocusNext
	if back {
		dir = FocusPrev
	}
	id, wraps := nextFocus(t, current, dir)
	if wraps && modalIndex(t) < 0 {
		return ""
	}
	return id
}

// nextFocus is NextFocus, and also reports whether Tab wrapped around an end of the reading order.
func nextFocus(t *Tree, current string, dir Dir) (id string, wraps bool) {
	s := focusSearch{t: t, modal: modalIndex(t), outline: outlineOf(t.Nodes)}

	// s.order has the indexes of the nodes in reading order. Find the positions in it of the focused node, and of the
	// first and the last focusable one.
	cur := -1
	first, last := -1, -1
	for at, i := range s.order {
		if !s.focusable(i) {
			continue
		}
		if first < 0 {
			first = at
		}
		last = at
		if t.Nodes[i].ID == current {
			cur = at
		}
	}

	switch {
	case first < 0:
		return "", false
	case cur < 0 && dir == FocusPrev:
		return t.Nodes[s.order[last]].ID, false
	case cur < 0:
		return t.Nodes[s.order[first]].ID, false
	}
	if dir == FocusNext || dir == FocusPrev {
		return s.tabFrom(cur, dir)
	}
	return t.Nodes[s.arrowFrom(s.order[cur], dir)].ID, false
}

// modalIndex returns the index of the last dialog or menu, or -1.
func modalIndex(t *Tree) int {
	for i := len(t.Nodes) - 1; i >= 0; i-- {
		if t.Nodes[i].Role.isModal() {
			return i
		}
	}
	return -1
}

// focusSearch finds the nodes that the keyboard can reach. In its methods, an "index" is one in t.Nodes,
// and a "position" is one in order, the reading order.
type focusSearch struct {
	outline
	t     *Tree
	modal int // the index of the open dialog or menu, or -1
}

// focusable reports whether the node with index i can get the focus now.
func (s *focusSearch) focusable(i int) bool {
	n := &s.t.Nodes[i]
	if !n.Focusable || n.Disabled || n.Rect.Empty() {
		return false
	}
	if s.modal < 0 {
		return true
	}
	// Every node that is drawn on the dialog belongs to it, also one in a list that is a panel of its own.
	return i > s.modal && s.t.Nodes[s.modal].Rect.Contains(n.Rect.Center())
}

// enter returns the node that gets the focus if it moves to the panel of the node at position at.
// That is the node that last had the focus there, or else the first. In a dialog it is the node at
// that position itself.
func (s *focusSearch) enter(at int) string {
	i := s.order[at]
	if s.modal >= 0 {
		return s.t.Nodes[i].ID
	}
	panel := s.panel(s.t, i)
	best, rank := "", -1 // rank is its position in t.recent: a higher one had the focus later
	for _, j := range s.order {
		if !s.focusable(j) || s.panel(s.t, j) != panel {
			continue
		}
		id := s.t.Nodes[j].ID
		if r := slices.Index(s.t.recent, id); best == "" || r > rank {
			best, rank = id, r
		}
	}
	return best
}

// tabFrom returns the node to which Tab or Shift+Tab moves from the position cur. That is a node of the
// next panel that has a focusable one, or the next focusable node of a dialog or menu.
func (s *focusSearch) tabFrom(cur int, dir Dir) (id string, wraps bool) {
	n := len(s.order)
	step := 1
	if dir == FocusPrev {
		step = n - 1 // one back, modulo n
	}
	here := s.panel(s.t, s.order[cur])
	for at := (cur + step) % n; at != cur; at = (at + step) % n {
		i := s.order[at]
		if s.focusable(i) && (s.modal >= 0 || s.panel(s.t, i) != here) {
			wraps = (at < cur) == (dir == FocusNext) // Tab has reached an earlier position, or Shift+Tab a later one
			return s.enter(at), wraps
		}
	}
	return s.t.Nodes[s.order[cur]].ID, true // the search has gone all the way round, so the focus stays
}

// arrowFrom returns the index of the node to which an arrow key moves from the index cur. That is the
// nearest node in its direction in the same panel or dialog, or cur if there is none.
func (s *focusSearch) arrowFrom(cur int, dir Dir) int {
	here := s.panel(s.t, cur)
	from := s.t.Nodes[cur].Rect
	best, bestCost := cur, float32(0)
	for i := range s.t.Nodes {
		if i == cur || !s.focusable(i) {
			continue
		}
		if s.modal < 0 && s.panel(s.t, i) != here {
			continue
		}
		along, across := distance(from, s.t.Nodes[i].Rect, dir)
		if along <= 0 { // the node does not lie in that direction
			continue
		}
		// A sideways gap counts three times, so that the focus tends to stay in its row or column.
		if cost := along + 3*across; best == cur || cost < bestCost {
			best, bestCost = i, cost
		}
	}
	return best
}

// distance returns the distance between the middles of a and b in a direction, and the gap between
// them across that direction.
func distance(a, b draw.Rect, dir Dir) (along, across float32) {
	p, q := a.Center(), b.Center()
	dx, dy := q.X-p.X, q.Y-p.Y
	gapX := max(a.X-(b.X+b.W), b.X-(a.X+a.W), 0)
	gapY := max(a.Y-(b.Y+b.H), b.Y-(a.Y+a.H), 0)
	switch dir {
	case FocusUp:
		return -dy, gapX
	case FocusDown:
		return dy, gapX
	case FocusLeft:
		return -dx, gapY
	}
	return dx, gapY
}
