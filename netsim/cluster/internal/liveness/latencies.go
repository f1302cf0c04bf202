package liveness

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// latencies says how slow the links are at one instant. All its delays are for one message. latencyBetween returns
// the worst case of a link, and weightedLatency discounts the rare part of that.
type latencies struct {
	net     Network
	network netsim.Network // the settings that all links share

	// ordinaryLatency is that of a link without a latency of its own.
	ordinaryLatency time.Duration
	// uniformLatency is the latency of all links, or 0 if some are slower. It saves a search of the
	// links for each client.
	uniformLatency time.Duration
	blockedLinks   []blockedLink // the links whose messages wait behind a slow one
}

// measure sets all fields. present has the servers on the network.
func (l *latencies) measure(net Network, present Set) {
	*l = latencies{net: net, network: net.Network()}
	l.blockedLinks = l.findBlockedLinks(present)
	l.ordinaryLatency = l.maxLatency(noLink)
	if l.maxLatency(everyLink) == l.ordinaryLatency {
		l.uniformLatency = l.ordinaryLatency
	}
}

// noLink and everyLink are arguments for maxLatency. With noLink, it returns the latency of an ordinary link.
func noLink(_, _ netsim.NodeID) bool    { return false }
func everyLink(_, _ netsim.NodeID) bool { return true }

// maxLatency returns the longest latency of the selected links. It is never below the latency of
// an ordinary link.
func (l *latencies) maxLatency(selects func(from, to netsim.NodeID) bool) time.Duration {
	longest := l.net.MaxLatencyOf(selects)
	for _, b := range l.blockedLinks {
		if selects(nodeOf(b.from), nodeOf(b.to)) {
			longest = max(longest, b.latency)
		}
	}
	return min(longest, forever)
}

// latencyBetween returns the longest latency between a node and some servers, in either direction.
func (l *latencies) latencyBetween(n netsim.NodeID, servers Set) time.Duration {
	if l.uniformLatency > 0 {
		return l.uniformLatency
	}
	return l.maxLatency(func(from, to netsim.NodeID) bool {
		outgoing := from == n && servers.hasNode(to)
		incoming := to == n && servers.hasNode(from)
		return outgoing || incoming
	})
}

// weightedLatencyTo returns the weighted latency between a node and a server.
func (l *latencies) weightedLatencyTo(n netsim.NodeID, server raft.ID) time.Duration {
	return l.weightedLatency(l.latencyBetween(n, SetOf(server)))
}

// weightedLatency returns a latency in which an explicit delay of reordered messages is weighted by its
// probability. Otherwise "reorder 0.001% 10s..20s" would excuse a wait of minutes, although it hardly
// ever delays a message. With "reorder 10% 1s..2s", a worst case of 10 ms + 2 s becomes 10 ms + 200 ms.
func (l *latencies) weightedLatency(latency time.Duration) time.Duration {
	if l.network.Reorder == 0 {
		return latency
	}
	delay := min(l.network.Detour.Max, latency)
	return latency - delay + delay/1000*reorderedPermille(l.network)
}

// findSlowPairs returns the links between running servers that are slower than the
// network's default, l.ordinaryLatency. The other links cannot delay a majority, because no link of a client
// counts as quicker than this default.
func (l *latencies) findSlowPairs(running Set, links *Topology) (pairs []slowLink) {
	if allLinksEqual := l.uniformLatency > 0; allLinksEqual {
		return nil
	}
	for a := range running.all() {
		higherIDs := links.Of(a).minus(firstServers(int(a))) // so that each pair occurs once
		for b := range higherIDs.all() {
			if latency := l.latencyBetween(nodeOf(a), SetOf(b)); latency > l.ordinaryLatency {
				pairs = append(pairs, slowLink{a, b, l.weightedLatency(latency)})
			}
		}
	}
	return pairs
}

// slowLink is a link between servers that is slower than an ordinary one.
type slowLink struct {
	from, to raft.ID
	latency  time.Duration
}

// A link with a bandwidth keeps the order of its messages, as TCP does. So it stays slow after its
// latency has fallen, until the last slow message has arrived.
//
// Example: a link has a latency of 5 s from 1 s to 1.1 s. A heartbeat of that time arrives at about
// 6.1 s, and all later messages wait behind it. Until then, the link counts as having a latency of 5 s.

// blockedLink is a directed link whose messages wait behind a slow one.
type blockedLink struct {
	slowLink
	until netsim.Time
}

// findBlockedLinks returns the links with messages that take longer than the present latency and
// queue can explain.
func (l *latencies) findBlockedLinks(present Set) []blockedLink {
	if l.network.Bandwidth == 0 {
		return nil
	}
	var blocked []blockedLink
	for f := range l.net.Flights {
		betweenServers := present.hasNode(f.From) && present.hasNode(f.To)
		if !betweenServers || f.Lost == netsim.LostCut || !l.isHeldUp(&f) {
			continue
		}
		from, to := raft.ID(f.From), raft.ID(f.To)
		i := slices.IndexFunc(blocked, func(b blockedLink) bool { return b.from == from && b.to == to })
		if i < 0 {
			i = len(blocked)
			blocked = append(blocked, blockedLink{slowLink: slowLink{from: from, to: to}})
		}
		b := &blocked[i]
		b.latency = max(b.latency, f.Due.Sub(f.Sent))
		b.until = max(b.until, f.Due)
	}
	return blocked
}

// isHeldUp reports whether a message arrives later than the queue and the latency of its link allow.
func (l *latencies) isHeldUp(f *netsim.Flight) bool {
	remaining := f.Due.Sub(l.net.Now()) - l.net.Backlog(f.From, f.To)
	if remaining <= l.network.Latency.Max {
		return false // most messages need no search for the latency of their link
	}
	latency := l.net.MaxLatencyOf(func(from, to netsim.NodeID) bool { return from == f.From && to == f.To })
	if l.network.Reorder > 0 && l.network.Detour == (netsim.Range{}) {
		latency += 4 * max(min(latency, forever), time.Millisecond) // see netsim.Network.Reorder
	}
	return remaining > latency
}
