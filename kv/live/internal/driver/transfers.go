//go:build !js

package driver

import (
	"sync"
	"sync/atomic"
	"time"

	"raftarium/raft"
)

// transfers tracks large messages in flight between this server and its peers. It is safe for concurrent use.
//
// On a slow link, a large message delays the heartbeats behind it, and hence their replies. Heartbeats can't overtake
// it, because the follower would reject them and the leader would resend the entries. Instead, each arriving chunk
// counts as a sign of life and postpones the timers that detect a silent server. Firing a timer late is always safe.
// See takeover.go for when a follower stops waiting.
type transfers struct {
	electionMin time.Duration
	lastWait    atomic.Pointer[time.Time] // when a timer was last postponed for the leader

	mu    sync.Mutex
	peers map[raft.ID]transfer
}

type transfer struct {
	last     time.Time // when a message was last in flight, in either direction
	received traffic   // total since startup
}

// traffic is an amount of large-message data and how long it took to arrive.
type traffic struct {
	bytes    int64
	duration time.Duration
}

// noteProgress records that a large message is in flight. sample is zero if nothing was measured, as with an outgoing
// message.
func (t *transfers) noteProgress(peer raft.ID, sample traffic) {
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.peers[peer]
	p.last = time.Now()
	p.received.bytes += sample.bytes
	p.received.duration += sample.duration
	t.peers[peer] = p
}

func (t *transfers) forPeer(peer raft.ID) transfer {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.peers[peer]
}

func (t *transfers) inFlight(peer raft.ID, now time.Time) bool {
	return now.Sub(t.forPeer(peer).last) < t.electionMin
}

func (t *transfers) noteWait(now time.Time) { t.lastWait.Store(&now) }

// waitedRecently reports whether the server is in a waiting period. The period spans the gaps between large messages,
// during which timers run normally.
func (t *transfers) waitedRecently() bool {
	last := t.lastWait.Load()
	return last != nil && time.Since(*last) < 3*t.electionMin
}

// trafficMeter groups a connection's incoming bytes into samples, at most one per heartbeat interval.
//
// With a 50 ms heartbeat, if 1,000 bytes arrive 20, 40 and 60 ms after the last sample, the third arrival yields a
// sample of 3,000 bytes in 60 ms.
type trafficMeter struct {
	timing raft.Timing
	since  time.Time // when the last sample ended
	bytes  int64     // received since then
}

// add counts incoming bytes and returns the sample that they complete, if any. The first sample after a pause is empty,
// because its duration says nothing about the link.
func (m *trafficMeter) add(bytes int, now time.Time) (sample traffic, complete bool) {
	m.bytes += int64(bytes)
	elapsed := now.Sub(m.since)
	if elapsed < m.timing.Heartbeat {
		return traffic{}, false
	}

	if elapsed <= m.timing.ElectionMin {
		sample = traffic{bytes: m.bytes, duration: elapsed}
	}
	m.since = now
	m.bytes = 0
	return sample, true
}
