package check

import (
	"cmp"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// Each client is served: a client that reaches a healthy, connected majority gets the result of each
// operation within a bound. The bound for a commit (progress.go) cannot show this, because the entries of
// other clients satisfy it. Example: S1 and S2 are cut off, and S1 still believes that it leads. C1 follows
// the hint of S2 to S1 again and again, while S3, S4 and S5 commit the requests of C2.
//
// The reply that a session has expired is no result. Otherwise a service could end each session at once.
//
// Raft cannot promise a result in every network. A long wait without that promise, or within a generous
// bound, is no violation. It makes the verdict on progress Unknown: see longwait.go.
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
	// From is the earliest start of these two bounds, usually the time of the last fault.
	From netsim.Time
	// UsualBound is the longest wait beside a majority that allows the verdict Yes. Faults do not
	// restart it. 0 stands for the longer one of Bound and Config.Bound.
	UsualBound time.Duration
	// Takeover is the time to replace the leader if its writes hang now, and otherwise 0. In each wait,
	// the time with hanging writes does not count for UsualBound, up to a total of Takeover.
	Takeover time.Duration
	// Obstacle is the reason why Bound is 0 or long, for Verdict.Stall. It may be empty.
	Obstacle string
	// Distant means that the client's operations do not count for Duties.Commit, because they may
	// not reach the leader in time.
	Distant bool
}

// clientWait is the state of this check for one client.
type clientWait struct {
	Access
	majoritySince netsim.Time // the client has reached some majority since then
	meter         waitMeter
	backlog       backlog
	pauses        clientPauses
	registeredAt  netsim.Time // see recordRegistration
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
	c.wait.meter.measure(c.waitsSince(), j.now, &c.wait.Access)
	a.UsualBound = cmp.Or(a.UsualBound, max(a.Bound, j.cfg.Bound))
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
		j.checkClient(kv.ClientID(i+1), &j.clients[i], at)
	}
}

// checkClient checks the wait of one client against both of its bounds.
func (j *Judge) checkClient(id kv.ClientID, c *client, now netsim.Time) {
	p, w := &j.progress, &c.wait
	if w.Majority == 0 {
		return
	}
	start := c.waitsSince()
	w.meter.measure(start, now, &w.Access)
	j.watchWait(id, c, max(start, w.majoritySince), now)
	if start == never {
		return
	}

	began := max(start, j.boundStart(w))
	since := began.Add(j.extension(&w.pauses, began))
	waitsInLog := j.waitsInLog(w, since, now)
	expired := func(from netsim.Time, bound time.Duration) bool { return now >= w.pauses.postpone(from.Add(bound)) }
	switch {
	case w.Bound == 0 || p.stalled: // report only the first stall
	case waitsInLog:
	case expired(since, w.Bound):
		j.failUnserved(id, w, w.Bound, j.describePause(id, began, now))
	case w.SteadyBound > 0 && expired(max(since, p.steadyFrom), w.SteadyBound):
		j.failUnserved(id, w, w.SteadyBound, " and entries were committed"+j.describePause(id, began, now))
	}
}

// boundStart returns the time at which Access.Bound last started again: after a fault, or after a step of
// a follower without which the leader cannot commit.
func (j *Judge) boundStart(w *clientWait) netsim.Time {
	return max(w.majoritySince, w.From, j.progress.repairStepAt, j.progress.awaitedStepAt)
}

// failUnserved reports that a client has waited for its bound.
func (j *Judge) failUnserved(id kv.ClientID, w *clientWait, bound time.Duration, detail string) {
	if w.expiring {
		detail += "; its session expired, though there is room for all clients"
	}
	v := j.fail(Progress, raft.None, "%v got no result for %v while it reached a healthy, connected majority (%s)%s",
		id, bound, words.Set(w.Majority), detail)
	if v != nil {
		v.Client = id
	}
}
