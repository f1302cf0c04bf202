package solve

import (
	"errors"
	"fmt"
	"time"

	"raftarium/internal/teach/lecture"
)

// ErrLimit is returned when a search reaches [Search.Limit].
var ErrLimit = errors.New("it reached its limit")

// Search is a breadth-first search over move sequences. If several positions are equivalent, it visits them all but
// only expands the first.
type Search struct {
	// Depth is the maximum number of moves.
	Depth int
	// Limit ends the search early. A zero field sets no limit.
	Limit Work
	// Unmerged expands equivalent positions too, which is much slower. It's used to test the keys, and is required for
	// tasks with a "resend" move, because keys don't cover past messages.
	Unmerged bool
	// Visit is called for every position, including the initial one and wins. Returning an error ends the search.
	Visit func(Position) error

	// Searched is the depth that has been fully explored. Like Done, it's up to date during Visit and after Run.
	Searched int
	Done     Work

	seen map[key]bool
	keys hasher
}

// Work measures effort in counts rather than time, so that results don't depend on the computer.
type Work struct {
	Positions uint64 // visited
	Events    uint64 // simulated
}

// node is a position to expand. It stores only the move that leads to it, because a whole level's sessions wouldn't fit
// in memory.
type node struct {
	move     *lecture.Move
	children []*node
}

// Run searches from first. Any error is [ErrLimit], or comes from Visit or a failed move.
func (s *Search) Run(first Position) error {
	s.Searched = 0
	s.Done = Work{}
	s.seen = map[key]bool{}
	if err := s.visit(first); err != nil {
		return err
	}

	root := new(node)
	s.shouldExpand(first)
	for s.Searched < s.Depth {
		if err := s.deepen(first, root, s.Searched); err != nil {
			return err
		}
		s.Searched++
	}
	return nil
}

// deepen replays the path to every node the given number of moves below n, and expands it. It prunes branches that
// yield no new positions.
func (s *Search) deepen(p Position, n *node, moves int) error {
	if moves == 0 {
		return s.expand(p, n)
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

// expand visits the position after each move, and makes the new positions children of n.
func (s *Search) expand(p Position, n *node) error {
	isLastMove := s.Searched == s.Depth-1
	for _, m := range p.Offered() {
		next, err := s.play(p, m)
		if err != nil {
			return err
		}
		if err := s.visit(next); err != nil {
			return err
		}
		if !isLastMove && s.shouldExpand(next) {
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

// shouldExpand reports whether p is new and not a win, and marks it as seen.
func (s *Search) shouldExpand(p Position) bool {
	if p.Won || s.Unmerged {
		return !p.Won
	}
	key := s.keys.keyOf(p, time.Duration(s.Depth)*p.Task.Turn)
	isNew := !s.seen[key]
	s.seen[key] = true
	return isNew
}
