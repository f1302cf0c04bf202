package stage

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
)

// Screen readers can't see a server's disc, so each server also has a text description. Like the drawing, it omits
// whatever a lesson hides.

// DescribeServer describes a server's state: "leader, currentTerm 7, commitIndex 17, last index 19".
func DescribeServer(cv *canvas.Canvas, v *cluster.View, in In, s *cluster.ServerView) string {
	if in.isSimplified() {
		return describeServerSimply(cv, v, &in, s)
	}
	t := cv.Texts.Begin()

	standing := membership(s)
	switch {
	case standing != "":
		t.Str(standing).Str(", ").Str(facts.Role(s))
	case s.Up && s.Paused: // facts.Role just says "paused", so add the Raft role: "paused leader"
		t.Str(facts.Role(s)).Str(" ").Str(s.Raft.Role.String())
	default:
		t.Str(facts.Role(s))
	}
	t.Str(", currentTerm ").Num(uint64(s.Raft.Term))

	switch {
	case isJointCampaign(s):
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
	// s.Quorum says whether the server can reach a majority, whereas s.Raft.Quorum above is a majority's size. During a
	// question, this remark could give away the answer.
	if s.Up && !s.Quorum && facts.HasVote(s) && !in.Asking {
		t.Str(", without a majority")
	}
	return t.End()
}

// describeServerSimply describes a server while a lesson hides its role, term or log: "leader, stores hello".
func describeServerSimply(cv *canvas.Canvas, v *cluster.View, in *In, s *cluster.ServerView) string {
	value := storedValue(cv, v, in.Key, s)
	held := heldValue(cv, v, in, s)
	t := cv.Texts.Begin().Str(in.Hidden.SpokenRole(s))
	if isCampaigning(s) && !in.Hidden.Roles() {
		t.Str(", ").Num(uint64(len(granted(s)))).Str(" of ").Num(uint64(s.Raft.Quorum)).Str(" ").Str(voteKind(s))
	}
	if !in.Hidden.Terms() {
		t.Str(", term ").Num(uint64(s.Raft.Term))
	}
	switch {
	case !in.Hidden.Logs():
		t.Str(", last index ").Num(uint64(s.Raft.Last()))
	case held != "":
		t.Str(", has received ").Str(held)
	case s.Up && value == "":
		t.Str(", stores nothing")
	case s.Up:
		t.Str(", stores ").Str(value)
	}
	return t.End()
}

// storedValue returns s's value for key, truncated if it's long, or "" if s is down. An empty key means the one that
// the logs would show.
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

// heldValue returns the value of a Put that ends s's log, but that s hasn't applied yet, or "". Only a lesson that hides
// both roles and logs shows it, because a server would otherwise look empty while it sends or receives a copy.
func heldValue(cv *canvas.Canvas, v *cluster.View, in *In, s *cluster.ServerView) string {
	last := s.Raft.Entry(s.Raft.Last())
	showsOnlyValues := in.Hidden.Roles() && in.Hidden.Logs()
	if !showsOnlyValues || !s.Up || last == nil || last.Index <= s.KV.Applied {
		return ""
	}

	op := cv.Entries.Decode(last).Op
	key := cmp.Or(in.Key, facts.KeyInUse(v, &cv.Entries, facts.MostApplied(v)))
	if op.Kind != kv.Put || op.Key != key {
		return ""
	}
	return viewtext.Head([]byte(op.Value))
}

// inJoint reports whether the cluster is in joint consensus.
func inJoint(v *cluster.View) bool { return len(v.Config.Outgoing) > 0 }

// membership describes s's membership (section 6), or returns "" for an ordinary voter. It follows the server's own log,
// except that a removed server may never hear of its removal. In joint consensus, Outgoing lists the old voters.
func membership(s *cluster.ServerView) string {
	own := &s.Raft.Config
	isOld, isNew := slices.Contains(own.Outgoing, s.ID), slices.Contains(own.Voters, s.ID)
	switch {
	case !s.Up:
		return ""
	case s.Standing == cluster.Outside:
		return "not a member"
	case facts.IsLearner(s):
		return "learner"
	case isOld && !isNew:
		return "leaving voter"
	case isNew && !isOld && len(own.Outgoing) > 0:
		return "joining voter"
	}
	return ""
}
