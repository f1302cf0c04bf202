package liveness

import (
	"cmp"
	"fmt"
	"math/bits"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/words"
)

// This file decides which clients must be served, and how soon. check/clients.go checks it.

// judgeAccess tells the judge which majority each client reaches, and whether it must be served.
func (m *Monitor) judgeAccess(s *survey, j Judge, limitation string) {
	// Servers do not forward requests, so a client must reach every server that can stay leader.
	leaders := where(s.Voters, func(n netsim.NodeID) bool { return s.Majority(s.links[n-1]) })
	var reached uint32
	var access check.Access
	for i := range s.Clients {
		cl := &s.Clients[i]
		// Most clients have the same links.
		if set := s.reachedBy(cl); i == 0 || set != reached || s.uniform == 0 {
			reached, access = set, check.Access{Majority: s.connectedMajority(&s.links, set&s.sound), From: m.settledAt}
			switch {
			case access.Majority == 0:
				access.Majority = s.connectedMajority(&s.links, set&s.healthy)
				access.Obstacle = cmp.Or(s.noMajority(), "it reaches no healthy, connected majority")
			case leaders&^reached != 0:
				access.Obstacle = "it does not reach " + words.Set(leaders&^reached) + ", which may lead"
			case s.isolated == 0 && !s.Tolerant:
				access.Obstacle = "without pre-vote, leader-stickiness and check-quorum, other servers can disturb a majority"
			case limitation != "":
				access.Obstacle = limitation
			case s.reliable():
				access.From = max(access.From, m.lateAt)
				access.Bound, access.SteadyBound = s.clientBounds(s.latencyTo(cl.Node, leaders))
			}
			m.throughLeader(s, cl, reached, &access)
			access.Obstacle = m.withQueue(s, access.Obstacle)
		}
		a := access
		if a.Distant = !s.near(cl); cl.Stopped {
			a.Bound, a.SteadyBound = 0, 0
		}
		j.SetAccess(cl.ID, a)
	}
}

// throughLeader gives a client the bound of the leader in office, if it has none or a much longer
// one.
func (m *Monitor) throughLeader(s *survey, cl *Client, reached uint32, a *check.Access) {
	o := &m.office
	if !o.held() || reached>>o.bit()&1 == 0 || !s.reliable() || s.competition() != "" {
		return
	}
	p := o.pace.with(s.latencyTo(cl.Node, 1<<o.bit()), 0)
	from, bound := max(o.since, m.settledAt), roundUp(p.timers()+s.service(p))
	if p.disk == forever || a.Bound > 0 && a.From.Add(a.Bound) < from.Add(2*bound) {
		return
	}
	a.Majority, a.From, a.Bound = cmp.Or(a.Majority, o.team&s.healthy), from, bound
	if p.timingHolds() {
		a.Obstacle = ""
	} else if o.since <= m.changedAt { // no election has delayed the client
		a.Obstacle = p.String()
	}
}

// nearest is the latency up to which a client counts as near in any network.
const nearest = 100 * time.Millisecond

// near reports whether the isolated majority must commit soon after an operation of a client: the
// client reaches all of its servers, over links that are not much slower than theirs.
func (s *survey) near(cl *Client) bool {
	return s.isolated != 0 && !cl.Stopped && linked(s.Net, cl.Node, s.isolated) == s.isolated &&
		s.latencyTo(cl.Node, s.isolated) <= max(s.pace.latency, nearest)
}

// nearLatency returns the longest latency of a near client.
func (s *survey) nearLatency() (most time.Duration) {
	if s.uniform > 0 {
		return s.uniform
	}
	for i := range s.Clients {
		if cl := &s.Clients[i]; s.near(cl) {
			most = max(most, s.latencyTo(cl.Node, s.isolated))
		}
	}
	return most
}

// limitation names the property of the network or the setting that keeps a majority from electing
// a leader and serving every client, or returns "".
func (s *survey) limitation() string {
	if text := s.pace.misfit(s.Servers); text != "" {
		return text
	}
	if loss := s.pace.net.Loss; loss > 0 {
		return loss.String() + " of messages are lost"
	}
	return s.competition()
}

// competition names the setting with which a client can lose against others every time, or
// returns "".
func (c *Cluster) competition() string {
	switch {
	case c.Config.Sessions != 0 && c.Config.Sessions < len(c.Clients):
		return "there are more clients than sessions, so that they evict each other"
	case c.Config.Uncommitted != 0:
		return "clients compete for the leader's limit of uncommitted bytes"
	}
	return ""
}

// service returns the time in which a client finds a leader and gets its result.
func (c *Cluster) service(p pace) time.Duration {
	const requests = 3 // to each server, until the client finds the leader
	roundTrips := 12   // the leader repairs a log or sends a snapshot, and commits
	if c.Costly {
		roundTrips += len(c.Clients) * max(c.Config.Window, 1)
	}
	// The limit prevents an overflow.
	return time.Duration(requests*c.Servers)*kv.DefaultClientTiming.Timeout + time.Duration(roundTrips)*min(p.voting(), 100*time.Hour)
}

// clientBounds returns the time within which a majority must serve a client, with and without
// elections. latency is that of the client's links.
func (s *survey) clientBounds(latency time.Duration) (bound, steady time.Duration) {
	const (
		timeouts = 10 // an old leader steps down, and several elections fail
		yielding = 13 // a leader notices that writes hang, and lets others take over
	)
	p := s.pace.with(latency, 0)
	timeout := p.longestTimeout()
	wait := max(Bound, timeouts*timeout)
	slow := s.electors & s.healthy &^ s.sound
	if slow == 0 {
		return roundUp(wait + s.service(p)), roundUp(Bound + s.service(p))
	}
	wait += yielding * timeout
	for i := range members(slow) {
		if s.disks[i] < wait { // a leader may go on with this disk
			p = p.with(0, s.disks[i])
		}
	}
	return roundUp(wait + s.service(p)), 0
}

// Obstacle names a present fault or setting that can keep a correct cluster from serving its
// clients, or returns "".
func (m *Monitor) Obstacle(c *Cluster) string {
	s := m.survey(c)
	return cmp.Or(s.noMajority(), s.limitation())
}

// noMajority describes the lack of a healthy, connected majority, or returns "".
func (s *survey) noMajority() string {
	if s.connectedMajority(&s.links, s.healthy) != 0 {
		return ""
	}
	text := "no majority is healthy and connected"
	if full := where(s.Up, s.Net.Full); full != 0 {
		text += fmt.Sprintf(words.ByCount(bits.OnesCount32(full), "; the disk of %s is full", "; the disks of %s are full"), words.Set(full))
	}
	return text
}
