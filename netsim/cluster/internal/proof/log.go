package proof

import (
	"fmt"

	"raftarium/raft"
)

// Position identifies an entry by its index and its term (Log Matching, §5.3).
type Position struct {
	Index raft.Index
	Term  raft.Term
}

// String formats p like "entry 3 of term 2".
func (p Position) String() string { return fmt.Sprintf("entry %d of term %d", p.Index, p.Term) }

// isMoreUpToDate reports whether a log that ends with p is more up-to-date than one that ends with q (§5.4.1).
func (p Position) isMoreUpToDate(q Position) bool {
	if p.Term != q.Term {
		return p.Term > q.Term
	}
	return p.Index > q.Index
}

// Log gives access to a log's terms. It is valid until the next event.
type Log struct {
	Last   raft.Index
	TermAt func(raft.Index) raft.Term
}

// End returns the last entry.
func (l Log) End() Position { return Position{l.Last, l.TermAt(l.Last)} }

// Has reports whether the log contains p.
func (l Log) Has(p Position) bool { return p.Index <= l.Last && l.TermAt(p.Index) == p.Term }

// lastEntryNotAhead returns the last entry of l's longest prefix that is no more up-to-date than a log ending at end.
func (l Log) lastEntryNotAhead(end Position) Position {
	for i := l.Last; ; i-- {
		p := Position{i, l.TermAt(i)}
		if i == 0 || !p.isMoreUpToDate(end) {
			return p
		}
	}
}
