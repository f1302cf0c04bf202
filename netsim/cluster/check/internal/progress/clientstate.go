package progress

import (
	"cmp"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
)

// This file follows each client's connection and operations, and so knows since when the client waits.

// Access describes the connection of a client to the cluster. The judge converts a check.Access to it, which compiles
// only if both have the same fields.
//
// Example: Bound is 6 s, SteadyBound 2 s, and UsualBound 4 s. A wait of 5 s without commits makes the verdict Unknown,
// and one of 7 s is a violation. While the cluster keeps committing other entries, a wait of 3 s is a violation.
type Access struct {
	Majority    uint32        // a healthy, connected majority that the client reaches, or 0
	Bound       time.Duration // a longer wait is a violation; 0 if nothing is required
	SteadyBound time.Duration // a shorter bound that applies while entries are being committed, or 0
	From        netsim.Time   // the earliest start of these two bounds, usually the last fault
	UsualBound  time.Duration // a longer wait rules out the verdict Yes
	Takeover    time.Duration // further time to replace a leader whose writes hang, or 0
	Obstacle    string        // the reason why Bound is 0 or long, or ""
	Distant     bool          // its operations may not reach the leader, so they do not start the bound for a commit
}

// client is the monitor's own state for a client.
type client struct {
	id kv.ClientID
	Access
	majoritySince netsim.Time // Majority has not been 0 since then; means nothing while it is 0
	meter         waitMeter
	backlog       backlog
	pauses        clientPauses
	registeredAt  netsim.Time // the first registration of a session in its bound
	expiries      expiries
}

// expiries is a series of operations that have ended with an expired session, in place of a result. The zero value
// means that the client's last operation got a result, or that none has ended yet.
type expiries struct {
	ongoing  bool
	from, to netsim.Time // the first invocation, and the last expiry
}

// SetAccess records the connection of a client from now on.
func (m *Monitor) SetAccess(id kv.ClientID, a Access) {
	c := m.client(id)
	c.meter.measure(m.waitsSince(c), m.now, &c.Access) // the time so far counts under the old access
	if c.Majority == 0 {
		c.majoritySince = m.now
	}

	// If Distant changes, withdraw the client's operations under the old access, and add them under the new one.
	moved := 0
	if a.Distant != c.Distant {
		moved = m.run.Client(id).Awaited
	}
	m.countOperations(c, -moved)
	c.Access = a
	c.UsualBound = cmp.Or(a.UsualBound, max(a.Bound, m.baseBound))
	m.countOperations(c, moved)

	if m.nextClientCheckAt == never {
		m.nextClientCheckAt = m.now
		m.setDeadline()
	}
}

// countOperations changes the number of operations that demand a commit by n. Those of a distant client do not count.
func (m *Monitor) countOperations(c *client, n int) {
	if !c.Distant && n != 0 {
		m.addOutstanding(n)
	}
}

// Invoked records that a client starts an operation.
func (m *Monitor) Invoked(id kv.ClientID) { m.countOperations(m.client(id), 1) }

// GaveUp records that a client stops waiting for an operation that has no result.
func (m *Monitor) GaveUp(id kv.ClientID) { m.countOperations(&m.clients[id-1], -1) }

// Operation describes an operation that ends.
type Operation struct {
	CallAt     netsim.Time // of its invocation
	WasAwaited bool        // its client has not stopped
}

// Served records that a client has received the result of an operation.
func (m *Monitor) Served(id kv.ClientID, o Operation) {
	c := &m.clients[id-1]
	m.endWait(c, o)
	c.expiries = expiries{}
	if c.Bound > 0 {
		m.madeProgress = true
	}
	if o.WasAwaited {
		m.Progressed() // while the operation still counts, so that its result can earn the verdict Yes
		m.countOperations(c, -1)
	}
}

// Expired records that an operation has ended with its session.
func (m *Monitor) Expired(id kv.ClientID, o Operation) {
	c := &m.clients[id-1]
	m.endWait(c, o)
	c.expiries = expiries{ongoing: true, from: c.waitStart(o.CallAt), to: m.now}
	if o.WasAwaited {
		m.countOperations(c, -1)
		m.Progressed() // after the operation has ceased to count, because an expiry alone must not earn a Yes
	}
}

// waitStart returns the start of the wait for an operation that was invoked at a time. An operation that directly
// follows an expired one continues its wait.
//
// Example: an operation from 1 s expires at 3 s. If the client invokes the next one at 3 s, it still waits since
// 1 s. If it does so at 4 s, it waits since 4 s.
func (c *client) waitStart(callAt netsim.Time) netsim.Time {
	if c.expiries.ongoing && callAt <= c.expiries.to {
		return min(callAt, c.expiries.from)
	}
	return callAt
}

// waitsSince returns the start of a client's longest current wait, or never.
func (m *Monitor) waitsSince(c *client) netsim.Time {
	return c.waitStart(m.run.Client(c.id).OldestCall)
}
