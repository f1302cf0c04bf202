//go:build !js

package driver

import (
	"sync"
	"sync/atomic"
	"time"

	"raftarium/raft"
)

// transfers describes the large messages between this server and each other one.
//
// On a slow link, a large message delays the heartbeats behind it, and so their replies. They
// must not overtake it: the follower would refuse them, and the leader would send the entries
// again. Instead, each arriving part counts as a sign of life, and postpones the timers that
// detect a silent server. A late timer is always safe. takeover.go has the limit of this wait.
//
// It is safe for concurrent use.
type transfers struct {
	electionMin time.Duration
	lastWait    atomic.Pointer[time.Time] // at which a timer last waited for a message of the leader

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

func (t *transfers) inTransit(peer raft.ID, now time.Time) bool {
	return now.Sub(t.with(peer).last) < t.electionMin
}

func (t *transfers) noteWait(now time.Time) { t.lastWait.Store(&now) }

// waitedRecently reports whether the server is in a period of waiting. The period outlasts the
// gap between two large messages, in which the timers run again.
func (t *transfers) waitedRecently() bool {
	last := t.lastWait.Load()
	return last != nil && time.Since(*last) < 3*t.electionMin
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
