package cluster

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file decides which clients must be served, and how soon. check/clients.go checks it.

// topology contains, for each server, the result of World.reach.
type topology [script.MaxServers]uint32

func (w *World) topology() (t topology) {
	for i := range w.servers {
		t[i] = w.reach(&w.servers[i])
	}
	return t
}

// environment contains the circumstances of a wait. Each change restarts the bound of all clients.
type environment struct {
	links   topology
	healthy uint32        // set of running servers with room on their disks
	delay   time.Duration // longest time for one message and one durable write
	// bound and steadyBound are those of check.Access, or 0 if no client must be served.
	bound, steadyBound time.Duration
	// tolerant means that the Raft tolerates servers with some links to the majority.
	tolerant bool
}

// disturb restarts all bounds of progress. A call of judgeCalm must follow.
func (w *World) disturb() {
	w.judge.Disturbed()
	w.settledAt = max(w.settledAt, w.sim.Now())
}

// judgeAccess tells the judge which majority each client reaches, and whether it must be served.
// isolated is the result of isolatedMajority.
func (w *World) judgeAccess(links *topology, isolated uint32) {
	now := environment{
		links: *links, healthy: w.healthy(), delay: w.oneWayLatency() + w.sim.MaxDisk(), tolerant: w.toleratesPartialLinks(),
	}
	limitation := w.limitation()
	if limitation == "" && !w.full && w.code.Playback == nil {
		now.bound, now.steadyBound = w.clientBounds()
	}
	if now != w.environment {
		// Messages and writes in progress keep their old delay.
		w.settledAt = max(w.settledAt, w.sim.Now().Add(w.environment.delay))
		w.environment = now
	}
	// Servers do not forward requests, so a client must reach every server that can stay leader.
	var leaders uint32
	for i := range w.servers {
		if w.judge.Majority(links[i]) {
			leaders |= 1 << i
		}
	}
	var reached uint32
	var access check.Access
	for i := range w.clients {
		c := &w.clients[i]
		if set := w.reachedBy(c); i == 0 || set != reached { // most clients reach the same servers
			reached, access = set, check.Access{Majority: w.connectedMajority(links, set&now.healthy), From: w.settledAt}
			switch {
			case access.Majority == 0:
				access.Obstacle = cmp.Or(w.noMajority(links), "it reaches no healthy, connected majority")
			case leaders&^reached != 0:
				access.Obstacle = "it does not reach " + names(w.idsOf(leaders&^reached)) + ", which may lead"
			case isolated == 0 && !now.tolerant:
				access.Obstacle = "without pre-vote, leader-stickiness and check-quorum, other servers can disturb a majority"
			default:
				access.Obstacle, access.Bound, access.SteadyBound = limitation, now.bound, now.steadyBound
			}
		}
		a := access
		if c.failed != "" {
			a.Bound, a.SteadyBound = 0, 0
		}
		w.judge.SetAccess(c.id, a)
	}
}

// idsOf lists a set of servers.
func (w *World) idsOf(set uint32) (ids []raft.ID) {
	for ; set != 0; set &= set - 1 {
		ids = append(ids, w.servers[bits.TrailingZeros32(set)].id)
	}
	return ids
}

// healthy returns the set of servers that run and can write.
func (w *World) healthy() (set uint32) {
	for i := range w.servers {
		if s := &w.servers[i]; s.up && !w.sim.Paused(s.node) && !w.sim.Full(s.node) {
			set |= 1 << i
		}
	}
	return set
}

// reachedBy returns the set of servers that are linked to a client in both directions.
func (w *World) reachedBy(c *client) (set uint32) {
	for i := range w.servers {
		if n := w.servers[i].node; !w.sim.IsCut(c.node, n) && !w.sim.IsCut(n, c.node) {
			set |= 1 << i
		}
	}
	return set
}

