package narration

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file narrates why an election or pre-vote starts, and which servers ignore it.

// timeoutHistory remembers enough about one server to explain its election timeouts. The zero value is ready for a new
// run.
type timeoutHistory struct {
	lastHeard   netsim.EventID // the last message from a leader whose term wasn't stale
	silentSince netsim.Time    // the time of that message, or of the server's last step as leader if that is later

	wasForced bool        // an action has forced its election timer to expire
	forcedAt  netsim.Time // when that last happened
}

// recordContact records that the server heard from a leader, unless that leader's term is stale.
func (h *timeoutHistory) recordContact(w World, s Server, leaderTerm raft.Term) {
	if leaderTerm >= s.Status.Term {
		h.lastHeard = w.Events()
		h.silentSince = w.Now()
	}
}

// recordLeading records a step as leader, since time spent leading doesn't count as silence.
func (h *timeoutHistory) recordLeading(now netsim.Time) { h.silentSince = now }

// recordForced records that an action forced an election timeout.
func (h *timeoutHistory) recordForced(now netsim.Time) {
	h.wasForced = true
	h.forcedAt = now
}

// explain fills in why note.Server timed out, given its role and term beforehand. A buggy machine can time out while
// leading, or despite hearing from a leader.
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
		// The silence can outlast the timer, because a vote or restart resets the timer, and a pause delays it.
		note.Because = BecauseNoLeader
		note.waited = w.Now().Sub(h.silentSince)
	}
}

// CanStartElection reports whether receiving message can legitimately start an election. A nil message stands for a
// timer.
func CanStartElection(message any) bool {
	switch m := message.(type) {
	case nil, *raft.TimeoutNow:
		return true
	case *raft.PreVoteReply:
		return m.Granted
	}
	return false
}

// startsRecordedPreVote reports whether a recorded server starts a pre-vote in the current event.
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
		if w.Event().Kind == netsim.Timer {
			history.explain(w, &note, before.role, before.term)
		}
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

// ignoredRequestNote describes a vote request that is ignored because of leader stickiness.
func ignoredRequestNote(s Server, from raft.ID, request raft.Message) Note {
	st := s.Status
	_, isPreVote := request.(*raft.PreVote)
	note := Note{Says: SaysVoteIgnored, Server: s.ID, Peer: from, Term: st.Term, PreVote: isPreVote}
	switch {
	case st.Role == raft.Leader:
		note.Because = BecauseLeading
	case st.Leader != raft.None: // the leader is unknown after a restart or a forced timeout
		note.Because = becauseLeaderHeard
		note.heardLeader = st.Leader
		note.Named.Add(script.Endpoint{Server: st.Leader})
	}
	return note
}
