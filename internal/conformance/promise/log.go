package promise

import (
	"cmp"
	"strings"

	"raftarium/internal/words"
	"raftarium/raft"
)

// log represents a Raft log as its entries' terms, one digit each, such as "1122". It always starts at index 1, even
// after compaction.
type log string

// maxTerm is the highest term that a log can hold. No trial goes beyond it.
const maxTerm = 9

// invalid marks an entry with the wrong index or a term above maxTerm.
const invalid = '?'

// appendDigits appends one digit per entry. The entries should start at index after+1.
func appendDigits(digits []byte, after raft.Index, entries []raft.Entry) []byte {
	for i := range entries {
		e := &entries[i]
		if e.Index == after+1+raft.Index(i) && e.Term <= maxTerm {
			digits = append(digits, '0'+byte(e.Term))
		} else {
			digits = append(digits, invalid)
		}
	}
	return digits
}

func (l log) last() raft.Index { return raft.Index(len(l)) }

// termAt returns the term at index, or 0 if there is no such entry.
func (l log) termAt(index raft.Index) raft.Term {
	if index == 0 || index > l.last() {
		return 0
	}
	return raft.Term(l[index-1] - '0')
}

func (l log) lastTerm() raft.Term { return l.termAt(l.last()) }

// upTo truncates l to at most index entries.
func (l log) upTo(index raft.Index) log { return l[:min(index, l.last())] }

// before returns l without its trailing entries from term or later.
func (l log) before(term raft.Term) log {
	for l != "" && l.lastTerm() >= term {
		l = l[:len(l)-1]
	}
	return l
}

func (l log) hasPrefix(prefix log) bool { return strings.HasPrefix(string(l), string(prefix)) }

func (l log) commonPrefix(other log) log { return l[:words.CommonPrefixLen(l, other)] }

// compare is positive if the log is more up to date than one that ends with the given entry (§5.4.1), and negative if
// it's less up to date.
func (l log) compare(index raft.Index, term raft.Term) int {
	return cmp.Or(cmp.Compare(l.lastTerm(), term), cmp.Compare(l.last(), index))
}

func (l log) isAhead(index raft.Index, term raft.Term) bool { return l.compare(index, term) > 0 }

func (l log) isBehind(index raft.Index, term raft.Term) bool { return l.compare(index, term) < 0 }

func (l log) isAheadOf(other log) bool { return l.isAhead(other.last(), other.lastTerm()) }

// entriesAfter returns the entries after index as newly allocated no-ops.
func (l log) entriesAfter(index raft.Index) []raft.Entry {
	if index >= l.last() {
		return nil
	}
	entries := make([]raft.Entry, 0, l.last()-index)
	for i := index + 1; i <= l.last(); i++ {
		entries = append(entries, raft.Entry{Index: i, Term: l.termAt(i), Kind: raft.EntryNoOp})
	}
	return entries
}

// state returns the state of a service that has applied the log.
func (l log) state() []byte { return []byte("state " + string(l)) }

// String describes l, as in "a log with the terms 1 1 2".
func (l log) String() string {
	if l == "" {
		return "an empty log"
	}
	return "a log with the terms " + strings.Join(strings.Split(string(l), ""), " ")
}

func longer(a, b log) log {
	if len(b) > len(a) {
		return b
	}
	return a
}
