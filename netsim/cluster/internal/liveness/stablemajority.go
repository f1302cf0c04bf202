package liveness

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// stableMajority follows the period in which the cluster has an isolated majority and loses no
// messages. These are the conditions under which even the Raft of Figure 2 elects a leader, if the
// timing requirement holds. A majority is isolated if no other running voter can reach it.
type stableMajority struct {
	exists bool // otherwise all fields are zero
	// unchangedSince serves the last check of a run, which reports a stall even if mustElect is false. The
	// stall counts from this time. While the timing allows no election, a fault moves it only through stale
	// heartbeats, because the cluster would stall without the fault too.
	unchangedSince netsim.Time
	timing         timing

	// mustElect means that the timing allows an election within Bound, counted from mustElectFrom.
	// Otherwise mustElectFrom and splitVoteTime mean nothing.
	mustElect     bool
	mustElectFrom netsim.Time
	// splitVoteTime is the time that elections may need beyond Bound, because votes split often.
	splitVoteTime time.Duration
}

// update follows the isolated majority. fault is the worst one since the last call. No new bound starts before
// staleHeartbeatsUntil. An example, without stale heartbeats:
//
//	                              mustElect  mustElectFrom  unchangedSince
//	at 1s  a majority forms       true       1s             1s
//	at 2s  a call without fault   true       1s             1s
//	at 3s  a fault                true       3s             3s
//	at 4s  "latency 200ms"        false      -              3s
func (m *stableMajority) update(o *observation, fault Fault, staleHeartbeatsUntil netsim.Time) {
	if o.isolatedMajority.isEmpty() || !o.isReliable() {
		*m = stableMajority{}
		return
	}

	m.timing = o.timingOf(o.isolatedMajority)
	canElect := m.timing.meetsRequirement() && !m.timing.hasLongTimeouts()
	boundIsRunning := m.mustElect && fault == noFault
	if !boundIsRunning {
		m.mustElectFrom = max(o.now, staleHeartbeatsUntil)
		m.unchangedSince = max(m.unchangedSince, staleHeartbeatsUntil)
	}
	boundStartsOrEnds := canElect != boundIsRunning
	if !m.exists || boundStartsOrEnds {
		m.unchangedSince = max(m.unchangedSince, o.now)
	}

	m.exists = true
	m.mustElect = canElect
	if canElect {
		election := m.timing.electionTime(o.isolatedMajority.size(), o.Voters.size())
		m.splitVoteTime = max(election-Bound, 0)
	}
}

// lastStaleHeartbeat returns the time until which delayed messages of a leader can prevent an
// election, or 0 if a majority awaits no such message.
//
// Example: S1 sends heartbeats with a latency of 5 s and crashes, and the latency returns to 10 ms.
// The heartbeats keep arriving for 5 s, and each of them resets an election timer.
func (o *observation) lastStaleHeartbeat() netsim.Time {
	var last netsim.Time
	unaffected := o.electors
	usualArrival := o.now.Add(o.election.latency)
	for f := range o.Net.Flights {
		arrivesLate := f.Due > usualArrival && f.Lost == netsim.NotLost
		if arrivesLate && o.electors.hasNode(f.To) && isFromLeader(f.Payload, o.Term) {
			last = max(last, f.Due)
			unaffected = unaffected.without(raft.ID(f.To))
		}
	}
	if o.isMajority(unaffected) {
		return 0
	}
	return last
}

// isFromLeader reports whether a message comes from a leader of the given term or a later one.
func isFromLeader(payload any, term raft.Term) bool {
	switch m := payload.(type) {
	case *raft.AppendEntries:
		return m.Term >= term
	case *raft.InstallSnapshot:
		return m.Term >= term
	}
	return false
}
