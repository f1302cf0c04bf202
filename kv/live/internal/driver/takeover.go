//go:build !js

package driver

import (
	"slices"
	"sync/atomic"
	"time"

	"raftarium/raft"
)

// A follower that waits for a large message cannot tell which link is slow. If only the leader's
// is, the followers should elect another leader. If all links are, an election would lose the
// message, and the next leader would need as long for it.
//
// So a follower with a slow leader sends probes to the other voters. It stops waiting if it has
// fast links to a majority, of which each server waits for the leader too. Its timers then expire
// as usual, and Raft decides on the election. A wrong measurement cannot affect safety.

const (
	// slowRate is the rate below which a leader is slow, in bytes per second (2 Mbit/s).
	slowRate = 250_000
	// speedup is the factor by which a probe must be faster than the leader. A factor of 2 means
	// nothing: of three equal uplinks, the leader's serves two servers, and a probe only one.
	speedup = 4
	// The first measurement of the leader's rate takes firstInterval. After each probe the interval
	// doubles, up to lastInterval, so that probes take little from a slow network.
	firstInterval = 2 * time.Second
	lastInterval  = 32 * time.Second
)

// leaderRate measures the leader during one period in which the timers of a follower wait for it.
type leaderRate struct {
	leader   raft.ID
	before   traffic       // from the leader, at the start of the interval
	interval time.Duration // counts only the time in which data arrives
	// The goroutines of the probes set replace. Each period has its own, so a late probe cannot affect the next period.
	replace *atomic.Bool
}

// measure takes all traffic from the leader so far. If the interval is complete, it begins the next one, and
// returns the rate in bytes per second. 100,000 new bytes in 2 s give 50,000.
func (m *leaderRate) measure(received traffic) (rate int, complete bool) {
	duration := received.duration - m.before.duration
	if duration < m.interval {
		return 0, false
	}
	rate = int(float64(received.bytes-m.before.bytes) / duration.Seconds())
	m.before = received
	return rate, true
}

// transferWait decides whether an expired timer waits for a large message. It belongs to the loop.
type transferWait struct {
	transfers   *transfers
	startProbes func(leader raft.ID, voters []raft.ID, leaderRate int, replace *atomic.Bool)
	rate        leaderRate
}

// forFollowers reports whether a leader's quorum check must wait, because a silent follower is busy with a message.
func (w *transferWait) forFollowers(peers []raft.PeerStatus, now time.Time) bool {
	return slices.ContainsFunc(peers, func(p raft.PeerStatus) bool { return !p.Active && w.transfers.inTransit(p.ID, now) })
}

// forLeader reports whether a follower's timer must wait for a message of the leader, and begins or continues a period
// of waiting. It starts probes if the leader is slow. After they have passed, it returns false, and the timer fires.
func (w *transferWait) forLeader(st *raft.Status, now time.Time) bool {
	if !w.transfers.inTransit(st.Leader, now) {
		return false
	}

	m := &w.rate
	received := w.transfers.with(st.Leader).received
	if newPeriod := m.leader != st.Leader || !w.transfers.waitedRecently(); newPeriod {
		*m = leaderRate{leader: st.Leader, before: received, interval: firstInterval, replace: new(atomic.Bool)}
	}
	w.transfers.noteWait(now) // acceptProbe reads it on other goroutines
	if m.replace.Load() {
		return false
	}

	rate, complete := m.measure(received)
	if complete && rate < slowRate && st.Config.IsVoter(st.ID) {
		m.interval = min(2*m.interval, lastInterval)
		w.startProbes(st.Leader, st.Config.Voters, rate, m.replace)
	}
	return true
}

// probeGreeting is the first frame on the connection of a probe.
type probeGreeting struct {
	Server  raft.ID `json:"server"`
	Cluster string  `json:"cluster"`
	Waits   bool    `json:"waits"` // the server has no leader, or waits for its message
}
