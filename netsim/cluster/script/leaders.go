package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// leadersOrigin answers whether Raft can produce the logs of n servers so that the servers with the label
// "leader" lead their current terms. checked is false if no such server has a stated term.
//
// Logs do not show who leads. But a leader can always append an entry of its term, and no other server
// can. So the labels can be true exactly if the logs are possible with one more entry on each leader.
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

	o = extended.origin(n, false)
	// After a later term, the added entry may be the last copy of another leader's entry.
	otherLeader := slices.ContainsFunc(o.Run, func(r Round) bool {
		return slices.ContainsFunc(leaders, func(id raft.ID) bool { return g.Terms[id] == r.Term && id != r.Leader })
	})
	switch {
	case o.Possible && !otherLeader:
		return Origin{Possible: true, Reason: "It is also possible that " + claim + "."}, true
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
	latest = Given{Logs: g.Logs}.Term(1)
	for _, id := range leaders {
		latest = max(latest, g.Terms[id])
	}
	// Committed is left out: it refers to the most up-to-date log, which the new entries may change.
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

// withLeaders corrects an answer about the logs alone by the labels of the leaders.
func (s *Scenario) withLeaders(o Origin) Origin {
	g, n, leaders := s.Config.Given, s.Config.Servers, s.Source.readRows().leaders
	labels, checked := g.leadersOrigin(n, leaders)
	switch {
	case !checked, o.Impossible && !labels.Possible:
		return o
	case !labels.Possible:
		return labels
	case o.Impossible:
		// The default terms may be too low: the label says that a majority has reached the leader's term.
		extended, latest := g.withLeadersEntries(n, leaders)
		g.Terms = extended.Terms
		raised := g.origin(n, false)
		if !raised.Possible {
			return o
		}
		o = raised
		o.Reason = fmt.Sprintf("The logs are possible if the servers without a stated term are in term %d.", latest)
	}
	o.Reason = strings.TrimSpace(o.Reason + " " + labels.Reason)
	return o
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
