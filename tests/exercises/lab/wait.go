package lab

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/tests/internal/driver"
)

// pollInterval is the virtual time between two checks of a condition.
const pollInterval = 2 * time.Millisecond

// soon is the time without progress after which a wait ends. It allows several elections.
const soon = 2 * time.Second

// CatchUp is the time limit for the repair of long logs, and for a wait that progress extends. Figure 2
// allows a leader to go back, or to send, only one entry with each heartbeat.
const CatchUp = time.Minute

// waiter advances a session, and ends each wait at the first failure that the session's monitor finds. It has no
// state of its own. Tests and replays both use it, so they have the same time limits.
type waiter struct {
	session *cluster.Session
	monitor *monitor
}

// poll advances the session until done returns true, but at most by d. It calls done once per interval.
func (w waiter) poll(d, interval time.Duration, done func() bool) error {
	run := driver.Run{Session: w.session, Check: func() error { return w.monitor.check(w.session) }}
	return run.Poll(run.Now().Add(d), interval, done)
}

// advance advances the session by d.
func (w waiter) advance(d time.Duration) error { return w.poll(d, floodInterval, driver.Never) }

// within advances the session until instead returns "". After exactly d, it gives up with a *late.
func (w waiter) within(d time.Duration, what string, instead func() string) error {
	var but string
	err := w.poll(d, pollInterval, func() bool {
		but = instead()
		return but == ""
	})
	if err == nil && but != "" {
		return &late{what: what, within: d, at: w.session.Now(), but: but}
	}
	return err
}

// await is like within, but progress and the clients' pauses extend the wait if the rules say so.
//
// For example, a wait of 1 s begins at 10 s. It is raised to 2 s, so it would end at 12 s. A follower catches up
// by one entry at 11.5 s, which moves the end to 13.5 s. The error then says "2s after the last progress".
func (w waiter) await(d time.Duration, what string, instead func() string) error {
	if w.monitor.rules.waitsForProgress {
		d = max(d, soon)
	}
	start := w.session.Now()
	for remaining := d; ; {
		err := w.within(remaining, what, instead)
		l, ok := err.(*late)
		if !ok {
			return err
		}
		if remaining = w.deadline(start, d).Sub(w.session.Now()); remaining > 0 {
			continue
		}

		// The wait for a client's last retry does not count, so that the times in reports stay round.
		l.pauses = w.monitor.rules.pauseAllowance(w.session, d)
		l.within = w.limit(start, d)
		if l.within > d && l.within < CatchUp {
			l.within = d
			l.extended = true
		}
		return l
	}
}

// limit returns the present length of a wait of length d. In the exercises of the course, it grows with each
// step of progress, up to [CatchUp].
func (w waiter) limit(start netsim.Time, d time.Duration) time.Duration {
	if !w.monitor.rules.waitsForProgress {
		return d
	}
	// Whole intervals keep the times in reports round.
	extension := max(w.monitor.progress.at.Sub(start)+pollInterval-1, 0).Truncate(pollInterval)
	return min(d+extension, max(d, CatchUp))
}

// deadline returns the present end of a wait of length d: its limit, and the time for pauses of the clients.
func (w waiter) deadline(start netsim.Time, d time.Duration) netsim.Time {
	if !w.monitor.rules.waitsForProgress {
		return start.Add(d)
	}
	length := w.limit(start, d) + w.monitor.rules.pauseAllowance(w.session, d)
	return driver.Run{Session: w.session}.Postpone(start.Add(length))
}

// described converts a condition to the form of [Run.Wants].
func described(ok func() bool) func() string {
	return func() string {
		if ok() {
			return ""
		}
		return stillNotSo
	}
}
