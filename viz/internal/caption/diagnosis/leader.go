package diagnosis

import (
	"slices"
	"time"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// This file works out why a leader isn't committing: it's paused, it can't reach a majority, too many messages are
// lost, disks are full, or a challenger is about to depose it.
//
// Challenger asks whether a timer is certain to expire, so it assumes the best case. HeartbeatsAreInTime asks whether
// no timer can expire, so it assumes the worst case. Neither is the negation of the other.

// HasBlocker reports whether something is known to keep leader from committing.
func (r *Run) HasBlocker(leader *cluster.ServerView) bool { return r.LeaderBlocker(leader).Exists() }

// LeaderBlocker returns what keeps leader from committing, or the zero value. It finds nothing in a recording.
func (r *Run) LeaderBlocker(leader *cluster.ServerView) (b Blocker) {
	if !facts.CoversFaults(r.View) {
		return Blocker{} // a recording does not show the causes
	}

	loss := r.lossBlocker()
	switch {
	case leader.Paused:
		b = Blocker{Kind: PausedLeader, Remedy: Resume}
	// If every message is lost, the loss is the better explanation, so the next case reports it.
	case !leader.Quorum && !r.LosesEverything():
		b = Blocker{Kind: MinorityLeader, Remedy: r.QuorumRemedy(r.Voters(leader)), Reach: r.Reach(leader)}
	case loss.Exists():
		b = loss
	case !r.majorityHasDiskSpace(leader):
		b = Blocker{Kind: FullDisks, Remedy: FreeDisks}
	default:
		b = r.challengerBlocker(leader)
	}
	if b.Exists() {
		b.Leader = leader.ID
		b.Term = leader.Raft.Term
	}
	return b
}

// challengerBlocker returns the blocker, if any, that results from a challenger to leader.
func (r *Run) challengerBlocker(leader *cluster.ServerView) Blocker {
	s := r.Challenger(leader)
	if s == nil {
		return Blocker{}
	}

	// The challenger is too far away if a round trip exceeds its maximum timeout, and a one-way trip takes at least its
	// minimum timeout.
	latency := r.latency(leader, s)
	isDistant := latency.Min+latency.Max > r.longestTimeout(s) && latency.Min >= r.shortestTimeout(s)
	switch {
	// Some links have their own latency, so name the server. Offer no remedy, because RepairNetwork applies to all
	// links.
	case isDistant && r.Network.Uneven:
		return Blocker{Kind: SlowHeartbeats, Delay: latency.Min, Server: s.ID}
	case isDistant:
		return Blocker{Kind: SlowHeartbeats, Delay: latency.Min, Remedy: RepairNetwork}
	case s.Raft.Term > leader.Raft.Term:
		return Blocker{Kind: LaterTerm, Server: s.ID, ServerTerm: s.Raft.Term}
	}
	return Blocker{}
}

// Challenger returns a server that is about to depose leader, or nil. Either the server has a later term, or its
// election timer is going to expire. With pre-vote, timers must be expiring on a majority.
func (r *Run) Challenger(leader *cluster.ServerView) *cluster.ServerView {
	var first *cluster.ServerView
	voters := r.Voters(leader)
	late := 0 // the number of voters whose timers are going to expire
	for _, id := range voters {
		s := r.Server(id)
		// A server with a full disk can't save a new term, so nobody else will hear of it.
		if s == leader || !r.Connected(leader, s) || s.DiskFull {
			continue
		}
		if s.Raft.Term > leader.Raft.Term {
			return s
		}
		if r.heartbeatsAreLate(leader, s) {
			late++
			if first == nil {
				first = s
			}
		}
	}
	// With pre-vote, a late server raises its term only if a majority has missed the heartbeats too.
	if !rule.IsOff(r.View, rulename.PreVote) && !IsMajority(late, len(voters)) {
		return nil
	}
	return first
}

// heartbeatsAreLate reports whether follower s will time out even with the longest timeouts and the fastest heartbeats.
func (r *Run) heartbeatsAreLate(leader, s *cluster.ServerView) bool {
	if !s.Election.Running {
		return false
	}

	// next is the soonest that a new message could arrive. An idle leader waits for its heartbeat timer, but a busy one
	// may send entries at once.
	next := r.latency(leader, s).Min
	if !r.HasBusyClient() && !r.HasWorkload() {
		next += leader.Heartbeat.Left
	}
	deadline := s.Election.Left
	if next <= deadline {
		return false
	}

	// Each heartbeat in flight that arrives in time restarts the timer.
	for _, arrival := range r.heartbeatArrivals(leader, s) {
		if arrival <= deadline {
			deadline = arrival + r.longestTimeout(s)
		}
	}
	return next > deadline
}

// HeartbeatsAreInTime reports whether every other server is following leader and no election timer can expire. The
// caller must check that no messages are being lost.
func (r *Run) HeartbeatsAreInTime(leader *cluster.ServerView) bool {
	// A leader with a stuck write lets the timers expire, and a membership change can remove a server.
	writeHangs := leader.Raft.Commit < leader.Raft.Last() && !r.majorityHasFastDisks(leader)
	if writeHangs || len(r.Changes) > 0 {
		return false
	}
	for i := range r.Servers {
		s := &r.Servers[i]
		if s == leader {
			continue
		}
		follows := s.Raft.Role == raft.Follower && s.Raft.Term <= leader.Raft.Term && len(s.Raft.PreVotes) == 0
		if !follows || s.Standing == cluster.Outside { // a removed server gets no heartbeats
			return false
		}

		// The next heartbeat must arrive before the current timer expires, and each later one within the shortest
		// timeout.
		latency := r.Network.MaxLatency
		next := leader.Heartbeat.Left + latency
		if arrivals := r.heartbeatArrivals(leader, s); len(arrivals) > 0 {
			next = arrivals[0]
			latency = max(latency, arrivals[len(arrivals)-1]) // messages may be queued on the link
		}
		missesNext := s.Election.Running && next >= s.Election.Left
		if missesNext || leader.Clock.True(r.Timing.Heartbeat)+latency >= r.shortestTimeout(s) {
			return false
		}
	}
	return true
}

// heartbeatArrivals returns how long each AppendEntries in flight from leader will take to reach follower, in ascending
// order.
func (r *Run) heartbeatArrivals(leader, follower *cluster.ServerView) (arrivals []time.Duration) {
	for i := range r.InFlight {
		m := &r.InFlight[i]
		a, ok := m.Payload.(*raft.AppendEntries)
		if ok && m.From.Server == leader.ID && m.To.Server == follower.ID && a.Term == leader.Raft.Term && !m.Lost {
			arrivals = append(arrivals, m.Due.Sub(r.Now))
		}
	}
	slices.Sort(arrivals)
	return arrivals
}

// OldLeader returns the first of OldLeaders, or nil.
func (r *Run) OldLeader() *cluster.ServerView {
	if old := r.OldLeaders(); len(old) > 0 {
		return r.Server(old[0])
	}
	return nil
}

// OldLeaders returns the stale leaders: servers that believe they lead, other than r.Leader(), which has the highest
// term. Partitions typically leave one behind.
func (r *Run) OldLeaders() []raft.ID {
	leader := r.Leader()
	return r.View.ServersWhere(func(s *cluster.ServerView) bool { return s != leader && s.Leads() })
}

// ChecksQuorum reports whether s is a leader that will step down unless it hears from a majority.
func ChecksQuorum(v *cluster.View, s *cluster.ServerView) bool {
	return s.Leads() && s.CheckQuorum.Running && !rule.IsOff(v, rulename.CheckQuorum)
}
