package origin

import "slices"

// The search skips a state if it's dominated, meaning that an earlier state at the same level offered all the same
// choices. The remaining search depends only on the level and the state's three fields:
//
//	logs        each server's possible logs
//	created     the overwritten logs that leaders have created, and so may send again
//	committed   whether the commit that the target requires has happened
//
// A larger set or a completed commit never removes a choice. If you add a field, compare it in dominates.

// seenState is a state that the search has visited.
type seenState struct {
	state
	holders holderCounts // summarizes logs
}

// seenStates is the set of visited states.
type seenStates struct {
	byLevel [][]*seenState // within a level, no state dominates another
	matcher *matcher
	budget  *int // shared with the search
}

// remember records st at level unless an existing state dominates it, and evicts any states that st dominates.
func (s *seenStates) remember(level int, st *seenState) (isNew bool) {
	seen := s.byLevel[level]
	for i, old := range slices.Backward(seen) {
		if s.dominates(old, st) {
			// Successive states are similar, so move old to the end, where the next call tries it first.
			s.byLevel[level] = append(slices.Delete(seen, i, i+1), old)
			return false
		}
	}

	seen = slices.DeleteFunc(seen, func(old *seenState) bool { return s.dominates(st, old) })
	s.byLevel[level] = append(seen, st)
	return true
}

// dominates reports whether a offers all of b's choices, up to renaming servers. For example, given equal current
// terms, two servers with logs {x, y} and {z} dominate two with {z} and {x}.
func (s *seenStates) dominates(a, b *seenState) bool {
	*s.budget--
	lacksCommit := b.committed && !a.committed
	if lacksCommit || !b.created.subsetOf(a.created) {
		return false
	}
	// The counts rule out most pairs, and are much cheaper than matching.
	if !b.holders.atMost(&a.holders) {
		return false
	}
	// Pair each server in b with one in a that has the same current term and a superset of its logs.
	return s.matcher.match(func(server, slot int) bool { return b.logs[server].subsetOf(a.logs[slot]) })
}

// holderCounts summarizes a state: element k is the set of logs that more than k servers can hold. For three servers
// with {a, b}, {a} and {a, c}, it starts {a, b, c}, {a}, {a}, {}. The array's length only affects speed.
type holderCounts [5]logSet

func countHolders(logsByServer []logSet) (counts holderCounts) {
	for _, logs := range logsByServer {
		// Each of this server's logs gains a holder, so it moves up one element.
		for k := len(counts) - 1; k > 0; k-- {
			counts[k] |= counts[k-1] & logs
		}
		counts[0] |= logs
	}
	return counts
}

func (c *holderCounts) heldByAny() logSet { return c[0] }

// atMost reports whether no log has more holders in c than in other.
func (c *holderCounts) atMost(other *holderCounts) bool {
	for k := range c {
		if !c[k].subsetOf(other[k]) {
			return false
		}
	}
	return true
}
