package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/scene/internal/viewtext"
)

// The stage shows an election's progress in two ways. A candidate's disc has a row of dots, one per vote needed, which
// fill in as votes arrive. Voters get a "voted for S1" tag for as long as it helps explain the election.

// isCampaigning reports whether s is collecting votes or pre-votes.
func isCampaigning(s *cluster.ServerView) bool {
	isCandidate := facts.IsRunning(s) && s.Raft.Role == raft.Candidate
	return isCandidate || facts.InPreVote(s)
}

// isJointCampaign reports whether s is campaigning and needs majorities of both the old and new voters (section 6).
func isJointCampaign(s *cluster.ServerView) bool {
	return len(s.Raft.Config.Outgoing) > 0 && isCampaigning(s)
}

func voteKind(s *cluster.ServerView) string {
	if facts.InPreVote(s) {
		return "pre-votes"
	}
	return "votes"
}

// granted returns the servers that have granted s's current vote or pre-vote request.
func granted(s *cluster.ServerView) []raft.ID {
	if facts.InPreVote(s) {
		return s.Raft.PreVotes
	}
	return s.Raft.Votes
}

// grantedBy counts s's votes or pre-votes from the given voters.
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

// progressOfVotes returns a candidate's progress. In joint consensus, the two elements are for the old and new voters.
// Otherwise the second is zero.
func progressOfVotes(s *cluster.ServerView) [2]voteProgress {
	if c := &s.Raft.Config; len(c.Outgoing) > 0 {
		return [2]voteProgress{
			{have: grantedBy(s, c.Outgoing), need: raft.Quorum(len(c.Outgoing))},
			{have: grantedBy(s, c.Voters), need: raft.Quorum(len(c.Voters))},
		}
	}
	return [2]voteProgress{{have: len(granted(s)), need: max(s.Raft.Quorum, 1)}}
}

// showsVote reports whether s's vote for another server deserves a tag. It does while that server is a candidate. After
// a win, the tag stays until the winner has committed an entry from its term, the voter knows who the leader is, and no
// rival candidate remains in that term. A lesson may remove it sooner.
func showsVote(v *cluster.View, in *In, s *cluster.ServerView) bool {
	candidate := v.Server(s.Raft.Vote)
	if in.Focus.Evidence { // in a case, a tag that disappears would look like a forgotten vote
		return candidate != nil && candidate != s
	}
	// No tag if s hasn't voted, voted for itself, or voted for a server that has crashed or is in another term.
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
	justElected := !committedInTerm(&candidate.Raft) && !in.isSimplified()
	isRival := func(other cluster.ServerView) bool {
		return other.Up && other.Raft.Role == raft.Candidate && other.Raft.Term == s.Raft.Term
	}
	// Beside a later election, a restarted server's old vote would look like its reason for refusing.
	isInLaterTerm := func(other cluster.ServerView) bool { return other.Up && other.Raft.Term > s.Raft.Term }
	awaitsResult := s.Raft.Leader == raft.None && !slices.ContainsFunc(v.Servers, isInLaterTerm)
	return justElected || awaitsResult || slices.ContainsFunc(v.Servers, isRival)
}

// committedInTerm reports whether a leader has committed an entry from its own term, or has nothing to commit.
func committedInTerm(r *raft.Status) bool {
	// Either no entry follows the commit index, or the snapshot, which is always committed, ends in this term.
	if r.Entry(r.Commit+1) == nil || r.Snapshot.Term == r.Term {
		return true
	}
	last := r.Entry(r.Commit)
	return last != nil && last.Term == r.Term
}
