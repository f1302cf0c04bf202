package cluster

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

// This file tells the judge when a client waits for a long timer, and whether it retries afterwards.
// check/pauses.go has the effect on the bounds of progress.

// usualTimer is the longest timer for which the bounds of progress allow anyway. A client adds up to a
// quarter to its timeout, so that clients do not retry together.
var usualTimer = kv.DefaultClientTiming.Timeout * 5 / 4

// LongestPause returns the longest timer that a client has set in this run, if it exceeds the timeout
// of [kv.DefaultClientTiming] by more than a quarter, and otherwise 0. It ignores a client that declares
// rules, like that of package kv/client. A timer extends the bounds of progress only if the client retries
// after it: see [check.Judge.LongestRetryPause].
func (w *World) LongestPause() time.Duration { return w.longestPause }

// recordTimer records the length of a client's timer.
func (w *World) recordTimer(length time.Duration) {
	if length > max(usualTimer, w.longestPause) && len(w.code.Client.Rules) == 0 {
		w.longestPause = length
	}
}

// silence is the time since the last request for an operation.
//
// A correct client may need two timers for one retry: it waits for a reply, and then pauses. So a silence
// may consist of such a wait and one further timer. More are not allowed, because a client that only sets
// timers would never be found.
type silence struct {
	since  netsim.Time
	waited time.Duration // for a reply, until it arrived or a timer expired
	until  netsim.Time   // see check.Pause.Until
}

// endSilence records a request for an operation. If o is nil, as for a registration, the request serves all
// operations. The result is the length of the pause that has ended, or 0 if no long timer has covered it.
func (c *client) endSilence(o *operation, now netsim.Time) (pause time.Duration) {
	for i := range c.outstanding {
		if o != nil && o != &c.outstanding[i] {
			continue
		}
		s := &c.outstanding[i].silence
		if length := now.Sub(s.since); now <= s.until && length > usualTimer {
			pause = max(pause, length)
		}
		*s = silence{since: now}
	}
	return pause
}

// reportPause tells the judge about the pause of a client after its step for an event. beforeRetry is the
// longest result of endSilence in this step.
func (w *World) reportPause(c *client, ev kv.ClientEvent, beforeRetry time.Duration) {
	for i := range c.outstanding {
		o := &c.outstanding[i]
		if w.Now() <= o.silence.until {
			o.silence.waited = max(o.silence.waited, w.waitEndedBy(ev, o))
		}
		o.silence.until = w.nextRetry(c, &o.silence)
	}

	pause := check.Pause{BeforeRetry: beforeRetry}
	if len(c.outstanding) > 0 {
		oldest := &c.outstanding[0].silence
		pause.Since = oldest.since
		pause.Until = oldest.until
		pause.TooLong = w.excessiveTimer(c)
	}
	w.judge.SetPause(c.id, pause)
}

// waitEndedBy returns the length of the wait for a reply that an event ends, or 0.
func (w *World) waitEndedBy(ev kv.ClientEvent, o *operation) time.Duration {
	var length time.Duration
	switch ev := ev.(type) {
	case *kv.ClientTimerFired:
		length = w.currentEvent.Waited
	case *kv.ClientDeliver:
		isForRegistration := o.seq == 0
		if ev.Reply.Seq == o.seq || isForRegistration {
			length = w.Now().Sub(o.silence.since)
		}
	}
	if length > check.MaxPause {
		return 0
	}
	return length
}

// nextRetry returns the end of the last running timer after which a client may end a long silence, or 0.
func (w *World) nextRetry(c *client, s *silence) netsim.Time {
	var last netsim.Time
	for key := range w.window() + 1 {
		left, length, running := w.sim.TimerLeft(c.node, key)
		if !running || length > check.MaxPause {
			continue
		}
		end := w.Now().Add(left)
		// A late or repeated refusal may restart the timer, so the wait may be as long as the timer.
		wait := max(s.waited, length)
		if wait > usualTimer && end <= s.since.Add(wait+length) {
			last = max(last, end)
		}
	}
	return last
}

// excessiveTimer returns the length of a running timer of a client that exceeds check.MaxPause, or 0.
func (w *World) excessiveTimer(c *client) time.Duration {
	for key := range w.window() + 1 {
		if _, length, running := w.sim.TimerLeft(c.node, key); running && length > check.MaxPause {
			return length
		}
	}
	return 0
}
