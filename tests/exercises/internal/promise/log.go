package promise

import (
	"strings"

	"raftarium/raft"
)

// log has one digit for each entry of a log, which is the entry's term: "1122". It always begins at index 1, even if a
// snapshot has replaced its beginning.
type log string

// maxTerm is the highest term that a log can hold. No trial goes beyond it.
const maxTerm = 9

// invalid stands for an entry with a wrong index, or with a term that no trial has.
const invalid = '?'

// appendDigits appends entries that should follow the given index.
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

// termAt returns 0 if the log has no entry at the index.
func (l log) termAt(index raft.Index) raft.Term {
	if index == 0 || index > l.last() {
		return 0
	}
	return raft.Term(l[index-1] - '0')
}

func (l log) lastTerm() raft.Term { return l.termAt(l.last()) }

// upTo returns the entries up to an index, or the whole log if it is shorter.
func (l log) upTo(index raft.Index) log { return l[:min(index, l.last())] }

// before returns the log without its last entries of a term.
func (l log) before(term raft.Term) log {
	for l != "" && l.lastTerm() >= term {
		l = l[:len(l)-1]
	}
	return l
}

func (l log) startsWith(prefix log) bool { return strings.HasPrefix(string(l), string(prefix)) }

// shared returns the beginning that two logs have in common.
func (l log) shared(other log) log {
	n := 0
	for n < min(len(l), len(other)) && l[n] == other[n] {
		n++
	}
	return l[:n]
}

// isAhead reports whether the log is more up to date than one that ends with the given entry (§5.4.1).
func (l log) isAhead(index raft.Index, term raft.Term) bool {
	if l.lastTerm() != term {
		return l.lastTerm() > term
	}
	return l.last() > index
}

func (l log) isAheadOf(other log) bool { return l.isAhead(other.last(), other.lastTerm()) }

// entriesAfter returns new entries for a message.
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

// String returns "a log with the terms 1 1 2".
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
