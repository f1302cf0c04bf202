package facts

import (
	"cmp"
	"slices"
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// A server's log has the entries from Raft.FirstIndex to Raft.Last, and a snapshot covers those before. The view also
// keeps the entries that a server has overwritten, and the ledger, which records every entry that the cluster has
// committed. An "execution" is the record of a command that the service has applied, with its index and its result.

// IsCommitted reports whether the cluster has committed the entry that a server has at an index. The
// server's own commit index is not enough: it rises later, and a crash resets it.
func IsCommitted(v *cluster.View, s *cluster.ServerView, i raft.Index) bool {
	if i <= s.Raft.Commit {
		return true
	}
	mine := s.Raft.Entry(i)
	return mine != nil && CommittedTerm(v, i) == mine.Term
}

// CommittedTerm returns the term of the entry that the cluster has committed at an index, or 0.
func CommittedTerm(v *cluster.View, i raft.Index) raft.Term {
	if v.Ledger == nil {
		return 0
	}
	return v.Ledger.CommittedTerm(i)
}

// EntryAt returns the entry that a server has at an index. It returns nil if the server or the entry does not exist.
func EntryAt(v *cluster.View, id raft.ID, i raft.Index) *raft.Entry {
	if s := v.Server(id); s != nil {
		return s.Raft.Entry(i)
	}
	return nil
}

// Stores reports whether the log of a server, which may be nil, has an entry.
func Stores(s *cluster.ServerView, e *raft.Entry) bool {
	if s == nil {
		return false
	}
	own := s.Raft.Entry(e.Index)
	return own != nil && own.Term == e.Term
}

// LastTerm returns the term of the last entry of a log, or that of its snapshot.
func LastTerm(s *cluster.ServerView) raft.Term {
	if e := s.Raft.Entry(s.Raft.Last()); e != nil {
		return e.Term
	}
	return s.Raft.Snapshot.Term
}

// CompareLogs returns a positive number if the log of a is more up-to-date than that of b (section 5.4.1).
func CompareLogs(a, b *cluster.ServerView) int {
	return cmp.Or(cmp.Compare(LastTerm(a), LastTerm(b)), cmp.Compare(a.Raft.Last(), b.Raft.Last()))
}

// Overwritten returns the entry that a server had at an index and no longer has, or nil.
func Overwritten(s *cluster.ServerView, i raft.Index) *raft.Entry {
	k, ok := slices.BinarySearchFunc(s.Overwritten, i, func(e raft.Entry, i raft.Index) int { return cmp.Compare(e.Index, i) })
	// s.Overwritten is sorted by index. An index that the snapshot covers has no entry to show.
	if !ok || i < s.Raft.FirstIndex() {
		return nil
	}
	if Stores(s, &s.Overwritten[k]) {
		return nil // a later leader restored it
	}
	return &s.Overwritten[k]
}

// LastShownIndex returns the last index at which a server has an entry or an overwritten entry.
func LastShownIndex(s *cluster.ServerView) raft.Index {
	if n := len(s.Overwritten); n > 0 {
		return max(s.Raft.Last(), s.Overwritten[n-1].Index)
	}
	return s.Raft.Last()
}

// RepeatAt reports on a duplicate: an entry with the same request as an earlier entry. If a server has applied such an
// entry at an index, it returns the outcome on that server, which tells whether its session table has skipped the
// entry. Otherwise it returns nil.
func RepeatAt(v *cluster.View, s *cluster.ServerView, i raft.Index) *cluster.Execution {
	// Repeats has the duplicates of the whole cluster. The last one up to i counts only if it is at i, and if this
	// server has the same entry there.
	list := UpTo(v.Service.Repeats, min(i, s.KV.Applied))
	if len(list) == 0 {
		return nil
	}
	repeat, own := list[len(list)-1], s.Raft.Entry(i)
	if repeat.Index == i && own != nil && own.Term == repeat.Term {
		return s.Outcome(repeat)
	}
	return nil
}

// UpTo returns the executions up to an index, inclusive. The list must be sorted by index.
func UpTo(list []*cluster.Execution, i raft.Index) []*cluster.Execution {
	return list[:sort.Search(len(list), func(k int) bool { return list[k].Index > i })]
}
