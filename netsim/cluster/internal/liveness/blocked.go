package liveness

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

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
func (o *observation) findBlockedLinks() []blockedLink {
	if o.network.Bandwidth == 0 {
		return nil
	}
	var blocked []blockedLink
	for f := range o.Net.Flights {
		betweenServers := o.Present.hasNode(f.From) && o.Present.hasNode(f.To)
		if !betweenServers || f.Lost == netsim.LostCut || !o.isHeldUp(&f) {
			continue
		}
		from, to := raft.ID(f.From), raft.ID(f.To)
		i := slices.IndexFunc(blocked, func(l blockedLink) bool { return l.from == from && l.to == to })
		if i < 0 {
			i = len(blocked)
			blocked = append(blocked, blockedLink{slowLink: slowLink{from: from, to: to}})
		}
		l := &blocked[i]
		l.latency = max(l.latency, f.Due.Sub(f.Sent))
		l.until = max(l.until, f.Due)
	}
	return blocked
}

// isHeldUp reports whether a message arrives later than the queue and the latency of its link allow.
func (o *observation) isHeldUp(f *netsim.Flight) bool {
	remaining := f.Due.Sub(o.now) - o.Net.Backlog(f.From, f.To)
	if remaining <= o.network.Latency.Max {
		return false // most messages need no search for the latency of their link
	}
	latency := o.Net.MaxLatencyOf(func(from, to netsim.NodeID) bool { return from == f.From && to == f.To })
	if o.network.Reorder > 0 && o.network.Detour == (netsim.Range{}) {
		latency += 4 * max(min(latency, forever), time.Millisecond) // see netsim.Network.Reorder
	}
	return remaining > latency
}
