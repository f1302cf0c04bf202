package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/raft"
)

// A row of given logs may claim that its server leads, as in "S1 (leader, term 3): 1 1 2". This file
// checks whether such labels can be true.
//
// Logs do not show who leads. But a leader can always append an entry of its term, and no other server
// can. So the label above can be true only if the logs are also possible with "S1: 1 1 2 3". The code calls
// these the extended logs, and searches for a run that produces them.

// leaderClaim says that some servers lead their current terms, while the cluster has the given disks.
type leaderClaim struct {
	given   Given
	servers int
	leaders []raft.ID // each has its term in given.Terms
	// latest is the highest term of any leader or entry. Voters adopt the term of their candidate, so the claim
	// puts the servers without a stated term into this one.
	latest raft.Term
}

// newLeaderClaim ignores the label of a server without a stated term, because it is unknown which term it leads.
func newLeaderClaim(g Given, servers int, labelled []raft.ID) leaderClaim {
	c := leaderClaim{given: g, servers: servers, latest: g.highestEntryTerm()}
	for _, id := range labelled {
		if g.statesTerm(id) {
			c.leaders = append(c.leaders, id)
			c.latest = max(c.latest, g.Terms[id])
		}
	}
	return c
}

// decide answers whether the claim can be true. The answer is neither Possible nor Impossible if the search gives
// up, or if its run needs the added entries.
func (c leaderClaim) decide() Origin {
	if reason := c.quickObjection(); reason != "" {
		return Origin{Impossible: true, Reason: reason}
	}
	extended := c.extendedLogs()
	if !slices.Equal(extended.CommittedLog(), c.given.CommittedLog()) {
		// The committed entries begin the most up-to-date log, which is now that of the latest leader.
		return c.lacksCommittedEntry()
	}

	search := originSearch{extended, c.servers}.decideForCurrentTerms()
	if search.Impossible {
		return c.disprovedBy(search)
	}
	if run, ok := c.withoutAddedEntries(search.Run); search.Possible && ok {
		return c.provedBy(run, search.Terms)
	}
	return Origin{Reason: "It is not decided whether " + c.clause() + " with these logs."}
}

// quickObjection returns the reason against a leader that needs no search, or "".
func (c leaderClaim) quickObjection() string {
	t := newLogTable(c.given, c.servers)
	for i, id := range c.leaders {
		term := c.given.Terms[id]
		if term == 0 {
			return fmt.Sprintf("S%d cannot lead term 0. The first election is for term 1.", id)
		}
		for _, other := range c.leaders[:i] {
			if c.given.Terms[other] == term {
				return fmt.Sprintf("%s: S%d and S%d cannot both lead term %d.", ruleOneLeader, other, id, term)
			}
		}
		for entry, entryTerm := range t.cells {
			if entryTerm == term && !t.has(id, entry) {
				return fmt.Sprintf("S%d cannot lead term %d, because it lacks the entry of this term that S%d has at index %d. "+
					"Only the leader creates such entries, and it never deletes one (§5.3).", id, term, entry.Server, entry.Index)
			}
		}
	}
	return ""
}

// extendedLogs returns the disks after each leader has appended an entry of its term.
func (c leaderClaim) extendedLogs() Given {
	extended := Given{Committed: raft.Index(len(c.given.CommittedLog())), Terms: map[raft.ID]raft.Term{}}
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

// withoutAddedEntries turns a run to the extended logs into one to the given logs. It fails if an added entry
// ever reaches another server, because the rest of the run may depend on that.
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

// The methods below only word the answers.

// clause returns words such as "S1 leads term 3 and S2 leads term 4".
func (c leaderClaim) clause() string {
	var parts []string
	for _, id := range c.leaders {
		parts = append(parts, fmt.Sprintf("S%d leads term %d", id, c.given.Terms[id]))
	}
	return strings.Join(parts, " and ")
}

func (c leaderClaim) lacksCommittedEntry() Origin {
	const format = "It is impossible that %s. %s: the leader of term %d lacks a committed entry."
	return Origin{Impossible: true, Reason: fmt.Sprintf(format, c.clause(), ruleCompleteness, c.latest)}
}

// disprovedBy adapts the answer that the extended logs are impossible.
func (c leaderClaim) disprovedBy(o Origin) Origin {
	o.Reason = "It is impossible that " + c.clause() + ". " + o.Reason
	if len(c.given.Terms) < c.servers {
		o.Reason += fmt.Sprintf(" This assumes that no server without a stated term is beyond term %d.", c.latest)
	}
	isAdded := func(entry Cell) bool { return int(entry.Index) > len(c.given.Log(entry.Server)) }
	o.Cells = slices.DeleteFunc(o.Cells, isAdded)
	return o
}

func (c leaderClaim) provedBy(run []Round, terms []raft.Term) Origin {
	reason := possibleAsGiven
	keepsTerm := func(id raft.ID) bool { return c.given.statesTerm(id) || c.given.Term(id) == c.latest }
	if raised := slices.DeleteFunc(FirstServers(c.servers), keepsTerm); len(raised) > 0 {
		reason = fmt.Sprintf("The logs are possible if %s %s in term %d. A majority must have reached the term of a leader.",
			words.Names(raised), words.ByCount(len(raised), "is", "are"), c.latest)
	}
	reason += " It is also possible that " + c.clause() + "."
	return Origin{Possible: true, Reason: reason, Terms: terms, Run: run, Leaders: c.leaders}
}
