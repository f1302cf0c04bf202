package origin

import "slices"

// The search skips a state if an earlier one of the same level had all its choices, and so "dominates" it. The rest
// of a search depends only on its level and on the three fields of its state:
//
//	logs        for each server, the set of logs that it can have
//	created     the logs with overwritten entries that leaders have created, and so may send again
//	committed   whether the commit that the picture demands has happened
//
// A larger set, or a commit that has happened, never takes a choice away. A new field needs a test in dominates.

// seenState is a state that the search has visited.
type seenState struct {
	state
	holders holderCounts // a summary of logs
}

// seenStates has the states that the search has visited.
type seenStates struct {
	byLevel [][]*seenState // no state of a level dominates another one there
	matcher *matcher
	budget  *int // of the search
}

// remember adds st to the seen states of a level, unless one of them dominates it. It drops the
// states that st dominates.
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

// dominates reports whether a has all the choices of b, possibly after renaming servers. With equal
// current terms, two servers with the logs {x, y} and {z} dominate two with {z} and {x}.
func (s *seenStates) dominates(a, b *seenState) bool {
	*s.budget--
	lacksCommit := b.committed && !a.committed
	if lacksCommit || !b.created.subsetOf(a.created) {
		return false
	}
	// The counts refute most pairs, and cost much less than a matching.
	if !b.holders.atMost(&a.holders) {
		return false
	}
	// Pair each server of b with one of a that has the same current term, and at least its logs.
	return s.matcher.match(func(server, slot int) bool { return b.logs[server].subsetOf(a.logs[slot]) })
}

// holderCounts has at index k the logs that more than k servers can have. If three servers can have
// {a, b}, {a} and {a, c}, it begins with {a, b, c}, {a}, {a}, {}. Its length affects only the speed.
type holderCounts [5]logSet

func countHolders(logsByServer []logSet) (counts holderCounts) {
	for _, logs := range logsByServer {
		// A log that more than k-1 earlier servers can have, and this one too, now has more than k.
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
