package ui

import (
	"slices"

	"raftarium/viz/draw"
)

// There are too many nodes to tab through one by one. Tab therefore moves between panels in reading order, and the
// arrow keys move to the nearest node within a panel. An open dialog or menu traps the focus, and inside it Tab visits
// every node.

// Dir is the direction in which the keyboard focus moves.
type Dir uint8

// The focus directions. FocusNext and FocusPrev (Tab and Shift+Tab) move between panels, landing on the panel's most
// recently focused node or else its first. In a dialog or menu they move node by node. The arrow directions stay within
// the panel.
const (
	FocusNext Dir = iota
	FocusPrev
	FocusUp
	FocusDown
	FocusLeft
	FocusRight
)

// NextFocus returns the ID of the node to focus after moving from current in direction dir, or "" if nothing is
// focusable. If current is "" or doesn't exist, it returns the first node (the last for FocusPrev). The topmost dialog
// or menu traps the focus.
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

// nextFocus is like NextFocus, but also reports whether Tab wrapped around an end of the reading order.
func nextFocus(t *Tree, current string, dir Dir) (id string, wraps bool) {
	s := focusSearch{t: t, modal: modalIndex(t), outline: outlineOf(t.Nodes)}

	// Find the focused node, and the first and last focusable nodes, as positions in s.order.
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

// focusSearch finds nodes that the keyboard can reach. In its methods, an "index" refers to t.Nodes and a "position"
// refers to order, the reading order.
type focusSearch struct {
	outline
	t     *Tree
	modal int // the index of the open dialog or menu, or -1
}

// focusable reports whether the node at index i can currently take the focus.
func (s *focusSearch) focusable(i int) bool {
	n := &s.t.Nodes[i]
	if !n.Focusable || n.Disabled || n.Rect.Empty() {
		return false
	}
	if s.modal < 0 {
		return true
	}
	// Anything drawn on top of the dialog belongs to it, even inside a list that's a panel of its own.
	return i > s.modal && s.t.Nodes[s.modal].Rect.Contains(n.Rect.Center())
}

// enterPanel returns the node to focus on entering the panel that contains the given position: its most recently
// focused node, or else its first. In a dialog or menu, it returns the node at that position.
func (s *focusSearch) enterPanel(pos int) string {
	i := s.order[pos]
	if s.modal >= 0 {
		return s.t.Nodes[i].ID
	}
	panel := s.panel(s.t, i)
	best, rank := "", -1 // rank is the index in t.recent; higher is more recent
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

// tabFrom returns where Tab or Shift+Tab moves from position cur: into the next panel with a focusable node or, in a
// dialog or menu, to the next focusable node.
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
			return s.enterPanel(at), wraps
		}
	}
	return s.t.Nodes[s.order[cur]].ID, true // nowhere else to go
}

// arrowFrom returns the index of the nearest node in direction dir from index cur, within the same panel or dialog. It
// returns cur if there is none. Left and right stay in their row if they can, even though a wide button in the next row
// may be nearer.
func (s *focusSearch) arrowFrom(cur int, dir Dir) int {
	here := s.panel(s.t, cur)
	from := s.t.Nodes[cur].Rect
	sideways := dir == FocusLeft || dir == FocusRight
	best, bestCost, bestIsInRow := cur, float32(0), false
	for i := range s.t.Nodes {
		if i == cur || !s.focusable(i) {
			continue
		}
		if s.modal < 0 && s.panel(s.t, i) != here {
			continue
		}
		along, across := distance(from, s.t.Nodes[i].Rect, dir)
		if along <= 0 { // wrong direction
			continue
		}
		isInRow := sideways && shareRow(from, s.t.Nodes[i].Rect)
		cost := along + 3*across // the gap costs triple, so that the focus tends to stay in its row or column
		isBetter := cost < bestCost
		if isInRow != bestIsInRow {
			isBetter = isInRow
		}
		if best == cur || isBetter {
			best, bestCost, bestIsInRow = i, cost, isInRow
		}
	}
	return best
}

// shareRow reports whether each rectangle's centre is level with some part of the other.
func shareRow(a, b draw.Rect) bool {
	dy := a.Center().Y - b.Center().Y
	return max(dy, -dy) < min(a.H, b.H)/2
}

// distance returns the distance from a's centre to b's along dir, and the gap between the rectangles perpendicular to
// it.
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
