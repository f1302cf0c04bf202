package liveness

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// Update tells the judge whether progress is required: a majority is undisturbed, and
// messages, disks and clocks meet the timing requirement.
func (m *Monitor) Update(c *Cluster, j Judge) {
	links := Links(c.Net, c.Up)
	group := c.isolatedMajority(&links)
	m.judgeAccess(c, j, &links, group)
	if !c.healed(group) {
		group = 0
	}
	if group == 0 {
		m.healed = false
		j.Disturbed()
		return
	}
	if !m.healed {
		m.healed, m.healedAt = true, c.Net.Now()
	}
	late := c.late()
	m.healedAt = max(m.healedAt, late)
	timely := c.timely()
	if timely != j.IsCalm() {
		m.healedAt = max(m.healedAt, c.Net.Now()) // a stall counts only in an unchanged network
	}
	if timely {
		j.Calm(max(c.Net.Now(), late).Add(max(c.electionTime()-Bound, 0)), group)
	} else {
		j.Disturbed()
	}
}

// late returns the arrival time of the last delayed message from a leader of the latest term. A
// message is delayed if the network was slower when it was sent. Until that time, its receiver
// follows a leader that may have crashed. late returns 0 if a majority awaits no such message.
func (c *Cluster) late() (at netsim.Time) {
	free := c.running() // the servers that await no delayed message
	limit := c.Net.Now().Add(c.Net.MaxLatency())
	for f := range c.Net.Flights {
		if f.Due > limit && f.Lost == netsim.NotLost && leads(f.Payload, c.Term) {
			at = max(at, f.Due)
			free &^= 1 << (f.To - 1)
		}
	}
	if c.Majority(free) {
		return 0
	}
	return at
}

// leads reports whether a message comes from a leader of the given term or a later one.
func leads(payload any, term raft.Term) bool {
	switch m := payload.(type) {
	case *raft.AppendEntries:
		return m.Term >= term
	case *raft.InstallSnapshot:
		return m.Term >= term
	}
	return false
}

// healed reports whether all clients reach a group of servers, and no messages are lost.
func (c *Cluster) healed(group uint32) bool {
	for i := range c.Clients {
		if cl := &c.Clients[i]; cl.Stopped || group&^c.reachedBy(cl) != 0 {
			return false
		}
	}
	return !c.Overflowed && c.Net.Network().Loss == 0
}

// Ending describes the network and the clients for the judge's last check of progress. served is
// the time of the last commit or read without the log.
func (m *Monitor) Ending(c *Cluster, served netsim.Time) check.Ending {
	e := check.Ending{
		Healed: m.healed, HealedAt: m.healedAt, Served: served,
		Delay: c.Net.MaxLatency() + c.Net.MaxDisk(),
	}
	if c.longTimeouts() {
		e.Bound, _ = c.clientBounds()
	}
	if c.timingHolds() {
		e.Bound = max(e.Bound, c.electionTime())
	} else {
		e.Slow = c.slowness()
	}
	for i := range c.Clients {
		e.Waited = max(e.Waited, c.Clients[i].Waited)
	}
	return e
}
