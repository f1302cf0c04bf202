package progress

import (
	"cmp"
	"time"

	"raftarium/netsim"
)

// The methods in this file do not change the monitor, so a run can go on after a verdict.

// Ending describes the network and the clients at the end of a run. check.Ending documents the fields.
type Ending struct {
	Majority, Healed bool
	HealedAt         netsim.Time
	Slow             string
	Delay            time.Duration
	Bound            time.Duration
	Served           netsim.Time
	Waited           time.Duration
	ChangeWaited     time.Duration
	ChangeObstacle   string
}

// Proven reports whether the run so far earns the verdict Yes, unless it has a violation. That needs some progress
// while it was required, and no client, duty or election that has taken unusually long.
func (m *Monitor) Proven() bool {
	if !m.madeProgress {
		return false
	}
	lateClient := m.longestWait.length > 0 || m.clientStalls()
	lateMajority := m.currentDelay.exists() || m.overdue.exists()
	return !lateClient && !lateMajority && !m.lateElection().exists()
}

// DescribeDelay describes the delay that rules out the verdict Yes, or returns "".
func (m *Monitor) DescribeDelay() string {
	return cmp.Or(m.describeLongestWait(), m.overdue.String(), m.currentDelay.String(), m.lateElection().String())
}

// DescribeOpenChange describes a change of membership that has waited too long at the end of a run, or returns "".
func (m *Monitor) DescribeOpenChange(e *Ending) string {
	if m.duties.Group == 0 || e.ChangeWaited <= m.bound {
		return ""
	}
	return delay{duty: changeWaited, from: m.now.Add(-e.ChangeWaited), to: m.now, cause: e.ChangeObstacle}.String()
}

// ExpiringBound returns the violation of a bound that expires exactly now. At reports it only at a later time,
// which a run that ends now never has.
func (m *Monitor) ExpiringBound() (stall Stall, ok bool) {
	if m.now < min(m.commitDeadline, m.jointDeadline) {
		return Stall{}, false
	}
	return m.expiredBound(m.now), true
}

// StallAtEnd returns a violation if a connected majority has not served its clients for a whole bound at
// the end of the run, although no deadline applied. Example: messages take 200 ms and election timeouts 150 to
// 300 ms, so each candidate times out before its votes arrive. The code may be correct, but the user must learn
// that this cluster never works.
func (m *Monitor) StallAtEnd(e *Ending) (stall Stall, ok bool) {
	coveredByDeadlines := m.duties.Judged && m.madeProgress && e.Slow == ""
	if !e.Healed || coveredByDeadlines {
		return Stall{}, false
	}

	bound := m.bound
	if e.Served > 0 {
		bound += 4 * e.Delay // a cluster that served before may only have become slow
	}
	bound = max(bound, e.Bound)
	idle := m.now.Sub(max(e.HealedAt, e.Served, m.repairStepAt))
	start := m.now.Add(-min(idle, e.Waited))
	if m.now < m.deadlineWithPauses(start, bound) {
		return Stall{}, false
	}

	text := "nothing was committed for " + idle.String() + " though a majority is up and connected and clients wait"
	text += m.describeLongestPause(start, m.now)
	if e.Slow != "" {
		text += "; " + e.Slow
	}
	return Stall{At: m.now, Text: text}, true
}
