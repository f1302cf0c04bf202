package check

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
)

// The bounds of progress expect a client that retries after the default timeout of 150 ms. A correct
// client may wait much longer, for example with exponential backoff. The cluster cannot serve a request
// that it does not get, so such a pause must not count as a stall. But a client that never retries must
// still be found.
//
// So a waiting client may send nothing for up to MaxSilence, as long as one of its timers is running. The
// number and the lengths of its timers do not matter, because they do not show what the client intends: one
// timer of 5 s and 500 ticks of 10 ms may both be a timeout.
//
// This only postpones the verdict. Example: at 0 s, C1 sends a request to S1, which is down. The bound for
// a commit ends at 2 s, but C1 has a timer, so the judge waits. The stall is a violation as soon as C1 has
// no timer left, and at 20 s at the latest.
//
// A pause that ends with a retry extends the bounds of this wait, because the client may pause again at
// each server that it tries. Example: at 5 s, C1 retries with S2. With three servers, it gets time for
// nine such pauses, so the bound ends at 47 s. If nothing is committed by then, that is a violation.
// The next operation of C1 has the usual bounds again.
//
// No pause excuses a leader that has uncommitted entries in its log, or a follower that is behind.

const (
	// MaxPause is the longest timer of a client for which the judge waits.
	MaxPause = 10 * time.Second
	// MaxSilence is the longest time for which a waiting client may send no request. It has room for a
	// timeout and a pause of MaxPause each.
	MaxSilence = 2 * MaxPause
)

// usualPause is the longest time between two requests of a client with the default timeout and its jitter.
var usualPause = kv.DefaultClientTiming.Timeout * 5 / 4

// pausesPerServer is the number of pauses that a client gets for each server. One is not enough, because
// an outdated hint can send the client to the same server again.
const pausesPerServer = 3

// Pause describes the time in which a waiting client sends no request. The zero value is that of
// a client without an outstanding operation.
type Pause struct {
	// Since is the time of the last request for the client's oldest outstanding operation.
	Since netsim.Time
	// Until is the end of the client's last running timer, but at most MaxSilence after Since. It is 0
	// if no timer runs.
	Until netsim.Time
	// TooLong is the length of a running timer that exceeds MaxPause, or 0.
	TooLong time.Duration
	// BeforeRetry is the length of a pause that the client has just ended with a retry, or 0.
	BeforeRetry time.Duration
}

// clientPauses has the present pause of a client, and the longest one of its wait.
type clientPauses struct {
	Pause
	waits     bool          // the client had an outstanding operation at the last SetPause
	longest   time.Duration // of the pauses that ended with a retry
	retriedAt netsim.Time   // the end of the last of these pauses
}

// SetPause records the pause of a client after one of its steps. Without these calls, a client gets no
// time for pauses.
func (j *Judge) SetPause(id kv.ClientID, pause Pause) {
	c := j.client(id)
	if c == nil {
		return
	}
	p := &c.wait.pauses
	p.Pause = pause
	p.waits = c.hasOutstanding()
	if pause.BeforeRetry > 0 {
		if p.retriedAt <= c.waitsSince() { // that retry belongs to an earlier operation
			p.longest = 0
		}
		p.longest = max(p.longest, pause.BeforeRetry)
		p.retriedAt = j.now
	}

	j.progress.hasPauses = true
	j.progress.pauseChangedAt = j.now
	j.progress.longestRetryPause = max(j.progress.longestRetryPause, pause.BeforeRetry)
	j.setCommitDeadline()
}

// LongestRetryPause returns the longest [Pause.BeforeRetry] of the run.
func (j *Judge) LongestRetryPause() time.Duration { return j.progress.longestRetryPause }

// AwaitsRetry reports whether a client still waits for its timer in a pause that began by a deadline.
func (j *Judge) AwaitsRetry(deadline netsim.Time) bool {
	for i := range j.clients {
		if j.clients[i].wait.pauses.postpone(deadline) > max(deadline, j.now) {
			return true
		}
	}
	return false
}

// postpone returns the end of the present pause if it includes a deadline, and otherwise the deadline.
// A pause that begins later does not count, because a client could chain such pauses for ever.
func (p *clientPauses) postpone(deadline netsim.Time) netsim.Time {
	if p.Until < deadline || p.Since > deadline {
		return deadline
	}
	return p.Until + 1 // the client may still retry at the instant Until
}

