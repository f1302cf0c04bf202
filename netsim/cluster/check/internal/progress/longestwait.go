package progress

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
)

// longestWait finds the wait of a client that rules out the verdict Yes. The bounds are generous and restart after
// each fault, so a client can wait for a minute without a violation. Such a run must not get that verdict, so
// longestWait remembers the longest wait that is too long in one of three ways:
//
//   - It has used up Access.UsualBound, which no fault restarts.
//   - The client has no bound, and has reached a majority for the base bound without a break.
//   - It is still open at the verdict, and has lasted for the base bound.
type longestWait struct {
	baseBound time.Duration
	kept      clientWait
}

// clientWait is a wait that rules out the verdict Yes. The zero value means that there is none.
type clientWait struct {
	wait
	id      kv.ClientID
	silence time.Duration // the longest unusual time without a request, or 0
}

// watch records the wait of a client that reaches a majority, if it has become too long. Each later check extends
// the record, and so does the result.
func (l *longestWait) watch(c *client, waitsSince, now netsim.Time) {
	withMajority := now.Sub(max(waitsSince, c.majoritySince))
	if withMajority <= 0 {
		return
	}
	// Without a bound, slow links and disks earn no time, because they may be why the cluster does not work at all.
	stallsWithoutBound := c.Bound == 0 && withMajority >= l.baseBound
	if c.meter.counted(now).exceeded || stallsWithoutBound || l.isOf(c) {
		l.record(c, now)
	}
}

// record keeps a client's present wait if it is the longest so far.
func (l *longestWait) record(c *client, now netsim.Time) {
	if w := c.meter.counted(now); w.length > l.kept.length {
		l.kept = clientWait{w, c.id, c.backoff.silence(c.meter.start, now)}
	}
}

// isOf reports whether record has kept a client's present wait. All of a client's operations that count from
// the same instant share one wait.
func (l *longestWait) isOf(c *client) bool {
	return l.kept.id == c.id && l.kept.from == c.meter.countedFrom
}

// atVerdict returns the longest wait that rules out the verdict Yes, or the zero value. If that wait is still open,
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

// describe words the results of atVerdict. It returns "" for the zero value, and otherwise a text such as "C1 waited for
// a result from 1s to 9s: a majority with these links and disks usually needs at most 2s".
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
	return fmt.Sprintf("%s: its bound of %v counts only from %v", text, waiting.Bound, rounded(waiting.lastRestart(allRestartedAt)))
}
