package narration

import (
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// voteNarrator narrates how servers answer or ignore the requests for votes and pre-votes.
type voteNarrator struct {
	*writer
	refusals map[voteRequest]voteRefusal
}

// voteRequest identifies the vote requests or the pre-votes of a candidate to a voter.
type voteRequest struct {
	voter, candidate raft.ID
	preVote          bool
}

// voteRefusal is the reason for the refusal of the last such request. The narrator keeps it until the
// reply arrives, because the voter's state may have changed by then.
type voteRefusal struct {
	term    raft.Term
	because Reason
	voter   *voterState // immutable
}

// keepRefusal records why a server would refuse the vote request that it has just handled. noteVote uses
// the reason only if the reply turns out to be a refusal.
func (n *voteNarrator) keepRefusal(s Server, from raft.ID, m raft.Message) {
	switch m := m.(type) {
	case *raft.RequestVote:
		// The reply to a stale request has a later term, so it must not replace an earlier reason.
		if s.Status.Term == m.Term && s.Status.Vote != from {
			because, voter := explainRefusal(s.Status, n.w.LogEnd(s.ID), m, n.w.Without())
			n.refusals[voteRequest{voter: s.ID, candidate: from}] = voteRefusal{m.Term, because, voter}
		}
	case *raft.PreVote:
		voter := &voterState{end: n.w.LogEnd(s.ID), candidateEnd: proof.Position{Index: m.LastIndex, Term: m.LastTerm}}
		request := voteRequest{voter: s.ID, candidate: from, preVote: true}
		n.refusals[request] = voteRefusal{m.Term, voter.compareLogs(n.w.Without()), voter}
	}
}

// noteVote narrates the reply to a request of a term. A refusal gets the kept reason.
func (n *voteNarrator) noteVote(r voteRequest, term raft.Term, granted bool) {
	note := Note{Says: SaysVote, Server: r.candidate, Peer: r.voter, Term: term}
	note.nonBinding = r.preVote
	if !granted {
		note.Says = SaysVoteRefused
		if kept := n.refusals[r]; kept.term == term {
			note.Because = kept.because
			note.voter = kept.voter
		}
	}
	n.add(note)
}

// noteSticky narrates that a server ignores a vote request because of leader stickiness. The note
// describes the request.
func (n *voteNarrator) noteSticky(s Server, note Note) {
	st := s.Status
	if !st.Sticky {
		return
	}
	note.Says = SaysVoteIgnored
	note.Server = s.ID
	note.Term = st.Term
	switch {
	case st.Role == raft.Leader:
		note.Because = BecauseLeading
	case st.Leader != raft.None: // it knows none after a restart or a forced timeout
		note.Because = becauseLeaderHeard
		note.heardLeader = st.Leader
		note.Named.Add(script.Endpoint{Server: st.Leader})
	}
	n.add(note)
}
