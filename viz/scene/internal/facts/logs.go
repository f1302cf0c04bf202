package facts

import (
	"cmp"
	"slices"
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// IsCommitted reports whether the cluster has committed the entry that a server has at an index. The
// server's own commit index is not enough: it rises later, and a crash resets it.
func IsCommitted(v *cluster.View, s *cluster.ServerView, i raft.Index) bool {
	if i <= s.Raft.Commit {
		return true
	}
	mine := s.Raft.Entry(i)
	return mine != nil && v.Ledger != nil && v.Ledger.CommittedTerm(i) == mine.Term
}

// Overwritten returns the entry that a server had at an index and no longer has, or nil.
func Overwritten(s *cluster.ServerView, i raft.Index) *raft.Entry {
	k, ok := slices.BinarySearchFunc(s.Overwritten, i, func(e raft.Entry, i raft.Index) int { return cmp.Compare(e.Index, i) })
	if !ok || i < s.Raft.FirstIndex() {
		return nil
	}
	if now := s.Raft.Entry(i); now != nil && now.Term == s.Overwritten[k].Term {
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

// RepeatAt returns the server's own outcome of its entry if that repeats an earlier entry, and the server
// has applied it. Otherwise it returns nil.
func RepeatAt(v *cluster.View, s *cluster.ServerView, i raft.Index) *cluster.Execution {
	list := UpTo(v.Service.Repeats, min(i, s.KV.Applied))
	if len(list) == 0 {
		return nil
	}
	if x, e := list[len(list)-1], s.Raft.Entry(i); x.Index == i && e != nil && e.Term == x.Term {
		return s.Outcome(x)
	}
	return nil
}

// UpTo returns the executions up to an index.
func UpTo(list []*cluster.Execution, i raft.Index) []*cluster.Execution {
	return list[:sort.Search(len(list), func(k int) bool { return list[k].Index > i })]
}
