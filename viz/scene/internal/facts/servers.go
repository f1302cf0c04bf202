// Package facts answers the questions that several views ask of a cluster.View. It draws nothing.
package facts

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Leads reports whether a server is up, and believes that it is the leader.
func Leads(s *cluster.ServerView) bool { return s.Up && s.Raft.Role == raft.Leader }

// InPreVote reports whether a server is in a pre-vote. It may be a candidate whose last election timed
// out.
func InPreVote(s *cluster.ServerView) bool {
	return s.Up && !s.Paused && s.Raft.Role != raft.Leader && len(s.Raft.PreVotes) > 0
}

// Transferee returns the target of a server's leadership transfer, or None if there is no
// transfer.
func Transferee(s *cluster.ServerView) raft.ID {
	if !s.Up || s.Raft.Role != raft.Leader {
		return raft.None
	}
	return s.Raft.Transferee
}

// HasVote reports whether a server counts for a majority.
func HasVote(s *cluster.ServerView) bool {
	return s.Standing == cluster.Voter || s.Standing == cluster.Leaving
}

// Promoted reports whether a server is a voter by its own log, but a learner in the cluster's
// configuration. It acts on its own (section 6).
func Promoted(s *cluster.ServerView) bool {
	return s.Standing == cluster.Learner && slices.Contains(s.Raft.Config.Voters, s.ID)
}

// MostApplied returns the server with the highest applied index, or the first of several.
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
