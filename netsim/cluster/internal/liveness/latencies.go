package liveness

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// latencies captures the current one-way link latencies. latencyBetween gives the worst case, and weightedLatency
// discounts it for rare delays.
type latencies struct {
	net     Network
	network netsim.Network // the settings that all links share

	// defaultLatency is the latency of a link with no override.
	defaultLatency time.Duration
	// uniformLatency is the latency shared by all links, or 0 if some are slower. It avoids scanning the links for
	// every client.
	uniformLatency time.Duration
	blockedLinks   []blockedLink // links that are stuck behind a slow message
}

// measure initialises l. present is the set of servers on the network.
func (l *latencies) measure(net Network, present Set) {
	*l = latencies{net: net, network: net.Network()}
	l.blockedLinks = l.findBlockedLinks(present)
	l.defaultLatency = l.maxLatency(noLink)
	if l.maxLatency(everyLink) == l.defaultLatency {
		l.uniformLatency = l.defaultLatency
	}
}

// noLink and everyLink are selectors for maxLatency. noLink yields the default latency.
func noLink(_, _ netsim.NodeID) bool    { return false }
func everyLink(_, _ netsim.NodeID) bool { return true }

// maxLatency returns the highest latency among the selected links, or the default latency if that is higher.
func (l *latencies) maxLatency(selects func(from, to netsim.NodeID) bool) time.Duration {
	longest := l.net.MaxLatencyOf(selects)
	for _, b := range l.blockedLinks {
		if selects(nodeOf(b.from), nodeOf(b.to)) {
			longest = max(longest, b.latency)
		}
	}
	return min(longest, forever)
}

// latencyBetween returns the highest latency, in either direction, between n and any of the servers.
func (l *latencies) latencyBetween(n netsim.NodeID, servers Set) time.Duration {
	if l.uniformLatency > 0 {
		return l.uniformLatency
	}
	return l.maxLatency(func(from, to netsim.NodeID) bool {
		outgoing := from == n && servers.HasNode(to)
		incoming := to == n && servers.HasNode(from)
		return outgoing || incoming
	})
}

// weightedLatencyTo returns the weighted latency between a node and a server.
func (l *latencies) weightedLatencyTo(n netsim.NodeID, server raft.ID) time.Duration {
	return l.weightedLatency(l.latencyBetween(n, script.SetOf(server)))
}

// weightedLatency scales the explicit reordering delay in a worst-case latency by its probability. Otherwise "reorder
// 0.001% 10s..20s" would excuse minutes of waiting, although it hardly ever delays a message. With "reorder 10%
// 1s..2s", 10 ms + 2 s becomes 10 ms + 200 ms.
func (l *latencies) weightedLatency(latency time.Duration) time.Duration {
	if l.network.Reorder == 0 {
		return latency
	}
	delay := min(l.network.Detour.Max, latency)
	return latency - delay + delay/1000*reorderedPermille(l.network)
}

// findSlowPairs returns the links between running servers that are slower than defaultLatency. The other links can't be
// the bottleneck, because client links never count as faster than the default.
func (l *latencies) findSlowPairs(running Set, links *Topology) (pairs []slowLink) {
	if allLinksEqual := l.uniformLatency > 0; allLinksEqual {
		return nil
	}
	for a := range running.All() {
		higherIDs := links.Of(a).Minus(firstServers(int(a))) // so that each pair occurs once
		for b := range higherIDs.All() {
			if latency := l.latencyBetween(nodeOf(a), script.SetOf(b)); latency > l.defaultLatency {
				pairs = append(pairs, slowLink{a, b, l.weightedLatency(latency)})
			}
		}
	}
	return pairs
}

// slowLink is a link between servers that is slower than the default.
type slowLink struct {
	from, to raft.ID
	latency  time.Duration
}

// Like TCP, a bandwidth-limited link delivers in order, so it suffers from head-of-line blocking: after its latency
// drops, it stays slow until the last slow message has arrived.
//
// Example: a link has a 5 s latency between 1 s and 1.1 s. A heartbeat sent then arrives at about 6.1 s, holding up all
// later messages. Until then, the link's latency still counts as 5 s.

// blockedLink is a directed link whose messages wait behind a slow one.
type blockedLink struct {
	slowLink
	until netsim.Time
}

// findBlockedLinks returns the links with messages that take longer than the current latency and queue can explain.
func (l *latencies) findBlockedLinks(present Set) []blockedLink {
	if l.network.Bandwidth == 0 {
		return nil
	}
	var blocked []blockedLink
	for f := range l.net.Flights {
		betweenServers := present.HasNode(f.From) && present.HasNode(f.To)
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

// isHeldUp reports whether a message is due later than its link's queue and latency can explain.
func (l *latencies) isHeldUp(f *netsim.Flight) bool {
	remaining := f.Due.Sub(l.net.Now()) - l.net.Backlog(f.From, f.To)
	if remaining <= l.network.Latency.Max {
		return false // fast path that avoids looking up the link's latency
	}
	latency := l.net.MaxLatencyOf(func(from, to netsim.NodeID) bool { return from == f.From && to == f.To })
	if l.network.Reorder > 0 && l.network.Detour == (netsim.Range{}) {
		latency += 4 * max(min(latency, forever), time.Millisecond) // see netsim.Network.Reorder
	}
	return remaining > latency
}
