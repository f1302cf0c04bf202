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
// check/longwait.go checks it.
//
// The client bound of access.go cannot serve for this. It must cover all that a correct Raft may do,
// so it grows with the faults of any server that may lead. Such a fault would then excuse a stall
// that it has not caused. The usual bound depends only on the quickest majority of the client.

// setUsualBound adds the usual bound to the access of a client that reaches some servers.
func (m *Monitor) setUsualBound(o *observation, c *Client, reached Set, a *check.Access) {
	candidates := reached.intersect(o.healthy)
	if o.majorityAmong(candidates).isEmpty() {
		// If the client has a bound, it reaches a leader whose followers are not linked to each other.
		a.UsualBound = a.Bound
		return
	}
	// Clocks do not count. A wait that a wrong clock causes is not usual.
	t := timing{Timing: o.Config.Timing, network: o.network, latency: o.quickestMajorityDelay(c, candidates)}
	a.UsualBound = roundUp(t.timeoutAllowance() + o.serviceTime(t))
	if a.Bound > 0 {
		a.UsualBound = min(a.UsualBound, a.Bound) // the leader does not need the links between followers
	}
	l := &m.leader
	leaderHangs := l.exists() && l.timing.disk > t.latency && !l.timing.meetsRequirement()
	if leaderHangs {
		a.Takeover = takeoverTimeouts * t.longestTimeout()
	}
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
	o.slowPairs = []slowLink{}
	for a := range o.running.all() {
		for b := range o.links.Of(a).minus(firstServers(int(a))).all() {
			if o.latencyBetween(nodeOf(a), SetOf(b)) > o.ordinaryLatency {
				o.slowPairs = append(o.slowPairs, slowLink{a, b, o.usualLatency(nodeOf(a), b)})
			}
		}
	}
	return o.slowPairs
}

// usualLatency returns the latency between a node and a server. It weights an explicit delay of
// reordered messages by its probability. Otherwise "reorder 0.001% 10s..20s" would excuse a wait of
// minutes, although it hardly ever delays a message.
func (o *observation) usualLatency(n netsim.NodeID, server raft.ID) time.Duration {
	latency := o.latencyBetween(n, SetOf(server))
	if o.network.Reorder == 0 {
		return latency
	}
	delay := min(o.network.Detour.Max, latency)
	return latency - delay + delay/1000*reorderedPermille(o.network)
}
