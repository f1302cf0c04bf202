package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
)

// A screen reader cannot see the shape of a server's disc, so each server has a description in words. It says no
// more than the picture does: it leaves out the parts that a lesson hides.

// ServerWords describes the state of a server in words.
func ServerWords(cv *canvas.Canvas, v *cluster.View, in In, s *cluster.ServerView) string {
	st := stage{Canvas: cv, View: v, in: in}
	return st.serverWords(s)
}

// serverWords describes the state of a server: "leader, currentTerm 7, commitIndex 17, last index 19".
func (st *stage) serverWords(s *cluster.ServerView) string {
	if st.in.isSimplified() {
		return st.simpleServerWords(s)
	}
	t := st.Texts.Begin()

	label := st.membershipLabel(s)
	switch {
	case label != "":
		t.Str(label).Str(", ").Str(facts.Role(s))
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
	if s.Up && !s.Quorum && facts.HasVote(s) && !st.in.Asking {
		t.Str(", without a majority")
	}
	return t.End()
}

// simpleServerWords describes a server while a lesson hides its role, term or log: "leader, stores hello".
func (st *stage) simpleServerWords(s *cluster.ServerView) string {
	value := st.storedValue(s)
	t := st.Texts.Begin().Str(st.in.Hidden.SpokenRole(s))
	if collectsVotes(s) && !st.in.Hidden.Roles() {
		t.Str(", ").Num(uint64(len(granted(s)))).Str(" of ").Num(uint64(s.Raft.Quorum)).Str(" ").Str(voteKind(s))
	}
	if !st.in.Hidden.Terms() {
		t.Str(", term ").Num(uint64(s.Raft.Term))
	}
	switch {
	case !st.in.Hidden.Logs():
		t.Str(", last index ").Num(uint64(s.Raft.Last()))
	case s.Up && value == "":
		t.Str(", stores nothing")
	case s.Up:
		t.Str(", stores ").Str(value)
	}
	return t.End()
}
