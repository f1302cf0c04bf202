package origin

import (
	"slices"

	"raftarium/raft"
)

// This file ends the branches of a search that cannot reach the picture. A test may miss a hopeless branch, which
// only costs time, but must never end one that a run needs. So each estimate here errs towards more logs and more
// winners. TestLogsOfARunAreNeverImpossible checks this with random runs.
//
// A level is a position in model.spans, the list of terms. An entry survives if the picture has it, and is
// overwritten otherwise. A logSet has a bit for each log of model.tree, which relates them. Among the logs
// empty, "1", "1 1", "1 2" and "1 2 2", the log "1 2" has:
//
//	prefixes     empty, "1", "1 2"
//	extensions   "1 2", "1 2 2"
//	voterLogs    empty, "1", "1 1", "1 2"   those that are not more up-to-date

// pruner recognizes hopeless states.
type pruner struct {
	*model
	matcher *matcher
	budget  *int // of the search
}

// hasLostEntry reports whether no server can have the surviving entries of some span before a level.
// Only their leader creates them, so they cannot come back.
func (p *pruner) hasLostEntry(level int, held logSet) bool {
	return slices.ContainsFunc(p.spans[:level], func(span termSpan) bool {
		return span.survives && !held.intersects(p.tree[span.appendedTo].extensions)
	})
}

// isDeadEnd reports whether the picture cannot follow a state after the last surviving term.
func (p *pruner) isDeadEnd(level int, st *seenState) bool {
	if slices.ContainsFunc(p.spans[level:], func(span termSpan) bool { return span.survives }) {
		return false
	}
	return !p.matcher.matchesPicture(p.reachableLogs(level, st), p.finalLogs)
}

// reachableLogs returns for each server all logs that it can still get, and perhaps more. It elects every
// log that may win, and lets every server receive from it, until no server gains a log. It ignores the order
// of the terms and never removes a log, so it covers each order of elections. No term from level on may
// have surviving entries.
func (p *pruner) reachableLogs(level int, st *seenState) []logSet {
	logs := slices.Clone(st.logs)
	var elected logSet // the logs with which a server may win
	var sent logSet    // the logs that these leaders may send
	for grown := true; grown; {
		candidates := (st.holders.heldByAny() | sent) &^ elected
		for candidate := range candidates.all() {
			if p.mayBeElected(candidate, logs) {
				elected |= singleton(candidate)
				sent |= p.sendableLogs(candidate, p.spans[level].term, st.created)
			}
		}

		grown = false
		for i, before := range logs {
			logs[i] = p.tree.receive(before, sent)
			grown = grown || logs[i] != before
		}
	}
	return logs
}

// mayBeElected reports whether a candidate's log may get a majority after the last surviving term.
//
// If the picture has the logs "1 2", "1 3" and "1", its leaves are "1 2" and "1 3". Nobody can create them
// again, so two servers keep them at all times. Both refuse a candidate with "1", which therefore cannot win.
func (p *pruner) mayBeElected(candidate logID, logs []logSet) bool {
	*p.budget -= len(logs)
	voterLogs := p.tree[candidate].voterLogs
	votes := 0
	for _, possible := range logs {
		if possible.intersects(voterLogs) {
			votes++
		}
	}

	// A leaf is a log of the picture that is no prefix of another one, so each needs a server of its own.
	refusals := (p.leaves &^ voterLogs).size()
	return min(votes, len(logs)-refusals) >= raft.Quorum(len(logs))
}

// sendableLogs returns the logs that a leader of firstTerm or a later term may send. These are the prefixes
// of its log, and the logs that add overwritten entries to its surviving ones. Such a log must be in created
// already, or end in a term that is still to come.
func (p *pruner) sendableLogs(leaderLog logID, firstTerm raft.Term, created logSet) logSet {
	*p.budget -= len(p.tree)
	leader := &p.tree[leaderLog]
	sent := leader.prefixes
	for id := range p.tree {
		l := &p.tree[id]
		sameBranch := l.overwritten && l.survivingPrefix == leader.survivingPrefix
		if sameBranch && (created.has(id) || l.lastTerm() >= firstTerm) {
			sent |= singleton(id)
		}
	}
	return sent
}
