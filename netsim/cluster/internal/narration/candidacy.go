package narration

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file narrates the start of an election or a pre-vote, with its cause, and the servers that ignore it.

// timeoutHistory has the past of one server, as far as it explains an election timeout. The zero value is
// the start of the run.
type timeoutHistory struct {
	lastHeard   netsim.EventID // the last message of a leader that the server must follow
	silentSince netsim.Time    // the time of that message, or of the server's last step as leader if that is later

	wasForced bool        // an action has made its election timer run out
	forcedAt  netsim.Time // the last time that one did
}

// recordContact records that the server gets a message from a leader. That of a deposed leader doesn't count.
func (h *timeoutHistory) recordContact(w World, s Server, leaderTerm raft.Term) {
	if leaderTerm >= s.Status.Term {
		h.lastHeard = w.Events()
		h.silentSince = w.Now()
	}
}

// recordLeading records a step as leader, because the server's own leadership isn't a silence.
func (h *timeoutHistory) recordLeading(now netsim.Time) { h.silentSince = now }

// recordForced records that an action makes the election timer run out.
func (h *timeoutHistory) recordForced(now netsim.Time) {
	h.wasForced = true
	h.forcedAt = now
}

// explain adds the reason for the election timeout of a note's server, which had a role and a
// term. A faulty machine can time out as the leader, or without a silence of the leader.
func (h *timeoutHistory) explain(w World, note *Note, role raft.Role, term raft.Term) {
	heardSinceTimerWasSet := h.lastHeard > w.Event().Cause // the cause of a timeout is the event that set the timer
	note.waited = w.Waited(note.Server)
	switch {
	case h.wasForced && h.forcedAt == w.Now():
		note.Because = becauseForcedTimeout
	case role == raft.Candidate:
		note.Because = BecauseElectionFailed
		note.previousTerm = term
	case role == raft.Leader:
		note.Because = becauseTimeout
	case heardSinceTimerWasSet:
		note.Because = becauseTimeoutDespiteLeader
	default:
		// The silence can be longer than the timer: a vote or a restart sets that anew, and a pause delays it.
		note.Because = BecauseNoLeader
		note.waited = w.Now().Sub(h.silentSince)
	}
}

// startsElection reports whether a server can start an election on a message, or on a timer if
// the message is nil.
func startsElection(message any) bool {
	switch m := message.(type) {
	case nil, *raft.TimeoutNow:
		return true
	case *raft.PreVoteReply:
		return m.Granted
	}
	return false
}

// startsRecordedPreVote reports whether a server of a recording starts a pre-vote in the current event.
func startsRecordedPreVote(w World, s Server) bool {
	ev := w.Event()
	electionTimeout := ev.Kind == netsim.Timer && raft.TimerKey(ev.Key) == mark.TimerRecorded+raft.TimerElection
	return electionTimeout && len(s.Status.PreVotes) > 0
}

// candidacyNote narrates the start of an election, with its cause.
func candidacyNote(w World, s Server, before *previousState, history *timeoutHistory) Note {
	note := roleNote(s, before)
	switch received(w, s).(type) {
	case nil:
		history.explain(w, &note, before.role, before.term)
	case *raft.TimeoutNow:
		note.Because = becauseTransfer
		note.Peer = raft.ID(w.Event().Peer)
	default:
		note.Because = becausePreVoteWon
	}
	return note
}

// preVoteNote narrates the start of a pre-vote.
func preVoteNote(w World, s Server, before *previousState, history *timeoutHistory) Note {
	st := s.Status
	note := Note{Says: SaysPreVote, Server: s.ID, Term: st.Term}
	if before.preVoting {
		note.Because = BecausePreVoteFailed
		note.waited = w.Waited(s.ID)
	} else {
		note.Kind = NoteElection
		history.explain(w, &note, st.Role, st.Term)
	}
	return note
}

// ignoredRequestNote narrates that a server ignores a vote request because of leader stickiness.
func ignoredRequestNote(s Server, from raft.ID, request raft.Message) Note {
	st := s.Status
	_, isPreVote := request.(*raft.PreVote)
	note := Note{Says: SaysVoteIgnored, Server: s.ID, Peer: from, Term: st.Term, PreVote: isPreVote}
	switch {
	case st.Role == raft.Leader:
		note.Because = BecauseLeading
	case st.Leader != raft.None: // it knows none after a restart or a forced timeout
		note.Because = becauseLeaderHeard
		note.heardLeader = st.Leader
		note.Named.Add(script.Endpoint{Server: st.Leader})
	}
	return note
}
