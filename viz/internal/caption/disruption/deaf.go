package disruption

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// deafLeader follows a leader that can send but hears from no majority. Its heartbeats keep the others from electing a
// leader that could commit: see [Blocker].
type deafLeader struct {
	id    raft.ID // None if there is no such leader
	term  raft.Term
	since netsim.EventID // the event at which it was first seen to block
	from  netsim.Time    // the time of that event
}

// follow returns the problem once check-quorum would have ended the leadership. That takes at most two
// election timeouts.
func (d *deafLeader) follow(v *cluster.View) (p Problem, found bool) {
	l := Blocker(v)
	switch {
	case l == nil:
		*d = deafLeader{}
	case l.ID != d.id || l.Raft.Term != d.term: // a new blocker, so start to measure
		*d = deafLeader{id: l.ID, term: l.Raft.Term, since: v.Events, from: v.Now}
	case v.Now.Sub(d.from) >= 2*v.Timing.ElectionMax:
		return Problem{Kind: DeafLeader, Leader: d.id, Term: d.term, Since: d.since, At: v.Now}, true
	}
	return Problem{}, false
}

// Blocker returns the leader if it has no majority, but its heartbeats reach all servers of a majority that could work
// without it. Otherwise it returns nil. For example, all links to S1 are cut, but those from S1 work.
//
// ServerView.Quorum means that a server has two-way links to a majority. InQuorum marks the members of one group that
// could elect and commit. View.Settled means that the configuration is committed and not joint, so that one count of
// voters is enough.
func Blocker(v *cluster.View) *cluster.ServerView {
	l := v.Leader()
	if !facts.IsRunning(l) || l.Quorum || !v.Settled {
		return nil
	}

	blocked := 0 // counts the other voters of the group that could elect a leader
	for _, id := range v.Config.Voters {
		s := v.Server(id)
		if s == nil || s == l || !s.InQuorum {
			continue
		}
		// A single voter that misses the heartbeats will time out, so the leader does not block the election.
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
