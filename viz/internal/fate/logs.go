package fate

import (
	"sort"

	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file compares logs and works out who could win an election under the rule in section 5.4.1. Only entries on disk
// count, because any server could crash and lose the rest.

// EntryID is an entry's index and term, which identify it uniquely unless the run has a violation.
type EntryID struct {
	Index raft.Index
	Term  raft.Term
}

// IDOf returns e's index and term.
func IDOf(e *raft.Entry) EntryID { return EntryID{e.Index, e.Term} }

// isAfter reports whether a log that ends at p is more up-to-date than one that ends at q (section 5.4.1).
func (p EntryID) isAfter(q EntryID) bool {
	return p.Term > q.Term || (p.Term == q.Term && p.Index > q.Index)
}

// excludes reports whether p is at or before entry's index and no log can contain both. Terms never decrease within a
// log, so this includes a p with a lower index and a higher term.
func (p EntryID) excludes(entry EntryID) bool {
	if p.Index == entry.Index {
		return p.Term != entry.Term
	}
	return p.Index < entry.Index && p.Term > entry.Term
}

// IsCommitted reports whether the cluster has committed entry.
func IsCommitted(v *cluster.View, entry EntryID) bool {
	return facts.CommittedTerm(v, entry.Index) == entry.Term
}

// Has reports whether s's log contains entry. Entries compacted into a snapshot don't count.
func Has(s *cluster.ServerView, entry EntryID) bool {
	return facts.Stores(s, &raft.Entry{Index: entry.Index, Term: entry.Term})
}

func hasOnDisk(v *cluster.View, id raft.ID, entry EntryID) bool {
	return v.DurableTerm(id, entry.Index) == entry.Term
}

// isProvedSafe reports whether View.IsSafe proves that an uncommitted entry can't be lost. The proof costs as much as a
// whole frame, so it's skipped if a majority lacks the entry.
func isProvedSafe(v *cluster.View, entry EntryID) bool {
	lacking := facts.Count(v.Config.Voters, func(id raft.ID) bool { return !hasOnDisk(v, id, entry) })
	return lacking < raft.Quorum(len(v.Config.Voters)) && v.IsSafe(entry.Index, entry.Term)
}

func endOfLog(s *cluster.ServerView) EntryID { return EntryID{s.Raft.Last(), s.Raft.LastTerm()} }

// endOnDisk returns the last entry in s's log that would survive a crash.
func endOnDisk(v *cluster.View, s *cluster.ServerView) EntryID {
	return EntryID{s.Durable, v.DurableTerm(s.ID, s.Durable)}
}

// firstEntry binary-searches s's log for the first entry that satisfies match, or returns nil. All later entries must
// satisfy it too.
func firstEntry(s *cluster.ServerView, match func(*raft.Entry) bool) *raft.Entry {
	first := s.Raft.FirstIndex()
	skipped := sort.Search(len(s.Raft.Log), func(k int) bool { return match(s.Raft.Entry(first + raft.Index(k))) })
	return s.Raft.Entry(first + raft.Index(skipped))
}

// firstUncommitted returns the first entry in s's log that the cluster hasn't committed, or nil.
func firstUncommitted(v *cluster.View, s *cluster.ServerView) *raft.Entry {
	isUncommitted := func(e *raft.Entry) bool { return !IsCommitted(v, IDOf(e)) }
	if v.Verdict.Safety {
		return firstEntry(s, isUncommitted)
	}

	// Without Log Matching, a committed entry can follow a conflict, so a binary search would miss it. This runs in every
	// frame, so it skips long stretches that begin and end with committed entries of one term.
	const stretch = 256
	for i := s.Raft.FirstIndex(); i <= s.Raft.Last(); i++ {
		e := s.Raft.Entry(i)
		if isUncommitted(e) {
			return e
		}
		if end := s.Raft.Entry(i + stretch); end != nil && end.Term == e.Term && !isUncommitted(end) {
			i += stretch
		}
	}
	return nil
}

// membershipIsChanging reports whether an election might depend on voters other than v.Config.Voters.
func membershipIsChanging(v *cluster.View) bool {
	for i := range v.Servers {
		st := &v.Servers[i].Raft
		// Look for an uncommitted configuration entry.
		for index := st.Last(); st.Entry(index) != nil && facts.CommittedTerm(v, index) == 0; index-- {
			if st.Entry(index).Kind == raft.EntryConfig {
				return true
			}
		}
	}
	// Settled means that the cluster's configuration is committed and not joint. Outgoing lists a joint configuration's
	// old voters.
	return !v.Settled || len(v.Config.Outgoing) > 0
}

// electableWithout returns a server that doesn't have entry on disk and could win an election if all servers restarted
// now, or nil. Such a server could impose its log on the cluster. The leader is preferred, then a server that is up.
func electableWithout(v *cluster.View, entry EntryID) (best *cluster.ServerView) {
	changing := membershipIsChanging(v)
	for i := range v.Servers {
		s := &v.Servers[i]

		// During a membership change, each candidate uses the configuration in its own log. The view only knows that
		// for the in-memory log, so the log on disk has to match.
		config := &v.Config
		if changing {
			config = &s.Raft.Config
		}
		configIsOnDisk := !changing || endOnDisk(v, s) == endOfLog(s)
		if hasOnDisk(v, s.ID, entry) || !configIsOnDisk || !winsElection(v, s, config) {
			continue
		}
		if best == nil || s == v.Leader() || (s.Up && !best.Up) {
			best = s
		}
	}
	return best
}

// winsElection reports whether candidate would win every majority that config requires, given the logs on disk.
func winsElection(v *cluster.View, candidate *cluster.ServerView, config *raft.Config) bool {
	grants := func(id raft.ID) bool {
		voter := v.Server(id)
		return voter != nil && !endOnDisk(v, voter).isAfter(endOnDisk(v, candidate))
	}
	hasMajority := func(voters []raft.ID) bool { return len(sliceutil.Filter(voters, grants)) >= raft.Quorum(len(voters)) }
	oldVotersAgree := len(config.Outgoing) == 0 || hasMajority(config.Outgoing)
	return config.IsVoter(candidate.ID) && hasMajority(config.Voters) && oldVotersAgree
}
