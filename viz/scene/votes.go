package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// standsJointly reports whether a server collects votes or pre-votes, and needs a majority of both
// the old and the new voters (section 6).
func standsJointly(s *cluster.ServerView) bool {
	return len(s.Raft.Config.Outgoing) > 0 && stands(s)
}

// stands reports whether a server collects votes or pre-votes.
func stands(s *cluster.ServerView) bool {
	return asking(s) || s.Up && !s.Paused && s.Raft.Role == raft.Candidate
}

func voteKind(s *cluster.ServerView) string {
	if asking(s) {
		return "pre-votes"
	}
	return "votes"
}

// granted returns the servers that have granted a server's current request for votes or pre-votes.
func granted(s *cluster.ServerView) []raft.ID {
	if asking(s) {
		return s.Raft.PreVotes
	}
	return s.Raft.Votes
}

// grantedBy counts the votes or pre-votes that a server has from a list of voters.
func grantedBy(s *cluster.ServerView, voters []raft.ID) (n int) {
	for _, id := range granted(s) {
		if contains(voters, id) {
			n++
		}
	}
	return n
}

// jointVotes writes the votes from each list of voters: "old 1/3, new 3/5".
func (t *texts) jointVotes(s *cluster.ServerView) *texts {
	c := &s.Raft.Config
	t.str("old ").num(uint64(grantedBy(s, c.Outgoing))).str("/").num(uint64(len(c.Outgoing)))
	return t.str(", new ").num(uint64(grantedBy(s, c.Voters))).str("/").num(uint64(len(c.Voters)))
}

// votesNeeded returns "3 of 5", or in joint consensus "2 of 3 and 3 of 5".
func (ins *inspector) votesNeeded(r *raft.Status) string {
	t, need := ins.texts.begin(), r.Quorum
	if old := len(r.Config.Outgoing); old > 0 {
		t.num(uint64(raft.Quorum(old))).str(" of ").num(uint64(old)).str(" and ")
		need = raft.Quorum(len(r.Config.Voters))
	}
	return t.num(uint64(need)).str(" of ").num(uint64(ins.electors(r))).end()
}

// ballot is the progress towards one majority.
type ballot struct{ have, need int }

// ballots returns the progress of a candidate. The second ballot is zero outside joint consensus.
func ballots(s *cluster.ServerView) [2]ballot {
	if c := &s.Raft.Config; len(c.Outgoing) > 0 {
		return [2]ballot{{grantedBy(s, c.Outgoing), raft.Quorum(len(c.Outgoing))}, {grantedBy(s, c.Voters), raft.Quorum(len(c.Voters))}}
	}
	return [2]ballot{{len(granted(s)), max(s.Raft.Quorum, 1)}}
}

// stand draws a dot for each vote that the server needs, with a gap between two majorities. A filled
// dot is a vote. A ring is a pre-vote, which is only a promise.
func (st *stage) stand(at draw.Point, r float32, s *cluster.ServerView) {
	const gap = 0.6 // of the distance between dots
	all := ballots(s)
	places := float32(all[0].need)
	if all[1].need > 0 {
		places += gap + float32(all[1].need)
	}
	color := st.ink(st.theme.Term(s.Raft.Term))
	dot := max(min(r*0.075, r*0.9/places/2.6), 1.2)
	step := dot * 2.9
	at.X -= step * (places - 1) / 2
	for _, b := range all {
		for i := range b.need {
			switch {
			case i >= b.have:
				st.List.Circle(at, dot, 0, color.Fade(0.8), 1)
			case asking(s):
				st.List.Circle(at, dot, 0, color, 1)
				st.List.Circle(at, dot*0.5, color, 0, 0)
			default:
				st.List.Circle(at, dot+0.5, color, 0, 0)
			}
			at.X += step
		}
		at.X += step * gap
	}
}

// voteIsNews reports whether a server has voted for another one in an election that is open or has
// just ended: the winner has committed nothing in its term yet.
func (st *stage) voteIsNews(s *cluster.ServerView) bool {
	chosen := st.View.Server(s.Raft.Vote)
	if chosen == nil || chosen == s || !chosen.Up || chosen.Raft.Term != s.Raft.Term {
		return false
	}
	recent := s.Raft.Leader == raft.None || !commitsInTerm(&chosen.Raft) && !st.Options.simplified()
	return chosen.Raft.Role == raft.Candidate || starred(chosen) && recent
}

// commitsInTerm reports whether a leader has committed an entry of its term, or has none to commit.
func commitsInTerm(r *raft.Status) bool {
	e := r.Entry(r.Commit + 1)
	last := r.Entry(r.Commit)
	return e == nil || last != nil && last.Term == r.Term || r.Snapshot.Term == r.Term
}
