package origin

import (
	"slices"

	"raftarium/raft"
)

// This file prunes branches that can't reach the target. Missing a hopeless branch only costs time, but pruning a
// viable one would be unsound, so every estimate errs towards more logs and more winners.
// TestLogsOfARunAreNeverImpossible checks this against random runs.
//
// A level is an index into model.spans. Pruning relies on the relations between logs in model.tree. For example, among
// the logs empty, "1", "1 1", "1 2" and "1 2 2", the log "1 2" has:
//
//	prefixes     empty, "1", "1 2"
//	extensions   "1 2", "1 2 2"
//	voterLogs    empty, "1", "1 1", "1 2"   (no more up-to-date)

// pruner recognizes hopeless states.
type pruner struct {
	*model
	matcher *matcher
	budget  *int // shared with the search
}

// hasLostEntry reports whether the surviving entries from some span before level are missing from every log in held.
// Only that span's leader creates them, so they can't come back.
func (p *pruner) hasLostEntry(level int, held logSet) bool {
	return slices.ContainsFunc(p.spans[:level], func(span termSpan) bool {
		return span.survives && !held.intersects(p.tree[span.appendedTo].extensions)
	})
}

// isDeadEnd reports whether the target is provably unreachable from st. It only tries after the last term with
// surviving entries.
func (p *pruner) isDeadEnd(level int, st *seenState) bool {
	if slices.ContainsFunc(p.spans[level:], func(span termSpan) bool { return span.survives }) {
		return false
	}
	return !p.matcher.matchesTarget(p.reachableLogs(level, st), p.finalLogs)
}

// reachableLogs overapproximates the logs that each server can still end up with. It elects every log that might win
// and replicates it to every server, until it reaches a fixed point. Since it ignores term order and never removes a
// log, it covers every order of elections. There must be no surviving entries from level onwards.
func (p *pruner) reachableLogs(level int, st *seenState) []logSet {
	logs := slices.Clone(st.logs)
	var elected logSet // logs that might win an election
	var sent logSet    // logs that those leaders might send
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

// mayBeElected reports whether a candidate's log might win a majority after the last term with surviving entries.
//
// For example, the target "1 2", "1 3", "1" has the leaves "1 2" and "1 3". Nobody can recreate those, so two servers
// must hold them at all times. Both reject a candidate with "1", so it can't win.
func (p *pruner) mayBeElected(candidate logID, logs []logSet) bool {
	*p.budget -= len(logs)
	voterLogs := p.tree[candidate].voterLogs
	votes := 0
	for _, possible := range logs {
		if possible.intersects(voterLogs) {
			votes++
		}
	}

	// No leaf is a prefix of another, so each must be on a different server.
	refusals := (p.leaves &^ voterLogs).size()
	return min(votes, len(logs)-refusals) >= raft.Quorum(len(logs))
}

// sendableLogs returns the logs that a leader in firstTerm or later might send: the prefixes of its log, and logs that
// extend its surviving prefix with overwritten entries. The latter must either be in created already or end in a term
// that's still to come.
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
