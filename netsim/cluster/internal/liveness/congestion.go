package liveness

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// A long queue on a link delays every message, and can grow without limit, since heartbeats alone may exceed the
// bandwidth. Raft guarantees nothing in that case, so the queue is treated as a recurring fault. It isn't an excuse if
// the sender filled it with duplicate snapshot chunks.

// congestion tracks queueing on the links.
type congestion struct {
	lastAt      netsim.Time // time of the last Congestion fault, or 0
	nextCheckAt netsim.Time // throttles the queue scans in restartsBounds
	unblocksAt  netsim.Time // when the next blocked link clears, or 0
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

// restartsBounds is called after a delivery, and reports whether the bounds must restart because that link has a long
// queue or a blocked link has cleared. Examining a queue means scanning all in-flight messages, so it does that at most
// eight times per Bound.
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

// addTo appends a note about the bandwidth to obstacle, which may be "", if congestion recently restarted the bounds.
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
