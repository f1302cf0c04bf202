package facts

import (
	"cmp"
	"iter"
	"slices"
	"sort"

	"raftarium/netsim"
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

// Overwritten returns the entry that a server had at an index and no longer has, or nil. If it had several, that is the
// latest.
func Overwritten(s *cluster.ServerView, i raft.Index) *raft.Entry {
	for _, list := range [...][]raft.Entry{s.Overwriting, s.Overwritten} { // both are sorted by index
		k, found := slices.BinarySearchFunc(list, i, func(e raft.Entry, i raft.Index) int { return cmp.Compare(e.Index, i) })
		if found && isLost(s, &list[k]) {
			return &list[k]
		}
	}
	return nil
}

// isLost reports whether a server still lacks an entry that it has overwritten. A later leader may have restored it, and
// a snapshot does not tell which entries it covers.
func isLost(s *cluster.ServerView, e *raft.Entry) bool {
	return e.Index >= s.Raft.FirstIndex() && !Stores(s, e)
}

// Overwrites yields the entries that [Overwritten] returns, in ranges that the server has lost together. The view knows
// only the event of a server's latest overwrite, so the other ranges come with 0. An overwrite that is not on disk yet
// comes with the view's last event.
func Overwrites(v *cluster.View, s *cluster.ServerView) iter.Seq2[[]raft.Entry, netsim.EventID] {
	return func(yield func([]raft.Entry, netsim.EventID) bool) {
		if len(s.Overwriting) > 0 && !yield(s.Overwriting, v.Events) {
			return
		}
		for rest := s.Overwritten; len(rest) > 0; {
			n := lostTogether(s, rest)
			var event netsim.EventID
			if n > 0 && rest[0].Index == s.LastOverwrite.From {
				event = s.LastOverwrite.Event
			}
			if n > 0 && !yield(rest[:n], event) {
				return
			}
			rest = rest[max(n, 1):]
		}
	}
}

// lostTogether returns the number of entries at the start of a part of s.Overwritten that can be from one overwrite. They
// have consecutive indexes, and their terms never fall, as in any log.
func lostTogether(s *cluster.ServerView, list []raft.Entry) int {
	newer := s.Overwriting
	for n := range list {
		e := &list[n]
		isSuperseded := len(newer) > 0 && e.Index >= newer[0].Index && e.Index <= newer[len(newer)-1].Index
		if isSuperseded || !isLost(s, e) {
			return n
		}
		follows := n > 0 && e.Index == list[n-1].Index+1 && e.Term >= list[n-1].Term
		if n > 0 && (!follows || e.Index == s.LastOverwrite.From) {
			return n
		}
	}
	return len(list)
}

// LatestOverwrite returns the range of [Overwrites] that a server has lost last, or nil.
func LatestOverwrite(v *cluster.View, s *cluster.ServerView) ([]raft.Entry, netsim.EventID) {
	for entries, event := range Overwrites(v, s) {
		if event > 0 {
			return entries, event
		}
	}
	return nil, 0
}

// LastShownIndex returns the last index at which a server has an entry or an overwritten entry.
func LastShownIndex(s *cluster.ServerView) raft.Index {
	last := s.Raft.Last()
	for _, list := range [...][]raft.Entry{s.Overwriting, s.Overwritten} {
		if len(list) > 0 {
			last = max(last, list[len(list)-1].Index)
		}
	}
	return last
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
