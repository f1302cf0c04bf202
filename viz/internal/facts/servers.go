// Package facts provides the queries on a cluster.View that views, panels and captions share.
//
// Most are plain functions, with one file per topic. [Entries] and [CutTable] cache lookups that are needed on every
// frame. Recordings hold less information than simulations, so see known.go before relying on a field.
package facts

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// IsUp reports whether s is non-nil and up.
func IsUp(s *cluster.ServerView) bool { return s != nil && s.Up }

// IsRunning reports whether s is non-nil, up and not paused.
func IsRunning(s *cluster.ServerView) bool { return IsUp(s) && !s.Paused }

// Role returns a label for the server's state: "leader", "follower", "candidate", "crashed", "paused" or "stopped". A
// server is stopped if its code broke the simulator's contract. A recording may use another word for "crashed".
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

// InPreVote reports whether s is running a pre-vote. This includes a candidate whose last election timed out.
func InPreVote(s *cluster.ServerView) bool {
	return IsRunning(s) && s.Raft.Role != raft.Leader && len(s.Raft.PreVotes) > 0
}

// Transferee returns the server that s is transferring leadership to, or None.
func Transferee(s *cluster.ServerView) raft.ID {
	if !s.Leads() {
		return raft.None
	}
	return s.Raft.Transferee
}

// HasVote reports whether s counts towards a majority in the cluster's configuration. A Leaving server votes only in
// the old half of a joint configuration.
func HasVote(s *cluster.ServerView) bool {
	return s.Standing == cluster.Voter || s.Standing == cluster.Leaving
}

// IsLearner reports whether s is a learner according to its own log, which is what a server acts on (section 6). That
// includes a new member whose log doesn't mention it yet.
func IsLearner(s *cluster.ServerView) bool {
	own := &s.Raft.Config
	switch {
	case own.IsVoter(s.ID):
		return false
	case slices.Contains(own.Learners, s.ID):
		return true
	}
	// The other servers may have promoted a new member before it got any configuration entry.
	joinedLater := len(own.Voters) > 0 && s.Raft.ConfigIndex == 0
	return s.Standing == cluster.Learner || (joinedLater && HasVote(s))
}

// HasDiverged reports whether s's values include an entry other than the one that was first applied at its index.
func HasDiverged(s *cluster.ServerView) bool {
	return s.DivergedAt != 0 && s.DivergedAt <= s.KV.Applied
}

// MostApplied returns the server with the highest applied index among those that are up. Ties go to the first that
// hasn't diverged. If all are down, it returns the first server.
func MostApplied(v *cluster.View) *cluster.ServerView {
	var best *cluster.ServerView
	for i := range v.Servers {
		s := &v.Servers[i]
		if best == nil {
			best = s
		}
		isAhead := !best.Up || s.KV.Applied > best.KV.Applied
		winsTie := s.KV.Applied == best.KV.Applied && HasDiverged(best) && !HasDiverged(s)
		if s.Up && (isAhead || winsTie) {
			best = s
		}
	}
	return best
}

// RoleOrLearner is like [Role], but returns "learner" for a follower that isn't a voter yet.
func RoleOrLearner(s *cluster.ServerView) string {
	follows := IsRunning(s) && s.Raft.Role == raft.Follower
	if follows && IsLearner(s) {
		return "learner"
	}
	return Role(s)
}

// Count returns how many of ids satisfy the predicate.
func Count(ids []raft.ID, passes func(raft.ID) bool) (n int) {
	for _, id := range ids {
		if passes(id) {
			n++
		}
	}
	return n
}

// HighestTerm returns the highest term of any server, including crashed ones.
func HighestTerm(v *cluster.View) (term raft.Term) {
	for i := range v.Servers {
		term = max(term, v.Servers[i].Raft.Term)
	}
	return term
}

// Peer returns the leader's replication state for follower, or nil. leader may be nil.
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
