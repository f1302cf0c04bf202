package script

import (
	"fmt"
	"maps"
	"slices"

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
	for _, find := range []func() *Contradiction{p.fallingTerm, p.logMismatch, p.secondLeader, p.impossibleElection, p.unsafeCommit} {
		if c := find(); c != nil {
			return c
		}
	}
	return nil
}

// picture is a Given with the tables that its checks need.
type picture struct {
	Given
	servers []raft.ID
	current []raft.Term // by ID-1
	quorum  int
	// first has the first entry of each term. The entries before it were the log of the term's
	// leader at its election.
	first map[raft.Term]Cell
}

func newPicture(g Given, n int) *picture {
	p := &picture{Given: g, servers: FirstServers(n), quorum: raft.Quorum(n), first: map[raft.Term]Cell{}}
	for _, id := range p.servers {
		p.current = append(p.current, g.Term(id))
	}
	for c, term := range p.cells {
		if _, seen := p.first[term]; !seen {
			p.first[term] = c
		}
	}
	return p
}

// cells yields all entries with their terms, log by log.
func (p *picture) cells(yield func(Cell, raft.Term) bool) {
	for _, id := range p.servers {
		for i, term := range p.Log(id) {
			if !yield(Cell{id, raft.Index(i + 1)}, term) {
				return
			}
		}
	}
}

func (c Cell) previous() Cell { return Cell{c.Server, c.Index - 1} }

// termOf returns the term of an entry, or 0 if there is none.
func (p *picture) termOf(c Cell) raft.Term {
	if log := p.Log(c.Server); c.Index >= 1 && c.Index <= raft.Index(len(log)) {
		return log[c.Index-1]
	}
	return 0
}

func (p *picture) last(id raft.ID) Cell { return Cell{id, raft.Index(len(p.Log(id)))} }

// lastBefore returns a server's last entry of a lower term. Its index is 0 if there is none.
func (p *picture) lastBefore(id raft.ID, term raft.Term) Cell {
	n, _ := slices.BinarySearch(p.Log(id), term)
	return Cell{id, raft.Index(n)}
}

// has reports whether a server has a copy of an entry.
func (p *picture) has(id raft.ID, c Cell) bool { return p.termOf(Cell{id, c.Index}) == p.termOf(c) }

// moreUpToDate reports whether a log that ends with a is more up-to-date than one that ends with b.
func (p *picture) moreUpToDate(a, b Cell) bool {
	if p.termOf(a) != p.termOf(b) {
		return p.termOf(a) > p.termOf(b)
	}
	return a.Index > b.Index
}

// best returns the end of the most up-to-date log.
func (p *picture) best() (best Cell) {
	for _, id := range p.servers {
		if p.moreUpToDate(p.last(id), best) {
			best = p.last(id)
		}
	}
	return best
}

// serversWhere returns the servers that meet a condition.
func (p *picture) serversWhere(meets func(raft.ID) bool) []raft.ID {
	return slices.DeleteFunc(slices.Clone(p.servers), func(id raft.ID) bool { return !meets(id) })
}

// reached returns the servers whose current term is at least term.
func (p *picture) reached(term raft.Term) []raft.ID {
	return p.serversWhere(func(id raft.ID) bool { return p.current[id-1] >= term })
}

// copies returns all copies of an entry.
func (p *picture) copies(c Cell) (cells []Cell) {
	for _, id := range p.servers {
		if p.has(id, c) {
			cells = append(cells, Cell{id, c.Index})
		}
	}
	return cells
}

func contradiction(rule string, cells []Cell, format string, args ...any) *Contradiction {
	return &Contradiction{rule, fmt.Sprintf(format, args...), cells}
}

