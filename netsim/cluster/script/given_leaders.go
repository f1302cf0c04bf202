package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/raft"
)

// A row can claim that its server is leader, as in "S1 (leader, term 3): 1 1 2". This file checks whether such labels
// can be true.
//
// Logs don't show who the leader is, but a leader can always append an entry in its term, and nobody else can. The
// label above can therefore only be true if the logs are also possible with "S1: 1 1 2 3". We call these the extended
// logs, and search for a run that produces them.

// leaderClaim asserts that certain servers are leaders of their current terms, given the disk state.
type leaderClaim struct {
	given   Given
	servers int
	leaders []raft.ID // each has its term in given.Terms
	// latest is the highest term of any leader or entry. Voters adopt their candidate's term, so servers without an
	// explicit term are assumed to be in this one.
	latest raft.Term
}

// newLeaderClaim ignores labelled servers without an explicit term, since we can't tell which term they lead.
func newLeaderClaim(g Given, servers int, labelled []raft.ID) leaderClaim {
	c := leaderClaim{given: g, servers: servers, latest: g.highestEntryTerm()}
	for _, id := range labelled {
		if g.hasExplicitTerm(id) {
			c.leaders = append(c.leaders, id)
			c.latest = max(c.latest, g.Terms[id])
		}
	}
	return c
}

// OriginWithLeaders looks for a run of n servers that ends with the logs g, and in which the given servers still lead
// their stated terms. The result is inconclusive if one of them has no stated term.
func OriginWithLeaders(g Given, n int, leaders []raft.ID) Origin {
	claim := newLeaderClaim(g, n, leaders)
	if len(claim.leaders) < len(leaders) {
		return Origin{}
	}
	return claim.decide()
}

// decide determines whether the claim can be true. The result is inconclusive if the search gives up, or if the run
// that it finds depends on the added entries.
func (c leaderClaim) decide() Origin {
	if reason := c.quickObjection(); reason != "" {
		return Origin{Impossible: true, Reason: reason}
	}
	extended := c.extendedLogs()
	if !slices.Equal(extended.CommittedLog(), c.given.CommittedLog()) {
		// The committed entries must be a prefix of the most up-to-date log, which is now the latest leader's.
		return c.lacksCommittedEntry()
	}

	search := originSearch{extended, c.servers}.decideForCurrentTerms()
	if search.Impossible {
		return c.disprovedBy(search)
	}
	if run, ok := c.withoutAddedEntries(search.Run); search.Possible && ok {
		return c.provedBy(run, search.Terms)
	}
	return Origin{Reason: "raftarium couldn't decide whether it is possible that " + c.clause() + " with these logs."}
}

// quickObjection tries to refute the claim without searching. It returns the reason, or "".
func (c leaderClaim) quickObjection() string {
	t := newLogTable(c.given, c.servers)
	name := c.given.Labels.Name
	for i, id := range c.leaders {
		term := c.given.Terms[id]
		if term == 0 {
			return fmt.Sprintf("%s cannot lead term 0. The first election is for term 1.", name(id))
		}
		for _, other := range c.leaders[:i] {
			if c.given.Terms[other] == term {
				return fmt.Sprintf("%s: %s and %s cannot both lead term %d.", ruleOneLeader, name(other), name(id), term)
			}
		}
		for entry, entryTerm := range t.cells {
			if entryTerm == term && !t.has(id, entry) {
				return fmt.Sprintf("%s cannot lead term %d, because it lacks the entry from that term that %s has at index %d. "+
					"Only that term's leader creates such entries, and a leader never deletes its entries (§5.3).", name(id), term, name(entry.Server), entry.Index)
			}
		}
	}
	return ""
}

// extendedLogs returns the disks after each leader has appended an entry of its term.
func (c leaderClaim) extendedLogs() Given {
	extended := Given{Committed: raft.Index(len(c.given.CommittedLog())), Terms: map[raft.ID]raft.Term{}, Labels: c.given.Labels}
	for _, id := range FirstServers(c.servers) {
		log := slices.Clone(c.given.Log(id))
		term, stated := c.given.Terms[id]
		if !stated {
			term = c.latest
		}
		if slices.Contains(c.leaders, id) {
			log = append(log, term)
		}
		extended.Logs = append(extended.Logs, log)
		extended.Terms[id] = term
	}
	return extended
}

// withoutAddedEntries turns a run that produces the extended logs into one that produces the given logs. It fails if an
// added entry ever reaches another server, because the rest of the run may depend on that.
func (c leaderClaim) withoutAddedEntries(extended []Round) (run []Round, ok bool) {
	for _, r := range extended {
		r.Logs = slices.Clone(r.Logs)
		for _, leader := range c.leaders {
			length := len(c.given.Log(leader))
			for i, log := range r.Logs {
				hasAddedEntry := len(log) > length && log[length] == c.given.Terms[leader]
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

// The remaining methods just build the explanations.

// clause returns a phrase such as "S1 leads term 3 and S2 leads term 4".
func (c leaderClaim) clause() string {
	var parts []string
	for _, id := range c.leaders {
		parts = append(parts, fmt.Sprintf("%s leads term %d", c.given.Labels.Name(id), c.given.Terms[id]))
	}
	return strings.Join(parts, " and ")
}

func (c leaderClaim) lacksCommittedEntry() Origin {
	const format = "It is impossible that %s. %s: the leader of term %d lacks a committed entry."
	return Origin{Impossible: true, Reason: fmt.Sprintf(format, c.clause(), ruleCompleteness, c.latest)}
}

// disprovedBy turns a refutation of the extended logs into a refutation of the claim.
func (c leaderClaim) disprovedBy(o Origin) Origin {
	o.Reason = "It is impossible that " + c.clause() + ". " + o.Reason
	if len(c.given.Terms) < c.servers {
		o.Reason += fmt.Sprintf(" This assumes that servers without a stated term are in term %d or earlier.", c.latest)
	}
	isAdded := func(entry Cell) bool { return int(entry.Index) > len(c.given.Log(entry.Server)) }
	o.Cells = slices.DeleteFunc(o.Cells, isAdded)
	return o
}

func (c leaderClaim) provedBy(run []Round, terms []raft.Term) Origin {
	reason := possibleAsGiven
	keepsTerm := func(id raft.ID) bool { return c.given.hasExplicitTerm(id) || c.given.Term(id) == c.latest }
	if raised := slices.DeleteFunc(FirstServers(c.servers), keepsTerm); len(raised) > 0 {
		reason = fmt.Sprintf("The logs are possible if %s %s in term %d. A leader is elected by a majority, so a majority must have reached its term.",
			c.given.Labels.Names(raised), words.ByCount(len(raised), "is", "are"), c.latest)
	}
	reason += " It is also possible that " + c.clause() + "."
	return Origin{Possible: true, Reason: reason, Terms: terms, Run: run, Leaders: c.leaders}
}
