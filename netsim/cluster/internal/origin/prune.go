package origin

import (
	"slices"

	"raftarium/raft"
)

// This file ends the branches of a search that cannot find a new run. A branch ends if it has lost an
// entry that the picture needs, if another branch already had all of its choices, or if even an
// optimistic estimate of the remaining terms cannot reach the picture.

// countHolders counts for each log how many servers can have it, and stores the counts in
// st.heldByMoreThan.
func (st *state) countHolders() {
	clear(st.heldByMoreThan[:])
	for _, carry := range st.logs {
		// Each log that this server can have moves up by one: if more than k servers had it, now more
		// than k+1 have it. The bit operations do this for all logs at once.
		for k, held := range st.heldByMoreThan {
			st.heldByMoreThan[k] = held | carry
			carry &= held
		}
	}
}

// hasLostEntry reports whether no server can have the surviving entries of some span before a level.
// Only their leader creates them, so they cannot come back.
func (s *search) hasLostEntry(level int, held set) bool {
	return slices.ContainsFunc(s.spans[:level], func(span termSpan) bool {
		return span.survives && held&s.tree[span.appendedTo].extensions == 0
	})
}

// hasEquivalentServer reports whether a server with a lower number has the same possible logs and the
// same current term as server. Electing server would then only repeat the search with other names.
func (s *search) hasEquivalentServer(logs []set, server int) bool {
	for i := range server {
		if logs[i] == logs[server] && s.Terms[i] == s.Terms[server] {
			return true
		}
	}
	return false
}

// isDominated reports whether an earlier state of a level has all the choices of st. If not, st
// replaces the states that it dominates. The state that was useful last is tried first, because
// successive states are similar.
func (s *search) isDominated(level int, st *state) bool {
	seen := s.seen[level]
	for i, old := range slices.Backward(seen) {
		if s.dominates(old, st) {
			copy(seen[i:], seen[i+1:])
			seen[len(seen)-1] = old
			return true
		}
	}
	seen = slices.DeleteFunc(seen, func(old *state) bool {
		old.dominated = s.dominates(st, old)
		return old.dominated
	})
	s.seen[level] = append(seen, st)
	return false
}

// dominates reports whether a has all the choices of b, possibly after renaming servers.
func (s *search) dominates(a, b *state) bool {
	s.budget--
	lacksCommit := b.committed && !a.committed
	if lacksCommit || !b.created.subsetOf(a.created) {
		return false
	}
	// The counts refute most pairs, and cost much less than a matching.
	for k := range a.heldByMoreThan {
		if !b.heldByMoreThan[k].subsetOf(a.heldByMoreThan[k]) {
			return false
		}
	}
	return s.match(func(server, slot int) bool { return b.logs[server].subsetOf(a.logs[slot]) })
}

// isDeadEnd reports whether the picture cannot follow a state after the last surviving term, even if
// each server could vote and lead with all of its possible logs at once.
func (s *search) isDeadEnd(level int, st *state) bool {
	if slices.ContainsFunc(s.spans[level:], func(span termSpan) bool { return span.survives }) {
		return false
	}
	logs := slices.Clone(st.logs)
	var elected, sent set // the logs with which a server can win, and those that these leaders can send
	// Elect every log that may win, and let every server receive from it, until no server gains a log.
	for grown := true; grown; {
		for candidate := range ((st.heldByMoreThan[0] | sent) &^ elected).all() {
			if s.mayBeElected(candidate, logs) {
				elected |= singleton(candidate)
				sent |= s.maySend(level, candidate, st.created)
			}
		}
		grown = false
		for i, before := range logs {
			logs[i] = s.receive(before, sent)
			grown = grown || logs[i] != before
		}
	}
	return !s.matchesPicture(logs)
}

// mayBeElected reports whether a candidate's log may get a majority after the last surviving term.
// Nobody can create a leaf of the picture again. So each leaf needs a server of its own that keeps it,
// and that server refuses its vote to a less up-to-date log.
func (s *search) mayBeElected(candidate int, logs []set) bool {
	s.budget -= len(logs)
	voterLogs, votes := s.tree[candidate].voterLogs, 0
	for _, possible := range logs {
		if possible&voterLogs != 0 {
			votes++
		}
	}
	refusals := (s.leaves &^ voterLogs).size()
	return min(votes, len(logs)-refusals) >= raft.Quorum(len(logs))
}

// maySend returns the logs that a leader with a log may send from a level on: its prefixes, and the
// overwritten logs that exist or that it can still create.
func (s *search) maySend(level, leaderLog int, created set) set {
	s.budget -= len(s.tree)
	sent := s.tree[leaderLog].prefixes
	for i := range s.tree {
		l := &s.tree[i]
		sameBranch := l.overwritten && l.survivingPrefix == s.tree[leaderLog].survivingPrefix
		if sameBranch && (created.has(i) || l.lastTerm() >= s.spans[level].term) {
			sent |= singleton(i)
		}
	}
	return sent
}
