package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// A row of given logs may claim that its server leads, as in "S1 (leader, term 3): 1 1 2". This file
// checks whether such labels can be true, and words the warnings about labels that a run does not follow.

// leadersOrigin answers whether Raft can produce the logs of n servers so that the servers with the label
// "leader" lead their current terms. checked is false if no such server has a stated term.
//
// Logs do not show who leads. But a leader can always append an entry of its term, and no other server
// can. So the labels can be true only if the logs are possible with one more entry on each leader.
func (g Given) leadersOrigin(n int, labelled []raft.ID) (o Origin, checked bool) {
	leaders := slices.DeleteFunc(slices.Clone(labelled), func(id raft.ID) bool {
		_, stated := g.Terms[id]
		return !stated
	})
	if len(leaders) == 0 {
		return Origin{}, false
	}
	if reason := g.falseLeader(n, leaders); reason != "" {
		return Origin{Impossible: true, Reason: reason}, true
	}
	extended, latest := g.withLeadersEntries(n, leaders)
	var claims []string
	for _, id := range leaders {
		claims = append(claims, fmt.Sprintf("S%d leads term %d", id, g.Terms[id]))
	}
	claim := strings.Join(claims, " and ")

	if !slices.Equal(extended.CommittedLog(), g.CommittedLog()) {
		// The leader with the latest term now has the most up-to-date log, and its beginning differs.
		return Origin{Impossible: true, Reason: fmt.Sprintf("It is impossible that %s. %s: the leader of term %d lacks a committed entry.",
			claim, ruleCompleteness, latest)}, true
	}
	o = extended.origin(n, false)
	run, isRealRun := g.withoutLeadersEntries(o.Run, leaders)
	switch {
	case o.Possible && isRealRun:
		reason := g.termsOfLeadersRun(n, latest) + " It is also possible that " + claim + "."
		return Origin{Possible: true, Reason: reason, Terms: o.Terms, Run: run, Leaders: leaders}, true
	case !o.Impossible:
		return Origin{Reason: "It is not decided whether " + claim + " with these logs."}, true
	}
	o.Reason = "It is impossible that " + claim + ". " + o.Reason
	if len(g.Terms) < n {
		o.Reason += fmt.Sprintf(" This assumes that no server without a stated term is beyond term %d.", latest)
	}
	o.Cells = slices.DeleteFunc(o.Cells, func(c Cell) bool { return int(c.Index) > len(g.Log(c.Server)) })
	return o, true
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
	latest = Given{Logs: g.Logs}.Term(1) // the highest term of an entry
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
	raised := slices.DeleteFunc(FirstServers(n), func(id raft.ID) bool {
		_, stated := g.Terms[id]
		return stated || g.Term(id) == latest
	})
	if len(raised) == 0 {
		return possibleAsGiven
	}
	return fmt.Sprintf("The logs are possible if %s %s in term %d. A majority must have reached the term of a leader.",
		words.Names(raised), words.ByCount(len(raised), "is", "are"), latest)
}

// withLeaders corrects an answer about the logs alone by the labels of the leaders. A run for the labels
// also counts where the default terms are too low, because the voters have adopted the leader's term.
func (s *Scenario) withLeaders(o Origin) Origin {
	labels, checked := s.Config.Given.leadersOrigin(s.Config.Servers, s.Source.readRows().leaders)
	staysImpossible := o.Impossible && !labels.Possible
	if !checked || staysImpossible {
		return o
	}
	return labels
}

// leaderWarnings returns the reason why the labels of the leaders cannot be true, or nil.
func (g Given) leaderWarnings(n int, leaders []raft.ID) []string {
	// Logs that are impossible anyway have their own warning.
	if len(leaders) == 0 || g.contradiction(n) != nil {
		return nil
	}
	if o, _ := g.leadersOrigin(n, leaders); o.Impossible {
		return []string{o.Reason}
	}
	return nil
}

// leaderRemarks returns a sentence on the effect of the label "leader", or nil.
func (g Given) leaderRemarks(leaders []raft.ID) []string {
	for _, id := range leaders {
		if _, stated := g.Terms[id]; !stated {
			return []string{fmt.Sprintf("S%d starts as a follower. To check that it can be the leader, give its term, like `S%[1]d (leader, term 3)`.", id)}
		}
	}
	if len(leaders) > 0 {
		return []string{"In a run, a leader starts as a follower of its term."}
	}
	return nil
}

// downRemarks returns a sentence on servers with a label such as "(crashed)" that nevertheless run, or nil.
func downRemarks(down []raft.ID) []string {
	if len(down) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("The label does not stop %s: use the action `%v`.", serverList(down), crashOf(down))}
}
