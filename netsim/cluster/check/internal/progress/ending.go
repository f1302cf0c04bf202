package progress

import (
	"time"

	"raftarium/netsim"
)

// This file has the checks that apply only at the end of a run. They do not change the monitor, so the run can go on.

// Ending describes the network and the clients at the end of a run. It must have the same fields as check.Ending.
type Ending struct {
	Majority       bool // a majority is up and connected
	Healed         bool // in addition, nothing has disturbed it since HealedAt
	HealedAt       netsim.Time
	Slow           string        // why the network is too slow for the timeouts (§5.6), or ""
	Delay          time.Duration // the longest time for one message and one durable write
	Bound          time.Duration // the bound that the election timeouts need
	Served         netsim.Time   // the last commit or read without the log, or 0
	Waited         time.Duration // the age of the oldest outstanding operation, or 0
	ChangeWaited   time.Duration // the age of the oldest open change of membership, or 0
	ChangeObstacle string        // the reason for its wait
}

// stallBound returns the time for which the cluster may have served nobody at the end of the run.
func (e *Ending) stallBound(base time.Duration) time.Duration {
	if e.Served <= 0 {
		return max(base, e.Bound)
	}
	// A cluster that has served before may only have become slow.
	const messagesPerOperation = 4 // a request, an AppendEntries, and their replies
	return max(base+messagesPerOperation*e.Delay, e.Bound)
}

// DescribeOpenChange describes a change of membership that has waited too long at the end of a run, or returns "".
func (m *Monitor) DescribeOpenChange(e *Ending) string {
	if m.duties.Group == 0 || e.ChangeWaited <= m.baseBound {
		return ""
	}
	return delay{duty: changeWaited, from: m.now.Add(-e.ChangeWaited), to: m.now, cause: e.ChangeObstacle}.String()
}

// ExpiringBound returns the violation of a bound that expires exactly now. At reports it only at a later time,
// which a run that ends now never has.
func (m *Monitor) ExpiringBound() (stall Stall, ok bool) {
	if m.now >= m.joint.deadline {
		return m.jointStall(), true
	}
	if m.now >= m.commit.deadline {
		return m.commitStall(), true
	}
	return Stall{}, false
}

// StallAtEnd returns a violation if a connected majority has not served its clients for a whole bound at
// the end of the run, although no deadline applied. Example: messages take 200 ms and election timeouts 150 to
// 300 ms, so each candidate times out before its votes arrive. The code may be correct, but the user must learn
// that this cluster never works.
func (m *Monitor) StallAtEnd(e *Ending) (stall Stall, ok bool) {
	// A cluster that has worked before, and must work now, is left to the bounds that At checks.
	coveredByDeadlines := m.duties.Judged && m.madeProgress && e.Slow == ""
	if !e.Healed || coveredByDeadlines {
		return Stall{}, false
	}

	// The bound runs while the cluster is idle and a client waits. If the network healed at 5 s, the last commit
	// was at 6 s and the oldest operation began at 7 s, it starts at 7 s.
	idleSince := max(e.HealedAt, e.Served, m.RepairStepAt())
	waitsSince := m.now.Add(-e.Waited)
	start := max(idleSince, waitsSince)
	deadline := m.deadlineWithPauses(start, e.stallBound(m.baseBound)) // start+bound, unless a client retries late
	if m.now < deadline {
		return Stall{}, false
	}

	text := "nothing was committed for " + m.now.Sub(idleSince).String() + " though a majority is up and connected and clients wait"
	text += m.describeLongestPause(start, m.now)
	if e.Slow != "" {
		text += "; " + e.Slow
	}
	return Stall{At: m.now, Text: text}, true
}