// serverList names at least one server, as in "S1, S2 and S4".
func serverList(ids []raft.ID) string {
	words := make([]string, len(ids))
	for i, id := range ids {
		words[i] = fmt.Sprintf("S%d", id)
	}
	return oneOf(words, "and")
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

// couldVote reports whether a server can have voted for the leader whose first entry is given.
func (p *picture) couldVote(id raft.ID, first Cell) bool {
	term, current := p.termOf(first), p.current[id-1]
	olderEntry := p.lastBefore(id, term)
	if !p.moreUpToDate(olderEntry, first.previous()) {
		return current >= term
	}
	// The entry forbids the vote, unless a later leader sent it afterwards, as in Figure 8 (c).
	// That leader need not have left an entry of its own.
	for later := term + 1; later <= current; later++ {
		start, hasEntries := p.first[later]
		if !hasEntries {
			return len(p.reached(later)) >= p.quorum
		}
		if p.has(start.Server, olderEntry) {
			return true
		}
	}
	return false
}

// impossibleElection finds a term that has entries, although its leader cannot have had a majority: too
// few servers have reached the term, or too many had a more up-to-date log.
func (p *picture) impossibleElection() *Contradiction {
	terms := slices.Sorted(maps.Keys(p.first))
	for _, term := range terms {
		if reached := p.reached(term); len(reached) < p.quorum {
			return contradiction(ruleMajority, p.copies(p.first[term]),
				"The leader of term %d needed %d of %d votes, and each voter adopted its term. But only %s reached term %[1]d.",
				term, p.quorum, len(p.servers), serverList(reached))
		}
	}
	for _, term := range terms {
		first := p.first[term]
		refusing := p.serversWhere(func(id raft.ID) bool { return p.current[id-1] >= term && !p.couldVote(id, first) })
		behind := p.serversWhere(func(id raft.ID) bool { return p.current[id-1] < term })
		if len(p.servers)-len(refusing)-len(behind) >= p.quorum {
			continue
		}
		cells := p.copies(first)
		log, others := "an empty log", ""
		for _, id := range refusing {
			cells = append(cells, p.lastBefore(id, term))
		}
		if first.Index > 1 {
			log = fmt.Sprintf("a log that ended at index %d in term %d", first.Index-1, p.termOf(first.previous()))
		}
		if len(behind) > 0 {
			others = fmt.Sprintf(", and %s never reached term %d", serverList(behind), term)
		}
		return contradiction(ruleRestriction, cells,
			"The leader of term %d needed %d of %d votes with %s. But %s had a more up-to-date log%s.",
			term, p.quorum, len(p.servers), log, serverList(refusing), others)
	}
	return nil
}

// unsafeCommit finds a reason why the entries up to index Committed cannot be committed.
//
// A leader commits an entry by storing an entry of its own term, at the same index or later, on a
// majority (§5.4.2). Call that entry the anchor. It stays on a majority, and every log with a later term
// contains it. So the most up-to-date log must have an entry at or after Committed that meets both
// conditions.
func (p *picture) unsafeCommit() *Contradiction {
	if p.Committed == 0 {
		return nil
	}
	best := p.best()
	entry := Cell{best.Server, p.Committed}
	if best.Index < p.Committed {
		var cells []Cell
		for c := range p.cells {
			if c.Index == p.Committed {
				cells = append(cells, c)
			}
		}
		if cells == nil {
			return contradiction(ruleCompleteness, nil, "Index %d is committed, but no log is that long.", p.Committed)
		}
		return p.explainLoss(cells, best.Server)
	}

	// Try each possible anchor. A rival is a server whose log is more up-to-date, but lacks the anchor.
	var rival raft.ID
	anchor := entry
	for ; anchor.Index <= best.Index && len(p.copies(anchor)) >= p.quorum; anchor.Index++ {
		rivals := p.serversWhere(func(id raft.ID) bool { return p.moreUpToDate(p.last(id), anchor) && !p.has(id, anchor) })
		if len(rivals) == 0 {
			return nil
		}
		rival = rivals[0]
	}

	// There is no anchor. The rest only chooses the clearest explanation.
	if rival != raft.None {
		for _, id := range p.servers {
			if !p.has(id, entry) && len(p.voters(id)) >= p.quorum {
				return p.explainLoss(p.copies(entry), id)
			}
		}
		anchor = anchor.previous()
		return contradiction(ruleCompleteness, append(p.copies(anchor), p.last(rival)),
			"No leader can have committed index %d. The last entry on a majority is at index %d, of term %d. "+
				"The log of S%d shows that the leader of term %d was elected without it.",
			p.Committed, anchor.Index, p.termOf(anchor), rival, p.termOf(p.last(rival)))
	}
	for _, id := range p.servers {
		if other := (Cell{id, p.Committed}); p.termOf(other) != 0 && len(p.copies(other)) >= p.quorum {
			return p.explainLoss(p.copies(other), best.Server)
		}
	}
	return contradiction(ruleCompleteness, p.copies(entry),
		"Index %d is committed, but no entry at this index is on %d of the %d servers. A committed entry stays on a majority, so that every leader has it.",
		p.Committed, p.quorum, len(p.servers))
}

// voters returns the servers whose logs let them vote for a candidate.
func (p *picture) voters(candidate raft.ID) []raft.ID {
	return p.serversWhere(func(id raft.ID) bool { return !p.moreUpToDate(p.last(id), p.last(candidate)) })
}

// explainLoss returns the contradiction that winner can be elected without the committed entry.
func (p *picture) explainLoss(copies []Cell, winner raft.ID) *Contradiction {
	return contradiction(ruleCompleteness, append(copies, p.last(winner)),
		"The committed entry at index %d can be lost. S%d does not have it, and can win an election with the votes of %s.",
		p.Committed, winner, serverList(p.voters(winner)))
}
