package fate

import (
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file compares logs, and tries elections on them by the rule of section 5.4.1. It counts only the entries on the
// disks, because any server may crash and lose the rest.

// Position identifies an entry while the run has no violation.
type Position struct {
	Index raft.Index
	Term  raft.Term
}

// PositionOf returns the position of an entry.
func PositionOf(e *raft.Entry) Position { return Position{e.Index, e.Term} }

// isAfter reports whether a log that ends at p is more up-to-date than one that ends at q (section 5.4.1).
func (p Position) isAfter(q Position) bool {
	return p.Term > q.Term || (p.Term == q.Term && p.Index > q.Index)
}

// excludes reports whether p is at the index of an entry or before it, and no log can have both. The terms of a log
// never decrease, so an earlier entry of a later term excludes the entry too.
func (p Position) excludes(entry Position) bool {
	if p.Index == entry.Index {
		return p.Term != entry.Term
	}
	return p.Index < entry.Index && p.Term > entry.Term
}

// IsCommitted reports whether the cluster has committed an entry.
func IsCommitted(v *cluster.View, entry Position) bool {
	return facts.CommittedTerm(v, entry.Index) == entry.Term
}

// Has reports whether the log of a server has an entry. An entry that only its snapshot covers does not count.
func Has(s *cluster.ServerView, entry Position) bool {
	return facts.Stores(s, &raft.Entry{Index: entry.Index, Term: entry.Term})
}

func hasOnDisk(v *cluster.View, id raft.ID, entry Position) bool {
	return v.DurableTerm(id, entry.Index) == entry.Term
}

// isProvedSafe reports whether View.IsSafe proves that no future loses an uncommitted entry.
// The proof costs as much as a whole frame, so it is not tried for an entry that a majority lacks.
func isProvedSafe(v *cluster.View, entry Position) bool {
	lacking := facts.Count(v.Config.Voters, func(id raft.ID) bool { return !hasOnDisk(v, id, entry) })
	return lacking < raft.Quorum(len(v.Config.Voters)) && v.IsSafe(entry.Index, entry.Term)
}

// endOfLog returns the last entry of a server's log.
func endOfLog(s *cluster.ServerView) Position { return Position{s.Raft.Last(), facts.LastTerm(s)} }

// endOnDisk returns the last entry of the log that a crash would leave.
func endOnDisk(v *cluster.View, s *cluster.ServerView) Position {
	return Position{s.Durable, v.DurableTerm(s.ID, s.Durable)} // Durable is the last index on the disk
}

// firstEntry returns the first entry of a log that meets a condition, or nil. It is a binary search, so all later
// entries must meet the condition too.
func firstEntry(s *cluster.ServerView, meets func(*raft.Entry) bool) *raft.Entry {
	first := s.Raft.FirstIndex()
	skipped := sort.Search(len(s.Raft.Log), func(k int) bool { return meets(s.Raft.Entry(first + raft.Index(k))) })
	return s.Raft.Entry(first + raft.Index(skipped))
}

// among returns the servers of a list that meet a condition.
func among(ids []raft.ID, meets func(raft.ID) bool) (found []raft.ID) {
	for _, id := range ids {
		if meets(id) {
			found = append(found, id)
		}
	}
	return found
}

// membershipIsChanging reports whether an election may need another majority than that of the view's voters.
func membershipIsChanging(v *cluster.View) bool {
	for i := range v.Servers {
		st := &v.Servers[i].Raft
		// Look for a configuration among the entries beyond the cluster's commit index.
		for index := st.Last(); st.Entry(index) != nil && facts.CommittedTerm(v, index) == 0; index-- {
			if st.Entry(index).Kind == raft.EntryConfig {
				return true
			}
		}
	}
	// Settled means that the cluster's configuration is committed and not joint. Outgoing has the old voters of a
	// joint one.
	return !v.Settled || len(v.Config.Outgoing) > 0
}

// electableWithout returns a server that lacks an entry on its disk, and would win an election if all servers restarted
// now. It could then make its log that of the cluster. The result is the leader if possible, or else a running server,
// or nil if there is none.
func electableWithout(v *cluster.View, entry Position) (best *cluster.ServerView) {
	changing := membershipIsChanging(v)
	for i := range v.Servers {
		s := &v.Servers[i]

		// During a change, each candidate counts the voters of its own log. The view has that configuration only
		// for the log in memory, so the disk must have the same log.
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

// winsElection reports whether the logs on the disks give a candidate the majorities of a configuration.
func winsElection(v *cluster.View, candidate *cluster.ServerView, config *raft.Config) bool {
	grants := func(id raft.ID) bool {
		voter := v.Server(id)
		return voter != nil && !endOnDisk(v, voter).isAfter(endOnDisk(v, candidate))
	}
	hasMajority := func(voters []raft.ID) bool { return len(among(voters, grants)) >= raft.Quorum(len(voters)) }
	oldVotersAgree := len(config.Outgoing) == 0 || hasMajority(config.Outgoing)
	return config.IsVoter(candidate.ID) && hasMajority(config.Voters) && oldVotersAgree
}
