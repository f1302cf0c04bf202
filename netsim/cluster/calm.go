package cluster

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// connected reports whether two servers are up, not paused, and linked in both directions.
func (w *World) connected(a, b *server) bool {
	return a.up && b.up && !w.sim.Paused(a.node) && !w.sim.Paused(b.node) &&
		!w.sim.IsCut(a.node, b.node) && !w.sim.IsCut(b.node, a.node)
}

// apart reports whether the link between two servers is cut in both directions.
func (w *World) apart(a, b *server) bool {
	return w.sim.IsCut(a.node, b.node) && w.sim.IsCut(b.node, a.node)
}

// reach returns the set of servers that are connected to a, including a if it runs. Bit 0 stands
// for s1.
func (w *World) reach(a *server) (set uint32) {
	for i := range w.servers {
		if b := &w.servers[i]; a == b && a.up && !w.sim.Paused(a.node) || a != b && w.connected(a, b) {
			set |= 1 << i
		}
	}
	return set
}

// judgeCalm tells the judge whether progress is required: a majority is undisturbed, and
// messages, disks and clocks meet the timing requirement.
func (w *World) judgeCalm() {
	group := w.healed()
	switch {
	case group == 0:
		w.healedAt = never
	case w.healedAt == never:
		w.healedAt = w.sim.Now()
	}
	if w.healedAt == never {
		w.judge.Disturbed()
		return
	}
	late := w.late()
	w.healedAt = max(w.healedAt, late)
	timely := w.timely()
	if timely != w.judge.IsCalm() {
		w.healedAt = max(w.healedAt, w.sim.Now()) // a stall counts only in an unchanged network
	}
	if timely {
		w.judge.Calm(max(w.sim.Now(), late), group)
	} else {
		w.judge.Disturbed()
	}
}

// late returns the arrival time of the last delayed message from a leader of the latest term. A
// message is delayed if the network was slower when it was sent. Until that time, its receiver
// follows a leader that may have crashed. late returns 0 if a majority awaits no such message.
func (w *World) late() (at netsim.Time) {
	var (
		latest raft.Term
		free   uint32 // set of running servers that await no delayed message
	)
	for i := range w.servers {
		s := &w.servers[i]
		latest = max(latest, s.status.Term)
		if s.up && !w.sim.Paused(s.node) {
			free |= 1 << i
		}
	}
	limit := w.sim.Now().Add(w.sim.MaxLatency())
	for f := range w.sim.Flights {
		if f.Due > limit && f.Lost == netsim.NotLost && leads(f.Payload, latest) {
			at = max(at, f.Due)
			free &^= 1 << (f.To - 1)
		}
	}
	if w.judge.Majority(free) {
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

// healed returns an undisturbed majority as a set, with bit 0 for s1, or 0 if there is none or
// messages are lost. Its servers are connected to each other and to all clients, and cut off
// from all other running servers. It is a majority in every configuration that may be in force.
func (w *World) healed() uint32 {
	for i := range w.clients {
		if w.clients[i].failed != "" {
			return 0 // the operations of a stopped client never return
		}
	}
	if w.full || w.sim.Network().Loss != 0 {
		return 0
	}
	return w.wholeMajority(false)
}

// wholeMajority finds the majority for healed. With loose, it ignores links to other servers. It
// returns 0 if a member has a full disk: such a server can send heartbeats, but cannot vote or
// append.
func (w *World) wholeMajority(loose bool) (group uint32) {
	var first *server
	for i := range w.servers {
		if s := &w.servers[i]; w.judge.Majority(w.reach(s)) {
			first = s
			break
		}
	}
	if first == nil {
		return 0
	}
	var in [script.MaxServers + 1]bool // by ID
	for i := range w.servers {
		s := &w.servers[i]
		in[s.id] = s == first || w.connected(first, s)
		if in[s.id] {
			group |= 1 << i
		}
		if in[s.id] && w.sim.Full(s.node) {
			return 0
		}
	}
	for i := range w.servers {
		for j := range w.servers {
			a, b := &w.servers[i], &w.servers[j]
			switch {
			case i == j || !in[a.id] || !b.up || w.sim.Paused(b.node):
			case in[b.id] && !w.connected(a, b), !in[b.id] && !loose && !w.apart(a, b):
				return 0
			}
		}
	}
	if slices.ContainsFunc(w.sim.Cuts(), func(c netsim.Cut) bool {
		from, to := c.From, c.To
		if from > script.MaxServers {
			from, to = to, from
		}
		return to > script.MaxServers && in[from]
	}) {
		return 0
	}
	return group
}

// timely reports whether the timing requirement holds (§5.6), allowing for clock drift. Votes
// and heartbeats must arrive within the minimum election timeout. The timeouts must vary by more
// than the duration of an election, or votes split. Four elections must fit into ProgressBound.
func (w *World) timely() bool {
	t, way := w.cfg.Timing, w.way()
	slowest, fastest := w.sim.Clocks()
	least, most := fastest.True(t.ElectionMin), slowest.True(t.ElectionMax)
	votes, spread := 2*(way+w.sim.MaxDisk()), fastest.True(t.ElectionMax-t.ElectionMin)
	return votes <= least && votes+votes/8 < spread && slowest.True(t.Heartbeat)+way <= least && 4*most <= ProgressBound
}

// way estimates the one-way latency that matters for elections. Reordering delays a message by
// up to four times the latency. The estimate weights this delay by its probability, because a
// majority still replies in time if few messages are delayed.
func (w *World) way() time.Duration {
	way, net := w.sim.MaxLatency(), w.sim.Network()
	if net.Detour != (netsim.Range{}) {
		return way // MaxLatency includes an explicit delay
	}
	permille := time.Duration(net.Reorder / (netsim.Always / 1000))
	part := min(way, time.Hour) * permille / 1000
	return way + part + 4*part*permille/1000
}
