package check

import (
	"cmp"

	"raftarium/kv"
	"raftarium/netsim"
)

// A Raft that sends one entry at a time may commit more slowly than the retries of its clients fill the
// log. A request then waits behind any number of entries, and no fixed bound is right. So the bound of a
// client does not expire while such a Raft commits the entries that were in the log in the middle of
// that bound. Later entries do not count, because they would excuse a wait for ever.
//
// A client without a session sends its request only after its registration has passed through the log.
// So the first registration in a bound starts the backlog again.

// backlog has the entries that may precede the request of a waiting client.
type backlog struct {
	since netsim.Time // the start of the bound, or the time of the registration
	end   int         // the end of the leader's log half a bound later, or 0 before that

	committed int         // the length of the committed log at the last check
	shrankAt  netsim.Time // the last check that saw a commit of these entries, or 0
}

// waitsInLog follows the backlog of a client whose bound has started at since. It reports whether the
// backlog has started or shrunk within the last half of the bound. See Patient.
func (j *Judge) waitsInLog(w *clientWait, since, now netsim.Time) bool {
	if !j.progress.allowsSlowRepair {
		return false
	}
	half := cmp.Or(w.SteadyBound, w.Bound) / 2
	since = max(since, w.registeredAt)
	if now.Sub(since) < half {
		return true // the request may still be on its way to the log
	}

	b := &w.backlog
	if b.end == 0 || b.since != since {
		// The bound may be over already, for example if an earlier operation of a window has just returned.
		*b = backlog{since: since, end: j.lastAccepted(), committed: j.committed.n, shrankAt: j.progress.grewAt}
	}
	if b.committed < min(b.end, j.committed.n) {
		b.committed = j.committed.n
		b.shrankAt = now
	}
	return b.shrankAt != 0 && now.Sub(b.shrankAt) < half
}

// recordRegistration records that a registration of a client was applied.
func (j *Judge) recordRegistration(id kv.ClientID) {
	if id < 1 || int(id) > len(j.clients) {
		return
	}
	c := &j.clients[id-1]
	isFirstInBound := c.wait.registeredAt <= max(c.waitsSince(), j.boundStart(&c.wait))
	if isFirstInBound {
		c.wait.registeredAt = j.now
	}
}

// lastAccepted returns the index of the last proposal that the leader has accepted, or 0. The saves do not
// show it in a Raft that saves nothing yet.
func (j *Judge) lastAccepted() int {
	l := j.latestRunningLeader()
	if l == nil {
		return 0
	}
	return max(int(l.accepted), l.requested.len())
}
