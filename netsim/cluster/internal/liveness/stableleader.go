package liveness

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// stableLeader follows the period in which a leader is linked to a majority. The cluster needs no
// election then, so its bounds depend only on the leader's links and on its fastest majority. A bound is the
// time within which the cluster must make progress.
//
// It has three states:
//
//   - None: all fields are zero.
//   - Replaceable: the period ends when the leader steps down, and a new leader begins a new one.
//   - Pinned: mustStay is set, and mustStayFrom has passed. The period outlasts the leader, until the next
//     fault or change of the environment.
type stableLeader struct {
	id     raft.ID // None if there is no such leader
	term   raft.Term
	group  Set         // the leader and the servers that are linked to it
	since  netsim.Time // the start of the period, from which its bounds count
	timing timing      // the slowest link and disk of the leader's fastest majority

	// mustStay means that the cluster must keep this leader, because its disks are too slow to
	// elect another one. If the leader steps down without a new fault, its bounds keep running, so
	// that the stall is a violation.
	mustStay bool
	// mustStayFrom is the time at which the effects of earlier faults have ended, and the group has
	// stored the term. Before it, a correct leader may still be deposed.
	mustStayFrom netsim.Time
}

func (l *stableLeader) exists() bool { return l.id != raft.None }

func (l *stableLeader) isAmong(servers Set) bool { return l.exists() && servers.Has(l.id) }

// update begins, continues or ends the period. changed means that a fault or a new environment has come since the
// last call, and fault is the worst such fault.
//
//	a majority is linked to   replaceable           pinned
//	the same leader           the period goes on    the period goes on
//	a new leader              a new period begins   the new leader inherits the period
//	no leader                 the period ends       all fields stay, so the bounds run out
func (l *stableLeader) update(o *observation, fault Fault, changed bool) {
	settled := o.now >= l.mustStayFrom
	pinned := l.mustStay && settled && !changed

	var group Set
	if o.Leader != raft.None && !o.Recorded { // the links of a recording are unknown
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

	// Some events can cost even a correct leader its role, so it has to settle again.
	groupTiming := o.timingOf(group)
	gainedServer := !group.subsetOf(l.group) // it may bring a higher term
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

// isIrreplaceable reports whether a correct Raft keeps this leader. group is the timing of all servers that are
// linked to it.
//
// A correct cluster may usually replace its leader at any time. The exception is that the disks are too slow
// to elect another leader, and nothing gives the present one a reason to step down.
//
// Example: of three servers, S3 is down, and the writes of S2 take 700 ms. No vote is saved within an election timeout
// of 300 ms. If S2 does not reply while it writes, check-quorum deposes S1, and no election ever succeeds. That is a
// bug, so the stall must be a violation.
func (l *stableLeader) isIrreplaceable(o *observation, group timing) bool {
	hasRules := o.ResistsDisruption && o.HandlesSlowDisks
	deliversInOrder := o.isReliable() && o.network.Reorder == 0
	if !hasRules || !deliversInOrder || !group.linksSustainLeader() {
		return false
	}

	// A leader lets another server take over if the writes of its majority take about ten election timeouts. This
	// limit leaves a margin.
	const timeoutsWithoutYielding = 7
	mayYield := l.timing.disk >= timeoutsWithoutYielding*group.onFastestClock(group.ElectionMax)
	// Servers that meet the timing requirement (§5.6) may elect a successor at any time.
	canElect := l.timing.meetsRequirement() || o.election.meetsRequirement()
	return !mayYield && !canElect
}
