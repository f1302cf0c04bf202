//go:build !js

package driver

import (
	"slices"
	"sync"
	"time"

	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// transfers describes the large messages between this server and each other one.
//
// On a slow link, a large message delays the heartbeats behind it, and so their replies. They
// must not overtake it: the follower would refuse them, and the leader would send the entries
// again. Instead, each arriving part counts as a sign of life, and postpones the timers that
// detect a silent server. A late timer is always safe. takeover.go has the limit of this wait.
type transfers struct {
	mu    sync.Mutex
	peers map[raft.ID]transfer
}

type transfer struct {
	last     time.Time // at which a message was in transit, in either direction
	received traffic   // since the start of the server
}

// traffic is a part of large messages, with the time that it needed to arrive.
type traffic struct {
	bytes    int64
	duration time.Duration
}

func (t *transfers) advanced(peer raft.ID, part traffic) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.peers == nil {
		t.peers = map[raft.ID]transfer{}
	}
	p := t.peers[peer]
	p.last = time.Now()
	p.received.bytes += part.bytes
	p.received.duration += part.duration
	t.peers[peer] = p
}

func (t *transfers) with(peer raft.ID) transfer {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.peers[peer]
}

// reportProgress returns the function for Conn.OnProgress.
func (s *server) reportProgress(peer raft.ID, back *wire.Conn) func(bytes int) {
	var last time.Time
	var part traffic
	return func(bytes int) {
		part.bytes += int64(bytes)
		part.duration = time.Since(last)
		if part.duration < s.Timing.Heartbeat {
			return
		}
		if wasIdle := part.duration > s.Timing.ElectionMin; wasIdle {
			part = traffic{}
		}
		s.transfers.advanced(peer, part)
		last = time.Now()
		part = traffic{}
		if peer == s.status.Load().Leader {
			s.health.catchUp.end()
		}
		back.Send(wire.JSON(notice{}))
	}
}

// awaitsTransfer reports whether an expired timer must wait, because it would mistake a large
// message for silence.
func (l *loop) awaitsTransfer(key raft.TimerKey) bool {
	inTransit := func(peer raft.ID) bool { return l.now.Sub(l.transfers.with(peer).last) < l.Timing.ElectionMin }
	switch key {
	case raft.TimerElection, raft.TimerStickiness:
		return inTransit(l.state.Leader) && l.waitForLeader()
	case raft.TimerQuorum:
		l.node.Inspect(&l.state)
		return slices.ContainsFunc(l.state.Peers, func(p raft.PeerStatus) bool { return !p.Active && inTransit(p.ID) })
	}
	return false
}
