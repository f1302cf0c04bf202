package narration

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/raft"
)

// Refusal returns a clause with the reason why a server has not granted a vote, or "" if its state
// shows none. voter is its status directly after the request, and end the end of its log. off lists
// the rules that are openly off.
func Refusal(voter *raft.Status, end proof.Position, m *raft.RequestVote, off []string) string {
	voted := voter.Term == m.Term && voter.Vote != raft.None && !slices.Contains(off, rulename.OneVotePerTerm)
	switch {
	case voter.Term > m.Term:
		return fmt.Sprintf(": it is in term %d", voter.Term)
	case voted && voter.Vote == voter.ID:
		return ": it has voted for itself"
	case voted:
		return ": it has voted for " + words.Name(voter.Vote)
	case voter.Sticky && !m.Transfer:
		return ": it assumes that a leader is active"
	}
	return behind(end, proof.Position{Index: m.LastIndex, Term: m.LastTerm}, off)
}

// behind returns a clause that says that the voter's log is more up to date, or "" if it is not, or
// if the servers do not compare logs.
func behind(voter, candidate proof.Position, off []string) string {
	switch granted, _ := proof.CompareLogs(voter, candidate, off); {
	case granted:
		return ""
	case slices.Contains(off, rulename.CompareLastTerms):
		return fmt.Sprintf(": its log is longer and ends at %d, not %d", voter.Index, candidate.Index)
	}
	return fmt.Sprintf(": its log is more up to date and ends at %d, term %d, not %d, term %d", voter.Index, voter.Term, candidate.Index, candidate.Term)
}

// request identifies the vote requests or the pre-votes of a candidate to a voter.
type request struct {
	voter, candidate raft.ID
	preVote          bool
}

// refused is the reason for the refusal of the last such request. The narrator keeps it until the
// reply arrives, because the voter's state may have changed by then.
type refused struct {
	term   raft.Term
	reason string
}

// keepRefusal keeps the reason against a request that a server has just handled.
func (n *Narrator) keepRefusal(s Server, from raft.ID, m raft.Message) {
	switch m := m.(type) {
	case *raft.RequestVote:
		if s.Status.Term != m.Term || s.Status.Vote != from {
			n.refused[request{s.ID, from, false}] = refused{m.Term, Refusal(s.Status, n.w.LogEnd(s.ID), m, n.w.Without())}
		}
	case *raft.PreVote:
		n.refused[request{s.ID, from, true}] = refused{m.Term, behind(n.w.LogEnd(s.ID), proof.Position{Index: m.LastIndex, Term: m.LastTerm}, n.w.Without())}
	}
}

// whyRefused returns the kept reason for a request of a term, or "".
func (n *Narrator) whyRefused(r request, term raft.Term) string {
	if kept := n.refused[r]; kept.term == term {
		return kept.reason
	}
	return ""
}
