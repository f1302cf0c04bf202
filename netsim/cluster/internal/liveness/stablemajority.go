package liveness

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// stableMajority follows the period in which the cluster has an isolated majority and loses no
// messages. These are the conditions under which even the Raft of Figure 2 elects a leader, if the
// timing requirement holds.
type stableMajority struct {
	exists bool
	// unchangedSince is the start of the period, or the last time at which mustElect changed or a
	// fault restarted it. A stall at the end of the run counts from then.
	unchangedSince netsim.Time
	timing         timing

	// mustElect means that the timing allows an election within Bound, counted from mustElectFrom.
	mustElect     bool
	mustElectFrom netsim.Time
	// splitVoteTime is the time that elections may need beyond Bound, because votes split often.
	splitVoteTime time.Duration
}

// update follows the isolated majority. fault is the fault since the last call, and
// staleHeartbeatsUntil the result of lastStaleHeartbeat.
func (m *stableMajority) update(o *observation, fault Fault, staleHeartbeatsUntil netsim.Time) {
	if o.isolatedMajority.isEmpty() || !o.isReliable() {
		*m = stableMajority{}
		return
	}
	if !m.exists {
		m.exists = true
		m.unchangedSince = o.now
	}

	// The bound continues if it ran before this call, and no fault has restarted it.
	boundContinues := m.mustElect && fault == noFault
	m.timing = o.timingOf(o.isolatedMajority)
	m.mustElect = m.timing.meetsRequirement() && !m.timing.hasLongTimeouts()
	boundStartsOrEnds := m.mustElect != boundContinues
	if boundStartsOrEnds {
		m.unchangedSince = max(m.unchangedSince, o.now)
	}
	if !boundContinues {
		m.unchangedSince = max(m.unchangedSince, staleHeartbeatsUntil)
		m.mustElectFrom = max(o.now, staleHeartbeatsUntil)
	}

	if m.mustElect {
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
