package origin

import "slices"

// The mode superset must cover infinitely many runs with finitely many states. This file has the choices in
// which it therefore allows more than Raft does. A change may add runs, but must never remove a real one.

// leaderPrefixes returns the logs that a leader can send. The tree does not know the entries between an
// overwritten log's surviving prefix and its last one. So the mode superset assumes that each older
// overwritten log of this branch is a prefix too.
func (m *model) leaderPrefixes(leaderLog logID, created logSet) logSet {
	l := &m.tree[leaderLog]
	prefixes := l.prefixes
	if m.mode != superset || !l.overwritten {
		return prefixes
	}
	for older := range (created & l.voterLogs).all() {
		if m.tree[older].survivingPrefix == l.survivingPrefix {
			prefixes |= singleton(older)
		}
	}
	return prefixes
}

// isUnboundedEnd reports whether a level stands for all terms after the picture's entries. To keep its
// states few, the search allows more runs there: any overwritten log may have been created, and each
// leader sends an overwritten entry, whether it keeps it or not.
func (s *search) isUnboundedEnd(level int) bool {
	return level == len(s.spans)-1 && s.spans[level].unbounded
}

// tryUnboundedEnd replaces tryAppends at the unbounded end, where st.created has all logs. This level repeats,
// so it tries only an election that gives some server a new log.
func (s *search) tryUnboundedEnd(level int, st state, el election) bool {
	el.appendedTo = s.tree.findOverwritten(s.tree[el.appendedTo].survivingPrefix, el.term)
	choice := s.logsAfter(el, st)
	choice.ifFree[el.leader] |= singleton(el.electedWith) // this covers a leader that appends nothing

	addsLog := !slices.EqualFunc(choice.ifFree, st.logs, logSet.subsetOf)
	return addsLog && s.tryVoters(level, st, el, choice)
}
