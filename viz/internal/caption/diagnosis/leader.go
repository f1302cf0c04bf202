package diagnosis

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// This file finds the reason why a leader does not commit: it is paused, it reaches no majority, the network loses too
// much, disks are full, or a challenger is about to end its term. ServerView.Quorum means that a server is connected to
// a majority.
//
// Challenger asks whether a timer is certain to run out, so it assumes the best case. HeartbeatsAreInTime asks whether
// none can, so it assumes the worst case. Neither is the negation of the other. A timer's Left is the time until it
// fires.

// HasObstacle reports whether a leader cannot be expected to commit.
func (r *Run) HasObstacle(leader *cluster.ServerView) bool { return r.LeaderObstacle(leader).Exists() }

// LeaderObstacle returns the reason why a leader does not commit.
func (r *Run) LeaderObstacle(leader *cluster.ServerView) (o Obstacle) {
	if !facts.CoversFaults(r.View) {
		return Obstacle{} // a recording does not show the causes
	}

	loss := r.lossObstacle()
	switch {
	case leader.Paused:
		o = Obstacle{Kind: PausedLeader, Remedy: Resume}
	// If every message is lost, the loss is the better explanation, so the next case reports it.
	case !leader.Quorum && !r.LosesEverything():
		o = Obstacle{Kind: MinorityLeader, Remedy: r.QuorumRemedy(r.Voters(leader)), Reach: r.Reach(leader)}
	case loss.Exists():
		o = loss
	case !r.hasRoomOnDisks(leader):
		o = Obstacle{Kind: FullDisks, Remedy: FreeDisks}
	default:
		o = r.challengerObstacle(leader)
	}
	if o.Exists() {
		o.Leader = leader.ID
		o.Term = leader.Raft.Term
	}
	return o
}

// challengerObstacle returns the obstacle of a leader that has a challenger.
func (r *Run) challengerObstacle(leader *cluster.ServerView) Obstacle {
	s := r.Challenger(leader)
	if s == nil {
		return Obstacle{}
	}

	// The challenger is too distant if a round trip outlasts each of its timeouts, and one way outlasts the shortest.
	latency := r.latency(leader, s)
	isDistant := latency.Min+latency.Max > r.longestTimeout(s) && latency.Min >= r.shortestTimeout(s)
	switch {
	// Uneven means that some links have their own latency. The obstacle then names the server, and has no remedy,
	// because RepairNetwork is about all links.
	case isDistant && r.Network.Uneven:
		return Obstacle{Kind: SlowHeartbeats, Delay: latency.Min, Server: s.ID}
	case isDistant:
		return Obstacle{Kind: SlowHeartbeats, Delay: latency.Min, Remedy: RepairNetwork}
	case s.Raft.Term > leader.Raft.Term:
		return Obstacle{Kind: LaterTerm, Server: s.ID, ServerTerm: s.Raft.Term}
	}
	return Obstacle{}
}

// Challenger returns a server that is about to end the term of a leader, or nil. It has a later term, or
// its timer is going to run out. With pre-vote, the latter needs a majority of such servers.
func (r *Run) Challenger(leader *cluster.ServerView) *cluster.ServerView {
	var first *cluster.ServerView
	voters := r.Voters(leader)
	late := 0 // counts the voters whose timer is going to run out; first is the first of them
	for _, id := range voters {
		s := r.Server(id)
		// A server with a full disk cannot save a new term, so no other server hears of that.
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
	if !rule.IsOff(r.View, rule.PreVote) && !IsMajority(late, len(voters)) {
		return nil
	}
	return first
}

// heartbeatsAreLate reports whether a follower's timer runs out even if each timeout is the longest, and
// each new heartbeat is as quick as possible.
func (r *Run) heartbeatsAreLate(leader, s *cluster.ServerView) bool {
	if !s.Election.Running {
		return false
	}

	// next is the least time until a message arrives that is not sent yet. An idle leader first waits for its
	// heartbeat timer, but an AppendEntries with an entry may leave at once.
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

// HeartbeatsAreInTime reports whether all servers follow a leader, and no election timer can run out.
// The caller checks that no message is lost.
func (r *Run) HeartbeatsAreInTime(leader *cluster.ServerView) bool {
	// A leader whose write hangs lets the timers run out, and a membership change can remove a server.
	writeHangs := leader.Raft.Commit < leader.Raft.Last() && !r.hasQuickDisks(leader)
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

		// The next heartbeat must arrive before the running timer ends, and each later one within the shortest timeout.
		latency := r.Network.MaxLatency
		next := leader.Heartbeat.Left + latency
		if arrivals := r.heartbeatArrivals(leader, s); len(arrivals) > 0 {
			next = arrivals[0]
			latency = max(latency, arrivals[len(arrivals)-1]) // a link can have a queue
		}
		// Clock.True converts the heartbeat interval from the leader's drifting clock to the time of the run.
		missesNext := s.Election.Running && next >= s.Election.Left
		if missesNext || leader.Clock.True(r.Timing.Heartbeat)+latency >= r.shortestTimeout(s) {
			return false
		}
	}
	return true
}

// heartbeatArrivals returns the times until a leader's AppendEntries in flight reach a follower, sorted.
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

// OldLeaders returns the servers that believe that they lead, except r.Leader(), which has the highest term. A
// partition typically leaves such a server behind.
func (r *Run) OldLeaders() (ids []raft.ID) {
	leader := r.Leader()
	for i := range r.Servers {
		if s := &r.Servers[i]; s != leader && facts.Leads(s) {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// ChecksQuorum reports whether a server is a leader that steps down if it hears from no majority.
func ChecksQuorum(v *cluster.View, s *cluster.ServerView) bool {
	return facts.Leads(s) && s.CheckQuorum.Running && !rule.IsOff(v, rule.CheckQuorum)
}
