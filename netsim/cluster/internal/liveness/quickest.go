package liveness

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// This file finds the majority that can serve a client soonest. All its delays are for one message or one write.
// o.latencyBetween returns the worst case of a link, and weightedLatency discounts the rare part of that.

// quickestMajorityDelay returns the shortest time that no message and no write of some connected
// majority exceeds. The links to the client count too. If the disks of three servers take 20 ms, 50 ms and 1 s,
// and all links are quicker, it is 50 ms. It is forever if the client reaches no healthy, connected majority.
func (o *observation) quickestMajorityDelay(c linkedClient) time.Duration {
	candidates := c.reached.intersect(o.healthy)
	if o.majorityAmong(candidates).isEmpty() {
		return forever
	}

	// A server is as slow as its disk or its link to the client.
	var serverDelays [raft.MaxServers]time.Duration
	var limits []time.Duration
	for id := range candidates.all() {
		serverDelays[id-1] = max(o.disks.of(id), o.weightedLatencyTo(c.Node, id))
		limits = append(limits, serverDelays[id-1])
	}
	for _, l := range o.slowPairs {
		limits = append(limits, l.latency)
	}
	slices.Sort(limits)
	limits = slices.Compact(limits)

	hasMajorityWithin := func(limit time.Duration) bool {
		quickLinks := o.links
		for _, l := range o.slowPairs {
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

// findSlowPairs returns the value of o.slowPairs: the links between running servers that are slower than the
// network's default, o.ordinaryLatency. The other links cannot delay a majority, because no link of a client
// counts as quicker than this default.
func (o *observation) findSlowPairs() (pairs []slowLink) {
	if allLinksEqual := o.uniformLatency > 0; allLinksEqual || len(o.Clients) == 0 {
		return nil
	}
	for a := range o.running.all() {
		higherIDs := o.links.Of(a).minus(firstServers(int(a))) // so that each pair occurs once
		for b := range higherIDs.all() {
			if latency := o.latencyBetween(nodeOf(a), SetOf(b)); latency > o.ordinaryLatency {
				pairs = append(pairs, slowLink{a, b, o.weightedLatency(latency)})
			}
		}
	}
	return pairs
}

// weightedLatencyTo returns the weighted latency between a node and a server.
func (o *observation) weightedLatencyTo(n netsim.NodeID, server raft.ID) time.Duration {
	return o.weightedLatency(o.latencyBetween(n, SetOf(server)))
}

// weightedLatency returns a latency in which an explicit delay of reordered messages is weighted by its
// probability. Otherwise "reorder 0.001% 10s..20s" would excuse a wait of minutes, although it hardly
// ever delays a message. With "reorder 10% 1s..2s", a worst case of 10 ms + 2 s becomes 10 ms + 200 ms.
func (o *observation) weightedLatency(latency time.Duration) time.Duration {
	if o.network.Reorder == 0 {
		return latency
	}
	delay := min(o.network.Detour.Max, latency)
	return latency - delay + delay/1000*reorderedPermille(o.network)
}
