package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
)

// A screen reader cannot see the shape of a server's disc, so each server has a description in words. It says no
// more than the picture does: it leaves out the parts that a lesson hides.

// ServerWords describes the state of a server: "leader, currentTerm 7, commitIndex 17, last index 19".
func ServerWords(cv *canvas.Canvas, v *cluster.View, in In, s *cluster.ServerView) string {
	if in.isSimplified() {
		return simpleServerWords(cv, v, &in, s)
	}
	t := cv.Texts.Begin()

	standing := membership(v, s)
	switch {
	case standing != "":
		t.Str(standing).Str(", ").Str(facts.Role(s))
	case s.Up && s.Paused: // facts.Role is only "paused" then, so add the role: "paused leader"
		t.Str(facts.Role(s)).Str(" ").Str(s.Raft.Role.String())
	default:
		t.Str(facts.Role(s))
	}
	t.Str(", currentTerm ").Num(uint64(s.Raft.Term))

	switch {
	case collectsJointVotes(s):
		writeJointVotes(t.Str(", ").Str(voteKind(s)).Str(": "), s)
	case facts.InPreVote(s):
		t.Str(", in a pre-vote, ").Num(uint64(len(s.Raft.PreVotes)))
		t.Str(" of ").Num(uint64(s.Raft.Quorum)).Str(" would vote for it")
	case s.Up && s.Raft.Role == raft.Candidate:
		t.Str(", ").Num(uint64(len(s.Raft.Votes))).Str(" of ").Num(uint64(s.Raft.Quorum)).Str(" votes")
	}
	if to := facts.Transferee(s); to != raft.None {
		t.Str(", hands over to ").Server(to)
	}

	t.Str(", commitIndex ").Num(uint64(s.Raft.Commit)).Str(", last index ").Num(uint64(s.Raft.Last()))
	// s.Quorum says whether the server reaches a majority, whereas s.Raft.Quorum above is the size of one. While the
	// user has a question to answer (Asking), this remark could give the answer away.
	if s.Up && !s.Quorum && facts.HasVote(s) && !in.Asking {
		t.Str(", without a majority")
	}
	return t.End()
}

// simpleServerWords describes a server while a lesson hides its role, term or log: "leader, stores hello".
func simpleServerWords(cv *canvas.Canvas, v *cluster.View, in *In, s *cluster.ServerView) string {
	value := storedValue(cv, v, in.Key, s)
	t := cv.Texts.Begin().Str(in.Hidden.SpokenRole(s))
	if collectsVotes(s) && !in.Hidden.Roles() {
		t.Str(", ").Num(uint64(len(granted(s)))).Str(" of ").Num(uint64(s.Raft.Quorum)).Str(" ").Str(voteKind(s))
	}
	if !in.Hidden.Terms() {
		t.Str(", term ").Num(uint64(s.Raft.Term))
	}
	switch {
	case !in.Hidden.Logs():
		t.Str(", last index ").Num(uint64(s.Raft.Last()))
	case s.Up && value == "":
		t.Str(", stores nothing")
	case s.Up:
		t.Str(", stores ").Str(value)
	}
	return t.End()
}

// storedValue returns a running server's value of a key, or "". A long value is shortened to its start. If key is "",
// it takes the key that the logs would show.
func storedValue(cv *canvas.Canvas, v *cluster.View, key string, s *cluster.ServerView) string {
	if !s.Up {
		return ""
	}
	if key == "" {
		key = facts.KeyInUse(v, &cv.Entries, facts.MostApplied(v))
	}
	value, _ := facts.ValueAt(s, key)
	return viewtext.Head(value)
}

// inJoint reports whether the cluster is in joint consensus.
func inJoint(v *cluster.View) bool { return len(v.Config.Outgoing) > 0 }

// membership returns the words for a server's membership (section 6), or "" for a normal voter. s.Standing follows the
// cluster's configuration, View.Config, whereas s.Raft.Config is the one in the server's own log. In joint consensus,
// Outgoing lists the old voters, and Leaving means that a server is only among those.
func membership(v *cluster.View, s *cluster.ServerView) string {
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
	case inJoint(v) && !slices.Contains(v.Config.Outgoing, s.ID):
		return "joining voter"
	}
	return ""
}
