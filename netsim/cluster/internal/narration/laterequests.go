package narration

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// lateRequests remembers the latest vote requests that reached a voter in a later term. A reply carries the voter's
// term, so only the event that sent it tells such a refusal from one in the candidate's current election.
type lateRequests struct {
	ring [128]lateRequest
	next int
}

// lateRequest is a vote request for term, which its voter handled in event.
type lateRequest struct {
	event netsim.EventID
	term  raft.Term
}

// record saves the message that s has just handled, if it's a late vote request.
func (l *lateRequests) record(w World, s Server, m raft.Message) {
	if request, ok := m.(*raft.RequestVote); ok && request.Term < s.Status.Term {
		l.ring[l.next] = lateRequest{event: w.Events(), term: request.Term}
		l.next = (l.next + 1) % len(l.ring)
	}
}

// refusalNote describes the reply that arrives in the current event, if it refuses a late request.
func (l *lateRequests) refusalNote(w World, r voteRequest, reply *raft.RequestVoteReply) (note Note, ok bool) {
	sentIn := w.Event().Cause
	if reply.Granted || sentIn == 0 {
		return Note{}, false
	}
	for _, request := range l.ring {
		if request.event == sentIn {
			note = Note{Says: SaysVoteRefused, Because: becauseLaterTerm, Server: r.candidate, Peer: r.voter, Term: request.term}
			note.voter = &voterState{term: reply.Term}
			return note, true
		}
	}
	return Note{}, false
}
