package logeditor

import (
	"maps"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// verdict is the result of the checks of a draft.
type verdict struct {
	// inferred is the current term of the servers for which the user gave none. It is 0 for the
	// default of a scenario, which is the highest term of an entry.
	inferred      raft.Term
	contradiction *script.Contradiction // nil if a run can start from the draft
	origin        script.Origin         // says whether Raft can produce the logs
}

// extraTerms is the number of terms above those of all entries that judge tries. The search for a run
// uses no more leaders in a row whose entries are all gone.
const extraTerms = 3

// judge checks the logs of n servers, and infers the lowest current term that makes them possible.
//
// Logs such as 1 1 2, 1 1 and 1 3 3 need a later leader that has left no entry. A server can always
// raise its term by timeouts, so a higher term never makes logs impossible, and one term serves for all.
func judge(g script.Given, n int) verdict {
	if len(g.Terms) > 0 {
		return judgeWithTerms(g, n)
	}
	anyTerms := originOf(g, n)
	if !anyTerms.Possible {
		v := startable(g, n)
		v.origin = anyTerms
		return v
	}
	v := verdict{origin: anyTerms}
	if term := anyTerms.Terms[0]; term > highestTerm(g) {
		v.inferred = min(term, script.MaxGivenTerm)
	}
	v.contradiction = withTerm(g, n, v.inferred).Contradiction(n)
	return v
}

// judgeWithTerms is judge for a draft in which the user gave some current terms.
func judgeWithTerms(g script.Given, n int) verdict {
	v := startable(g, n)
	if c := v.contradiction; c != nil {
		v.origin = script.Origin{Impossible: true, Reason: c.String(), Cells: c.Cells}
		return v
	}
	v.origin = originOf(withTerm(g, n, v.inferred), n)
	if !v.origin.Impossible {
		return v
	}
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

// startable returns the lowest current term with which a run can start. If there is none, it returns
// the contradiction that remains with the highest, which blames no term that the user has left open.
func startable(g script.Given, n int) (v verdict) {
	for _, term := range candidateTerms(g, n) {
		v = verdict{inferred: term, contradiction: withTerm(g, n, term).Contradiction(n)}
		if v.contradiction == nil {
			return v
		}
	}
	v.inferred = 0
	return v
}

// candidateTerms returns the values of verdict.inferred that are worth a try, in rising order.
func candidateTerms(g script.Given, n int) []raft.Term {
	terms, highest := []raft.Term{0}, highestTerm(g)
	for term := highest + 1; len(g.Terms) < n && term <= min(highest+extraTerms, script.MaxGivenTerm); term++ {
		terms = append(terms, term)
	}
	return terms
}

// highestTerm returns the highest term of an entry.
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

// WithoutInferredTerms returns the logs of n servers without the current terms that the editor would
// infer anyway. A run does not know which terms the user gave, and the others must follow the typing.
func WithoutInferredTerms(g script.Given, n int) script.Given {
	if len(g.Terms) < n { // Complete gives a term to all servers, or to none
		return g
	}
	for _, term := range slices.Compact(slices.Sorted(maps.Values(g.Terms))) {
		open := g
		open.Terms = maps.Clone(g.Terms)
		maps.DeleteFunc(open.Terms, func(_ raft.ID, t raft.Term) bool { return t == term })
		if term > highestTerm(g) && judge(open, n).inferred == term {
			return open
		}
	}
	return g
}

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
