package liveness

import (
	"time"

	"raftarium/netsim"
)

// stableMajority follows the period in which the cluster has an isolated majority and loses no
// messages. These are the conditions under which even the Raft of Figure 2 elects a leader, if the
// timing requirement holds. A majority is isolated if no other running voter can reach it.
type stableMajority struct {
	exists bool   // otherwise all fields are zero
	timing timing // its timeouts, and its slowest link and disk

	// mustElect means that the timing allows an election within Bound, counted from mustElectFrom.
	// Otherwise mustElectFrom and splitVoteTime mean nothing.
	mustElect     bool
	mustElectFrom netsim.Time
	// splitVoteTime is the time that elections may need beyond Bound, because votes split often.
	splitVoteTime time.Duration

	// unchangedSince is the earliest start of a stall that lasts to the end of the run. Such a stall is reported
	// even if mustElect is false. The time never decreases while the majority exists.
	unchangedSince netsim.Time
}

// update follows the isolated majority. fault is the worst one since the last call. Until staleHeartbeatsUntil, which
// may be 0, the delayed heartbeats of an old leader can prevent an election. An example:
//
//	                                           mustElect  mustElectFrom  unchangedSince
//	at 1s  a majority forms                    true       1s             1s
//	at 2s  no fault                            true       1s             1s
//	at 3s  a fault, stale heartbeats until 4s  true       4s             4s
//	at 5s  a fault makes the links too slow    false      -              4s
//	at 6s  a fault, stale heartbeats until 7s  false      -              7s
//	at 8s  the links are quick again           true       8s             8s
//	at 9s  no fault, but a slow voter joins    false      -              9s
func (m *stableMajority) update(o *observation, fault Fault, staleHeartbeatsUntil netsim.Time) {
	if o.isolatedMajority.isEmpty() || !o.isReliable() {
		*m = stableMajority{}
		return
	}

	m.timing = o.timingOf(o.isolatedMajority)
	canElect := m.timing.meetsRequirement() && !m.timing.hasLongTimeouts()
	boundIsRunning := m.mustElect && fault == noFault
	switch {
	case boundIsRunning && canElect:
		// The bound goes on (2s).
	case boundIsRunning:
		// The bound ends without a fault (9s).
		m.unchangedSince = max(m.unchangedSince, o.now)
	case canElect || !m.exists:
		// A new bound or a new majority begins (1s, 3s, 8s).
		m.mustElectFrom = max(o.now, staleHeartbeatsUntil)
		m.unchangedSince = max(m.unchangedSince, m.mustElectFrom)
	default:
		// The timing allows no election (5s, 6s). A fault is no excuse, because this timing stalls the cluster anyway.
		m.unchangedSince = max(m.unchangedSince, staleHeartbeatsUntil)
	}

	m.exists = true
	m.mustElect = canElect
	if canElect {
		election := m.timing.electionTime(o.isolatedMajority.size(), o.Voters.size())
		m.splitVoteTime = max(election-Bound, 0)
	}
}