// longestSince returns the longest pause before a retry that counts for a bound with the given start.
func (p *clientPauses) longestSince(start netsim.Time) time.Duration {
	if p.retriedAt <= start {
		return 0
	}
	return p.longest
}

// extension returns the time that the pauses of a client add to a bound with the given start.
func (j *Judge) extension(p *clientPauses, start netsim.Time) time.Duration {
	return time.Duration(pausesPerServer*len(j.servers)) * p.longestSince(start)
}

// deadlineWithPauses returns the end of a bound of the whole cluster. The pauses of each client count,
// because that client may be the only one that has waited since the start.
func (j *Judge) deadlineWithPauses(start netsim.Time, bound time.Duration) netsim.Time {
	var extension time.Duration
	for i := range j.clients {
		if w := &j.clients[i].wait; !w.Distant {
			extension = max(extension, j.extension(&w.pauses, start))
		}
	}

	end := start.Add(bound + extension)
	postponed := end
	for i := range j.clients {
		if w := &j.clients[i].wait; !w.Distant {
			postponed = max(postponed, w.pauses.postpone(end))
		}
	}
	return postponed
}

// commitDeadlineWithPauses returns the deadline for the next commit.
func (j *Judge) commitDeadlineWithPauses() netsim.Time {
	p := &j.progress
	deadline := min(j.deadlineWithPauses(p.commitBoundStart(), p.Commit), p.logDeadline())
	// If a client has just cancelled its timer, the violation happens now and not in the past.
	return max(deadline, p.pauseChangedAt)
}

// logDeadline returns the deadline for the entries that are in the leader's log. No pause moves it, because
// the leader needs no client to commit them.
func (p *progress) logDeadline() netsim.Time {
	return max(p.commitBoundStart(), p.idleSince).Add(p.Commit)
}

// describeCommitPause is describePause for the deadline of a commit, which has expired.
func (j *Judge) describeCommitPause() string {
	p := &j.progress
	if p.logDeadline() <= p.commitDeadline {
		return ""
	}
	return j.describeLongestPause(p.commitBoundStart(), p.commitDeadline)
}

// longestSilence returns the longest time without a request in the wait of a client, which began at start.
// It returns 0 for a time that is usual, and for a client that gets no time for pauses.
func (c *client) longestSilence(start, now netsim.Time) time.Duration {
	p := &c.wait.pauses
	if !p.waits {
		return 0
	}
	longest := max(p.longestSince(start), now.Sub(p.Since))
	if longest <= usualPause {
		return 0
	}
	return longest.Round(time.Millisecond)
}

// describePause returns a clause about the pause of a client, which follows the text of a violation, or "".
// start is the start of the bound.
func (j *Judge) describePause(id kv.ClientID, start, now netsim.Time) string {
	c := &j.clients[id-1]
	p := &c.wait.pauses
	if extension := j.extension(p, start); extension > 0 {
		return fmt.Sprintf("; it had %v more, because %v paused for %v before a retry",
			extension.Round(time.Millisecond), displayName(id), p.longest.Round(time.Millisecond))
	}
	silence := c.longestSilence(start, now)
	if silence == 0 {
		return ""
	}
	text := fmt.Sprintf("%v sent no request for %v", displayName(id), silence)
	switch {
	case p.TooLong > 0:
		return fmt.Sprintf("; %s, and its timer of %v is longer than the allowed %v", text, p.TooLong.Round(time.Millisecond), MaxPause)
	case silence >= MaxSilence:
		return fmt.Sprintf("; a client must retry within %v, but %s", MaxSilence, text)
	}
	return "; " + text
}

// mayStillRetry reports whether a client is in an unusually long pause that is still allowed.
func (p *clientPauses) mayStillRetry(now netsim.Time) bool {
	return p.Until >= now && now.Sub(p.Since) > usualPause
}

// describeLongestPause is describePause for a bound of the whole cluster.
func (j *Judge) describeLongestPause(start, now netsim.Time) string {
	text := ""
	var longest time.Duration
	for i := range j.clients {
		c := &j.clients[i]
		if silence := c.longestSilence(start, now); silence > longest && !c.wait.Distant {
			longest = silence
			text = j.describePause(kv.ClientID(i+1), start, now)
		}
	}
	return text
}
