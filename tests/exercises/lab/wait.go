package lab

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/tests/internal/driver"
)

// pollInterval is how often a wait checks its condition, in virtual time.
const pollInterval = 2 * time.Millisecond

// stallTimeout is how long a wait lasts without progress. It allows for several elections.
const stallTimeout = 2 * time.Second

// CatchUp is the time limit for repairing long logs, and caps how far progress can extend a wait. It's long because
// Figure 2 lets a leader back up or send just one entry per heartbeat.
const CatchUp = time.Minute

// waiter advances a session, aborting as soon as the monitor detects a failure. It has no state of its own. Tests and
// replays both use it, so their time limits agree.
type waiter struct {
	session *cluster.Session
	monitor *monitor
}

// poll advances the session by up to d, calling done once per interval and stopping when it returns true.
func (w waiter) poll(d, interval time.Duration, done func() bool) error {
	run := driver.Run{Session: w.session, Check: func() error { return w.monitor.check(w.session) }}
	return run.Poll(run.Now().Add(d), interval, done)
}

func (w waiter) advance(d time.Duration) error { return w.poll(d, floodInterval, driver.Never) }

// within advances the session until unmet returns "". After exactly d, it gives up with a *timeoutError.
func (w waiter) within(d time.Duration, what string, unmet func() string) error {
	var actual string
	err := w.poll(d, pollInterval, func() bool {
		actual = unmet()
		return actual == ""
	})
	if err == nil && actual != "" {
		return &timeoutError{expected: what, within: d, at: w.session.Now(), actual: actual}
	}
	return err
}

// await is like within, but lets progress and client pauses extend the wait if the rules allow.
//
// For example, a 1 s wait starting at 10 s is raised to 2 s, so its deadline is 12 s. If a follower catches up by one
// entry at 11.5 s, the deadline moves to 13.5 s, and the error says "after 2s without progress".
func (w waiter) await(d time.Duration, what string, unmet func() string) error {
	if w.monitor.rules.waitsForProgress {
		d = max(d, stallTimeout)
	}
	start := w.session.Now()
	for remaining := d; ; {
		err := w.within(remaining, what, unmet)
		timeout, ok := err.(*timeoutError)
		if !ok {
			return err
		}
		if remaining = w.deadline(start, d).Sub(w.session.Now()); remaining > 0 {
			continue
		}

		// Leave out the wait for a client's last retry, so that reports show round numbers.
		timeout.pauses = w.monitor.rules.pauseAllowance(w.session, d)
		timeout.within = w.limit(start, d)
		if timeout.within > d && timeout.within < CatchUp {
			timeout.within = d
			timeout.extended = true
		}
		return timeout
	}
}

// limit returns the current length of a wait that began at start with length d. In [Listed] exercises, progress extends
// it, up to [CatchUp].
func (w waiter) limit(start netsim.Time, d time.Duration) time.Duration {
	if !w.monitor.rules.waitsForProgress {
		return d
	}
	// Round up to whole intervals, so that reports show round numbers.
	extension := max(w.monitor.progress.at.Sub(start)+pollInterval-1, 0).Truncate(pollInterval)
	return min(d+extension, max(d, CatchUp))
}

// deadline returns when the wait currently expires: after its limit plus an allowance for client pauses.
func (w waiter) deadline(start netsim.Time, d time.Duration) netsim.Time {
	if !w.monitor.rules.waitsForProgress {
		return start.Add(d)
	}
	length := w.limit(start, d) + w.monitor.rules.pauseAllowance(w.session, d)
	return driver.Run{Session: w.session}.Postpone(start.Add(length))
}

// describeUnmet adapts a boolean condition for [Run.Wants].
func describeUnmet(ok func() bool) func() string {
	return func() string {
		if ok() {
			return ""
		}
		return stillNotSo
	}
}
