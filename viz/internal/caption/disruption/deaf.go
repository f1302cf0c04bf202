package disruption

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// deafLeader tracks a leader that can send but can't hear from a majority. Its heartbeats keep the others from electing
// a leader that could commit; see [BlockingLeader].
type deafLeader struct {
	id        raft.ID // None if there is no such leader
	term      raft.Term
	since     netsim.EventID // the event at which it was first seen blocking
	sinceTime netsim.Time    // the time of that event
}

// update reports a problem once check-quorum would have made the leader step down, which takes at most two election
// timeouts.
func (d *deafLeader) update(v *cluster.View) (p Problem, found bool) {
	l := BlockingLeader(v)
	switch {
	case l == nil:
		*d = deafLeader{}
	case l.ID != d.id || l.Raft.Term != d.term: // a new deaf leader, so restart the clock
		*d = deafLeader{id: l.ID, term: l.Raft.Term, since: v.Events, sinceTime: v.Now}
	case v.Now.Sub(d.sinceTime) >= 2*v.Timing.ElectionMax:
		return Problem{Kind: DeafLeader, Leader: d.id, Term: d.term, Since: d.since, At: v.Now}, true
	}
	return Problem{}, false
}

// BlockingLeader returns the leader if it lacks a majority, yet its heartbeats reach every server in a majority that could
// work without it. Otherwise it returns nil. This happens, for example, when only the links to the leader are cut.
//
// ServerView.Quorum means that a server has two-way links to a majority, and InQuorum marks one group that could elect
// a leader and commit. View.Settled means that the configuration is committed and not joint, so a single majority is
// enough.
func BlockingLeader(v *cluster.View) *cluster.ServerView {
	l := v.Leader()
	if !facts.IsRunning(l) || l.Quorum || !v.Settled {
		return nil
	}

	blocked := 0 // voters in that group, other than the leader
	for _, id := range v.Config.Voters {
		s := v.Server(id)
		if s == nil || s == l || !s.InQuorum {
			continue
		}
		// If even one voter misses the heartbeats, it will time out and start an election.
		follows := s.Raft.Leader == l.ID && s.Raft.Term == l.Raft.Term
		if !follows || isCut(v, l.ID, id) {
			return nil
		}
		blocked++
	}
	if blocked < raft.Quorum(len(v.Config.Voters)) {
		return nil
	}
	return l
}
