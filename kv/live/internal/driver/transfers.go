//go:build !js

package driver

import (
	"slices"
	"sync"
	"time"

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

// advanced records that a large message is in transit now. part is empty if nothing was measured, as for an outgoing message.
func (t *transfers) advanced(peer raft.ID, part traffic) {
	t.mu.Lock()
	defer t.mu.Unlock()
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

// trafficMeter adds up the arriving bytes of one connection, and yields at most one part for each heartbeat.
//
// With a heartbeat of 50 ms, if 1,000 bytes arrive 20, 40 and 60 ms after the last part, the third
// arrival yields a part of 3,000 bytes in 60 ms.
type trafficMeter struct {
	timing raft.Timing
	since  time.Time // the end of the last part
	bytes  int64     // since then
}

// add counts bytes, and returns the part that they complete, if any. The first part after a pause
// is empty, because its duration says nothing about the link.
func (m *trafficMeter) add(bytes int, now time.Time) (part traffic, complete bool) {
	m.bytes += int64(bytes)
	elapsed := now.Sub(m.since)
	if elapsed < m.timing.Heartbeat {
		return traffic{}, false
	}

	if elapsed <= m.timing.ElectionMin {
		part = traffic{bytes: m.bytes, duration: elapsed}
	}
	m.since = now
	m.bytes = 0
	return part, true
}

// awaitsTransfer reports whether an expired timer must wait, because it would mistake a large
// message for silence. A follower also measures its leader meanwhile, and may stop waiting.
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
