package liveness

import (
	"cmp"
	"fmt"
	"math/bits"
	"time"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This file decides which clients must be served, and how soon. check/clients.go checks it.

// environment contains the circumstances of a wait. Each change restarts the bound of all clients.
type environment struct {
	links   Topology
	healthy uint32        // set of running servers with room on their disks
	delay   time.Duration // longest time for one message and one durable write
	// bound and steadyBound are those of check.Access, or 0 if no client must be served.
	bound, steadyBound time.Duration
	// tolerant means that the Raft tolerates servers with some links to the majority.
	tolerant bool
}

// judgeAccess tells the judge which majority each client reaches, and whether it must be served.
// isolated is the result of isolatedMajority.
func (m *Monitor) judgeAccess(c *Cluster, j Judge, links *Topology, isolated uint32) {
	now := environment{
		links: *links, healthy: c.healthy(), delay: c.oneWayLatency() + c.Net.MaxDisk(), tolerant: c.Tolerant,
	}
	limitation := c.limitation()
	if limitation == "" && !c.Overflowed && !c.Recorded {
		now.bound, now.steadyBound = c.clientBounds()
	}
	if now != m.environment {
		// Messages and writes in progress keep their old delay.
		m.settledAt = max(m.settledAt, c.Net.Now().Add(m.environment.delay))
		m.environment = now
	}
	// Servers do not forward requests, so a client must reach every server that can stay leader.
	var leaders uint32
	for i := range c.Servers {
		if c.Majority(links[i]) {
			leaders |= 1 << i
		}
	}
	var reached uint32
	var access check.Access
	for i := range c.Clients {
		cl := &c.Clients[i]
		if set := c.reachedBy(cl); i == 0 || set != reached { // most clients reach the same servers
			reached, access = set, check.Access{Majority: c.connectedMajority(links, set&now.healthy), From: m.settledAt}
			switch {
			case access.Majority == 0:
				access.Obstacle = cmp.Or(c.noMajority(links), "it reaches no healthy, connected majority")
			case leaders&^reached != 0:
				access.Obstacle = "it does not reach " + words.Set(leaders&^reached) + ", which may lead"
			case isolated == 0 && !now.tolerant:
				access.Obstacle = "without pre-vote, leader-stickiness and check-quorum, other servers can disturb a majority"
			default:
				access.Obstacle, access.Bound, access.SteadyBound = limitation, now.bound, now.steadyBound
			}
		}
		a := access
		if cl.Stopped {
			a.Bound, a.SteadyBound = 0, 0
		}
		j.SetAccess(cl.ID, a)
	}
}

// limitation names the property of the network or the setting that keeps a majority from serving
// every client, or returns "". Clients that compete for sessions or for uncommitted bytes can lose
// every time. The timing requirement needs a margin, because votes split often at its limit, most
// of all in large clusters.
func (c *Cluster) limitation() string {
	votes := c.voting() * time.Duration(max(raft.Quorum(c.Servers), 3)) / 2
	switch t := &c.Config.Timing; {
	case !c.electionsFit(votes):
		return fmt.Sprintf("election timeouts of %v..%v are too tight while %s (§5.6)", t.ElectionMin, t.ElectionMax, c.delays())
	case !c.heartbeatsFit():
		return fmt.Sprintf("heartbeats every %v are too rare for election timeouts from %v (§5.6)", t.Heartbeat, t.ElectionMin)
	case c.Net.Network().Loss > 0:
		return c.Net.Network().Loss.String() + " of messages are lost"
	case c.Config.Sessions != 0 && c.Config.Sessions < len(c.Clients):
		return "there are more clients than sessions, so that they evict each other"
	case c.Config.Uncommitted != 0:
		return "clients compete for the leader's limit of uncommitted bytes"
	}
	return ""
}

// clientBounds returns the time within which a majority must serve a client, with and without
// elections.
func (c *Cluster) clientBounds() (bound, steady time.Duration) {
	const (
		timeouts = 10 // an old leader steps down, and several elections fail
		requests = 3  // to each server, until the client finds the leader
	)
	roundTrips := 12 // the leader repairs a log or sends a snapshot, and commits
	if c.Costly {
		roundTrips += len(c.Clients) * max(c.Config.Window, 1) // it may replicate one operation at a time
	}
	search := time.Duration(requests*c.Servers) * kv.DefaultClientTiming.Timeout
	// The limit prevents an overflow.
	work := time.Duration(roundTrips) * min(c.voting(), 100*time.Hour)
	return roundUp(max(Bound, timeouts*c.longestTimeout()) + search + work), roundUp(Bound + search + work)
}

// Obstacle names a present fault or setting that can keep a correct cluster from serving its
// clients, or returns "". The judge then requires no progress, or allows more time.
func (c *Cluster) Obstacle() string {
	links := Links(c.Net, c.Up)
	return cmp.Or(c.noMajority(&links), c.limitation())
}

// noMajority describes the lack of a healthy, connected majority, or returns "".
func (c *Cluster) noMajority(links *Topology) string {
	if c.connectedMajority(links, c.healthy()) != 0 {
		return ""
	}
	text := "no majority is healthy and connected"
	if full := where(c.Up, c.Net.Full); full != 0 {
		text += fmt.Sprintf(words.ByCount(bits.OnesCount32(full), "; the disk of %s is full", "; the disks of %s are full"), words.Set(full))
	}
	return text
}
