// Package facts answers the questions that the views, the panels and the captions ask of a cluster.View. It draws nothing.
package facts

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// IsUp reports whether a server, which may be nil, is up.
func IsUp(s *cluster.ServerView) bool { return s != nil && s.Up }

// IsRunning reports whether a server, which may be nil, is up and not paused.
func IsRunning(s *cluster.ServerView) bool { return IsUp(s) && !s.Paused }

// Leads reports whether a server, which may be nil, is up and believes that it is the leader.
func Leads(s *cluster.ServerView) bool { return IsUp(s) && s.Raft.Role == raft.Leader }

// Role returns the role of a server as one word: "leader", "follower", "candidate", "crashed",
// "paused" or "stopped". A server is stopped if its machine broke its contract.
func Role(s *cluster.ServerView) string {
	switch {
	case s.Failed != "":
		return "stopped"
	case !s.Up:
		return cmp.Or(s.Absence, "crashed") // a recording may have its own word for a server that is down
	case s.Paused:
		return "paused"
	}
	return s.Raft.Role.String()
}

// InPreVote reports whether a server is in a pre-vote. It may be a candidate whose last election timed
// out.
func InPreVote(s *cluster.ServerView) bool {
	return IsRunning(s) && s.Raft.Role != raft.Leader && len(s.Raft.PreVotes) > 0
}

// Transferee returns the target of a server's leadership transfer, or None if there is no
// transfer.
func Transferee(s *cluster.ServerView) raft.ID {
	if !Leads(s) {
		return raft.None
	}
	return s.Raft.Transferee
}

// HasVote reports whether a server counts for a majority. Standing is its place in the cluster's configuration, and a
// Leaving server votes only in the old half of a joint one.
func HasVote(s *cluster.ServerView) bool {
	return s.Standing == cluster.Voter || s.Standing == cluster.Leaving
}

// Promoted reports whether a server is a voter by its own log, but a learner in the cluster's
// configuration. A server acts on the configuration in its own log (section 6).
func Promoted(s *cluster.ServerView) bool {
	return s.Standing == cluster.Learner && slices.Contains(s.Raft.Config.Voters, s.ID)
}

// MostApplied returns the server with the highest applied index among those that are up, or the first of several. If all
// are down, it returns the first server.
func MostApplied(v *cluster.View) *cluster.ServerView {
	var best *cluster.ServerView
	for i := range v.Servers {
		s := &v.Servers[i]
		if best == nil {
			best = s
		}
		isAhead := !best.Up || s.KV.Applied > best.KV.Applied
		if s.Up && isAhead {
			best = s
		}
	}
	return best
}

// RoleOrLearner is like [Role], but calls a follower "learner" while it has no vote.
func RoleOrLearner(s *cluster.ServerView) string {
	follows := IsRunning(s) && s.Raft.Role == raft.Follower
	if follows && s.Standing == cluster.Learner && !Promoted(s) {
		return "learner"
	}
	return Role(s)
}

// Count returns the number of the servers that pass a test.
func Count(ids []raft.ID, passes func(raft.ID) bool) (n int) {
	for _, id := range ids {
		if passes(id) {
			n++
		}
	}
	return n
}

// Peer returns a leader's record of a follower, or nil. The leader may be nil too.
func Peer(leader *cluster.ServerView, follower raft.ID) *raft.PeerStatus {
	if leader == nil {
		return nil
	}
	for i := range leader.Raft.Peers {
		if p := &leader.Raft.Peers[i]; p.ID == follower {
			return p
		}
	}
	return nil
}
