package liveness

import (
	"cmp"
	"math/bits"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// Monitor remembers since when the conditions of progress hold. The zero value is that of a new
// run, and a copy is independent.
type Monitor struct {
	// disks has the duration of a write on each server. outdated is the set of servers whose write
	// in progress began on a slower disk; disks has its duration then.
	disks    [script.MaxServers]time.Duration
	outdated uint32

	fault       Fault // the worst one since the last Update
	environment environment
	changedAt   netsim.Time // time of the last fault or change of the environment
	settledAt   netsim.Time // the messages of that time have arrived
	lateAt      netsim.Time // see survey.late
	calm        calm
	office      office

	queuedAt         netsim.Time // time of the last fault of the kind Queue, or 0
	nextQueueCheckAt netsim.Time // see Congested
}

// Fault is the kind of a disturbance.
type Fault uint8

// The faults.
const (
	// Decay only stops servers, cuts links or changes the speed of disks.
	Decay Fault = iota + 1
	// Upset is any other fault. It may start an election.
	Upset
	// Queue is an Upset by messages that wait for the bandwidth of their link.
	Queue
)

// environment contains the circumstances of a wait. Each change restarts the bounds.
type environment struct {
	links   Topology
	healthy uint32
	disks   [script.MaxServers]time.Duration
	delay   time.Duration // longest time for one message and one durable write
	// bound is that of a client with ordinary links, or 0 if no client must be served.
	bound      time.Duration
	overflowed bool
}

// survey is a cluster with the facts that all rules need.
type survey struct {
	*Cluster
	now     netsim.Time
	links   Topology
	healthy uint32                           // set of running servers with room on their disks
	disks   [script.MaxServers]time.Duration // see Monitor.disks
	uniform time.Duration                    // the latency of all links, or 0 if some are slower
	// isolated is the result of isolatedMajority.
	isolated uint32
	// electors are the servers that can take part in elections: the isolated majority, or else all
	// running voters.
	electors uint32
	// sound are the healthy servers, without those whose slow disks the Raft can do without.
	sound uint32
	// pace is that of the electors. Only the disks of sound ones count.
	pace pace
}

func (m *Monitor) survey(c *Cluster) *survey {
	s := &survey{Cluster: c, now: c.Net.Now(), links: Links(c.Net, c.Up), healthy: c.healthy(), disks: m.disks}
	if least := s.latency(func(_, _ netsim.NodeID) bool { return false }); least == s.latency(func(_, _ netsim.NodeID) bool { return true }) {
		s.uniform = least
	}
	s.isolated = s.isolatedMajority()
	s.electors, s.sound = cmp.Or(s.isolated, c.running()&c.Voters), s.healthy
	s.pace = s.paceOf(s.electors)
	quick := s.pace
	quick.disk = 0
	if c.Tolerant && c.SlowDisks {
		fit := where(s.healthy, func(n netsim.NodeID) bool { return quick.with(0, s.disks[n-1]).electionsFitWell(c.Servers) })
		if c.connectedMajority(&s.links, fit) != 0 {
			s.sound = fit
		}
	}
	for i := range members(s.electors & s.sound) {
		quick.disk = max(quick.disk, s.disks[i])
	}
	s.pace = quick
	return s
}

// Disturb restarts all bounds of progress. A call of Update must follow.
func (m *Monitor) Disturb(f Fault) { m.fault = max(m.fault, f) }

// Written reports whether the end of a write on a server needs a call of Update.
func (m *Monitor) Written(n netsim.NodeID) bool {
	if !has(m.outdated, n) {
		return false
	}
	m.disks[n-1] = 0
	return true
}

// readDisks updates m.disks.
func (m *Monitor) readDisks(c *Cluster) {
	m.outdated = 0
	for i := range c.Servers {
		d := min(c.Net.DiskTime(node(i)), forever)
		if _, busy := c.Net.Writing(node(i)); busy && m.disks[i] > d {
			m.outdated |= 1 << i
		} else {
			m.disks[i] = d
		}
	}
}

// Update tells the judge which progress is required from now on. Call it after each action, each
// change of a configuration, and whenever a server begins or ceases to lead.
func (m *Monitor) Update(c *Cluster, j Judge) {
	m.readDisks(c)
	s := m.survey(c)
	now := environment{links: s.links, healthy: s.healthy, disks: s.disks, delay: s.pace.oneWay() + s.pace.disk, overflowed: c.Overflowed}
	limitation := s.limitation()
	if limitation == "" {
		now.bound, _ = s.clientBounds(0)
	}
	change := m.fault
	if change == Queue {
		m.queuedAt = s.now
	}
	if now != m.environment {
		// Messages and writes in progress keep their old delay.
		change, m.settledAt = max(change, Decay), max(m.settledAt, s.now.Add(min(m.environment.delay, s.pace.longestTimeout())))
	}
	if change != 0 {
		m.changedAt, m.settledAt, m.lateAt = s.now, max(m.settledAt, s.now), s.late()
	}
	m.calm.update(s, m.fault != 0, m.lateAt)
	m.office.update(s, change)
	m.environment, m.fault = now, 0
	m.judgeAccess(s, j, limitation)
	j.Require(m.duties(s, limitation))
}

// duties returns the duties of the majority. They are judged in a calm period, and while a leader
// is in office. The earlier of their starts counts.
func (m *Monitor) duties(s *survey, limitation string) *check.Duties {
	d, leader := new(check.Duties), m.office.bit()
	majority := cmp.Or(s.isolated, s.connectedMajority(&s.links, s.healthy))
	var p pace
	switch {
	case m.office.held():
		p = m.office.pace
	case majority == 0:
		return d
	default: // any server of the majority may become its leader
		leader, p = bits.TrailingZeros32(majority), s.paceOf(majority)
	}
	if m.office.held() && s.reliable() {
		d.Judged, d.From = true, max(m.office.since, m.changedAt)
	}
	if c := &m.calm; c.timely {
		if from := c.from.Add(c.votes); !d.Judged || from < d.From {
			d.From = from
		}
		d.Judged, p = true, c.pace
	}
	if !d.Judged {
		d.Obstacle = cmp.Or(limitation, "there is no lasting leader, and servers outside the majority can disturb its elections")
	}
	d.Obstacle = m.withQueue(s, d.Obstacle)
	d.Group, d.Slow = s.links[leader], !m.calm.timely || m.calm.votes > 0
	p = p.with(s.nearLatency(), 0)
	// A client may try each other server before it finds the leader.
	search := time.Duration(bits.OnesCount32(s.Present&^d.Group)) * kv.DefaultClientTiming.Timeout
	d.Commit = max(p.timers(), roundUp(search+p.replication()))
	for i := range members(d.Group) {
		own := s.paceBetween(leader, i)
		d.KeepUp[i] = max(p.timers(), roundUp(own.replication()))
	}
	return d
}

// reliable reports whether messages arrive, and whether the judge can see their effects.
func (s *survey) reliable() bool { return s.pace.net.Loss == 0 && !s.Overflowed && !s.Recorded }

// Ending describes the network and the clients for the judge's last check of progress. served is
// the time of the last commit or read without the log.
func (m *Monitor) Ending(c *Cluster, served netsim.Time) check.Ending {
	s := m.survey(c)
	p := s.paceOf(s.electors).with(s.nearLatency(), 0)
	e := check.Ending{Healed: m.calm.healed, HealedAt: max(m.calm.healedAt, m.queuedAt), Served: served, Delay: p.latency + p.disk}
	if m.office.held() && s.now.Sub(m.office.since) >= Bound {
		e.Healed = false // the deadlines apply, and the election timeouts are not to blame
	}
	if p.longTimeouts() {
		e.Bound, _ = s.clientBounds(p.latency)
	}
	if voters := s.paceOf(s.electors); voters.timingHolds() {
		e.Bound = max(e.Bound, voters.electionTime())
	} else {
		e.Slow = voters.slowness()
	}
	for i := range c.Clients {
		if cl := &c.Clients[i]; s.near(cl) {
			e.Waited = max(e.Waited, cl.Waited)
		}
	}
	return e
}
