// Package origin decides whether Raft, as in Figure 2 of the paper, can produce a picture of logs.
// A picture is the logs of all servers at one instant, as in Figure 7.
//
// A server's term never falls, and a message has an effect on a log only in its own term. So every
// run can be reordered term by term. In each term, at most one leader wins with a majority of logs
// that are not more up-to-date. It appends any number of entries, and each follower receives any
// prefix of its log. A server takes part in the terms up to its current term, which it can reach by
// timeouts.
//
// A "yes" is such a run. A "no" is a complete search of a finite model that contains all such runs.
// The work is limited by a number of steps, so the answer is the same on every machine.
//
// An entry survives if some log of the picture has it. The others were overwritten, but they still
// matter: with one of them, a server can win an election that it would otherwise lose. There are
// infinitely many logs with such entries, so tree.go merges them into a few classes. search.go tries
// the elections term by term, and prune.go and seen.go end the branches that cannot succeed.
package origin

import (
	"slices"

	"raftarium/raft"
)

// Picture describes the disks of a cluster. Its logs must have rising terms and satisfy Log
// Matching, and each term must begin at one index.
type Picture struct {
	Logs      [][]raft.Term // by server ID-1, for all servers
	Terms     []raft.Term   // the current terms, by server ID-1; nil stands for any
	Committed []raft.Term   // a prefix of a log
}

// Round is a term with a leader.
type Round struct {
	Term   raft.Term
	Leader raft.ID
	Logs   [][]raft.Term // after the term, by server ID-1
}

// Result is an answer. If neither Possible nor Impossible is set, the question is not decided.
type Result struct {
	Possible, Impossible bool
	Reason               string      // whole sentences; "" if the logs are possible
	Run                  []Round     // from empty logs to the picture
	Terms                []raft.Term // the current terms after Run
	Unelected            raft.Term   // the term whose leader cannot have been elected, or 0
}

// Limits of one search, in steps.
const (
	quickSteps = 300_000
	fullSteps  = 8_000_000 // enough for five servers with terms up to 4 and three entries
)

// Decide answers whether Raft can produce a picture. Without current terms, it prefers low ones.
func Decide(p Picture) Result {
	candidates := withCurrentTerms(p)

	// Most pictures have a run in which no entry is lost, and a short search finds it.
	if r := runSearch(candidates[0], noOverwrites, quickSteps); r.Possible {
		return r
	}

	// Try to prove a "no", with a search of all real runs and some more. Higher current terms only add
	// runs, so one search with high terms refutes all candidates.
	withHighTerms := p
	if p.Terms == nil {
		withHighTerms.Terms = slices.Repeat([]raft.Term{highestTerm(p) + longestGap + 1}, len(p.Logs))
	}
	if r := runSearch(withHighTerms, superset, fullSteps); r.Impossible {
		return r
	}

	// Look longer for a real run, also among those in which leaders lose single entries.
	modes := []mode{noOverwrites, singleOverwrites}
	steps := fullSteps / len(modes) / len(candidates)
	for _, candidate := range candidates {
		for _, m := range modes {
			if r := runSearch(candidate, m, steps); r.Possible {
				return r
			}
		}
	}
	return Result{Reason: "No rule of Raft was found that excludes these logs, and the limited search found no run that produces them."}
}

// withCurrentTerms returns p if it has current terms. Otherwise it returns copies in which all servers
// have the same one, from the lowest possible term upwards.
func withCurrentTerms(p Picture) (candidates []Picture) {
	if p.Terms != nil {
		return []Picture{p}
	}
	for extra := range raft.Term(longestGap + 1) {
		p.Terms = slices.Repeat([]raft.Term{highestTerm(p) + extra}, len(p.Logs))
		candidates = append(candidates, p)
	}
	return candidates
}

// highestTerm returns the highest term of an entry.
func highestTerm(p Picture) (highest raft.Term) {
	for _, log := range p.Logs {
		highest = max(highest, lastTerm(log))
	}
	return highest
}
