package liveness

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// A long queue on a link delays every message, and may grow without limit: heartbeats alone can
// need more than the bandwidth. Raft promises nothing then, so the queue acts like a repeated
// fault. It is no excuse if the sender fills it with copies of snapshot chunks.

// Congested reports whether the queue of a link must restart the bounds. It does so at most eight
// times in each Bound, because it reads all messages in flight.
func (m *Monitor) Congested(net Network, timing raft.Timing, from, to netsim.NodeID) bool {
	backlog := net.Backlog(from, to)
	if backlog <= min(timing.ElectionMin/2, Bound/16) || net.Now() < m.nextQueueCheckAt {
		return false
	}
	m.nextQueueCheckAt = net.Now().Add(Bound / 8)
	return 2*copiesTime(net, from, to) < backlog
}

// copiesTime returns the transmission time of the repeated snapshot chunks on a link.
func copiesTime(net Network, from, to netsim.NodeID) time.Duration {
	type chunk struct {
		term   raft.Term
		index  raft.Index
		offset uint64
	}
	seen, bytes := map[chunk]bool{}, 0
	for f := range net.Flights {
		if m, ok := f.Payload.(*raft.InstallSnapshot); ok && f.From == from && f.To == to && !f.Copy {
			c := chunk{m.Term, m.LastIndex, m.Offset}
			if seen[c] {
				bytes += len(m.AppendTo(nil))
			}
			seen[c] = true
		}
	}
	return net.Network().Bandwidth.Time(bytes)
}

// withQueue adds the bandwidth to an obstacle, which may be "", if a queue has restarted the bounds
// recently.
func (m *Monitor) withQueue(s *survey, obstacle string) string {
	if m.queuedAt == 0 || s.now.Sub(m.queuedAt) >= Bound {
		return obstacle
	}
	if obstacle != "" {
		obstacle += "; "
	}
	return obstacle + "messages queue up on a link with a bandwidth of " + s.pace.net.Bandwidth.String()
}
