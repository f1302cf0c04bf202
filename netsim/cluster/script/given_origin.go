package script

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/netsim/cluster/origin"
	"raftarium/raft"
)

// This file decides whether Raft can produce a scenario's initial logs. It tries the quick checks in
// given_contradiction.go first, and then has package origin search for a run. The search may give up, so the answer is
// possible, impossible or undecided.
//
// Current terms matter. If S1 has an entry from term 2 while S2 and S3 are in term 1, nobody could have won term 2. The
// same logs are possible if the servers are in term 2.

// Origin says whether Raft can produce a set of logs, and how. If neither Possible nor Impossible is set, the search
// was inconclusive.
type Origin struct {
	Possible, Impossible bool
	Reason               string      // whole sentences
	Cells                []Cell      // for impossible logs, the entries that Reason refers to
	Terms                []raft.Term // current terms that make the logs possible, indexed by ID-1
	Run                  []Round     // from empty logs to the given ones
	Leaders              []raft.ID   // the labelled leaders, which still lead after Run
}

const possibleAsGiven = "The logs are possible with these current terms."

// Round describes one term of a run: its Term, its Leader, and all servers' Logs at its end.
type Round = origin.Round

// originSearch looks for a run that leaves a cluster with the given disks.
type originSearch struct {
	given   Given
	servers int
}

// answer implements [Scenario.Origin].
func (s originSearch) answer(extras rowExtras) Origin {
	if reason := cmp.Or(extras.hole, extras.conflict); reason != "" {
		return Origin{Impossible: true, Reason: reason}
	}

	if len(s.given.Terms) == 0 {
		return s.answerForAnyTerms()
	}
	forLogs := s.answerForStatedTerms()
	claim := newLeaderClaim(s.given, s.servers, extras.leaders)
	if len(claim.leaders) == 0 {
		return forLogs
	}

	// Prefer an objection to the logs themselves, which is simpler. But it may rest on default terms that are too low.
	// The claim raises those to a leader's term, so a run that proves the claim overrides the objection.
	forLeaders := claim.decide()
	if forLogs.Impossible && !forLeaders.Possible {
		return forLogs
	}
	return forLeaders
}

// decisiveUnstatedTerm returns a server without a stated term if answer, a result of [originSearch.answer], is a no that
// later terms for such servers might overturn. Otherwise it returns raft.None. A labelled leader bounds those terms.
func (s originSearch) decisiveUnstatedTerm(extras rowExtras, answer Origin) raft.ID {
	unstated := slices.DeleteFunc(FirstServers(s.servers), s.given.hasExplicitTerm)
	statesSomeTerms := len(unstated) > 0 && len(unstated) < s.servers
	hasOtherCause := extras.hole != "" || extras.conflict != "" || len(newLeaderClaim(s.given, s.servers, extras.leaders).leaders) > 0
	if !answer.Impossible || !statesSomeTerms || hasOtherCause {
		return raft.None
	}
	anyTerms := s.decideForAnyTerms()
	if !anyTerms.Possible {
		return raft.None
	}

	late := max(anyTerms.Terms[0], s.given.highestTerm())
	for _, id := range unstated {
		s.given = s.given.withTerm(id, late)
	}
	if s.decideForCurrentTerms().Impossible {
		return raft.None
	}
	return unstated[0]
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

// decideForCurrentTerms searches using exactly the terms from [Given.Term]. If the logs are possible, the caller must
// fill in Reason.
func (s originSearch) decideForCurrentTerms() Origin {
	return s.searchRun(newLogTable(s.given, s.servers).current)
}

// decideForAnyTerms is like decideForCurrentTerms, but allows any terms. If the logs are possible, the resulting Terms
// are all equal.
func (s originSearch) decideForAnyTerms() Origin {
	// The quick checks need concrete terms. They treat all terms above those in the logs alike, so any of them will do.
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

	goal := origin.Target{Committed: s.given.CommittedLog(), Terms: terms}
	for _, id := range FirstServers(s.servers) {
		goal.Logs = append(goal.Logs, s.given.Log(id))
	}
	r := origin.Decide(goal)
	answer := Origin{Possible: r.Possible, Impossible: r.Impossible, Reason: r.Reason, Terms: r.Terms, Run: r.Run}
	if r.Unelected != 0 { // this term can't have had a leader, so mark its first entry
		t := newLogTable(s.given, s.servers)
		answer.Cells = t.copies(t.first[r.Unelected])
	}
	return answer
}

// betterTerm returns a term that would resolve c if all servers were in it, or 0.
func (s originSearch) betterTerm(c *Contradiction) raft.Term {
	if c == nil || c.Rule != ruleRestriction {
		return 0
	}
	if o := s.decideForAnyTerms(); o.Possible && o.Terms[0] <= MaxGivenTerm {
		return o.Terms[0]
	}
	return 0
}
