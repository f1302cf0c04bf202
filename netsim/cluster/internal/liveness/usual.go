package liveness

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This file sets the usual bound: the longest wait of a client that still allows the verdict Yes.
// check/internal/progress/longwait.go checks it. It also sets the election bound, which
// check/internal/progress/leaderless.go checks.
//
// The client bound of access.go cannot serve for this. It must cover all that a correct Raft may do,
// so it grows with the faults of any server that may lead. Such a fault would then excuse a stall
// that it has not caused. The usual bound depends only on the quickest majority of the client.

// minIOTime is the smallest part of the usual bound for messages and writes.
const minIOTime = 250 * time.Millisecond

// setUsualBound adds the usual bound to the access of a client that reaches some servers.
func (m *Monitor) setUsualBound(o *observation, c *Client, reached Set, a *check.Access) {
	// The latency of quickest stands for the slowest message or write of the quickest majority. Clocks do
	// not count, because a wait that a wrong clock causes is not usual.
	quickest := timing{Timing: o.Config.Timing, network: o.network, latency: forever}
	candidates := reached.intersect(o.healthy)
	// A leader can also serve without such a majority, if its followers are not linked to each other.
	if !o.majorityAmong(candidates).isEmpty() {
		quickest.latency = o.quickestMajorityDelay(c, candidates)
	}

	l := &m.leader
	leader := l.timing
	leader.latency = o.weightedLatency(leader.latency)
	leaderIsAsQuick := max(leader.latency, leader.disk) <= quickest.latency
	leaderServes := l.exists() && reached.Has(l.id) && leaderIsAsQuick
	var ioTime time.Duration
	switch {
	case leaderServes:
		toLeader := quickest
		toLeader.latency = min(o.usualLatency(c.Node, l.id), quickest.latency)
		ioTime = o.ioTimeOfLeader(toLeader, leader)
	case quickest.roundTrip() <= quickest.shortestTimeout():
		const electionRoundTrips = 3 // pre-votes, votes, and the new leader's first entry
		ioTime = electionRoundTrips*quickest.roundTrip() + o.ioTimeOfLeader(quickest, quickest)
	default:
		// The majority is too slow to elect a leader, so its delays are not what the client waits for.
	}

	a.UsualBound = roundUp(quickest.timeoutAllowance() + o.searchTime() + max(ioTime, minIOTime))
	if a.Bound > 0 {
		a.UsualBound = min(a.UsualBound, a.Bound)
	}

	leaderHangs := l.exists() && leader.disk > quickest.latency && !l.timing.meetsRequirement()
	if leaderHangs {
		a.Takeover = takeoverTimeouts * quickest.longestTimeout()
	}
}

// electionBound returns the longest time without a leader that allows the verdict Yes, or 0 if a
// leader is linked to a majority. As in the usual bound, wrong clocks earn no time. Neither do slow
// links and disks: an election that outlasts its timeout fails.
func (o *observation) electionBound() time.Duration {
	hasLeader := o.Leader != raft.None && o.isMajority(o.links.Of(o.Leader))
	if hasLeader || o.Recorded {
		return 0
	}
	withRightClocks := timing{Timing: o.Config.Timing}
	return max(Bound, electionTimeouts*withRightClocks.longestTimeout())
}

// ioTimeOfLeader returns the time for the messages and writes with which a leader serves a client.
// client is the timing of the client's link, and majority that of the leader's fastest majority.
func (c *Cluster) ioTimeOfLeader(client, majority timing) time.Duration {
	const requests = 2 // the client may have to register a session first
	// A commit takes a round trip and two writes, because a write may wait for an earlier one.
	commits := time.Duration(requests + c.operationsAhead())
	return requests*client.roundTrip() + commits*min(majority.roundTrip(), longestRoundTrip)
}

// quickestMajorityDelay returns the shortest time that no message and no write of some connected
// majority exceeds. The links to the client count too. The candidates must contain such a majority.
func (o *observation) quickestMajorityDelay(c *Client, candidates Set) time.Duration {
	// A server is as slow as its disk or its link to the client.
	var serverDelays [raft.MaxServers]time.Duration
	var limits []time.Duration
	for id := range candidates.all() {
		serverDelays[id-1] = max(o.disks.of(id), o.usualLatency(c.Node, id))
		limits = append(limits, serverDelays[id-1])
	}
	links := o.slowServerLinks()
	for _, l := range links {
		limits = append(limits, l.latency)
	}
	slices.Sort(limits)
	limits = slices.Compact(limits)

	hasMajorityWithin := func(limit time.Duration) bool {
		quickLinks := o.links
		for _, l := range links {
			if l.latency > limit {
				quickLinks.cut(l.from, l.to)
			}
		}
		quickServers := candidates.where(func(id raft.ID) bool { return serverDelays[id-1] <= limit })
		return !o.connectedMajority(&quickLinks, quickServers).isEmpty()
	}
	// The last limit admits all candidates, so it needs no trial.
	return limits[sort.Search(len(limits)-1, func(i int) bool { return hasMajorityWithin(limits[i]) })]
}

// slowServerLinks returns the pairs of running servers whose usual latency exceeds that of an
// ordinary link. All clients share the result.
func (o *observation) slowServerLinks() []slowLink {
	if o.uniformLatency > 0 || o.slowPairs != nil {
		return o.slowPairs
	}
	o.slowPairs = []slowLink{} // not nil, so that an empty result is cached too
	for a := range o.running.all() {
		higherIDs := o.links.Of(a).minus(firstServers(int(a))) // so that each pair occurs once
		for b := range higherIDs.all() {
			if o.latencyBetween(nodeOf(a), SetOf(b)) > o.ordinaryLatency {
				o.slowPairs = append(o.slowPairs, slowLink{a, b, o.usualLatency(nodeOf(a), b)})
			}
		}
	}
	return o.slowPairs
}

// usualLatency returns the weighted latency between a node and a server.
func (o *observation) usualLatency(n netsim.NodeID, server raft.ID) time.Duration {
	return o.weightedLatency(o.latencyBetween(n, SetOf(server)))
}

// weightedLatency returns a latency in which an explicit delay of reordered messages is weighted by its
// probability. Otherwise "reorder 0.001% 10s..20s" would excuse a wait of minutes, although it hardly
// ever delays a message.
func (o *observation) weightedLatency(latency time.Duration) time.Duration {
	if o.network.Reorder == 0 {
		return latency
	}
	delay := min(o.network.Detour.Max, latency)
	return latency - delay + delay/1000*reorderedPermille(o.network)
}
