package script

import (
	"cmp"
	"fmt"

	"raftarium/netsim/cluster/internal/origin"
	"raftarium/raft"
)

// This file answers the question "can Raft produce these logs?" for a scenario. It first tries the quick
// checks of contradiction.go, and then lets package origin search for a run. The search may give up, so
// there are three answers: possible, impossible, and not decided.
//
// The current terms matter. If S1 has an entry of term 2, while S2 and S3 are in term 1, nobody can have won
// term 2. The same logs are possible if the servers are in term 2.

// Origin says whether Raft can produce given logs. If neither Possible nor Impossible is set, the
// question is not decided.
type Origin struct {
	Possible, Impossible bool
	Reason               string      // whole sentences
	Cells                []Cell      // the entries that the reason for impossible logs is about
	Terms                []raft.Term // current terms that make the logs possible, by server ID-1
	Run                  []Round     // from empty logs to the given ones
	Leaders              []raft.ID   // the servers that still lead after Run, as their labels say
}

const possibleAsGiven = "The logs are possible with these current terms."

// Round is a term of a run: its Term, its Leader, and the Logs of all servers after it.
type Round = origin.Round

// Origin answers whether Figure 2 of the paper can produce the given logs, with fixed membership
// and intact disks. Without `term` lines, any current terms count. It also answers for logs that
// [Scenario.Check] refuses as impossible. The error is an *[Errors], for logs beyond their limits.
func (s *Scenario) Origin() (Origin, error) {
	g, n := s.Config.Given, s.Config.Servers
	if !g.fits(n) {
		return Origin{}, s.Check(nil)
	}
	facts := s.rowFacts()
	if reason := cmp.Or(facts.hole, facts.conflict); reason != "" {
		return Origin{Impossible: true, Reason: reason}, nil
	}

	if len(g.Terms) == 0 {
		return g.answerForAnyTerms(n), nil
	}
	forLogs := g.answerForStatedTerms(n)
	claim := newLeaderClaim(g, n, facts.leaders)
	if len(claim.leaders) == 0 {
		return forLogs, nil
	}

	// A reason against the logs themselves is the simpler one. But it may rest on default terms that are too low.
	// The claim raises them to a leader's term, so a run that proves it overrules that reason.
	forLeaders := claim.decide()
	if forLogs.Impossible && !forLeaders.Possible {
		return forLogs, nil
	}
	return forLeaders, nil
}

const possibleWithTerms = "The logs are possible if all current terms are %d."

func (g Given) answerForAnyTerms(n int) Origin {
	answer := g.decideForAnyTerms(n)
	switch {
	case answer.Possible && len(answer.Run) > 0:
		answer.Reason = fmt.Sprintf(possibleWithTerms, answer.Terms[0])
	case answer.Possible: // empty logs need no election
		answer.Reason = possibleAsGiven
	}
	return answer
}

func (g Given) answerForStatedTerms(n int) Origin {
	answer := g.decideForCurrentTerms(n)
	switch {
	case answer.Possible:
		answer.Reason = possibleAsGiven
	case answer.Impossible:
		if other := g.decideForAnyTerms(n); other.Possible {
			answer.Reason += " " + fmt.Sprintf(possibleWithTerms, other.Terms[0])
		}
	}
	return answer
}

// decideForCurrentTerms answers for n servers with exactly the terms of [Given.Term]. The caller words the Reason
// for possible logs.
func (g Given) decideForCurrentTerms(n int) Origin { return g.searchRun(n, newPicture(g, n).current) }

// decideForAnyTerms is like decideForCurrentTerms, but ignores those terms. If the logs are possible, all Terms
// of the answer are equal.
func (g Given) decideForAnyTerms(n int) Origin {
	// The quick checks need terms. They treat all terms above those of the logs alike, so one stands for all.
	above := g.highestEntryTerm() + 1
	g.Terms = map[raft.ID]raft.Term{}
	for _, id := range FirstServers(n) {
		g.Terms[id] = above
	}
	return g.searchRun(n, nil)
}

// searchRun looks for a run that ends with the logs, and with these current terms unless they are nil.
func (g Given) searchRun(n int, terms []raft.Term) Origin {
	if c := g.contradiction(n); c != nil {
		return Origin{Impossible: true, Reason: c.String(), Cells: c.Cells}
	}

	goal := origin.Picture{Committed: g.CommittedLog(), Terms: terms}
	for _, id := range FirstServers(n) {
		goal.Logs = append(goal.Logs, g.Log(id))
	}
	r := origin.Decide(goal)
	answer := Origin{Possible: r.Possible, Impossible: r.Impossible, Reason: r.Reason, Terms: r.Terms, Run: r.Run}
	if r.Unelected != 0 { // this term can have had no leader, so mark its first entry
		p := newPicture(g, n)
		answer.Cells = p.copies(p.first[r.Unelected])
	}
	return answer
}

// betterTerm returns a current term for all servers that resolves a contradiction, or 0.
func (g Given) betterTerm(n int, c *Contradiction) raft.Term {
	if c == nil || c.Rule != ruleRestriction {
		return 0
	}
	if o := g.decideForAnyTerms(n); o.Possible && o.Terms[0] <= MaxGivenTerm {
		return o.Terms[0]
	}
	return 0
}
