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

// A server's log runs from Raft.FirstIndex to Raft.Last, and its snapshot covers anything earlier. The view also keeps
// each server's overwritten entries, and a ledger of every entry that the cluster has committed. An "execution" records
// a command that the service applied, with its index and result.

// IsCommitted reports whether the cluster has committed s's entry at index i. The server's own commit index isn't
// enough, because it lags behind and a crash resets it.
func IsCommitted(v *cluster.View, s *cluster.ServerView, i raft.Index) bool {
	if i <= s.Raft.Commit {
		return true
	}
	mine := s.Raft.Entry(i)
	return mine != nil && CommittedTerm(v, i) == mine.Term
}

// CommittedTerm returns the term of the committed entry at index i, or 0 if there is none.
func CommittedTerm(v *cluster.View, i raft.Index) raft.Term {
	if v.Ledger == nil {
		return 0
	}
	return v.Ledger.CommittedTerm(i)
}

// EntryAt returns the given server's entry at index i, or nil if there is no such server or entry.
func EntryAt(v *cluster.View, id raft.ID, i raft.Index) *raft.Entry {
	if s := v.Server(id); s != nil {
		return s.Raft.Entry(i)
	}
	return nil
}

// Stores reports whether s's log contains an entry with e's index and term. s may be nil.
func Stores(s *cluster.ServerView, e *raft.Entry) bool {
	if s == nil {
		return false
	}
	own := s.Raft.Entry(e.Index)
	return own != nil && own.Term == e.Term
}

// Overwritten returns the entry that s most recently lost at index i, or nil.
func Overwritten(s *cluster.ServerView, i raft.Index) *raft.Entry {
	for _, list := range [...][]raft.Entry{s.Overwriting, s.Overwritten} { // both are sorted by index
		k, found := slices.BinarySearchFunc(list, i, func(e raft.Entry, i raft.Index) int { return cmp.Compare(e.Index, i) })
		if found && IsLost(s, &list[k]) {
			return &list[k]
		}
	}
	return nil
}

// IsLost reports whether s is known to still lack the overwritten entry e. A later leader may have restored it, and
// once the index is in a snapshot we can't tell.
func IsLost(s *cluster.ServerView, e *raft.Entry) bool {
	return e.Index >= s.Raft.FirstIndex() && !Stores(s, e)
}

// Overwrites yields the entries that [Overwritten] returns, in ranges that s lost together, each with the event that
// caused the loss. The view only records the event for the latest overwrite, so older ranges get 0. An overwrite that
// isn't on disk yet gets the view's last event.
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

// lostTogether returns how many leading entries of list, a suffix of s.Overwritten, could come from a single overwrite.
// Such entries have consecutive indexes and non-decreasing terms.
func lostTogether(s *cluster.ServerView, list []raft.Entry) int {
	newer := s.Overwriting
	for n := range list {
		e := &list[n]
		isSuperseded := len(newer) > 0 && e.Index >= newer[0].Index && e.Index <= newer[len(newer)-1].Index
		if isSuperseded || !IsLost(s, e) {
			return n
		}
		follows := n > 0 && e.Index == list[n-1].Index+1 && e.Term >= list[n-1].Term
		if n > 0 && (!follows || e.Index == s.LastOverwrite.From) {
			return n
		}
	}
	return len(list)
}

// LatestOverwrite returns the most recent range from [Overwrites], or nil.
func LatestOverwrite(v *cluster.View, s *cluster.ServerView) ([]raft.Entry, netsim.EventID) {
	for entries, event := range Overwrites(v, s) {
		if event > 0 {
			return entries, event
		}
	}
	return nil, 0
}

// LastShownIndex returns s's highest index, counting overwritten entries.
func LastShownIndex(s *cluster.ServerView) raft.Index {
	last := s.Raft.Last()
	for _, list := range [...][]raft.Entry{s.Overwriting, s.Overwritten} {
		if len(list) > 0 {
			last = max(last, list[len(list)-1].Index)
		}
	}
	return last
}

// RepeatAt returns the outcome on s of the duplicate entry at index i, which shows whether the session table skipped
// it. A duplicate carries the same request as an earlier entry. The result is nil if the entry isn't a duplicate or s
// hasn't applied it.
func RepeatAt(v *cluster.View, s *cluster.ServerView, i raft.Index) *cluster.Execution {
	return outcomeAt(v.Service.Repeats, s, i)
}

// SkipOrRepeatAt is like [RepeatAt], but also returns the outcome of any other entry that s skipped, such as one whose
// session had expired.
func SkipOrRepeatAt(v *cluster.View, s *cluster.ServerView, i raft.Index) *cluster.Execution {
	if x := outcomeAt(v.Service.Executions, s, i); x != nil && x.Skipped {
		return x
	}
	return RepeatAt(v, s, i)
}

// outcomeAt returns the outcome on s of its entry i, or nil if s hasn't applied that entry or list lacks it.
func outcomeAt(list []*cluster.Execution, s *cluster.ServerView, i raft.Index) *cluster.Execution {
	list = UpTo(list, min(i, s.KV.Applied))
	if len(list) == 0 {
		return nil
	}
	// The list covers the whole cluster, so check that this server has the same entry.
	x, own := list[len(list)-1], s.Raft.Entry(i)
	if x.Index == i && own != nil && own.Term == x.Term {
		return s.Outcome(x)
	}
	return nil
}

// UpTo returns the prefix of list up to and including index i. list must be sorted by index.
func UpTo(list []*cluster.Execution, i raft.Index) []*cluster.Execution {
	return list[:sort.Search(len(list), func(k int) bool { return list[k].Index > i })]
}
