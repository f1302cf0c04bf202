package script

import (
	"slices"

	"raftarium/raft"
)

// This file answers simple questions about given logs, such as which servers have an entry. Two entries count
// as copies of each other if they have the same index and term. A Cell with index 0 is the end of an empty log.

// logTable is a Given plus precomputed lookup tables. It's immutable once built.
type logTable struct {
	Given
	servers []raft.ID
	current []raft.Term // current terms, indexed by ID-1
	quorum  int
	// first maps each term to its first entry. The preceding entries are the log that the term's leader was elected
	// with.
	first map[raft.Term]Cell
}

func newLogTable(g Given, n int) *logTable {
	t := &logTable{Given: g, servers: FirstServers(n), quorum: raft.Quorum(n), first: map[raft.Term]Cell{}}
	for _, id := range t.servers {
		t.current = append(t.current, g.Term(id))
	}
	for c, term := range t.cells {
		if _, seen := t.first[term]; !seen {
			t.first[term] = c
		}
	}
	return t
}

// cells yields all entries with their terms, log by log.
func (t *logTable) cells(yield func(Cell, raft.Term) bool) {
	for _, id := range t.servers {
		for i, term := range t.Log(id) {
			if !yield(Cell{id, raft.Index(i + 1)}, term) {
				return
			}
		}
	}
}

// termOf returns the term of an entry, or 0 if there is none.
func (t *logTable) termOf(c Cell) raft.Term {
	if log := t.Log(c.Server); c.Index >= 1 && c.Index <= raft.Index(len(log)) {
		return log[c.Index-1]
	}
	return 0
}

func (t *logTable) last(id raft.ID) Cell { return Cell{id, raft.Index(len(t.Log(id)))} }

// lastBefore returns a server's last entry from before term, or index 0 if there is none.
func (t *logTable) lastBefore(id raft.ID, term raft.Term) Cell {
	n, _ := slices.BinarySearch(t.Log(id), term)
	return Cell{id, raft.Index(n)}
}

// has reports whether server id holds a copy of c.
func (t *logTable) has(id raft.ID, c Cell) bool { return t.termOf(Cell{id, c.Index}) == t.termOf(c) }

// moreUpToDate reports whether a log that ends with a is more up-to-date than one that ends with b.
func (t *logTable) moreUpToDate(a, b Cell) bool {
	if t.termOf(a) != t.termOf(b) {
		return t.termOf(a) > t.termOf(b)
	}
	return a.Index > b.Index
}

// best returns the end of the most up-to-date log.
func (t *logTable) best() (best Cell) {
	for _, id := range t.servers {
		if t.moreUpToDate(t.last(id), best) {
			best = t.last(id)
		}
	}
	return best
}

func (t *logTable) serversWhere(meets func(raft.ID) bool) []raft.ID {
	return slices.DeleteFunc(slices.Clone(t.servers), func(id raft.ID) bool { return !meets(id) })
}

// reached returns the servers whose current term is at least term.
func (t *logTable) reached(term raft.Term) []raft.ID {
	return t.serversWhere(func(id raft.ID) bool { return t.current[id-1] >= term })
}

// copies returns all copies of an entry.
func (t *logTable) copies(c Cell) (cells []Cell) {
	for _, id := range t.servers {
		if t.has(id, c) {
			cells = append(cells, Cell{id, c.Index})
		}
	}
	return cells
}

// voters returns the servers whose logs let them vote for a candidate.
func (t *logTable) voters(candidate raft.ID) []raft.ID {
	return t.serversWhere(func(id raft.ID) bool { return !t.moreUpToDate(t.last(id), t.last(candidate)) })
}

func (t *logTable) onMajority(c Cell) bool { return len(t.copies(c)) >= t.quorum }

// entriesAt returns every log's entry at index, regardless of term.
func (t *logTable) entriesAt(index raft.Index) (cells []Cell) {
	for c := range t.cells {
		if c.Index == index {
			cells = append(cells, c)
		}
	}
	return cells
}

// likelyLeader returns the first server with the most entries from term. There must be at least one such entry.
func (t *logTable) likelyLeader(term raft.Term) raft.ID {
	leader := t.first[term].Server
	for _, id := range t.servers {
		if t.moreUpToDate(t.lastBefore(id, term+1), t.lastBefore(leader, term+1)) {
			leader = id
		}
	}
	return leader
}

// rivals returns the servers whose logs lack c but are more up-to-date than a log that ends with it.
func (t *logTable) rivals(c Cell) []raft.ID {
	return t.serversWhere(func(id raft.ID) bool { return t.moreUpToDate(t.last(id), c) && !t.has(id, c) })
}

// couldVote reports whether server id could have voted for the leader whose term begins with the given entry. That
// leader was elected with a log that ended just before this entry. In Figure 8 (c) of the paper:
//
//	S1: 1 2 4
//	S3: 1 2
//	S5: 1 3
//
// S5 won term 3 with the log "1". S3's log "1 2" would rule out its vote, but S3 could have received that entry later,
// from S1 in term 4.
func (t *logTable) couldVote(id raft.ID, first Cell) bool {
	term := t.termOf(first)
	if t.current[id-1] < term {
		return false
	}
	olderEntry := t.lastBefore(id, term)
	forbidsVote := t.moreUpToDate(olderEntry, first.previous())
	return !forbidsVote || t.couldArriveAfter(olderEntry, term)
}

// couldArriveAfter reports whether entry could have reached its server from a leader later than term.
func (t *logTable) couldArriveAfter(entry Cell, term raft.Term) bool {
	for later := term + 1; later <= t.current[entry.Server-1]; later++ {
		first, hasEntries := t.first[later]
		if !hasEntries {
			// This leader's log is unconstrained, so it only needs a majority. If there isn't one, no later term has
			// one either.
			return len(t.reached(later)) >= t.quorum
		}
		if leaderHadIt := t.has(first.Server, entry); leaderHadIt {
			return true
		}
	}
	return false
}
