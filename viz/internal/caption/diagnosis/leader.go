package diagnosis

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/known"
	"raftarium/viz/internal/rule"
)

// This file finds the reason why a leader does not commit.

// HasObstacle reports whether a leader cannot be expected to commit.
func (r *Run) HasObstacle(l *cluster.ServerView) bool { return r.LeaderObstacle(l).Exists() }

// LeaderObstacle returns the reason why a leader does not commit.
func (r *Run) LeaderObstacle(l *cluster.ServerView) (o Obstacle) {
	switch loss := r.lossObstacle(); {
	case !known.Faults(r.View):
	case l.Paused:
		o = Obstacle{Kind: PausedLeader, Remedy: Resume}
	case !l.Quorum && !r.LosesEverything():
		o = Obstacle{Kind: MinorityLeader, Remedy: r.QuorumRemedy(r.Voters(l)), Reach: r.Reach(l)}
	case loss.Exists():
		o = loss
	case !r.hasRoom(l):
		o = Obstacle{Kind: FullDisks, Remedy: FreeDisks}
	default:
		o = r.challengerObstacle(l)
	}
	if o.Exists() {
		o.Leader = l.ID
		o.Term = l.Raft.Term
	}
	return o
}

// challengerObstacle returns the obstacle of a leader that has a challenger.
func (r *Run) challengerObstacle(l *cluster.ServerView) Obstacle {
	s := r.Challenger(l)
	if s == nil {
		return Obstacle{}
	}
	latency := r.latency(l, s)
	isDistant := latency.Min+latency.Max > r.longestTimeout(s) && latency.Min >= r.shortestTimeout(s)
	switch {
	case isDistant && r.Network.Uneven:
		return Obstacle{Kind: SlowHeartbeats, Delay: latency.Min, Server: s.ID}
	case isDistant:
		return Obstacle{Kind: SlowHeartbeats, Delay: latency.Min, Remedy: RepairNetwork}
	case s.Raft.Term > l.Raft.Term:
		return Obstacle{Kind: LaterTerm, Server: s.ID, ServerTerm: s.Raft.Term}
	}
	return Obstacle{}
}

// Challenger returns a server that is about to end the term of a leader, or nil. It has a later term, or
// its timer is going to run out. With pre-vote, the latter needs a majority of such servers.
func (r *Run) Challenger(l *cluster.ServerView) *cluster.ServerView {
	var first *cluster.ServerView
	voters, late := r.Voters(l), 0
	for _, id := range voters {
		switch s := r.Server(id); {
		case s == l || !r.Connected(l, s):
		case s.DiskFull: // it cannot save a new term, so no other server hears of that
		case s.Raft.Term > l.Raft.Term:
			return s
		case r.heartbeatsAreLate(l, s):
			late++
			if first == nil {
				first = s
			}
		}
	}
	if !rule.IsOff(r.View, rule.PreVote) && !IsMajority(late, len(voters)) {
		return nil
	}
	return first
}

// heartbeatsAreLate reports whether a follower's timer runs out even if each timeout is the longest, and
// each new heartbeat is as quick as possible.
func (r *Run) heartbeatsAreLate(l, s *cluster.ServerView) bool {
	if !s.Election.Running {
		return false
	}
	next := r.latency(l, s).Min                 // until a message arrives that is not sent yet
	if !r.HasBusyClient() && !r.HasWorkload() { // an AppendEntries with an entry does not wait for the timer
		next += l.Heartbeat.Left
	}
	deadline := s.Election.Left
	if next <= deadline {
		return false
	}
	for _, arrival := range r.heartbeatArrivals(l, s) {
		if arrival <= deadline {
			deadline = arrival + r.longestTimeout(s)
		}
	}
	return next > deadline
}

// HeartbeatsAreInTime reports whether all servers follow a leader, and no election timer can run out.
// The caller checks that no message is lost.
func (r *Run) HeartbeatsAreInTime(l *cluster.ServerView) bool {
	// A leader whose write hangs lets the timers run out, and a membership change can remove a server.
	if l.Raft.Commit < l.Raft.Last() && !r.hasQuickDisks(l) || len(r.Changes) > 0 {
		return false
	}
	for i := range r.Servers {
		s := &r.Servers[i]
		if s == l {
			continue
		}
		follows := s.Raft.Role == raft.Follower && s.Raft.Term <= l.Raft.Term && len(s.Raft.PreVotes) == 0
		if !follows || s.Standing == cluster.Outside { // a removed server gets no heartbeats
			return false
		}
		next, latency := l.Heartbeat.Left+r.Network.MaxLatency, r.Network.MaxLatency
		if arrivals := r.heartbeatArrivals(l, s); len(arrivals) > 0 {
			next, latency = arrivals[0], max(latency, arrivals[len(arrivals)-1]) // a link can have a queue
		}
		missesNext := s.Election.Running && next >= s.Election.Left
		if missesNext || l.Clock.True(r.Timing.Heartbeat)+latency >= r.shortestTimeout(s) {
			return false
		}
	}
	return true
}

// heartbeatArrivals returns the times until a leader's AppendEntries in flight reach a follower, sorted.
func (r *Run) heartbeatArrivals(l, follower *cluster.ServerView) (arrivals []time.Duration) {
	for i := range r.InFlight {
		m := &r.InFlight[i]
		a, ok := m.Payload.(*raft.AppendEntries)
		if ok && m.From.Server == l.ID && m.To.Server == follower.ID && a.Term == l.Raft.Term && !m.Lost {
			arrivals = append(arrivals, m.Due.Sub(r.Now))
		}
	}
	slices.Sort(arrivals)
	return arrivals
}

// OldLeader returns a leader beside the one of the highest term, or nil.
func (r *Run) OldLeader() *cluster.ServerView {
	if old := r.OldLeaders(); len(old) > 0 {
		return r.Server(old[0])
	}
	return nil
}

// OldLeaders returns all leaders beside the one of the highest term.
func (r *Run) OldLeaders() (ids []raft.ID) {
	l := r.Leader()
	for i := range r.Servers {
		if s := &r.Servers[i]; s != l && facts.Leads(s) {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// ChecksQuorum reports whether a server is a leader that steps down if it hears from no majority.
func ChecksQuorum(v *cluster.View, s *cluster.ServerView) bool {
	return facts.Leads(s) && s.CheckQuorum.Running && !rule.IsOff(v, rule.CheckQuorum)
}
