package logs

import (
	"cmp"
	"slices"
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/fate"
)

// difference is a range of indexes at which one log is worth a look. The zero value is no range.
type difference struct{ from, to raft.Index }

// differences lists the places where the logs differ, each list oldest first. It has a fixed size so that drawing
// doesn't allocate.
type differences struct {
	conflictList, endList   [raft.MaxServers]difference
	conflictCount, endCount int
}

// conflicts returns each log's conflicting entries, which always reach to its end.
func (d *differences) conflicts() []difference { return d.conflictList[:d.conflictCount] }

// ends returns the last entry of each log that ends for a reason worth seeing. For an empty log, that's index 1.
func (d *differences) ends() []difference { return d.endList[:d.endCount] }

// findDifferences examines the members' logs. A log that ends before firstInView is a whole table behind the longest.
func findDifferences(v *cluster.View, in *In, firstInView raft.Index) (d differences) {
	leader := v.Leader()
	for i := range v.Servers {
		s := &v.Servers[i]
		if s.Standing == cluster.Outside { // a removed server never catches up
			continue
		}

		last := s.Raft.Last()
		var conflict raft.Index
		if in.showsConflicts() {
			conflict = cmp.Or(firstMismatch(s, leader), fate.FirstConflict(v, s))
		}
		if conflict > 0 {
			d.conflictList[d.conflictCount] = difference{from: conflict, to: last}
			d.conflictCount++
		}

		// A follower that only waits for a message keeps no column, or the folds would flicker. A burst can be longer
		// than a phone's table, so to be far behind, a follower must also lack a committed entry. The leader's end
		// matters if an old leader's log is longer.
		isFarBehind := last < firstInView && (leader == nil || last < leader.Raft.Commit)
		if conflict > 0 || !s.InQuorum || isFarBehind || s == leader {
			end := max(last, 1)
			d.endList[d.endCount] = difference{from: end, to: end}
			d.endCount++
		}
	}

	oldestFirst := func(a, b difference) int { return cmp.Compare(a.from, b.from) }
	slices.SortFunc(d.conflicts(), oldestFirst)
	slices.SortFunc(d.ends(), oldestFirst)
	return d
}

// firstMismatch returns the first index at which s and leader have entries of different terms, or 0. leader may be nil.
//
// That's where the leader will overwrite s's log. Package fate only calls it a conflict once the leader's entry is
// safe, which is too late, because the columns then stand still until the logs grow again.
func firstMismatch(s, leader *cluster.ServerView) raft.Index {
	if leader == nil {
		return 0
	}
	from := max(s.Raft.FirstIndex(), leader.Raft.FirstIndex())
	to := min(s.Raft.Last(), leader.Raft.Last())
	differsAt := func(i raft.Index) bool { return s.Raft.Entry(i).Term != leader.Raft.Entry(i).Term }
	if from > to || !differsAt(to) {
		return 0
	}
	// Logs that agree at one index agree at all earlier ones (Log Matching), so a binary search works.
	return from + raft.Index(sort.Search(int(to-from), func(k int) bool { return differsAt(from + raft.Index(k)) }))
}

// hasFault reports whether a member is down or cut off, or has entries that conflict with the leader's.
func hasFault(v *cluster.View, in *In) bool {
	leader := v.Leader()
	return slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool {
		conflicts := in.showsConflicts() && firstMismatch(&s, leader) > 0
		return s.Standing != cluster.Outside && (!s.InQuorum || conflicts)
	})
}