// connectedMajority returns a majority within set whose servers are all connected to each other,
// or 0. Each level of the search removes a server, so its depth is the size of a minority.
func (w *World) connectedMajority(links *topology, set uint32) uint32 {
	if !w.judge.Majority(set) {
		return 0
	}
	for rest := set; rest != 0; rest &= rest - 1 {
		i := bits.TrailingZeros32(rest)
		if set&^links[i] == 0 {
			continue
		}
		// Either the servers that i cannot reach are no members, or i is none.
		if group := w.connectedMajority(links, set&links[i]); group != 0 {
			return group
		}
		return w.connectedMajority(links, set&^(1<<i))
	}
	return set
}

// toleratesPartialLinks reports whether the Raft has the rules that keep a server outside the
// majority from blocking it (dissertation 4.2.3, 6.2 and 9.6). The Raft of Figure 2 has none.
func (w *World) toleratesPartialLinks() bool {
	off := w.off()
	for _, rule := range [...]string{"pre-vote", "leader-stickiness", "check-quorum"} {
		if !slices.Contains(w.rules, rule) || slices.Contains(off, rule) {
			return false
		}
	}
	return true
}

// limitation names the property of the network or the setting that keeps a majority from serving
// every client, or returns "". Clients that compete for sessions or for uncommitted bytes can lose
// every time. The timing requirement needs a margin, because votes split often at its limit, most
// of all in large clusters.
func (w *World) limitation() string {
	votes := w.voting() * time.Duration(max(raft.Quorum(len(w.servers)), 3)) / 2
	switch t := &w.cfg.Timing; {
	case !w.electionsFit(votes):
		return fmt.Sprintf("election timeouts of %v..%v are too tight while %s (§5.6)", t.ElectionMin, t.ElectionMax, w.delays())
	case !w.heartbeatsFit():
		return fmt.Sprintf("heartbeats every %v are too rare for election timeouts from %v (§5.6)", t.Heartbeat, t.ElectionMin)
	case w.sim.Network().Loss > 0:
		return w.sim.Network().Loss.String() + " of messages are lost"
	case w.cfg.Sessions != 0 && w.cfg.Sessions < len(w.clients):
		return "there are more clients than sessions, so that they evict each other"
	case w.cfg.Uncommitted != 0:
		return "clients compete for the leader's limit of uncommitted bytes"
	}
	return ""
}

// clientBounds returns the time within which a majority must serve a client, with and without
// elections.
func (w *World) clientBounds() (bound, steady time.Duration) {
	const (
		timeouts = 10 // an old leader steps down, and several elections fail
		requests = 3  // to each server, until the client finds the leader
	)
	roundTrips := 12 // the leader repairs a log or sends a snapshot, and commits
	if w.code.costs(w.off()) {
		roundTrips += len(w.clients) * w.window() // it may replicate one operation at a time
	}
	search := time.Duration(requests*len(w.servers)) * kv.DefaultClientTiming.Timeout
	// The limit prevents an overflow.
	work := time.Duration(roundTrips) * min(w.voting(), 100*time.Hour)
	return roundUp(max(ProgressBound, timeouts*w.longestTimeout()) + search + work), roundUp(ProgressBound + search + work)
}

// Obstacle names a present fault or setting that can keep a correct cluster from serving its
// clients, or returns "". The judge then requires no progress, or allows more time.
func (w *World) Obstacle() string {
	links := w.topology()
	return cmp.Or(w.noMajority(&links), w.limitation())
}

// noMajority describes the lack of a healthy, connected majority, or returns "".
func (w *World) noMajority(links *topology) string {
	if w.connectedMajority(links, w.healthy()) != 0 {
		return ""
	}
	var full []raft.ID
	for i := range w.servers {
		if s := &w.servers[i]; s.up && w.sim.Full(s.node) {
			full = append(full, s.id)
		}
	}
	return "no majority is healthy and connected" + done("; the disk of %s is full", "; the disks of %s are full", full, "")
}
