package narration

import (
	"slices"

	"raftarium/netsim/cluster/internal/proof"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/raft"
)

// Refusal returns a clause with the reason why a server has not granted a vote, or "" if its state
// shows none. voter is its status directly after the request, and end the end of its log. off lists
// the rules that are openly off.
func Refusal(voter *raft.Status, end proof.Position, m *raft.RequestVote, off []string) string {
	return refusalClause(explainRefusal(voter, end, m, off))
}

// voterState has the facts behind a refused vote.
type voterState struct {
	term         raft.Term
	vote         raft.ID
	end          proof.Position // of the voter's log
	candidateEnd proof.Position
}

// explainRefusal is Refusal without the wording.
func explainRefusal(voter *raft.Status, end proof.Position, m *raft.RequestVote, off []string) (Reason, *voterState) {
	candidateEnd := proof.Position{Index: m.LastIndex, Term: m.LastTerm}
	state := &voterState{term: voter.Term, vote: voter.Vote, end: end, candidateEnd: candidateEnd}
	voted := voter.Term == m.Term && voter.Vote != raft.None && !slices.Contains(off, rulename.OneVotePerTerm)
	switch {
	case voter.Term > m.Term:
		return becauseLaterTerm, state
	case voted && voter.Vote == voter.ID:
		return becauseVotedForItself, state
	case voted:
		return becauseVotedForOther, state
	case voter.Sticky && !m.Transfer:
		return becauseSticky, state
	}
	return state.compareLogs(off), state
}

// compareLogs returns the way in which the voter's log is more up to date. It returns BecauseUnstated
// if it is not, or if the servers do not compare logs.
func (v *voterState) compareLogs(off []string) Reason {
	switch {
	case proof.VoteOn(v.end, v.candidateEnd, off).Granted:
		return BecauseUnstated
	case slices.Contains(off, rulename.CompareLastTerms):
		return becauseLongerLog
	}
	return becauseNewerLog
}
