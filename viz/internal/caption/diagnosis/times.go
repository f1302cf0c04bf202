package diagnosis

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/facts"
)

// This file compares times. A server's clock may drift, so s.Clock.True converts a time on that clock, such as a
// timeout, to the virtual time of the run.

// IsStalled reports whether clients wait, and neither they nor the user have begun anything within stallTime. It
// measures only the wait. IsBlocked, in contrast, reports a known obstacle, at once and even without clients.
func (r *Run) IsStalled() bool {
	long := r.stallTime()
	isRecent := func(c cluster.ClientView) bool { return c.Busy && r.Now.Sub(c.Since) <= long }
	return facts.CoversFaults(r.View) && r.isQuietFor(long) && r.HasBusyClient() && !slices.ContainsFunc(r.Clients, isRecent)
}

// stallTime returns the time after which a wait is a stall: three of the longest election timeouts on the fastest
// clock, and at least a second.
func (r *Run) stallTime() time.Duration {
	fastest := netsim.MinDrift
	for i := range r.Servers {
		fastest = max(fastest, r.Servers[i].Clock)
	}
	return max(3*fastest.True(r.Timing.ElectionMax), time.Second)
}

// isQuietFor reports whether the last action is longer ago than d.
func (r *Run) isQuietFor(d time.Duration) bool { return r.Now.Sub(r.LastActionAt) > d }

// HasWorkload reports whether the clients begin operations on their own.
func (r *Run) HasWorkload() bool { return facts.UnderLoad(r.View) }

// HasBusyClient reports whether a client waits for a result.
func (r *Run) HasBusyClient() bool {
	for i := range r.Clients {
		if r.Clients[i].Busy {
			return true
		}
	}
	return false
}

// shortestTimeout returns the true length of the shortest election timeout on the clock of a server.
func (r *Run) shortestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(r.Timing.ElectionMin)
}

// longestTimeout is shortestTimeout for the longest one.
func (r *Run) longestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(r.Timing.ElectionMax)
}

// HasSlowDisk reports whether a write takes a server longer than any of its election timeouts.
func (r *Run) HasSlowDisk(s *cluster.ServerView) bool { return s.DiskTime > r.longestTimeout(s) }

// hasQuickDisks reports whether a connected majority completes a new write within an election timeout
// of a server.
func (r *Run) hasQuickDisks(s *cluster.ServerView) bool {
	return r.connectedMajority(s, func(voter *cluster.ServerView) bool {
		return !voter.DiskFull && voter.DiskTime <= r.longestTimeout(s)
	})
}

// latency returns the latency of the link from one server to another.
func (r *Run) latency(from, to *cluster.ServerView) netsim.Range {
	a, b := script.Endpoint{Server: from.ID}, script.Endpoint{Server: to.ID}
	i, found := slices.BinarySearchFunc(r.Network.Links, a, func(l cluster.LinkView, a script.Endpoint) int {
		return cmp.Or(compareEndpoints(l.From, a), compareEndpoints(l.To, b))
	})
	if !found {
		return r.Network.Latency
	}
	return r.Network.Links[i].Latency
}
