package script

import (
	"slices"

	"raftarium/raft"
)

// This file answers simple questions about given logs, such as which servers have an entry. Two entries count
// as copies of each other if they have the same index and term. A Cell with index 0 is the end of an empty log.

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

// voters returns the servers whose logs let them vote for a candidate.
func (p *picture) voters(candidate raft.ID) []raft.ID {
	return p.serversWhere(func(id raft.ID) bool { return !p.moreUpToDate(p.last(id), p.last(candidate)) })
}

func (p *picture) onMajority(c Cell) bool { return len(p.copies(c)) >= p.quorum }

// entriesAt returns the entries of all logs at an index, whatever their terms.
func (p *picture) entriesAt(index raft.Index) (cells []Cell) {
	for c := range p.cells {
		if c.Index == index {
			cells = append(cells, c)
		}
	}
	return cells
}

// likelyLeader returns the first of the servers with the most entries of a term, which must have some.
func (p *picture) likelyLeader(term raft.Term) raft.ID {
	leader := p.first[term].Server
	for _, id := range p.servers {
		if p.moreUpToDate(p.lastBefore(id, term+1), p.lastBefore(leader, term+1)) {
			leader = id
		}
	}
	return leader
}
