package stepsolution

import (
	"slices"

	"raftarium/raft"
)

func (n *node) lastIndex() raft.Index { return n.snapshot.Index + raft.Index(len(n.log)) }

// termAt returns the term at index i. Like typical student code, it panics if i is out of range.
func (n *node) termAt(i raft.Index) raft.Term {
	if i == n.snapshot.Index {
		return n.snapshot.Term
	}
	return n.log[i-n.snapshot.Index-1].Term
}

func (n *node) entriesFrom(i raft.Index) []raft.Entry {
	return slices.Clip(n.log[i-n.snapshot.Index-1:])
}

func (n *node) appendEntry(e raft.Entry) {
	n.log = append(n.log, e)
	if n.changedFrom == 0 {
		n.changedFrom = e.Index
	}
	if e.Kind == raft.EntryConfig {
		n.readConfig()
	}
}

// appendOwn appends an entry of the leader's term, and returns its index.
func (n *node) appendOwn(kind raft.EntryKind, data []byte) raft.Index {
	n.appendEntry(raft.Entry{Term: n.term, Index: n.lastIndex() + 1, Kind: kind, Data: data})
	return n.lastIndex()
}

// truncateFrom removes the entries from index i onwards.
func (n *node) truncateFrom(i raft.Index) {
	n.log = slices.Clip(n.log[:i-n.snapshot.Index-1])
	n.readConfig()
}
