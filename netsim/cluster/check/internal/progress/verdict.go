package progress

import (
	"cmp"
	"fmt"
	"time"

	"raftarium/netsim"
)

// A run without a violation gets the verdict Yes or Unknown. This file chooses between them, and words the reason for
// Unknown. It does not change the monitor, so a run can go on after a verdict.

// Proven reports whether the run so far earns the verdict Yes, unless it has a violation. That needs some progress
// while it was required, and no client, duty or election that has taken unusually long.
func (m *Monitor) Proven() bool {
	if !m.madeProgress {
		return false
	}
	lateClient := m.longestWait.length > 0 || m.longestWaiting() != nil
	lateMajority := m.delays.current.exists() || m.delays.overdue.exists()
	return !lateClient && !lateMajority && !m.lateElection().exists()
}

// DescribeDelay describes the delay that rules out the verdict Yes, or returns "".
func (m *Monitor) DescribeDelay() string {
	return cmp.Or(m.describeLongestWait(), m.delays.overdue.String(), m.delays.current.String(), m.lateElection().String())
}

// describeLongestWait returns "" if no wait rules out the verdict Yes, and otherwise a text such as "C1 waited for
// a result from 1s to 9s: a majority with these links and disks usually needs at most 2s".
func (m *Monitor) describeLongestWait() string {
	wait := m.longestWait
	waiting := m.longestWaiting()
	if waiting != nil {
		wait = m.openWait(*waiting)
	}
	if wait.length == 0 {
		return ""
	}

	text := fmt.Sprintf("C%d waited for a result from %v to %v", wait.client, rounded(wait.from), rounded(wait.from.Add(wait.length)))
	if wait.silence > 0 {
		text += fmt.Sprintf(", and sent no request for %v of this time", wait.silence)
	}
	if explanation := m.explainWait(&wait, waiting); explanation != "" {
		text += ": " + explanation
	}
	return text
}

// explainWait prefers a cause of a wait to a remark about the bounds, and returns "" if it has neither. waiting is the
// client of an open wait, or nil for a recorded one.
func (m *Monitor) explainWait(wait *longWait, waiting *client) string {
	switch obstacle := wait.meter.mainObstacle(wait.from, wait.length); {
	case obstacle != "":
		return obstacle
	case waiting != nil && waiting.pauses.mayStillRetry(m.now):
		return fmt.Sprintf("the run ended while its timer was running, and a client may pause for up to %v", MaxSilence)
	case wait.silence > 0:
		return "" // the description already names this cause
	case wait.meter.exceedsBound():
		return wait.describeUsualBound()
	case waiting == nil || waiting.Bound == 0:
		return ""
	case wait.length < waiting.Bound:
		return fmt.Sprintf("with these settings it may wait %v after the last fault", waiting.Bound)
	}
	return fmt.Sprintf("its bound of %v counts only from %v", waiting.Bound, rounded(m.lastRestart(waiting)))
}

// describeUsualBound states the bound that the wait has exceeded. It gives no figure if a bound
// longer than the wait has applied for a part of the time.
func (l *longWait) describeUsualBound() string {
	const majority = "a majority with these links and disks usually needs "
	m := &l.meter
	if m.longestBound+m.takeover > l.length {
		return majority + "less time"
	}
	text := majority + "at most " + m.longestBound.String()
	if m.takeover > 0 {
		text += fmt.Sprintf(", and %v to replace a leader whose writes hang", m.takeover.Round(time.Millisecond))
	}
	return text
}

// rounded returns a time for a sentence.
func rounded(t netsim.Time) time.Duration { return t.Duration().Round(time.Millisecond) }
