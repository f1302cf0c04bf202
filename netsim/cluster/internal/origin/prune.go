package origin

import (
	"slices"

	"raftarium/raft"
)

// This file ends the branches of a search that cannot find a new run. A branch ends if it has lost an
// entry that the picture needs, if another branch already had all of its choices, or if even an
// optimistic estimate of the remaining terms cannot reach the picture. Each test may miss a hopeless
// branch, which only costs time. It must never end a branch that a run needs.
//
// A level is a position in s.spans, the list of terms. An entry survives if the picture has it, and is
// overwritten otherwise. The rest of a search depends only on its level and on three fields of its state:
//
//	logs        for each server, the set of logs that it can have
//	created     the logs with overwritten entries that leaders have created, and so may send again
//	committed   whether the commit that the picture demands has happened
//
// The tests are sound because a larger set, or a commit that has happened, never takes a choice away.
// s.budget only limits the work, and a search that uses it up proves nothing.

// holderCounts has at index k the logs that more than k servers can have. If three servers can have
// {a, b}, {a} and {a, c}, it begins with {a, b, c}, {a}, {a}, {}. Its length affects only the speed.
type holderCounts [5]set

func countHolders(logsByServer []set) (counts holderCounts) {
	for _, logs := range logsByServer {
		// A log that more than k-1 earlier servers can have, and this one too, now has more than k.
		for k := len(counts) - 1; k > 0; k-- {
			counts[k] |= counts[k-1] & logs
		}
		counts[0] |= logs
	}
	return counts
}

func (c *holderCounts) heldByAny() set { return c[0] }

// atMost reports whether no log has more holders in c than in other.
func (c *holderCounts) atMost(other *holderCounts) bool {
	for k := range c {
		if !c[k].subsetOf(other[k]) {
			return false
		}
	}
	return true
}

// hasLostEntry reports whether no server can have the surviving entries of some span before a level.
// Only their leader creates them, so they cannot come back.
func (s *search) hasLostEntry(level int, held set) bool {
	return slices.ContainsFunc(s.spans[:level], func(span termSpan) bool {
		return span.survives && !held.intersects(s.tree[span.appendedTo].extensions)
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

// remember adds st to the seen states of a level, unless one of them dominates it. It marks and drops the
// states that st dominates.
func (s *search) remember(level int, st *state) (isNew bool) {
	seen := s.seen[level]
	for i, old := range slices.Backward(seen) {
		if s.dominates(old, st) {
			// Successive states are similar, so move old to the end, where the next call tries it first.
			s.seen[level] = append(slices.Delete(seen, i, i+1), old)
			return false
		}
	}

	for _, old := range seen {
		old.dominated = s.dominates(st, old)
	}
	seen = slices.DeleteFunc(seen, func(old *state) bool { return old.dominated })
	s.seen[level] = append(seen, st)
	return true
}

// dominates reports whether a has all the choices of b, possibly after renaming servers. With equal
// current terms, two servers with the logs {x, y} and {z} dominate two with {z} and {x}.
func (s *search) dominates(a, b *state) bool {
	s.budget--
	lacksCommit := b.committed && !a.committed
	if lacksCommit || !b.created.subsetOf(a.created) {
		return false
	}
	// The counts refute most pairs, and cost much less than a matching.
	if !b.holders.atMost(&a.holders) {
		return false
	}
	// Pair each server of b with one of a that has the same current term, and at least its logs.
	return s.match(func(server, slot int) bool { return b.logs[server].subsetOf(a.logs[slot]) })
}

// isDeadEnd reports whether the picture cannot follow a state after the last surviving term.
func (s *search) isDeadEnd(level int, st *state) bool {
	if slices.ContainsFunc(s.spans[level:], func(span termSpan) bool { return span.survives }) {
		return false
	}
	return !s.matchesPicture(s.reachableLogs(level, st))
}

// reachableLogs returns for each server all logs that it can still get, and perhaps more. It elects every
// log that may win, and lets every server receive from it, until no server gains a log. It ignores the order
// of the terms and never removes a log, so it covers each order of elections. No term from level on may
// have surviving entries.
func (s *search) reachableLogs(level int, st *state) []set {
	logs := slices.Clone(st.logs)
	var elected set // the logs with which a server may win
	var sent set    // the logs that these leaders may send
	for grown := true; grown; {
		candidates := (st.holders.heldByAny() | sent) &^ elected
		for candidate := range candidates.all() {
			if s.mayBeElected(candidate, logs) {
				elected |= singleton(candidate)
				sent |= s.sendableLogs(candidate, s.spans[level].term, st.created)
			}
		}

		grown = false
		for i, before := range logs {
			logs[i] = s.tree.receive(before, sent)
			grown = grown || logs[i] != before
		}
	}
	return logs
}

// mayBeElected reports whether a candidate's log may get a majority after the last surviving term.
//
// If the picture has the logs "1 2", "1 3" and "1", its leaves are "1 2" and "1 3". Nobody can create them
// again, so two servers keep them at all times. Both refuse a candidate with "1", which therefore cannot win.
func (s *search) mayBeElected(candidate logID, logs []set) bool {
	s.budget -= len(logs)
	voterLogs := s.tree[candidate].voterLogs // those that are not more up-to-date
	votes := 0
	for _, possible := range logs {
		if possible.intersects(voterLogs) {
			votes++
		}
	}

	// A leaf is a log of the picture that is no prefix of another one, so each needs a server of its own.
	refusals := (s.leaves &^ voterLogs).size()
	return min(votes, len(logs)-refusals) >= raft.Quorum(len(logs))
}

// sendableLogs returns the logs that a leader of firstTerm or a later term may send. These are the prefixes
// of its log, and the logs that add overwritten entries to its surviving ones. Such a log must be in created
// already, or end in a term that is still to come.
func (s *search) sendableLogs(leaderLog logID, firstTerm raft.Term, created set) set {
	s.budget -= len(s.tree)
	leader := &s.tree[leaderLog]
	sent := leader.prefixes
	for id := range s.tree {
		l := &s.tree[id]
		sameBranch := l.overwritten && l.survivingPrefix == leader.survivingPrefix
		if sameBranch && (created.has(id) || l.lastTerm() >= firstTerm) {
			sent |= singleton(id)
		}
	}
	return sent
}
