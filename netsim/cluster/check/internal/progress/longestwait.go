package progress

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
)

// longestWait finds the client wait that rules out the verdict Yes. The bounds are generous and restart after every
// fault, so a client could wait for a minute without a violation, but such a run shouldn't pass. A wait is too long if
// any of these holds:
//
//   - It has used up Access.UsualBound, which faults don't restart.
//   - The client has no bound, but could reach a majority continuously for the base bound.
//   - It's still going on when the verdict is requested, and has lasted for the base bound.
type longestWait struct {
	baseBound time.Duration
	kept      clientWait
}

// clientWait is a wait that rules out the verdict Yes. The zero value means that there is none.
type clientWait struct {
	wait
	id      kv.ClientID
	silence time.Duration // the longest abnormal gap between requests, or 0
}

// watch records a client's wait if it has become too long. The client must be able to reach a majority. Later checks,
// and finally the result, extend the record.
func (l *longestWait) watch(c *client, waitsSince, now netsim.Time) {
	withMajority := now.Sub(max(waitsSince, c.majoritySince))
	if withMajority <= 0 {
		return
	}
	// Without a bound, make no allowance for slow links and disks, because they may be why the cluster isn't working.
	stallsWithoutBound := c.Bound == 0 && withMajority >= l.baseBound
	if c.meter.counted(now).exceeded || stallsWithoutBound || l.isCurrentWaitOf(c) {
		l.record(c, now)
	}
}

// record keeps a client's current wait if it is the longest so far.
func (l *longestWait) record(c *client, now netsim.Time) {
	if w := c.meter.counted(now); w.length > l.kept.length {
		l.kept = clientWait{w, c.id, c.backoff.silence(c.meter.start, now)}
	}
}

// isCurrentWaitOf reports whether the kept wait is c's current one. Operations that count from the same time share one
// wait.
func (l *longestWait) isCurrentWaitOf(c *client) bool {
	return l.kept.id == c.id && l.kept.from == c.meter.countedFrom
}

// atVerdict returns the longest wait that rules out the verdict Yes, or the zero value. If that wait is still going on,
// it also returns the waiting client.
func (l *longestWait) atVerdict(run Run, clients []client, now netsim.Time) (longest clientWait, waiting *client) {
	longest = l.kept
	for i := range clients {
		c := &clients[i]
		since := c.waitsSince(run)
		if length := now.Sub(since); length >= l.baseBound && length > longest.length {
			meter := c.meter // asking for a verdict must not change anything
			meter.measure(since, now, &c.Access)
			longest = clientWait{meter.read(since, now), c.id, c.backoff.silence(since, now)}
			waiting = c
		}
	}
	return longest, waiting
}

// describe formats the results of atVerdict, for example "C1 waited for a result from 1s to 9s: a majority with these
// links and disks usually needs at most 2s". It returns "" for the zero value.
func (w clientWait) describe(waiting *client, allRestartedAt, now netsim.Time) string {
	if w.length == 0 {
		return ""
	}
	text := fmt.Sprintf("C%d waited for a result from %v to %v", w.id, rounded(w.from), rounded(w.from.Add(w.length)))
	if w.silence > 0 {
		text += fmt.Sprintf(", and sent no request for %v of this time", w.silence)
	}

	// A cause is more useful than a remark about the bounds.
	switch {
	case w.obstacle != "":
		return text + ": " + w.obstacle
	case waiting != nil && waiting.backoff.mayStillRetry(now):
		return fmt.Sprintf("%s: the run ended while its timer was running, and a client may pause for up to %v", text, MaxSilence)
	case w.silence > 0:
		return text // it already names the cause
	case w.exceeded:
		return text + ": " + w.describeBound()
	case waiting == nil || waiting.Bound == 0:
		return text
	case w.length < waiting.Bound:
		return fmt.Sprintf("%s: with these settings it may wait %v after the last fault", text, waiting.Bound)
	}
	return fmt.Sprintf("%s: its time limit of %v only started at %v", text, waiting.Bound, rounded(waiting.lastRestart(allRestartedAt)))
}
