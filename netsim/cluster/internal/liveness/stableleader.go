package liveness

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// stableLeader tracks the period during which a leader is connected to a majority. No election is needed then, so the
// bounds depend only on the leader's links and its fastest majority.
//
// It has three states:
//
//   - None: all fields are zero.
//   - Replaceable: the period ends when the leader steps down, and a new leader starts a new period.
//   - Pinned: mustStay is set and mustStayFrom has passed. The period continues even if the leader steps down, until
//     the next fault or environment change.
type stableLeader struct {
	id     raft.ID // None if there is no such leader
	term   raft.Term
	group  Set         // the leader and the servers that are linked to it
	since  netsim.Time // when the period, and hence its bounds, started
	timing timing      // the slowest link and disk of the leader's fastest majority

	// mustStay means that the cluster must keep this leader, because its disks are too slow to
	// elect another one. If the leader steps down without a new fault, its bounds keep running, so
	// that the stall is a violation.
	mustStay bool
	// mustStayFrom is when earlier faults have worn off and the group has saved the term. Until then, a correct leader
	// may still be deposed.
	mustStayFrom netsim.Time
}

func (l *stableLeader) exists() bool { return l.id != raft.None }

func (l *stableLeader) isAmong(servers Set) bool { return l.exists() && servers.Has(l.id) }

// update starts, continues or ends the period. changed says whether there has been a fault or an environment change
// since the last call, and fault is the worst such fault.
//
//	a majority is linked to   replaceable            pinned
//	the same leader           the period continues   the period continues
//	a new leader              a new period starts    the new leader inherits the period
//	no leader                 the period ends        nothing changes, so the bounds run out
func (l *stableLeader) update(o *observation, fault Fault, changed bool) {
	settled := o.now >= l.mustStayFrom
	pinned := l.mustStay && settled && !changed

	var group Set
	if o.Leader != raft.None && !o.Recorded { // a recording's links are unknown
		group = o.links.Of(o.Leader)
	}
	if !o.isMajority(group) {
		if !pinned {
			*l = stableLeader{}
		}
		return
	}

	replaced := o.Leader != l.id || o.LeaderTerm != l.term
	newPeriod := replaced && !pinned
	if newPeriod {
		l.since = o.now
	}

	// These events can depose even a correct leader, so give it time to settle again.
	groupTiming := o.timingOf(group)
	gainedServer := !group.SubsetOf(l.group) // it may bring a higher term
	changedWhileSettling := changed && !settled
	mayStartElection := fault >= Disruption
	if newPeriod || mayStartElection || gainedServer || changedWhileSettling {
		l.mustStayFrom = o.now.Add(groupTiming.settlingTime())
	}

	l.id = o.Leader
	l.term = o.LeaderTerm
	l.group = group
	l.timing = o.fastestMajority(l.id, group)
	l.mustStay = l.isIrreplaceable(o, groupTiming)
}

// isIrreplaceable reports whether a correct Raft must keep this leader. group is the timing of all the servers
// connected to it.
//
// A correct cluster may normally replace its leader at any time. The exception is when the disks are too slow to elect
// another, and the current leader has no reason to step down.
//
// Example: in a three-server cluster, S3 is down and S2's writes take 700 ms, so no vote can be saved within the 300 ms
// election timeout. If S2 doesn't reply while writing, check-quorum deposes S1, and no election ever succeeds. That is
// a bug, so the stall must count as a violation.
func (l *stableLeader) isIrreplaceable(o *observation, group timing) bool {
	hasRules := o.ResistsDisruption && o.HandlesSlowDisks
	deliversInOrder := o.isReliable() && o.network.Reorder == 0
	if !hasRules || !deliversInOrder || !group.linksSustainLeader() {
		return false
	}

	// A leader yields if its majority's writes take about ten election timeouts. Seven leaves a margin.
	const timeoutsWithoutYielding = 7
	mayYield := l.timing.disk >= timeoutsWithoutYielding*group.onFastestClock(group.ElectionMax)
	// Servers that meet the timing requirement (§5.6) may elect a successor at any time.
	canElect := l.timing.meetsRequirement() || o.election.meetsRequirement()
	return !mayYield && !canElect
}
