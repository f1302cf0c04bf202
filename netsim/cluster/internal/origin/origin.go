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
// the elections term by term, and prune.go ends the branches that cannot succeed.
package origin

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/words"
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
	// Most pictures have a simple run, which a short search finds.
	if s, found := runSearch(candidates[0], noOverwrites, quickSteps); found {
		return s.possible()
	}
	// Higher current terms only add runs, so one search with high terms refutes all candidates.
	withHighTerms := p
	if p.Terms == nil {
		withHighTerms.Terms = slices.Repeat([]raft.Term{highestTerm(p) + longestGap + 1}, len(p.Logs))
	}
	if s, found := runSearch(withHighTerms, superset, fullSteps); !found && s.budget > 0 { // the search was complete
		return s.impossible()
	}
	// A run of the mode superset need not be a real one, so look for a real run.
	for _, candidate := range candidates {
		for _, m := range []mode{noOverwrites, singleOverwrites} {
			if s, found := runSearch(candidate, m, fullSteps/2/len(candidates)); found {
				return s.possible()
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

func (s *search) possible() Result { return Result{Possible: true, Run: s.rounds(), Terms: s.Terms} }

// impossible explains a complete search without a run, by the furthest point that it has reached.
func (s *search) impossible() Result {
	r := Result{Impossible: true}
	switch {
	case s.matchedLogs:
		r.Reason = fmt.Sprintf("No leader can have committed index %d. No run that ends with these logs has an entry at or after "+
			"this index on a majority during the entry's own term (§5.4.2).", len(s.Committed))
	case s.furthest < len(s.spans):
		span := s.spans[s.furthest]
		r.Unelected = span.term
		r.Reason = fmt.Sprintf("The leader of term %d cannot have been elected. It needed %s, and %d of %d votes from servers whose logs were "+
			"not more up-to-date (§5.4.1). No run allows this and also keeps the entries of the earlier terms.",
			span.term, Describe(s.tree[span.electedWith].log), raft.Quorum(len(s.Logs)), len(s.Logs))
	default:
		r.Reason = "Each term can have had its leader, but no order of elections and AppendEntries leaves exactly these logs. " +
			"A leader keeps its entries until a later leader overwrites them, and each later leader needs a majority (§5.3, §5.4.1)."
	}
	return r
}

// Describe names a log in a sentence: "the log 1 1 2" or "an empty log".
func Describe(log []raft.Term) string {
	if len(log) == 0 {
		return "an empty log"
	}
	return "the log " + strings.Trim(fmt.Sprint(log), "[]")
}

// Story returns two texts for each round: its election, and its changes of the logs.
func (r *Result) Story() (story [][2]string) {
	before := make([][]raft.Term, len(r.Terms))
	for _, round := range r.Run {
		electedWith, end := before[round.Leader-1], round.Logs[round.Leader-1]
		var voters []raft.ID
		receivers := make([][]raft.ID, len(end)+1) // by last index
		for i, log := range round.Logs {
			id := raft.ID(i + 1)
			if r.Terms[i] >= round.Term && mayVote(before[i], electedWith) {
				voters = append(voters, id)
			}
			if id != round.Leader && !slices.Equal(log, before[i]) {
				receivers[len(log)] = append(receivers[len(log)], id)
			}
		}
		var actions, sends []string
		if len(end) > len(electedWith) {
			actions = append(actions, "appends "+words.Span(raft.Index(len(electedWith)+1), raft.Index(len(end))))
		}
		for index, ids := range slices.Backward(receivers) {
			if ids != nil {
				sends = append(sends, fmt.Sprintf("up to index %d to %s", index, words.Names(ids)))
			}
		}
		if sends != nil {
			actions = append(actions, "sends its log "+strings.Join(sends, ", and "))
		}
		story = append(story, [2]string{
			fmt.Sprintf("%s wins term %d with the %s of %s.", words.Name(round.Leader), round.Term, words.ByCount(len(voters), "vote", "votes"), words.Names(voters)),
			words.Name(round.Leader) + " " + strings.Join(actions, ", and ") + ".",
		})
		before = round.Logs
	}
	return story
}
