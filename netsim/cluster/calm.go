package cluster

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// connected reports whether two servers are up, not paused, and linked in both directions.
func (w *World) connected(a, b *server) bool {
	return a.up && b.up && !w.sim.Paused(a.node) && !w.sim.Paused(b.node) &&
		!w.sim.IsCut(a.node, b.node) && !w.sim.IsCut(b.node, a.node)
}

// disconnected reports whether the link between two servers is cut in both directions.
func (w *World) disconnected(a, b *server) bool {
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
	links := w.topology()
	group := w.isolatedMajority(&links)
	w.judgeAccess(&links, group)
	if !w.healed(group) {
		group = 0
	}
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
		w.judge.Calm(max(w.sim.Now(), late).Add(max(w.electionTime()-ProgressBound, 0)), group)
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

// healed reports whether all clients reach a group of servers, and no messages are lost.
func (w *World) healed(group uint32) bool {
	for i := range w.clients {
		// The operations of a stopped client never return.
		if c := &w.clients[i]; c.failed != "" || group&^w.reachedBy(c) != 0 {
			return false
		}
	}
	return !w.full && w.sim.Network().Loss == 0
}

// isolatedMajority returns a majority that no other server can disturb, or 0. Its servers are
// healthy, connected to each other, and cut off from all other running servers. It is a majority
// in every configuration that may be in force.
func (w *World) isolatedMajority(links *topology) uint32 {
	healthy := w.healthy()
	for _, group := range links[:len(w.servers)] {
		if group&^healthy == 0 && w.judge.Majority(group) && w.isolated(links, group) {
			return group
		}
	}
	return 0
}

// isolated reports whether the servers of a group have all links to each other, and none to or
// from another running server.
func (w *World) isolated(links *topology, group uint32) bool {
	for i := range w.servers {
		if group>>i&1 == 0 {
			continue
		}
		if links[i] != group {
			return false
		}
		for k := range w.servers {
			if group>>k&1 == 0 && links[k] != 0 && !w.disconnected(&w.servers[i], &w.servers[k]) {
				return false
			}
		}
	}
	return true
}

// timely reports whether a majority can make progress within ProgressBound, once it has had its
// electionTime.
func (w *World) timely() bool { return w.timingHolds() && !w.longTimeouts() }

// timingHolds reports whether the timing requirement holds (§5.6), allowing for clock drift.
func (w *World) timingHolds() bool { return w.electionsFit(w.voting()) && w.heartbeatsFit() }

// electionsFit reports whether votes arrive within the minimum election timeout. The timeouts must
// also vary by more than the time to collect votes, or votes split.
func (w *World) electionsFit(votes time.Duration) bool {
	t := w.cfg.Timing
	_, fastest := w.sim.Clocks()
	return votes <= fastest.True(t.ElectionMin) && votes+votes/8 < fastest.True(t.ElectionMax-t.ElectionMin)
}

// heartbeatsFit reports whether heartbeats arrive within the minimum election timeout.
func (w *World) heartbeatsFit() bool {
	slowest, fastest := w.sim.Clocks()
	return slowest.True(w.cfg.Timing.Heartbeat)+w.oneWayLatency() <= fastest.True(w.cfg.Timing.ElectionMin)
}

// electionTime returns the time within which a correct Raft elects a leader, except in one of
// 10,000 cases. electionsFit must hold. Votes split if two timers expire within the time to collect
// votes. The measured probability is up to 0.7 times the ratio of this time to the range of timeouts.
func (w *World) electionTime() (d time.Duration) {
	_, fastest := w.sim.Clocks()
	spread := fastest.True(w.cfg.Timing.ElectionMax - w.cfg.Timing.ElectionMin)
	split := int64(w.voting() / (spread/700 + 1)) // in 1,000 elections
	for failures := int64(10_000_000); failures > 1000; failures = failures * split / 1000 {
		d += min(w.longestTimeout(), 10_000*time.Hour) // the limit prevents an overflow
	}
	return d
}

// voting returns the time to collect votes: a round trip and two durable writes.
func (w *World) voting() time.Duration { return 2 * (w.oneWayLatency() + w.sim.MaxDisk()) }

// longestTimeout returns the maximum election timeout on the slowest clock.
func (w *World) longestTimeout() time.Duration {
	slowest, _ := w.sim.Clocks()
	return slowest.True(w.cfg.Timing.ElectionMax)
}

// longTimeouts reports whether ProgressBound is too short for four elections.
func (w *World) longTimeouts() bool { return 4*w.longestTimeout() > ProgressBound }

// oneWayLatency estimates the one-way latency that matters for elections. Reordering delays a message by
// up to four times the latency. The estimate weights this delay by its probability, because a
// majority still replies in time if few messages are delayed.
func (w *World) oneWayLatency() time.Duration {
	way, net := w.sim.MaxLatency(), w.sim.Network()
	if net.Detour != (netsim.Range{}) {
		return way // MaxLatency includes an explicit delay
	}
	permille := time.Duration(net.Reorder / (netsim.Always / 1000))
	part := min(way, time.Hour) * permille / 1000
	return way + part + 4*part*permille/1000
}
