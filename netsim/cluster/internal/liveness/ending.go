package liveness

import (
	"fmt"
	"time"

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
		HealedAt: max(m.majority.unchangedSince, m.congestion.lastAt),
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

// timeoutAdvice explains why the timing requirement does not hold for a number of voters, and suggests
// election timeouts.
func (t timing) timeoutAdvice(voters int) string {
	voteTime := t.roundTrip()
	suggested := t.suggestedTimeout()

	timeouts := fmt.Sprintf("Election timeouts of %v..%v", t.ElectionMin, t.ElectionMax)
	if t.fastestClock > 0 {
		timeouts += fmt.Sprintf(", which last %v..%v on the fastest clock,",
			t.shortestTimeout().Round(time.Microsecond), t.onFastestClock(t.ElectionMax).Round(time.Microsecond))
	}
	var cause string
	switch {
	case t.electionsFit(voteTime): // so the heartbeats are at fault
		cause = fmt.Sprintf("%s are too short for heartbeats every %v", timeouts, t.Heartbeat)
	case voters == 1:
		cause = fmt.Sprintf("A sole voter waits up to %v for the write of its vote. %s are too short for that", t.disk, timeouts)
	default:
		cause = fmt.Sprintf("A candidate or a leader waits up to %v for a reply: a round trip and two durable writes. %s are too short, or too much alike, for that",
			voteTime, timeouts)
	}
	return fmt.Sprintf("%v. %s (section 5.6); longer ones help: election %v..%v", t, cause, suggested, 2*suggested)
}

// suggestedTimeout returns a minimum election timeout that suits the timing. With messages of 200 ms and no
// time for writes, a vote takes 400 ms, and the result is 800 ms.
func (t timing) suggestedTimeout() time.Duration {
	forElection := 2 * t.roundTrip()
	forHeartbeat := t.onSlowestClock(t.Heartbeat) + t.roundTrip()
	needed := max(forElection, forHeartbeat)

	// A timer on a fast clock expires early, so it must be longer by the same percentage. fastestClock is
	// in parts per million, and 0 if no clock is fast.
	percentFast := time.Duration(t.fastestClock / netsim.Drift(netsim.Percent(1)))
	needed += needed / 100 * percentFast
	return max(t.ElectionMin, roundUp(needed))
}
