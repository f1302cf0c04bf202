package check

import (
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// Each client is served: a client that reaches a healthy, connected majority gets the result of
// each operation within a bound, even if faults outside that majority last forever. The report
// that a session has expired is no result.
//
// Raft cannot promise this in every network. A long wait without that promise is no violation,
// but it makes the verdict on progress Unknown.
//
// The check runs several times in each Config.Bound, so a violation is detected slightly late.

// Access describes the connection of a client to the cluster.
type Access struct {
	// Majority is a healthy, connected majority that the client reaches, with bit 0 for s1. It
	// is 0 if there is none.
	Majority uint32
	// Bound is the time within which the client must be served, or 0 if nothing is required.
	Bound time.Duration
	// SteadyBound is a shorter bound, without time for elections. It applies while the cluster
	// keeps committing entries. 0 means that only Bound applies.
	SteadyBound time.Duration
	// From is the earliest start of the bounds, usually the time of the last fault.
	From netsim.Time
	// Obstacle is the reason why Bound is 0 or long, for Verdict.Stall. It may be empty.
	Obstacle string
	// Distant means that the client's operations do not count for Duties.Commit, because they may
	// not reach the leader in time.
	Distant bool
}

// longWait is a wait of a client that rules out the verdict Yes. The zero value is none.
type longWait struct {
	client kv.ClientID
	from   netsim.Time
	length time.Duration
	access Access
}

// extend replaces l by a longer wait. A wait keeps its obstacle after the obstacle has ended.
func (l *longWait) extend(id kv.ClientID, from, to netsim.Time, a *Access) {
	if to.Sub(from) <= l.length {
		return
	}
	if l.client != id || l.from != from || a.Obstacle != "" || l.access.Obstacle == "" {
		l.access = *a
	}
	l.client, l.from, l.length = id, from, to.Sub(from)
}

// longestWait returns Verdict.Stall.
func (j *Judge) longestWait() string {
	l := j.progress.longestWait
	for i := range j.clients {
		if c := &j.clients[i]; j.now.Sub(c.waitsSince()) >= j.cfg.Bound {
			l.extend(kv.ClientID(i+1), c.waitsSince(), j.now, &c.wait.Access)
		}
	}
	if l.length == 0 {
		return ""
	}
	text := fmt.Sprintf("C%d waited for a result from %v to %v", l.client,
		l.from.Duration().Round(time.Millisecond), l.from.Add(l.length).Duration().Round(time.Millisecond))
	switch a := &l.access; {
	case a.Obstacle != "":
		text += ": " + a.Obstacle
	case a.Bound > 0:
		text += fmt.Sprintf(": with these settings it may wait %v after the last fault", a.Bound)
	}
	return text
}

// clientWait is the state of this check for one client.
type clientWait struct {
	Access
	majoritySince netsim.Time // the client has reached some majority since then
	// expiring means that all of its operations from expiringFrom to expiredAt have expired.
	expiring                bool
	expiringFrom, expiredAt netsim.Time
}

// SetAccess records the connection of a client from now on.
func (j *Judge) SetAccess(id kv.ClientID, a Access) {
	c := j.client(id)
	if c == nil {
		return
	}
	if c.wait.Majority == 0 {
		c.wait.majoritySince = j.now
	}
	if a.Distant != c.wait.Distant {
		c.wait.Distant = false
		for k := range c.ops {
			if o := &c.ops[k]; o.open && !o.stopped && a.Distant {
				j.addOutstanding(c, -1)
			} else if o.open && !o.stopped {
				j.addOutstanding(c, 1)
			}
		}
	}
	c.wait.Access = a
	if j.progress.nextClientCheckAt == never {
		j.progress.nextClientCheckAt = j.now
		j.setDeadline()
	}
}

// recordServed records that a client received a result.
func (j *Judge) recordServed(c *client) {
	c.wait.expiring = false
	j.progress.moved = j.progress.moved || c.wait.Bound > 0
}

// expired records that an operation ended with its session.
func (w *clientWait) expired(o *operation, now netsim.Time) {
	w.expiringFrom = w.start(o)
	w.expiring, w.expiredAt = true, now
}

// start returns the start of the wait for an operation. An operation that directly follows an
// expired one continues its wait.
func (w *clientWait) start(o *operation) netsim.Time {
	if w.expiring && o.callAt <= w.expiredAt {
		return min(o.callAt, w.expiringFrom)
	}
	return o.callAt
}

// waitsSince returns the start of the client's longest current wait, or never.
func (c *client) waitsSince() netsim.Time {
	since := never
	for k := range c.ops {
		if o := &c.ops[k]; o.open && !o.stopped {
			since = min(since, c.wait.start(o))
		}
	}
	return since
}

// clientStalls reports whether a client has now waited for Config.Bound, for any reason.
func (j *Judge) clientStalls() bool {
	return slices.ContainsFunc(j.clients, func(c client) bool { return j.now.Sub(c.waitsSince()) >= j.cfg.Bound })
}

// checkClients checks the waits of all clients. It uses fixed instants, so that an additional call
// of At does not move later checks.
func (j *Judge) checkClients(now netsim.Time) {
	period := netsim.Time(max(j.cfg.Bound/checksPerBound, 1))
	at := (now - 1) / period * period
	p := &j.progress
	p.nextClientCheckAt = at + period
	if at-p.grewAt > 2*period {
		p.steadyFrom = at
	}
	if p.grewTo != j.committed.n {
		p.grewTo, p.grewAt = j.committed.n, at
	}
	for i := range j.clients {
		w := &j.clients[i].wait
		if w.Majority == 0 {
			continue
		}
		since := max(j.clients[i].waitsSince(), w.majoritySince)
		if at.Sub(since) >= max(w.Bound, j.cfg.Bound) || p.longestWait.client == kv.ClientID(i+1) && p.longestWait.from == since {
			p.longestWait.extend(kv.ClientID(i+1), since, at, &w.Access)
		}
		switch since = max(since, w.From, p.repairStepAt, p.awaitedStepAt); {
		case w.Bound == 0 || p.stalled: // report only the first stall
		case at.Sub(since) >= w.Bound:
			j.failUnserved(kv.ClientID(i+1), w, w.Bound, "")
		case w.SteadyBound > 0 && at.Sub(max(since, p.steadyFrom)) >= w.SteadyBound:
			j.failUnserved(kv.ClientID(i+1), w, w.SteadyBound, " and entries were committed")
		}
	}
}

// failUnserved reports that a client has waited for its bound.
func (j *Judge) failUnserved(id kv.ClientID, w *clientWait, bound time.Duration, detail string) {
	if w.expiring {
		detail += "; its session expired, though there is room for all clients"
	}
	j.fail(Progress, raft.None, "%v got no result for %v while it reached a healthy, connected majority (%s)%s",
		id, bound, words.Set(w.Majority), detail)
}
