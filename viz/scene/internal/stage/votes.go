package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/scene/internal/viewtext"
)

// The stage shows the progress of an election in two ways. A candidate has a row of dots in its disc, one for each
// vote that it needs, which fill as the votes arrive. And a voter has the tag "voted for S1" for as long as that
// helps to understand the election.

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

// voteKind returns the plural noun for what a server collects.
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
func writeJointVotes(t *viewtext.Builder, s *cluster.ServerView) *viewtext.Builder {
	c := &s.Raft.Config
	t.Str("old ").Num(uint64(grantedBy(s, c.Outgoing))).Str("/").Num(uint64(len(c.Outgoing)))
	return t.Str(", new ").Num(uint64(grantedBy(s, c.Voters))).Str("/").Num(uint64(len(c.Voters)))
}

// voteProgress is the progress towards one majority.
type voteProgress struct{ have, need int }

// progressOfVotes returns the progress of a candidate. In joint consensus, the first element is for the old voters,
// and the second for the new ones. Otherwise the second is zero.
func progressOfVotes(s *cluster.ServerView) [2]voteProgress {
	if c := &s.Raft.Config; len(c.Outgoing) > 0 {
		return [2]voteProgress{
			{have: grantedBy(s, c.Outgoing), need: raft.Quorum(len(c.Outgoing))},
			{have: grantedBy(s, c.Voters), need: raft.Quorum(len(c.Voters))},
		}
	}
	return [2]voteProgress{{have: len(granted(s)), need: max(s.Raft.Quorum, 1)}}
}

// showsVote reports whether a server's vote for another server is worth a tag. It is while that server is a
// candidate. After it has won, the vote stays until the winner has committed an entry of its term, the voter knows
// the leader, and no other candidate of that term remains. A lesson may end the tag sooner.
func showsVote(v *cluster.View, in *In, s *cluster.ServerView) bool {
	candidate := v.Server(s.Raft.Vote)
	// There is no tag without a vote, for a server's vote for itself, or if the candidate has crashed or is in another
	// term.
	if candidate == nil || candidate == s || !candidate.Up || candidate.Raft.Term != s.Raft.Term {
		return false
	}
	if candidate.Raft.Role != raft.Leader {
		return candidate.Raft.Role == raft.Candidate
	}
	if !in.Focus.Shows(focus.Votes) {
		return false
	}

	// A lesson that hides the roles, the terms or the logs does not wait for the first commit.
	justElected := !commitsInTerm(&candidate.Raft) && !in.isSimplified()
	isRival := func(other cluster.ServerView) bool {
		return other.Up && other.Raft.Role == raft.Candidate && other.Raft.Term == s.Raft.Term
	}
	return justElected || s.Raft.Leader == raft.None || slices.ContainsFunc(v.Servers, isRival)
}

// commitsInTerm reports whether a leader has committed an entry of its term, or has none to commit.
func commitsInTerm(r *raft.Status) bool {
	// Either no entry follows the commit index, or the snapshot, which is always committed, ends in this term.
	if r.Entry(r.Commit+1) == nil || r.Snapshot.Term == r.Term {
		return true
	}
	last := r.Entry(r.Commit)
	return last != nil && last.Term == r.Term
}
