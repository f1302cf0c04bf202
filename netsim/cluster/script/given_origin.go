package script

import (
	"cmp"
	"fmt"

	"raftarium/netsim/cluster/internal/origin"
	"raftarium/raft"
)

// This file answers the question "can Raft produce these logs?" for a scenario. It first tries the quick
// checks of given_contradiction.go, and then lets package origin search for a run. The search may give up, so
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

// originSearch looks for a run that leaves a cluster with the given disks.
type originSearch struct {
	given   Given
	servers int
}

// answer implements [Scenario.Origin].
func (s originSearch) answer(facts rowFacts) Origin {
	if reason := cmp.Or(facts.hole, facts.conflict); reason != "" {
		return Origin{Impossible: true, Reason: reason}
	}

	if len(s.given.Terms) == 0 {
		return s.answerForAnyTerms()
	}
	forLogs := s.answerForStatedTerms()
	claim := newLeaderClaim(s.given, s.servers, facts.leaders)
	if len(claim.leaders) == 0 {
		return forLogs
	}

	// A reason against the logs themselves is the simpler one. But it may rest on default terms that are too low.
	// The claim raises them to a leader's term, so a run that proves it overrules that reason.
	forLeaders := claim.decide()
	if forLogs.Impossible && !forLeaders.Possible {
		return forLogs
	}
	return forLeaders
}

const possibleWithTerms = "The logs are possible if all current terms are %d."

func (s originSearch) answerForAnyTerms() Origin {
	answer := s.decideForAnyTerms()
	switch {
	case answer.Possible && len(answer.Run) > 0:
		answer.Reason = fmt.Sprintf(possibleWithTerms, answer.Terms[0])
	case answer.Possible: // empty logs need no election
		answer.Reason = possibleAsGiven
	}
	return answer
}

func (s originSearch) answerForStatedTerms() Origin {
	answer := s.decideForCurrentTerms()
	switch {
	case answer.Possible:
		answer.Reason = possibleAsGiven
	case answer.Impossible:
		if other := s.decideForAnyTerms(); other.Possible {
			answer.Reason += " " + fmt.Sprintf(possibleWithTerms, other.Terms[0])
		}
	}
	return answer
}

// decideForCurrentTerms answers for servers with exactly the terms of [Given.Term]. The caller words the Reason
// for possible logs.
func (s originSearch) decideForCurrentTerms() Origin {
	return s.searchRun(newLogTable(s.given, s.servers).current)
}

// decideForAnyTerms is like decideForCurrentTerms, but ignores those terms. If the logs are possible, all Terms
// of the answer are equal.
func (s originSearch) decideForAnyTerms() Origin {
	// The quick checks need terms. They treat all terms above those of the logs alike, so one stands for all.
	above := s.given.highestEntryTerm() + 1
	s.given.Terms = map[raft.ID]raft.Term{} // s is a copy, so the caller keeps its terms
	for _, id := range FirstServers(s.servers) {
		s.given.Terms[id] = above
	}
	return s.searchRun(nil)
}

// searchRun looks for a run that ends with the logs, and with these current terms unless they are nil.
func (s originSearch) searchRun(terms []raft.Term) Origin {
	if c := findContradiction(s.given, s.servers); c != nil {
		return Origin{Impossible: true, Reason: c.String(), Cells: c.Cells}
	}

	goal := origin.Picture{Committed: s.given.CommittedLog(), Terms: terms}
	for _, id := range FirstServers(s.servers) {
		goal.Logs = append(goal.Logs, s.given.Log(id))
	}
	r := origin.Decide(goal)
	answer := Origin{Possible: r.Possible, Impossible: r.Impossible, Reason: r.Reason, Terms: r.Terms, Run: r.Run}
	if r.Unelected != 0 { // this term can have had no leader, so mark its first entry
		t := newLogTable(s.given, s.servers)
		answer.Cells = t.copies(t.first[r.Unelected])
	}
	return answer
}

// betterTerm returns a current term for all servers that resolves a contradiction, or 0.
func (s originSearch) betterTerm(c *Contradiction) raft.Term {
	if c == nil || c.Rule != ruleRestriction {
		return 0
	}
	if o := s.decideForAnyTerms(); o.Possible && o.Terms[0] <= MaxGivenTerm {
		return o.Terms[0]
	}
	return 0
}
