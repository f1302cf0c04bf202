package logeditor

import (
	"maps"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The user types the terms of log entries, but a run also needs each server's current term. This file infers the
// missing ones. It finds the lowest term that lets Raft produce the logs, and assigns it to every server whose term was
// left blank.
//
// There are two checks. [script.Given.Contradiction] says whether a run can start from the draft at all, and
// [script.Scenario.Origin] says whether Raft can reach the draft from empty logs. Throughout, n is the number of
// servers.

// verdict is the result of validating a draft.
type verdict struct {
	// inferred is the current term for servers whose term was left blank. 0 selects the scenario default, which is the
	// highest term in any log.
	inferred      raft.Term
	contradiction *script.Contradiction // nil if a run can start from the draft
	origin        script.Origin         // whether Raft can produce the logs
}

// extraTerms is how far above the highest entry's term to look for a current term. Going higher wouldn't help, because
// Origin considers at most this many consecutive leaders whose entries have all been lost.
const extraTerms = 3

// checkLogs validates the logs and infers the lowest current term that makes them possible.
//
// Logs such as 1 1 2, 1 1 and 1 3 3 require a later leader that left no entries. A server can always raise its term by
// timing out, so a higher term never makes logs impossible, and one term works for every server.
func checkLogs(g script.Given, n int) verdict {
	if len(g.Terms) > 0 {
		return checkLogsWithTerms(g, n)
	}

	// Given no current terms, Origin is free to choose them, and returns the ones it needs.
	anyTerms := originOf(g, n)
	if !anyTerms.Possible {
		v := lowestStartable(g, n)
		v.origin = anyTerms
		return v
	}

	v := verdict{origin: anyTerms}
	// Here Origin proposes the same term for every server, so just read S1's.
	if term := anyTerms.Terms[0]; term > highestTerm(g) {
		v.inferred = min(term, script.MaxGivenTerm)
	}
	v.contradiction = withTerm(g, n, v.inferred).Contradiction(n)
	return v
}

// checkLogsWithTerms handles drafts in which the user entered at least one current term.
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

// lowestStartable returns a verdict with the lowest inferred term that lets a run start. If there is none, it reports
// the contradiction for the highest candidate, since that comes from the user's input rather than from inferring too
// low a term.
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

// candidateTerms returns the values to try for verdict.inferred, in ascending order. The first is 0, the default, which
// is the only candidate if the user entered every current term.
func candidateTerms(g script.Given, n int) []raft.Term {
	terms := []raft.Term{0}
	highest := highestTerm(g)
	for term := highest + 1; len(g.Terms) < n && term <= min(highest+extraTerms, script.MaxGivenTerm); term++ {
		terms = append(terms, term)
	}
	return terms
}

// highestTerm returns the highest term in any log. That's every server's default current term, so it just asks for
// S1's.
func highestTerm(g script.Given) raft.Term { return script.Given{Logs: g.Logs}.Term(1) }

// withTerm returns g with every missing current term set to term. If term is 0, g is returned unchanged.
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

// WithoutInferredTerms returns g, the logs of n servers, minus any current terms that the editor would infer anyway.
// Use it when reopening a run's logs, because a run doesn't remember which terms the user entered. Inferred terms then
// keep updating as the user types, while explicit ones stay fixed.
func WithoutInferredTerms(g script.Given, n int) script.Given {
	if len(g.Terms) < n { // Complete fills in all the terms or none
		return g
	}
	// Try each distinct term: remove it from all servers that have it, and see whether the editor infers it again.
	for _, term := range slices.Compact(slices.Sorted(maps.Values(g.Terms))) {
		stripped := g
		stripped.Terms = maps.Clone(g.Terms)
		maps.DeleteFunc(stripped.Terms, func(_ raft.ID, t raft.Term) bool { return t == term })
		if term > highestTerm(g) && checkLogs(stripped, n).inferred == term {
			return stripped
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
