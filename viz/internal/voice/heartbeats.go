package voice

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/rule"
)

// This file compares the heartbeats of a leader with the timers of its followers. The heartbeats can be
// certainly in time, certainly late, or neither.

// heartbeatInterval returns the true time between the heartbeats of a leader.
func (in *Instant) heartbeatInterval(l *cluster.ServerView) time.Duration {
	return l.Clock.True(in.Timing.Heartbeat)
}

// heartbeatArrivals returns the times until a leader's AppendEntries in flight reach a follower, sorted.
func (in *Instant) heartbeatArrivals(l, follower *cluster.ServerView) (arrivals []time.Duration) {
	for i := range in.InFlight {
		m := &in.InFlight[i]
		a, ok := m.Payload.(*raft.AppendEntries)
		if ok && m.From.Server == l.ID && m.To.Server == follower.ID && a.Term == l.Raft.Term && !m.Lost {
			arrivals = append(arrivals, m.Due.Sub(in.Now))
		}
	}
	slices.Sort(arrivals)
	return arrivals
}

// heartbeatsAreInTime reports whether all servers follow a leader, and no election timer can run out.
// The caller checks that no message is lost.
func (in *Instant) heartbeatsAreInTime(l *cluster.ServerView) bool {
	// A leader whose write hangs lets the timers run out, and a membership change can remove a server.
	if l.Raft.Commit < l.Raft.Last() && !in.hasQuickDisks(l) || len(in.Changes) > 0 {
		return false
	}
	for i := range in.Servers {
		s := &in.Servers[i]
		if s == l {
			continue
		}
		follows := s.Raft.Role == raft.Follower && s.Raft.Term <= l.Raft.Term && len(s.Raft.PreVotes) == 0
		if !follows || s.Standing == cluster.Outside { // a removed server gets no heartbeats
			return false
		}
		next, latency := l.Heartbeat.Left+in.Network.MaxLatency, in.Network.MaxLatency
		if arrivals := in.heartbeatArrivals(l, s); len(arrivals) > 0 {
			next, latency = arrivals[0], max(latency, arrivals[len(arrivals)-1]) // a link can have a queue
		}
		missesNext := s.Election.Running && next >= s.Election.Left
		if missesNext || in.heartbeatInterval(l)+latency >= in.shortestTimeout(s) {
			return false
		}
	}
	return true
}

// heartbeatsAreLate reports whether a follower's timer runs out even if each timeout is the longest, and
// each new heartbeat is as quick as possible.
func (in *Instant) heartbeatsAreLate(l, s *cluster.ServerView) bool {
	if !s.Election.Running {
		return false
	}
	link := in.link(endpoint(l), endpoint(s))
	next := link.Latency.Min // until a message arrives that is not sent yet
	longest := in.longestTimeout(s)
	if !in.hasBusyClient() && !in.hasWorkload() { // an AppendEntries with an entry does not wait for the timer
		if in.heartbeatInterval(l) > longest {
			return true
		}
		next += l.Heartbeat.Left
	}
	next = max(next, link.Backlog+link.Latency.Min)
	deadline := s.Election.Left
	if next <= deadline {
		return false
	}
	for _, arrival := range in.heartbeatArrivals(l, s) {
		if arrival <= deadline {
			deadline = arrival + longest
		}
	}
	return next > deadline
}

// challenger returns a server that is about to end the term of a leader, or nil. It has a later term, or
// its timer is going to run out. With pre-vote, the latter needs a majority of such servers.
func (in *Instant) challenger(l *cluster.ServerView) *cluster.ServerView {
	var first *cluster.ServerView
	voters, late := in.voters(l), 0
	for _, id := range voters {
		switch s := in.Server(id); {
		case s == l || !in.connected(l, s):
		case s.DiskFull: // it cannot save a new term, so no other server hears of that
		case s.Raft.Term > l.Raft.Term:
			return s
		case in.heartbeatsAreLate(l, s):
			late++
			if first == nil {
				first = s
			}
		}
	}
	if !rule.IsOff(in.View, rule.PreVote) && !isMajority(late, len(voters)) {
		return nil
	}
	return first
}

// heartbeatObstacle returns the obstacle of a leader that has a challenger.
func (in *Instant) heartbeatObstacle(l *cluster.ServerView) obstacle {
	s := in.challenger(l)
	if s == nil {
		return obstacle{}
	}
	link := in.link(endpoint(l), endpoint(s))
	isDistant := link.Latency.Min+link.Latency.Max > in.longestTimeout(s) && link.Latency.Min >= in.shortestTimeout(s)
	switch {
	case isDistant && in.Network.Uneven:
		return newObstacle(RepairNetwork, "its heartbeats take at least %v ms to reach %v", milliseconds(link.Latency.Min), s.ID)
	case isDistant:
		return newObstacle(RepairNetwork, "its heartbeats take at least %v ms to arrive", milliseconds(link.Latency.Min))
	case link.Backlog > in.shortestTimeout(s):
		return newObstacle(NoStep, "the bandwidth of %v delays its messages", in.Network.Bandwidth)
	case l.Clock < 0 && in.heartbeatInterval(l) > in.shortestTimeout(s):
		return newObstacle(NoStep, "its clock is slow: its heartbeats are %v ms apart", in.heartbeatInterval(l).Milliseconds())
	case in.Timing.Heartbeat > in.Timing.ElectionMin && in.heartbeatInterval(l) > in.shortestTimeout(s):
		return newObstacle(NoStep, "its heartbeats are %v ms apart, and %v waits %v", milliseconds(in.heartbeatInterval(l)), s.ID, in.timeouts(s))
	case s.Raft.Term > l.Raft.Term:
		return newObstacle(NoStep, "%v is already in term %v", s.ID, s.Raft.Term)
	}
	return newObstacle(NoStep, "its heartbeats come too late for %v", s.ID)
}
