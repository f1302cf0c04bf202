package narration

import (
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/raft"
)

// Refusal returns a clause explaining why a server refused a vote, or "" if its state doesn't show why. voter is its
// status right after the request, including its log.
func Refusal(voter *raft.Status, m *raft.RequestVote) string {
	end := proof.Position{Index: voter.Last(), Term: voter.LastTerm()}
	return refusalClause(explainRefusal(voter, end, m, voter.Without))
}

// voterState holds the facts behind a refused vote.
type voterState struct {
	term         raft.Term
	vote         raft.ID
	end          proof.Position // the voter's last log position
	candidateEnd proof.Position
}

// explainRefusal is like Refusal, but returns the facts instead of text. end is the voter's last log position, and off
// lists the rules known to be switched off.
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

// compareLogs returns why the voter's log is more up to date, or BecauseUnstated if it isn't or if log comparison is
// switched off.
func (v *voterState) compareLogs(off []string) Reason {
	switch {
	case proof.VoteOn(v.end, v.candidateEnd, off).Granted:
		return BecauseUnstated
	case slices.Contains(off, rulename.CompareLastTerms):
		return becauseLongerLog
	}
	return becauseNewerLog
}

// voteRequest identifies a candidate's vote or pre-vote requests to one voter.
type voteRequest struct {
	voter, candidate raft.ID
	preVote          bool
}

// voteRefusal records why the latest such request was refused.
type voteRefusal struct {
	term    raft.Term
	because Reason
	voter   *voterState // immutable
}

// voteRefusals keeps each reason until the reply arrives, because the voter's state may have changed by then.
type voteRefusals map[voteRequest]voteRefusal

// record saves why a server would refuse the vote request that it has just handled. voteNote uses the reason only if
// the reply turns out to be a refusal.
func (v voteRefusals) record(w World, s Server, from raft.ID, m raft.Message) {
	switch m := m.(type) {
	case *raft.RequestVote:
		// The reply to a stale request has a later term, so it must not replace an earlier reason.
		if s.Status.Term == m.Term && s.Status.Vote != from {
			because, voter := explainRefusal(s.Status, w.LogEnd(s.ID), m, w.Without())
			v[voteRequest{voter: s.ID, candidate: from}] = voteRefusal{m.Term, because, voter}
		}
	case *raft.PreVote:
		voter := &voterState{end: w.LogEnd(s.ID), candidateEnd: proof.Position{Index: m.LastIndex, Term: m.LastTerm}}
		request := voteRequest{voter: s.ID, candidate: from, preVote: true}
		v[request] = voteRefusal{m.Term, voter.compareLogs(w.Without()), voter}
	}
}

// voteNote describes the reply to a vote request for term, attaching the saved reason if it's a refusal.
func (v voteRefusals) voteNote(r voteRequest, term raft.Term, granted bool) Note {
	note := Note{Says: SaysVote, Server: r.candidate, Peer: r.voter, Term: term}
	note.nonBinding = r.preVote
	if !granted {
		note.Says = SaysVoteRefused
		if kept := v[r]; kept.term == term {
			note.Because = kept.because
			note.voter = kept.voter
		}
	}
	return note
}
