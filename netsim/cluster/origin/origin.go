// Package origin decides whether Raft, as defined in Figure 2 of the paper, can produce a given set of logs. That set
// is called the target, and shows every server's log at one point in time, as in Figure 7. Start reading at [Decide].
//
// A server's term never decreases, and a message can only affect a log during its own term, so any run can be reordered
// to proceed term by term. In each term at most one leader is elected, by a majority whose logs are no more up-to-date
// than its own. It appends any number of entries, and each follower receives some prefix of its log. A server may take
// part in any term up to its current term, which it can reach by timing out.
//
// A "yes" is backed by such a run, and a "no" by an exhaustive search of a finite model that covers all such runs. The
// search is limited by a step count, so the answer is the same on every computer.
//
// An entry "survives" if it appears in a target log. All other entries were overwritten, but they still matter, because
// they can let a server win an election that it would otherwise lose. Infinitely many logs contain such entries, so
// tree.go merges them into a few classes. search.go tries elections term by term, while prune.go and seen.go cut off
// branches that can't succeed.
package origin

import (
	"slices"

	"raftarium/raft"
)

// Target describes what is on a cluster's disks. The logs must have non-decreasing terms and satisfy Log Matching, and
// each term must start at the same index in every log that contains it.
type Target struct {
	Logs      [][]raft.Term // every server's log, indexed by ID-1
	Terms     []raft.Term   // current terms, indexed by ID-1; nil allows any
	Committed []raft.Term   // the committed prefix of one of the logs
}

// Round is a term with a leader.
type Round struct {
	Term   raft.Term
	Leader raft.ID
	Logs   [][]raft.Term // logs at the end of the term, indexed by ID-1
}

// Result is Decide's answer. If neither Possible nor Impossible is set, the search was inconclusive.
type Result struct {
	Possible, Impossible bool
	Reason               string      // whole sentences; "" if the logs are possible
	Run                  []Round     // leads from empty logs to the target
	Terms                []raft.Term // the current terms after Run
	Unelected            raft.Term   // the term whose leader cannot have been elected, or 0
}

// Step limits for a single search.
const (
	quickSteps = 300_000
	fullSteps  = 8_000_000 // enough for five servers with terms up to 4 and three entries
)

// Decide determines whether Raft can produce the target. If no current terms are given, it prefers low ones.
func Decide(p Target) Result {
	candidates := withCurrentTerms(p)

	// Most targets can be reached without losing an entry, and a short search finds such a run.
	if r := runSearch(candidates[0], noOverwrites, quickSteps); r.Possible {
		return r
	}

	// Try to prove a "no" by searching a superset of the real runs. Raising the current terms only adds runs, so one
	// search with high terms can refute all the candidates.
	withHighTerms := p
	if p.Terms == nil {
		withHighTerms.Terms = slices.Repeat([]raft.Term{highestTerm(p) + longestGap + 1}, len(p.Logs))
	}
	if r := runSearch(withHighTerms, superset, fullSteps); r.Impossible {
		return r
	}

	// Search harder for a real run, this time also letting leaders lose single entries.
	modes := []mode{noOverwrites, singleOverwrites}
	steps := fullSteps / len(modes) / len(candidates)
	for _, candidate := range candidates {
		for _, m := range modes {
			if r := runSearch(candidate, m, steps); r.Possible {
				return r
			}
		}
	}
	return Result{Reason: "raftarium found no rule that these logs break. It also found no run that produces them, but its search is limited."}
}

// withCurrentTerms returns just p if it specifies current terms. Otherwise it returns several copies, each giving all
// servers the same term, starting with the lowest possible.
func withCurrentTerms(p Target) (candidates []Target) {
	if p.Terms != nil {
		return []Target{p}
	}
	for extra := range raft.Term(longestGap + 1) {
		p.Terms = slices.Repeat([]raft.Term{highestTerm(p) + extra}, len(p.Logs))
		candidates = append(candidates, p)
	}
	return candidates
}

// highestTerm returns the highest term of any entry.
func highestTerm(p Target) (highest raft.Term) {
	for _, log := range p.Logs {
		highest = max(highest, lastTerm(log))
	}
	return highest
}
