package liveness

import (
	"time"

	"raftarium/netsim"
)

// stableMajority tracks the period during which the cluster has an isolated majority (one that no other running voter
// can reach) and loses no messages. Under these conditions, even Figure 2's basic algorithm elects a leader, provided
// that the timing requirement holds.
type stableMajority struct {
	exists bool   // if false, all other fields are zero
	timing timing // its timeouts, and its slowest link and disk

	// mustElect means that the timing allows an election within Bound of mustElectFrom. If it's false, mustElectFrom
	// and splitVoteTime are meaningless.
	mustElect     bool
	mustElectFrom netsim.Time
	// splitVoteTime is the extra time, beyond Bound, allowed for frequent split votes.
	splitVoteTime time.Duration

	// unchangedSince is the earliest start of a stall that lasts to the end of the run. Such a stall is reported
	// even if mustElect is false. The time never decreases while the majority exists.
	unchangedSince netsim.Time
}

// update tracks the isolated majority. fault is the worst fault since the last call. An old leader's delayed heartbeats
// and long election timers can delay elections until electionsDelayedUntil, which may be 0. For example:
//
//	                                           mustElect  mustElectFrom  unchangedSince
//	at 1s  a majority forms                    true       1s             1s
//	at 2s  no fault                            true       1s             1s
//	at 3s  a fault, stale heartbeats until 4s  true       4s             4s
//	at 5s  a fault makes the links too slow    false      -              4s
//	at 6s  a fault, stale heartbeats until 7s  false      -              7s
//	at 8s  the links are fast again            true       8s             8s
//	at 9s  no fault, but a slow voter joins    false      -              9s
func (m *stableMajority) update(o *observation, fault Fault, electionsDelayedUntil netsim.Time) {
	if o.isolatedMajority.IsEmpty() || !o.isReliable() {
		*m = stableMajority{}
		return
	}

	m.timing = o.timingOf(o.isolatedMajority)
	canElect := m.timing.meetsRequirement() && !m.timing.hasLongTimeouts()
	boundIsRunning := m.mustElect && fault == noFault
	switch {
	case boundIsRunning && canElect:
		// The bound keeps running (2s in the example).
	case boundIsRunning:
		// The bound ends without a fault (9s).
		m.unchangedSince = max(m.unchangedSince, o.now)
	case canElect || !m.exists:
		// A new bound or a new majority begins (1s, 3s, 8s).
		m.mustElectFrom = max(o.now, electionsDelayedUntil)
		m.unchangedSince = max(m.unchangedSince, m.mustElectFrom)
	default:
		// The timing rules out an election (5s, 6s). A fault doesn't restart the clock, because the cluster would stall
		// anyway.
		m.unchangedSince = max(m.unchangedSince, electionsDelayedUntil)
	}

	m.exists = true
	m.mustElect = canElect
	if canElect {
		election := m.timing.electionTime(o.isolatedMajority.Size(), o.Voters.Size())
		m.splitVoteTime = max(election-Bound, 0)
	}
}
