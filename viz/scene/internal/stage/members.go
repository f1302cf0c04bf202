package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/internal/facts"
)

// The stage shows the membership (section 6; dissertation, chapter 4). Learners and servers outside
// the cluster have smaller discs. In joint consensus, a server of only one configuration has a tag.

// nonVoterScale is the relative size of the disc of a server without a vote.
const nonVoterScale = 0.8

// inJoint reports whether the cluster is in joint consensus.
func inJoint(v *cluster.View) bool { return len(v.Config.Outgoing) > 0 }

// membershipLabel returns the label for a server's membership, or "" for a normal voter. s.Standing follows the
// cluster's configuration, View.Config, whereas s.Raft.Config is the one in the server's own log. In joint consensus,
// Outgoing lists the old voters, and Leaving means that a server is only among those.
func (st *stage) membershipLabel(s *cluster.ServerView) string {
	switch {
	case !s.Up:
		return ""
	case facts.Promoted(s): // its own log already makes it a voter, although the cluster still has it as a learner
		if old := s.Raft.Config.Outgoing; len(old) > 0 && !slices.Contains(old, s.ID) {
			return "joining voter"
		}
	case s.Standing == cluster.Learner:
		return "learner"
	case s.Standing == cluster.Outside:
		return "not a member"
	case s.Standing == cluster.Leaving:
		return "leaving voter"
	case inJoint(st.View) && !slices.Contains(st.View.Config.Outgoing, s.ID):
		return "joining voter"
	}
	return ""
}
