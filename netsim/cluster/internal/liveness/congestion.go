package liveness

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// A long queue on a link delays every message, and may grow without limit: heartbeats alone can
// need more than the bandwidth. Raft promises nothing then, so the queue acts like a repeated
// fault. It is no excuse if the sender fills it with copies of snapshot chunks.

// congestion follows the queues of the links.
type congestion struct {
	lastAt      netsim.Time // the last fault of the kind Congestion, or 0
	nextCheckAt netsim.Time // restartsBounds does not look at the queues before then
	unblocksAt  netsim.Time // when the next link ceases to wait behind a slow message, or 0
}

func (c *congestion) update(o *observation, fault Fault) {
	c.unblocksAt = 0
	for _, l := range o.blockedLinks {
		if c.unblocksAt == 0 || l.until < c.unblocksAt {
			c.unblocksAt = l.until
		}
	}
	if fault == Congestion {
		c.lastAt = o.now
	}
}

// restartsBounds reports whether a queue must restart the bounds, after a delivery on a link. This link
// may have a long queue, or a blocked link may have become free. It examines a long queue at most
// eight times in each Bound, because it must read all messages in flight.
func (c *congestion) restartsBounds(net Network, timeouts raft.Timing, from, to netsim.NodeID) bool {
	if c.unblocksAt != 0 && net.Now() >= c.unblocksAt {
		return true
	}
	backlog := net.Backlog(from, to)
	negligible := min(timeouts.ElectionMin/2, Bound/16)
	if backlog <= negligible || net.Now() < c.nextCheckAt {
		return false
	}
	c.nextCheckAt = net.Now().Add(Bound / 8)
	mostlyCopies := 2*repeatedChunksTime(net, from, to) >= backlog
	return !mostlyCopies
}

// repeatedChunksTime returns the transmission time of the repeated snapshot chunks on a link.
// Duplicates that the network has made do not count, because the sender is not to blame for them.
func repeatedChunksTime(net Network, from, to netsim.NodeID) time.Duration {
	type chunk struct {
		term   raft.Term
		index  raft.Index
		offset uint64
	}
	seen := map[chunk]bool{}
	bytes := 0
	for f := range net.Flights {
		m, isChunk := f.Payload.(*raft.InstallSnapshot)
		onLink := f.From == from && f.To == to
		if !isChunk || !onLink || f.Copy {
			continue
		}
		c := chunk{m.Term, m.LastIndex, m.Offset}
		if seen[c] {
			bytes += len(m.AppendTo(nil))
		}
		seen[c] = true
	}
	return net.Network().Bandwidth.Time(bytes)
}

// addTo adds the bandwidth to an obstacle, which may be "", if a queue has restarted the
// bounds recently.
func (c *congestion) addTo(o *observation, obstacle string) string {
	recent := c.lastAt != 0 && o.now.Sub(c.lastAt) < Bound
	if !recent {
		return obstacle
	}
	if obstacle != "" {
		obstacle += "; "
	}
	return obstacle + "messages queue up on a link with a bandwidth of " + o.network.Bandwidth.String()
}
