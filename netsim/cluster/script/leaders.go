package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// A row of given logs may claim that its server leads, as in "S1 (leader, term 3): 1 1 2". This file
// checks whether such labels can be true.
//
// Logs do not show who leads. But a leader can always append an entry of its term, and no other server
// can. So the label above can be true only if the logs are also possible with "S1: 1 1 2 3". The code calls
// these the extended logs, and searches for a run that produces them.

// withLeaders corrects an answer about the logs alone by the labels of the leaders. A run for the labels
// also counts where the default terms are too low, because the voters have adopted the leader's term.
func (g Given) withLeaders(forLogs Origin, n int, labelled []raft.ID) Origin {
	leaders := g.withStatedTerm(labelled)
	if len(leaders) == 0 {
		return forLogs
	}
	forLabels := g.decideLeaders(n, leaders)
	if forLogs.Impossible && !forLabels.Possible {
		return forLogs
	}
	return forLabels
}

// withStatedTerm returns the servers whose label can be checked, because it is known which term they lead.
func (g Given) withStatedTerm(ids []raft.ID) []raft.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(id raft.ID) bool { return !g.statesTerm(id) })
}

// decideLeaders answers whether Raft can produce the logs of n servers so that the leaders lead their stated terms.
func (g Given) decideLeaders(n int, leaders []raft.ID) Origin {
	if reason := g.falseLeader(n, leaders); reason != "" {
		return Origin{Impossible: true, Reason: reason}
	}
	claim := g.leadersClaim(leaders)
	extended, latest := g.withLeadersEntries(n, leaders)
	if !slices.Equal(extended.CommittedLog(), g.CommittedLog()) {
		// The leader with the latest term now has the most up-to-date log, and its beginning differs.
		return Origin{Impossible: true, Reason: fmt.Sprintf("It is impossible that %s. %s: the leader of term %d lacks a committed entry.",
			claim, ruleCompleteness, latest)}
	}

	// Impossible extended logs disprove the labels.
	o := extended.decide(n)
	if o.Impossible {
		o.Reason = "It is impossible that " + claim + ". " + o.Reason
		if len(g.Terms) < n {
			o.Reason += fmt.Sprintf(" This assumes that no server without a stated term is beyond term %d.", latest)
		}
		isAdded := func(c Cell) bool { return int(c.Index) > len(g.Log(c.Server)) }
		o.Cells = slices.DeleteFunc(o.Cells, isAdded)
		return o
	}

	// Possible extended logs prove the labels only if their run also works without the added entries.
	if run, isRealRun := g.withoutLeadersEntries(o.Run, leaders); o.Possible && isRealRun {
		reason := g.termsOfLeadersRun(n, latest) + " It is also possible that " + claim + "."
		return Origin{Possible: true, Reason: reason, Terms: o.Terms, Run: run, Leaders: leaders}
	}
	return Origin{Reason: "It is not decided whether " + claim + " with these logs."}
}

// leadersClaim returns a clause such as "S1 leads term 3 and S2 leads term 4".
func (g Given) leadersClaim(leaders []raft.ID) string {
	var claims []string
	for _, id := range leaders {
		claims = append(claims, fmt.Sprintf("S%d leads term %d", id, g.Terms[id]))
	}
	return strings.Join(claims, " and ")
}

// falseLeader returns the reason against a leader that needs no search, or "".
func (g Given) falseLeader(n int, leaders []raft.ID) string {
	p := newPicture(g, n)
	for i, id := range leaders {
		term := g.Terms[id]
		if term == 0 {
			return fmt.Sprintf("S%d cannot lead term 0. The first election is for term 1.", id)
		}
		for _, other := range leaders[:i] {
			if g.Terms[other] == term {
				return fmt.Sprintf("%s: S%d and S%d cannot both lead term %d.", ruleOneLeader, other, id, term)
			}
		}
		for c, entryTerm := range p.cells {
			if entryTerm == term && !p.has(id, c) {
				return fmt.Sprintf("S%d cannot lead term %d, because it lacks the entry of this term that S%d has at index %d. "+
					"Only the leader creates such entries, and it never deletes one (§5.3).", id, term, c.Server, c.Index)
			}
		}
	}
	return ""
}

// withLeadersEntries returns the disks after each leader has appended an entry. Voters adopt the term of
// their candidate, so servers without a stated term get the latest term of any leader or entry.
func (g Given) withLeadersEntries(n int, leaders []raft.ID) (extended Given, latest raft.Term) {
	latest = g.highestEntryTerm()
	for _, id := range leaders {
		latest = max(latest, g.Terms[id])
	}

	extended.Committed = raft.Index(len(g.CommittedLog()))
	extended.Terms = map[raft.ID]raft.Term{}
	for _, id := range FirstServers(n) {
		log := slices.Clone(g.Log(id))
		term, stated := g.Terms[id]
		if !stated {
			term = latest
		}
		if slices.Contains(leaders, id) {
			log = append(log, term)
		}
		extended.Logs = append(extended.Logs, log)
		extended.Terms[id] = term
	}
	return extended, latest
}

// withoutLeadersEntries removes the added entries from a run. real reports whether the rest is a run of
// its own in which the leaders win their terms. This holds if no other server ever has an added entry.
func (g Given) withoutLeadersEntries(extended []Round, leaders []raft.ID) (run []Round, real bool) {
	for _, r := range extended {
		r.Logs = slices.Clone(r.Logs)
		for _, leader := range leaders {
			length := len(g.Log(leader))
			for i, log := range r.Logs {
				hasAddedEntry := len(log) > length && log[length] == g.Terms[leader]
				if !hasAddedEntry {
					continue
				}
				if raft.ID(i+1) != leader {
					return nil, false
				}
				r.Logs[i] = log[:length]
			}
		}
		run = append(run, r)
	}
	return run, true
}

// termsOfLeadersRun returns sentences on the current terms, when the servers without a stated term are
// in the latest one.
func (g Given) termsOfLeadersRun(n int, latest raft.Term) string {
	raised := slices.DeleteFunc(FirstServers(n), func(id raft.ID) bool { return g.statesTerm(id) || g.Term(id) == latest })
	if len(raised) == 0 {
		return possibleAsGiven
	}
	return fmt.Sprintf("The logs are possible if %s %s in term %d. A majority must have reached the term of a leader.",
		words.Names(raised), words.ByCount(len(raised), "is", "are"), latest)
}
