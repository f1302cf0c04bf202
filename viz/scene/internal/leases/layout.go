package leases

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// layout is the content of the chart: a lease, the time around it, and the servers' lanes.
type layout struct {
	lease    *cluster.LeasePeriod // the lease that the chart is about, or nil
	from, to netsim.Time          // the ends of the axis; from <= now < to
	lanes    []lane
	omitted  int // the number of servers without a lane
}

// lane holds the bars of one server, or of several followers whose bars are equal.
type lane struct {
	servers   []raft.ID
	leads     bool
	bars      []cluster.LeasePeriod // oldest first
	awaitsGet bool                  // see awaitsFirstGet
}

// arrange lays out v's leases and promises in at most room lanes.
func arrange(v *cluster.View, room int) layout {
	l := layout{lease: chooseLease(v)}
	l.chooseAxis(v)

	crowded := len(v.Servers) > room
	for i := range v.Servers {
		s := &v.Servers[i]
		own := lane{servers: []raft.ID{s.ID}, leads: s.Leads(), bars: l.barsOf(v, s.ID), awaitsGet: awaitsFirstGet(v, s)}
		equal := slices.IndexFunc(l.lanes, func(other lane) bool { return l.canShare(own, other) })
		if crowded && equal >= 0 {
			l.lanes[equal].servers = append(l.lanes[equal].servers, s.ID)
		} else {
			l.lanes = append(l.lanes, own)
		}
	}

	for len(l.lanes) > room {
		i := l.leastImportantLane()
		l.omitted += len(l.lanes[i].servers)
		l.lanes = slices.Delete(l.lanes, i, i+1)
	}
	return l
}

// awaitsFirstGet reports whether s is a leader with no sign of a Get in its term. Our Raft only starts taking leases
// when a read asks for one.
func awaitsFirstGet(v *cluster.View, s *cluster.ServerView) bool {
	if !s.Leads() || s.Raft.Reads > 0 {
		return false
	}
	hadLease := slices.ContainsFunc(v.Leases, func(p cluster.LeasePeriod) bool {
		return p.Kind == cluster.PeriodLease && p.Server == s.ID && p.Term == s.Raft.Term
	})
	// If replies take longer than a lease lasts, a leader serves Gets without ever holding one.
	servesGet := slices.ContainsFunc(v.Clients, func(c cluster.ClientView) bool {
		asks := c.Busy && c.Op.Kind == kv.Get && c.Server == s.ID
		wasAnswered := c.LastOp.Kind == kv.Get && facts.CommittedTerm(v, c.Last.Index) == s.Raft.Term
		return asks || wasAnswered
	})
	return !hadLease && !servesGet
}

// chooseLease returns the running lease with the lowest term, because that's the one that can serve a stale read.
// Failing that, it returns the lease that ended last, unless that was so long ago that its bar would be tiny.
func chooseLease(v *cluster.View) *cluster.LeasePeriod {
	const shownTimeouts = 4
	var running, ended *cluster.LeasePeriod
	for i := range v.Leases {
		p := &v.Leases[i]
		switch {
		case p.Kind != cluster.PeriodLease || v.Now.Sub(p.Until)/shownTimeouts > v.Timing.ElectionMin:
		case p.Until > v.Now:
			if running == nil || p.Term < running.Term {
				running = p
			}
		case ended == nil || p.Until > ended.Until:
			ended = p
		}
	}
	return cmp.Or(running, ended)
}

// chooseAxis makes the axis cover the present, the lease and its promises. Without a lease, it covers the running
// promises.
func (l *layout) chooseAxis(v *cluster.View) {
	l.from = v.Now
	l.to = v.Now
	for i := range v.Leases {
		p := &v.Leases[i]
		covered := p.Until > v.Now
		if l.lease != nil {
			covered = p.Kind != cluster.PeriodLeadership && p.Term == l.lease.Term && p.Until >= l.lease.Renewed
		}
		if covered {
			l.from = min(l.from, p.Renewed)
			l.to = max(l.to, p.Until)
		}
	}

	// Promises are renewed before the lease is. Leaving room for that keeps the scale constant in a healthy cluster.
	steadyEnd := l.from.Add(v.Timing.ElectionMin + 2*v.Timing.Heartbeat)
	afterNow := v.Now + (v.Now-l.from)/3 + 1 // room to say why a leader has no lease
	l.to = max(l.to, steadyEnd, afterNow)
}

// barsOf returns a server's periods on the axis. Leadership only gets a bar if it's a rival to the lease.
func (l *layout) barsOf(v *cluster.View, id raft.ID) (bars []cluster.LeasePeriod) {
	for _, p := range v.Leases {
		isRival := l.lease != nil && p.Term > l.lease.Term
		wanted := p.Kind != cluster.PeriodLeadership || isRival
		if p.Server != id || p.Until <= l.from || !wanted {
			continue
		}
		if last := len(bars) - 1; last >= 0 { // a rival's own lease takes over its lane
			bars[last].Until = min(bars[last].Until, p.Renewed)
		}
		bars = append(bars, p)
	}
	return bars
}

// canShare reports whether two lanes belong to followers whose bars would look the same.
func (l *layout) canShare(a, b lane) bool {
	tolerance := (l.to - l.from) / 100
	near := func(x, y netsim.Time) bool { return max(x-y, y-x) <= tolerance }
	return !a.leads && !b.leads && slices.EqualFunc(a.bars, b.bars, func(p, q cluster.LeasePeriod) bool {
		samePromise := p.Kind == q.Kind && p.Leader == q.Leader && p.Term == q.Term
		return samePromise && near(p.Renewed, q.Renewed) && near(p.Until, q.Until)
	})
}

// leastImportantLane returns the position of the last follower's lane, or else of the last leader's. It spares the
// lease's holder.
func (l *layout) leastImportantLane() int {
	for _, leads := range [...]bool{false, true} {
		for i, lane := range slices.Backward(l.lanes) {
			holdsLease := l.lease != nil && lane.servers[0] == l.lease.Server
			if lane.leads == leads && !holdsLease {
				return i
			}
		}
	}
	return 0
}
