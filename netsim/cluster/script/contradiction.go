package script

import (
	"fmt"
	"maps"
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
)

// A scenario may start with given logs, and a user can write logs that Raft never produces. This file
// looks for a rule of the paper that they break, and explains it. For example, "1 2" and "2 2" break Log
// Matching: they agree at index 2, but differ before it. These checks are quick and can miss a
// contradiction; origin.go has the search for a run.

// Cell is an entry in the given log of a server.
type Cell struct {
	Server raft.ID
	Index  raft.Index
}

// Contradiction explains why Raft cannot reach the given logs.
type Contradiction struct {
	Rule  string // the name of the rule, with its section in the paper
	Text  string // whole sentences
	Cells []Cell // the entries that contradict the rule
}

// String returns the rule and the explanation.
func (c *Contradiction) String() string { return c.Rule + ": " + c.Text }

const (
	ruleTerms        = "Terms never decrease (§5.1)"
	ruleMatching     = "Log Matching (§5.3)"
	ruleOneLeader    = "Election Safety (§5.2)"
	ruleMajority     = "A leader needs a majority (§5.2)"
	ruleRestriction  = "Election restriction (§5.4.1)"
	ruleCompleteness = "Leader Completeness (§5.4)"
)

// Contradiction returns the reason why a cluster of n servers, with all rules on and without
// membership changes, cannot have these disks. It tests necessary conditions: nil means "no
// contradiction found", and does not prove that the state is reachable.
func (g Given) Contradiction(n int) *Contradiction {
	c := g.contradiction(n)
	if term := g.betterTerm(n, c); term != 0 {
		c.Text += fmt.Sprintf(" The logs are possible if the current terms are %d.", term)
	}
	return c
}

func (g Given) contradiction(n int) *Contradiction {
	p := newPicture(g, n)
	// Each check may assume that the earlier ones have found nothing, for example that the logs are sorted.
	checks := []func() *Contradiction{p.fallingTerm, p.logMismatch, p.secondLeader, p.tooFewInTerm, p.tooFewVotes, p.unsafeCommit}
	for _, find := range checks {
		if c := find(); c != nil {
			return c
		}
	}
	return nil
}

func contradiction(rule string, cells []Cell, format string, args ...any) *Contradiction {
	return &Contradiction{rule, fmt.Sprintf(format, args...), cells}
}

// fallingTerm finds a log whose terms decrease, or an entry from a term that its server has not reached.
func (p *picture) fallingTerm() *Contradiction {
	for c, term := range p.cells {
		if before := p.termOf(c.previous()); term < before {
			return contradiction(ruleTerms, []Cell{c.previous(), c},
				"S%d has term %d at index %d, after term %d. The leader of term %[2]d cannot have had an entry of a later term.",
				c.Server, term, c.Index, before)
		}
		if current := p.current[c.Server-1]; current < term {
			return contradiction(ruleTerms, []Cell{c},
				"S%d has an entry of term %d, but its current term is %d. A server adopts the leader's term before it stores an entry.",
				c.Server, term, current)
		}
	}
	return nil
}

// logMismatch finds two logs that share an entry, but not the entry before it.
func (p *picture) logMismatch() *Contradiction {
	for a, term := range p.cells {
		for _, id := range p.servers[a.Server:] { // the servers after a.Server
			if b := (Cell{id, a.Index}); p.has(id, a) && !p.has(id, a.previous()) {
				return contradiction(ruleMatching, []Cell{b.previous(), b, a.previous(), a},
					"S%d and S%d both have term %d at index %d, so their logs must be equal up to there. They differ at index %d.",
					a.Server, id, term, a.Index, a.Index-1)
			}
		}
	}
	return nil
}

// secondLeader finds a term whose entries begin at different indexes in two logs.
func (p *picture) secondLeader() *Contradiction {
	for c, term := range p.cells {
		if first := p.first[term]; p.termOf(c.previous()) != term && c.Index != first.Index {
			return contradiction(ruleOneLeader, []Cell{c, first},
				"Term %d begins at index %d on S%d, but at index %d on S%d. A term has at most one leader, which only appends to its log.",
				term, first.Index, first.Server, c.Index, c.Server)
		}
	}
	return nil
}

// couldVote reports whether a server can have voted for the leader whose first entry is given. At its
// election, the log of that leader ended just before this entry. In Figure 8 (c) of the paper:
//
//	S1: 1 2 4
//	S3: 1 2
//	S5: 1 3
//
// S5 won term 3 with the log "1". The log "1 2" of S3 would forbid its vote. But S3 can have got that entry
// afterwards, from S1 in term 4.
func (p *picture) couldVote(id raft.ID, first Cell) bool {
	term := p.termOf(first)
	if p.current[id-1] < term {
		return false
	}
	olderEntry := p.lastBefore(id, term)
	forbidsVote := p.moreUpToDate(olderEntry, first.previous())
	return !forbidsVote || p.couldArriveAfter(olderEntry, term)
}

// couldArriveAfter reports whether the leader of a later term can have sent an entry to its server.
func (p *picture) couldArriveAfter(entry Cell, term raft.Term) bool {
	for later := term + 1; later <= p.current[entry.Server-1]; later++ {
		first, hasEntries := p.first[later]
		if !hasEntries {
			// Nothing is known of this leader's log, so it only needs a majority. If it has none, no later term has.
			return len(p.reached(later)) >= p.quorum
		}
		if leaderHadIt := p.has(first.Server, entry); leaderHadIt {
			return true
		}
	}
	return false
}

// tooFewInTerm finds a term that has entries, although no majority has reached it.
func (p *picture) tooFewInTerm() *Contradiction {
	for _, term := range slices.Sorted(maps.Keys(p.first)) {
		if reached := p.reached(term); len(reached) < p.quorum {
			return contradiction(ruleMajority, p.copies(p.first[term]),
				"The leader of term %d needed %d of %d votes, and each voter adopted its term. But only %s reached term %[1]d.",
				term, p.quorum, len(p.servers), words.Names(reached))
		}
	}
	return nil
}

// tooFewVotes finds a term that has entries, although too many servers had a more up-to-date log than its leader.
func (p *picture) tooFewVotes() *Contradiction {
	for _, term := range slices.Sorted(maps.Keys(p.first)) {
		voters := p.serversWhere(func(id raft.ID) bool { return p.couldVote(id, p.first[term]) })
		if len(voters) < p.quorum {
			return p.explainLostElection(term, voters)
		}
	}
	return nil
}

func (p *picture) explainLostElection(term raft.Term, voters []raft.ID) *Contradiction {
	first := p.first[term]
	refusing := slices.DeleteFunc(p.reached(term), func(id raft.ID) bool { return slices.Contains(voters, id) })
	cells := p.copies(first)
	for _, id := range refusing {
		cells = append(cells, p.lastBefore(id, term))
	}

	log := "an empty log"
	if first.Index > 1 {
		log = fmt.Sprintf("a log that ended at index %d in term %d", first.Index-1, p.termOf(first.previous()))
	}
	others := ""
	if behind := p.serversWhere(func(id raft.ID) bool { return p.current[id-1] < term }); len(behind) > 0 {
		others = fmt.Sprintf(", and %s never reached term %d", words.Names(behind), term)
	}
	return contradiction(ruleRestriction, cells,
		"The leader of term %d needed %d of %d votes with %s. But %s had a more up-to-date log%s.",
		term, p.quorum, len(p.servers), log, words.Names(refusing), others)
}
