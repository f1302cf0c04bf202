//go:build !js

package driver

import (
	"slices"
	"sync/atomic"
	"time"

	"raftarium/raft"
)

// A follower waiting for a large message can't tell which link is slow. If it's only the leader's, the followers should
// elect a new leader. If all links are slow, an election would discard the message, and the next leader would take just
// as long to send it.
//
// A follower with a slow leader therefore probes the other voters. If it has fast links to a majority that is also
// waiting for the leader, it lets its timers expire as usual, and Raft handles the election. A bad measurement can't
// affect safety.

const (
	// slowRate is the rate below which a leader is slow, in bytes per second (2 Mbit/s).
	slowRate = 250_000
	// speedup is how many times faster than the leader a probe must be. A factor of 2 would prove nothing: with three
	// equal uplinks, the leader's serves two servers, while a probe's serves one.
	speedup = 4
	// The leader's rate is first measured over firstInterval. The interval doubles after each probe, up to maxInterval,
	// so that probes add little load to a slow network.
	firstInterval = 2 * time.Second
	maxInterval   = 32 * time.Second
)

// leaderRate measures the leader's throughput during one waiting period, in which a follower keeps postponing its
// timers.
type leaderRate struct {
	leader   raft.ID
	before   traffic       // total received from the leader when the interval began
	interval time.Duration // counts only time spent receiving
	// replace is set by the probe goroutines. Each period gets a fresh flag, so a late probe can't affect the next.
	replace *atomic.Bool
}

// measure takes the total traffic from the leader so far. If the interval is complete, it starts the next one and
// returns the rate in bytes per second.
func (m *leaderRate) measure(received traffic) (rate int, complete bool) {
	duration := received.duration - m.before.duration
	if duration < m.interval {
		return 0, false
	}
	rate = int(float64(received.bytes-m.before.bytes) / duration.Seconds())
	m.before = received
	return rate, true
}

// transferWait decides whether to postpone an expired timer for a large message. It is owned by the loop.
type transferWait struct {
	transfers   *transfers
	startProbes func(leader raft.ID, voters []raft.ID, leaderRate int, replace *atomic.Bool)
	rate        leaderRate
}

// forFollowers reports whether a leader's quorum check should be postponed because a silent follower is busy with a
// message.
func (w *transferWait) forFollowers(peers []raft.PeerStatus, now time.Time) bool {
	return slices.ContainsFunc(peers, func(p raft.PeerStatus) bool { return !p.Active && w.transfers.inFlight(p.ID, now) })
}

// forLeader reports whether a follower's timer should be postponed for a message from the leader, and starts or extends
// a waiting period. If the leader is slow, it starts probes. Once they pass, it returns false so that the timer fires.
func (w *transferWait) forLeader(st *raft.Status, now time.Time) bool {
	if !w.transfers.inFlight(st.Leader, now) {
		return false
	}

	m := &w.rate
	received := w.transfers.forPeer(st.Leader).received
	if newPeriod := m.leader != st.Leader || !w.transfers.waitedRecently(); newPeriod {
		*m = leaderRate{leader: st.Leader, before: received, interval: firstInterval, replace: new(atomic.Bool)}
	}
	w.transfers.noteWait(now) // acceptProbe reads it on other goroutines
	if m.replace.Load() {
		return false
	}

	rate, complete := m.measure(received)
	if complete && rate < slowRate && st.Config.IsVoter(st.ID) {
		m.interval = min(2*m.interval, maxInterval)
		w.startProbes(st.Leader, st.Config.Voters, rate, m.replace)
	}
	return true
}

// probeGreeting is the first frame on a probe connection.
type probeGreeting struct {
	Server  raft.ID `json:"server"`
	Cluster string  `json:"cluster"`
	Waits   bool    `json:"waits"` // the server has no leader, or is waiting for the leader's message
}
