package liveness

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// A bound is a time within which the cluster must make progress. A timing has the timeouts of some servers, and
// their slowest link and disk. It meets the requirement (§5.6) if votes and heartbeats arrive before the timeouts.

// stableLeader follows the period in which a leader is linked to a majority. The cluster needs no
// election then, so its bounds depend only on the leader's links and on its fastest majority.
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
	timing timing      // of the leader's fastest majority

	// mustStay means that the cluster must keep this leader, because its disks are too slow to
	// elect another one. If the leader steps down without a new fault, its bounds keep running, so
	// that the stall is a violation. Example: S3 is down, and the writes of S2 take 700 ms. If S2
	// does not reply while it writes, check-quorum deposes S1, and no election ever succeeds.
	mustStay bool
	// mustStayFrom is the time at which the effects of earlier faults have ended, and the group has
	// stored the term. Before it, a correct leader may still be deposed.
	mustStayFrom netsim.Time
}

func (l *stableLeader) exists() bool { return l.id != raft.None }

func (l *stableLeader) isAmong(servers Set) bool { return l.exists() && servers.Has(l.id) }

// update begins, continues or ends the period. changed has the events since the last call.
//
//	a majority is linked to   replaceable           pinned
//	the same leader           the period goes on    the period goes on
//	a new leader              a new period begins   the new leader inherits the period
//	no leader                 the period ends       all fields stay, so the bounds run out
func (l *stableLeader) update(o *observation, changed changes) {
	pinned := l.mustStay && o.now >= l.mustStayFrom && !changed.any()
	if group, isMajority := o.leaderGroup(); isMajority {
		l.follow(o, group, changed, pinned)
	} else if !pinned {
		*l = stableLeader{}
	}
}

// follow records the present leader, whose group is a majority.
func (l *stableLeader) follow(o *observation, group Set, changed changes, pinned bool) {
	groupTiming := o.timingOf(group)
	replaced := o.Leader != l.id || o.LeaderTerm != l.term
	newPeriod := replaced && !pinned
	if newPeriod {
		l.since = o.now
	}
	if newPeriod || l.mayBeDeposed(o.now, group, changed) {
		l.mustStayFrom = o.now.Add(groupTiming.settlingTime())
	}

	l.id = o.Leader
	l.term = o.LeaderTerm
	l.group = group
	l.timing = o.fastestMajority(l.id, group)
	l.mustStay = o.isIrreplaceable(l.timing, groupTiming) && o.canKeepLeader(groupTiming)
}

// leaderGroup returns the leader and the servers that are linked to it, and whether they are a majority. The
// links of a recording are unknown.
func (o *observation) leaderGroup() (group Set, isMajority bool) {
	if o.Leader != raft.None && !o.Recorded {
		group = o.links.Of(o.Leader)
	}
	return group, o.isMajority(group)
}

// mayBeDeposed reports whether the latest changes can cost even a correct leader its role.
func (l *stableLeader) mayBeDeposed(now netsim.Time, newGroup Set, changed changes) bool {
	gainedServer := !newGroup.subsetOf(l.group) // it may bring a higher term
	changedWhileSettling := changed.any() && now < l.mustStayFrom
	return changed.mayStartElection() || gainedServer || changedWhileSettling
}

// settlingTime returns how long a disturbance can endanger the leader of a group. It is 2.3 s with election
// timeouts of up to 300 ms and writes of 700 ms.
func (t timing) settlingTime() time.Duration {
	const (
		timeouts = 3 // for the election timers and quorum checks that are running, with a margin
		writes   = 2 // the write of the term may wait for an earlier one
	)
	return timeouts*t.longestTimeout() + writes*t.disk
}

// isIrreplaceable reports whether the cluster is too slow for an election, while the leader's
// writes are not so slow that it may yield, which means to let another server take over.
func (o *observation) isIrreplaceable(fastestMajority, group timing) bool {
	// A leader yields if the writes of its majority take about ten election timeouts. This limit
	// leaves a margin.
	const timeoutsWithoutYielding = 7
	mayYield := fastestMajority.disk >= timeoutsWithoutYielding*group.onFastestClock(group.ElectionMax)
	// If the election timing holds, a majority with quick disks may take over at any time.
	return !mayYield && !fastestMajority.meetsRequirement() && !o.election.meetsRequirement()
}

// canKeepLeader reports whether a correct Raft keeps its leader however slow the disks are. It
// needs the rules for that, and links on which heartbeats and their replies always arrive in time.
func (o *observation) canKeepLeader(group timing) bool {
	links := group
	links.disk = 0
	hasRules := o.ResistsDisruption && o.HandlesSlowDisks
	deliversInOrder := o.isReliable() && o.network.Reorder == 0
	threeHeartbeats := 3*links.onSlowestClock(links.Heartbeat) + links.roundTrip()
	passesQuorumChecks := threeHeartbeats < links.onFastestClock(links.ElectionMax)
	return hasRules && deliversInOrder && links.meetsRequirement() && passesQuorumChecks
}

// fastestMajority returns the timing of the first majority that stores an entry of a leader.
func (o *observation) fastestMajority(leader raft.ID, group Set) timing {
	type replica struct {
		id     raft.ID
		timing timing
	}
	replicas := make([]replica, 0, 8) // most clusters then need no allocation
	for id := range group.intersect(o.Voters).all() {
		replicas = append(replicas, replica{id, o.replicationTiming(leader, id)})
	}
	slices.SortStableFunc(replicas, func(a, b replica) int {
		return cmp.Compare(a.timing.commitTime(), b.timing.commitTime())
	})

	t := o.replicationTiming(leader, leader)
	if o.HandlesSlowDisks {
		t.disk = 0 // only such a Raft must commit without the leader's own write
	}
	var stored Set
	for _, r := range replicas {
		t = t.withLatency(r.timing.latency).withDisk(r.timing.disk)
		stored = stored.With(r.id)
		// isMajority also obeys the uncommitted configurations of the given servers. So a majority can cease
		// to be one with the leader, whose log may have a newer configuration that needs more servers.
		if o.isMajority(stored) && o.isMajority(stored.With(leader)) {
			break
		}
	}
	return t
}
