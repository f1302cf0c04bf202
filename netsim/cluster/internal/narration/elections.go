package narration

import (
	"slices"

	"raftarium/internal/rulename"
	"raftarium/raft"
)

// This file narrates role changes. s.Status is the state after a step, and before is the state preceding it. The
// machine may be buggy, so a note gives a reason only if the event itself shows one.

// roleNote describes a server's new role, without giving a reason.
func roleNote(s Server, before *previousState) Note {
	term := s.Status.Term
	switch {
	case s.Status.Role == raft.Candidate:
		return Note{Kind: NoteElection, Says: SaysCandidacy, Server: s.ID, Term: term}
	case s.Status.Role == raft.Leader:
		return Note{Kind: NoteLeader, Says: SaysWin, Server: s.ID, Term: term}
	case before.role == raft.Candidate:
		return Note{Kind: NoteStepDown, Says: SaysCandidateStepsDown, Server: s.ID, Term: term}
	}
	return Note{Kind: NoteStepDown, Says: SaysLeaderStepsDown, Server: s.ID, Term: term}
}

// winNote describes an election win.
func winNote(w World, s Server, before *previousState) Note {
	note := roleNote(s, before)
	note.Because = becauseVotesReceived
	if len(before.votes) > 0 { // if the machine doesn't report votes, the last would look like the only one
		note.listServers(votersFor(w, s, before.votes))
	}

	reply, isVote := received(w, s).(*raft.RequestVoteReply)
	countsVoteOfOtherTerm := isVote && reply.Granted && reply.Term != note.Term
	if countsVoteOfOtherTerm {
		note.staleVoter = raft.ID(w.Event().Peer)
		note.messageTerm = reply.Term
	}
	return note
}

// stepDownNote describes a leader or candidate becoming a follower, using the first reason that fits.
func stepDownNote(w World, s Server, before *previousState) Note {
	st := s.Status
	message := received(w, s)
	sender := raft.ID(w.Event().Peer)

	resigns := before.role == raft.Leader && st.Term == before.term
	quorumTimer := timerExpires(w, s, raft.TimerQuorum)
	checksQuorum := resigns && (quorumTimer || timerExpires(w, s, raft.TimerHeartbeat)) // etcd counts heartbeats

	// Without this rule a higher term deposes nobody, but a server still follows a leader that contacts it.
	yieldsToTerms := !slices.Contains(w.Without(), rulename.StepDownOnHigherTerm)

	note := roleNote(s, before)
	switch {
	case st.Term > before.term && message != nil && yieldsToTerms:
		note.Because = BecauseHigherTerm
		note.previousTerm = before.term
	case resigns && isRemoved(s):
		note.Because = becauseRemoved
	case checksQuorum && w.DiskFull(s.ID):
		note.Because = becauseDiskFull
	case checksQuorum:
		note.Because = BecauseNoQuorum
		if quorumTimer {
			note.waited = w.Waited(s.ID)
		}
	case message != nil && st.Leader == sender:
		note.Because = BecauseLeaderFound
		note.Peer = sender
		note.messageTerm = leaderMessageTerm(message, st.Term)
	}
	return note
}

// isRemoved reports whether s knows that a configuration in which it isn't a voter is committed.
func isRemoved(s Server) bool {
	st := s.Status
	return len(st.Config.Voters) > 0 && !st.Config.IsVoter(s.ID) && st.ConfigIndex <= st.Commit
}

// leaderMessageTerm returns the term in a leader's message, or ownTerm for any other message. The two differ if the
// server accepts stale appends.
func leaderMessageTerm(message any, ownTerm raft.Term) raft.Term {
	switch m := message.(type) {
	case *raft.AppendEntries:
		return m.Term
	case *raft.InstallSnapshot:
		return m.Term
	}
	return ownTerm
}

// votersFor returns the voters that have voted for s, including in this event. A candidate's own vote doesn't count if
// it isn't a voter in its configuration.
func votersFor(w World, s Server, before []raft.ID) []raft.ID {
	ids := slices.Clone(before)
	if m, ok := received(w, s).(*raft.RequestVoteReply); ok && m.Granted && m.Term == s.Status.Term {
		ids = append(ids, raft.ID(w.Event().Peer))
	}
	if config := &s.Status.Config; len(config.Voters) > 0 {
		ids = slices.DeleteFunc(ids, func(id raft.ID) bool { return !config.IsVoter(id) })
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
