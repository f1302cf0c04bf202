package liveness

import "time"

// A correct cluster may usually replace its leader at any time. This file finds the exception: the disks are too slow
// to elect another leader, and nothing gives the present one a reason to step down.
//
// Example: of three servers, S3 is down, and the writes of S2 take 700 ms. No vote is saved within an election timeout
// of 300 ms. If S2 does not reply while it writes, check-quorum deposes S1, and no election ever succeeds. That is a
// bug, so the stall must be a violation.

// leaderMustStay reports whether a correct Raft keeps its leader. quorum is the timing of the leader's fastest
// majority, and group that of all servers that are linked to it.
func (o *observation) leaderMustStay(quorum, group timing) bool {
	hasRules := o.ResistsDisruption && o.HandlesSlowDisks
	deliversInOrder := o.isReliable() && o.network.Reorder == 0
	if !hasRules || !deliversInOrder || !group.linksSustainLeader() {
		return false
	}

	// A leader lets another server take over if the writes of its majority take about ten election timeouts. This
	// limit leaves a margin.
	const timeoutsWithoutYielding = 7
	mayYield := quorum.disk >= timeoutsWithoutYielding*group.onFastestClock(group.ElectionMax)
	// Servers that meet the timing requirement (§5.6) may elect a successor at any time.
	canElect := quorum.meetsRequirement() || o.election.meetsRequirement()
	return !mayYield && !canElect
}

// linksSustainLeader reports whether heartbeats and their replies always arrive in time, if they wait for no disk.
func (t timing) linksSustainLeader() bool {
	t.disk = 0
	threeHeartbeats := 3*t.onSlowestClock(t.Heartbeat) + t.roundTrip()
	passesQuorumChecks := threeHeartbeats < t.onFastestClock(t.ElectionMax)
	return t.meetsRequirement() && passesQuorumChecks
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
