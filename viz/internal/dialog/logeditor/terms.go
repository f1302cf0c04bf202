package logeditor

import (
	"maps"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The user types the terms of log entries, but a run also needs the current term of each server. This file
// infers the current terms that the user has left open. It picks the lowest term with which Raft can have
// produced the logs, and gives that one term to all those servers.
//
// Two checks are involved. [script.Given.Contradiction] says whether a run can start from the draft at all.
// [script.Scenario.Origin] says whether Raft can get from empty logs to the draft. In all functions, n is
// the number of servers.

// verdict is the result of the checks of a draft.
type verdict struct {
	// inferred is the current term of the servers for which the user gave none. It is 0 for the
	// default of a scenario, which is the highest term of an entry.
	inferred      raft.Term
	contradiction *script.Contradiction // nil if a run can start from the draft
	origin        script.Origin         // says whether Raft can produce the logs
}

// extraTerms is the number of terms above those of all entries that are tried as current terms. More would
// not help, because the search of Origin uses at most so many leaders in a row whose entries are all gone.
const extraTerms = 3

// checkLogs checks the logs of n servers, and infers the lowest current term that makes them possible.
//
// Logs such as 1 1 2, 1 1 and 1 3 3 need a later leader that has left no entry. A server can always
// raise its term by timeouts, so a higher term never makes logs impossible, and one term serves for all.
func checkLogs(g script.Given, n int) verdict {
	if len(g.Terms) > 0 {
		return checkLogsWithTerms(g, n)
	}

	// Without current terms, Origin allows any, and returns those that it needs.
	anyTerms := originOf(g, n)
	if !anyTerms.Possible {
		v := lowestStartable(g, n)
		v.origin = anyTerms
		return v
	}

	v := verdict{origin: anyTerms}
	// Origin proposes the same term for all servers here, so that of S1 stands for all.
	if term := anyTerms.Terms[0]; term > highestTerm(g) {
		v.inferred = min(term, script.MaxGivenTerm)
	}
	v.contradiction = withTerm(g, n, v.inferred).Contradiction(n)
	return v
}

// checkLogsWithTerms is checkLogs for a draft in which the user gave some current terms.
func checkLogsWithTerms(g script.Given, n int) verdict {
	v := lowestStartable(g, n)
	if c := v.contradiction; c != nil {
		v.origin = script.Origin{Impossible: true, Reason: c.String(), Cells: c.Cells}
		return v
	}

	v.origin = originOf(withTerm(g, n, v.inferred), n)
	if !v.origin.Impossible {
		return v
	}

	// A higher term for the remaining servers may make the logs possible.
	for _, term := range candidateTerms(g, n) {
		if term <= v.inferred {
			continue
		}
		if o := originOf(withTerm(g, n, term), n); !o.Impossible {
			return verdict{inferred: term, origin: o}
		}
	}
	return v
}

// lowestStartable returns a verdict with the lowest inferred term from which a run can start. If there is
// none, it returns the contradiction that remains with the highest candidate. That one is the user's own,
// and not the result of an inferred term that is too low.
func lowestStartable(g script.Given, n int) (v verdict) {
	for _, term := range candidateTerms(g, n) {
		v = verdict{inferred: term, contradiction: withTerm(g, n, term).Contradiction(n)}
		if v.contradiction == nil {
			return v
		}
	}
	v.inferred = 0
	return v
}

// candidateTerms returns the values of verdict.inferred that are worth a try, in rising order. The first is
// 0, for the default. It is the only one if the user has given all current terms.
func candidateTerms(g script.Given, n int) []raft.Term {
	terms := []raft.Term{0}
	highest := highestTerm(g)
	for term := highest + 1; len(g.Terms) < n && term <= min(highest+extraTerms, script.MaxGivenTerm); term++ {
		terms = append(terms, term)
	}
	return terms
}

// highestTerm returns the highest term of an entry. That is the default current term of any server, such as
// S1.
func highestTerm(g script.Given) raft.Term { return script.Given{Logs: g.Logs}.Term(1) }

// withTerm returns g with a current term for each of n servers that has none. For 0 it returns g.
func withTerm(g script.Given, n int, term raft.Term) script.Given {
	if term == 0 {
		return g
	}
	terms := map[raft.ID]raft.Term{}
	for _, id := range script.FirstServers(n) {
		terms[id] = term
	}
	maps.Copy(terms, g.Terms)
	g.Terms = terms
	return g
}

// WithoutInferredTerms returns the logs of n servers without the current terms that the editor would infer
// anyway. Use it to reopen the logs of a run, which does not remember which terms the user gave. Inferred
// terms then change again as the user types, while given ones stay.
func WithoutInferredTerms(g script.Given, n int) script.Given {
	if len(g.Terms) < n { // Complete gives a term to all servers, or to none
		return g
	}
	// Try each distinct term: remove it from all servers that have it, and see whether the editor infers it again.
	for _, term := range slices.Compact(slices.Sorted(maps.Values(g.Terms))) {
		open := g
		open.Terms = maps.Clone(g.Terms)
		maps.DeleteFunc(open.Terms, func(_ raft.ID, t raft.Term) bool { return t == term })
		if term > highestTerm(g) && checkLogs(open, n).inferred == term {
			return open
		}
	}
	return g
}

// scenarioOf returns a scenario with default settings that starts from the given logs.
func scenarioOf(g script.Given, n int) *script.Scenario {
	sc := &script.Scenario{Config: script.DefaultConfig()}
	sc.Config.Servers = n
	sc.Config.Given = g
	return sc
}

func originOf(g script.Given, n int) script.Origin {
	o, _ := scenarioOf(g, n).Origin() // the draft is within the limits
	return o
}
