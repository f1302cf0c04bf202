package solve

import (
	"errors"
	"fmt"
	"time"

	"raftarium/netsim/cluster/lecture"
)

// ErrLimit ends a search that has done the work of [Search.Limit].
var ErrLimit = errors.New("it reached its limit")

// Search visits the positions after all sequences of moves, the shorter ones first. Of several equal
// positions it visits all, but continues only from the first.
type Search struct {
	// Depth is the number of moves in the longest sequences.
	Depth int
	// Limit ends the search early. A zero field sets no limit.
	Limit Work
	// Unmerged continues from equal positions too. It is much slower. It tests the keys, and
	// a task with a "resend" move needs it, because the keys omit old messages.
	Unmerged bool
	// Visit receives each position, including the first one and each win. An error ends the search.
	Visit func(Position) error

	// Searched is the length up to which all sequences have been visited. Like Done, it is up to date
	// in each call of Visit, and after Run.
	Searched int
	Done     Work

	seen map[key]bool
	keys keyMaker
}

// Work measures a search in counts, so that its result does not depend on the machine.
type Work struct {
	Positions uint64 // visited
	Events    uint64 // simulated
}

// node is a position from which the search continues. It has only the move that leads there, because
// the sessions of one depth would not fit into memory.
type node struct {
	move     *lecture.Move
	children []*node
}

// Run searches from a position. It returns [ErrLimit], the error of Visit or that of a move.
func (s *Search) Run(first Position) error {
	s.Searched = 0
	s.Done = Work{}
	s.seen = map[key]bool{}
	if err := s.visit(first); err != nil {
		return err
	}

	root := new(node)
	s.continuesFrom(first)
	for s.Searched < s.Depth {
		if err := s.deepen(first, root, s.Searched); err != nil {
			return err
		}
		s.Searched++
	}
	return nil
}

// deepen replays the way to all nodes that are so many moves below n, and tries their moves. It drops
// the branches that have no new position.
func (s *Search) deepen(p Position, n *node, moves int) error {
	if moves == 0 {
		return s.tryMoves(p, n)
	}

	var alive []*node
	for _, child := range n.children {
		next, err := s.play(p, child.move)
		if err != nil {
			return err
		}
		if err := s.deepen(next, child, moves-1); err != nil {
			return err
		}
		if len(child.children) > 0 {
			alive = append(alive, child)
		}
	}
	n.children = alive
	return nil
}

// tryMoves visits the position after each move, and makes the new positions children of n.
func (s *Search) tryMoves(p Position, n *node) error {
	isLastMove := s.Searched == s.Depth-1
	for _, m := range p.Offered() {
		next, err := s.play(p, m)
		if err != nil {
			return err
		}
		if err := s.visit(next); err != nil {
			return err
		}
		if !isLastMove && s.continuesFrom(next) {
			n.children = append(n.children, &node{move: m})
		}
	}
	return nil
}

func (s *Search) play(p Position, m *lecture.Move) (Position, error) {
	switch {
	case s.Limit.Positions > 0 && s.Done.Positions >= s.Limit.Positions:
		return p, fmt.Errorf("%w of %d positions", ErrLimit, s.Limit.Positions)
	case s.Limit.Events > 0 && s.Done.Events >= s.Limit.Events:
		return p, fmt.Errorf("%w of %d events", ErrLimit, s.Limit.Events)
	}
	next, err := p.After(m)
	s.Done.Events += uint64(next.Events() - p.Events())
	return next, err
}

func (s *Search) visit(p Position) error {
	s.Done.Positions++
	return s.Visit(p)
}

// continuesFrom reports whether a position is new and no win, and remembers it.
func (s *Search) continuesFrom(p Position) bool {
	if p.Won || s.Unmerged {
		return !p.Won
	}
	key := s.keys.keyOf(p, time.Duration(s.Depth)*p.Task.Turn)
	isNew := !s.seen[key]
	s.seen[key] = true
	return isNew
}
