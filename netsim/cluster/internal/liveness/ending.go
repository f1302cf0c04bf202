package liveness

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

// The final bound applies to a stall that lasts to the end of the run, even without the timing requirement.
// With "latency 200ms", no election succeeds, and a run of 2 s or more ends with a violation that suggests
// longer timeouts.
//
// At the end of a run, a client that has waited for 2 s rules out Yes, and so does a connected follower
// that is over 2 s behind. A follower whose own link or disk is slower than the majority's may be further
// behind, by the time that these need. A transfer of leadership that does not end rules out Yes too, and
// so does a change of membership that is given up.

// Ending describes the network and the clients for the judge's last check of progress. This check
// finds a cluster that never works, although it has a connected majority without message loss.
// served is the time of the last commit or read without the log.
func (m *Monitor) Ending(c *Cluster, served netsim.Time) check.Ending {
	o := observe(c, &m.disks.times)
	electors := o.timingOf(o.electors)
	withClients := electors.withLatency(o.nearClientLatency())
	// The commit bound covers a leader that has lasted. If it stalls, the election timeouts are not
	// to blame.
	hasLastingLeader := m.leader.exists() && o.now.Sub(m.leader.since) >= Bound

	e := check.Ending{
		Healed:   m.majority.exists && !hasLastingLeader,
		HealedAt: max(m.majority.unchangedSince, m.congestedAt),
		Served:   served,
		Delay:    withClients.latency + withClients.disk,
	}
	if withClients.hasLongTimeouts() {
		e.Bound, _ = o.clientBounds(withClients.latency)
	}
	if electors.meetsRequirement() {
		e.Bound = max(e.Bound, electors.electionTime(o.electors.size(), o.Voters.size()))
	} else {
		e.Slow = electors.timeoutAdvice(o.Voters.size())
	}
	for i := range c.Clients {
		client := &c.Clients[i]
		if o.isNear(client) {
			e.Waited = max(e.Waited, client.Waited)
		}
	}
	return e
}
