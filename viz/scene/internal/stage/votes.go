package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/scene/internal/words"
)

// collectsVotes reports whether a server collects votes or pre-votes.
func collectsVotes(s *cluster.ServerView) bool {
	isCandidate := facts.IsRunning(s) && s.Raft.Role == raft.Candidate
	return isCandidate || facts.InPreVote(s)
}

// collectsJointVotes reports whether a server collects votes or pre-votes, and needs a majority of both
// the old and the new voters (section 6).
func collectsJointVotes(s *cluster.ServerView) bool {
	return len(s.Raft.Config.Outgoing) > 0 && collectsVotes(s)
}

func voteKind(s *cluster.ServerView) string {
	if facts.InPreVote(s) {
		return "pre-votes"
	}
	return "votes"
}

// granted returns the servers that have granted a server's current request for votes or pre-votes.
func granted(s *cluster.ServerView) []raft.ID {
	if facts.InPreVote(s) {
		return s.Raft.PreVotes
	}
	return s.Raft.Votes
}

// grantedBy counts the votes or pre-votes that a server has from a list of voters.
func grantedBy(s *cluster.ServerView, voters []raft.ID) int {
	return facts.Count(granted(s), func(id raft.ID) bool { return slices.Contains(voters, id) })
}

// writeJointVotes writes the votes from each list of voters: "old 1/3, new 3/5".
func writeJointVotes(t *words.Builder, s *cluster.ServerView) *words.Builder {
	c := &s.Raft.Config
	t.Str("old ").Num(uint64(grantedBy(s, c.Outgoing))).Str("/").Num(uint64(len(c.Outgoing)))
	return t.Str(", new ").Num(uint64(grantedBy(s, c.Voters))).Str("/").Num(uint64(len(c.Voters)))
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

// voteDots draws a dot for each vote that the server needs, with a gap between two majorities. A filled
// dot is a vote. A ring is a pre-vote, which is only a promise. The dots are at a height above the middle c of
// a disc of radius r.
func (st *stage) voteDots(s *cluster.ServerView, c draw.Point, r, height float32) {
	const gap = 0.6 // of the distance between dots
	all := ballots(s)
	places := float32(all[0].need)
	if all[1].need > 0 {
		places += gap + float32(all[1].need)
	}
	color := st.Ink(st.Theme.Term(s.Raft.Term))
	dot := max(min(r*0.075, r*0.9/places/2.6), 1.2)
	step := dot * 2.9
	at := draw.Point{X: c.X - step*(places-1)/2, Y: c.Y - height}
	row := draw.Rect{X: at.X - dot, Y: at.Y - dot, W: step*(places-1) + 2*dot, H: 2 * dot}
	for _, b := range all {
		for i := range b.need {
			switch {
			case i >= b.have:
				st.List.Circle(at, dot, 0, color.Fade(0.8), 1)
			case facts.InPreVote(s):
				st.List.Circle(at, dot, 0, color, 1)
				st.List.Circle(at, dot*0.5, color, 0, 0)
			default:
				st.List.Circle(at, dot+0.5, color, 0, 0)
			}
			at.X += step
		}
		at.X += step * gap
	}

	kind := canvas.VoteDots
	if facts.InPreVote(s) {
		kind = canvas.PreVoteDots
	}
	st.AddSymbol(canvas.Symbol{Kind: kind, Rect: row, Whole: plane.Square(c, r)})
}

// voteIsNews reports whether a server has voted for another one in an election that is open or has
// just ended: the winner has committed nothing in its term yet.
func (st *stage) voteIsNews(s *cluster.ServerView) bool {
	chosen := st.View.Server(s.Raft.Vote)
	if chosen == nil || chosen == s || !chosen.Up || chosen.Raft.Term != s.Raft.Term {
		return false
	}
	if chosen.Raft.Role != raft.Leader {
		return chosen.Raft.Role == raft.Candidate
	}
	if !st.in.Focus.Shows(focus.Votes) {
		return false
	}
	justElected := !commitsInTerm(&chosen.Raft) && !st.in.simplified()
	isRival := func(other cluster.ServerView) bool {
		return other.Up && other.Raft.Role == raft.Candidate && other.Raft.Term == s.Raft.Term
	}
	return justElected || s.Raft.Leader == raft.None || slices.ContainsFunc(st.View.Servers, isRival)
}

// commitsInTerm reports whether a leader has committed an entry of its term, or has none to commit.
func commitsInTerm(r *raft.Status) bool {
	if r.Entry(r.Commit+1) == nil || r.Snapshot.Term == r.Term {
		return true
	}
	last := r.Entry(r.Commit)
	return last != nil && last.Term == r.Term
}
