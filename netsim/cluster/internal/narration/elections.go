package narration

import (
	"slices"

	"raftarium/raft"
)

// This file narrates changes of a server's role. s.Status is the state after a step, and "before" is the state
// before it. The machine may be faulty, so a note gives only a reason that the event itself shows.

// roleNote narrates that a server takes on its current role, without a reason.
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

// winNote narrates a won election.
func winNote(w World, s Server, before *previousState) Note {
	note := roleNote(s, before)
	note.Because = becauseVotesReceived
	if len(before.votes) > 0 { // for a machine that reports no votes, the last one would seem to be the only one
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

// stepDownNote narrates that a leader or a candidate becomes a follower. The first reason that fits counts.
func stepDownNote(w World, s Server, before *previousState) Note {
	st := s.Status
	message := received(w, s)
	sender := raft.ID(w.Event().Peer)

	resigns := before.role == raft.Leader && st.Term == before.term
	quorumTimer := timerExpires(w, s, raft.TimerQuorum)
	checksQuorum := resigns && (quorumTimer || timerExpires(w, s, raft.TimerHeartbeat)) // etcd counts heartbeats
	removed := len(st.Config.Voters) > 0 && !st.Config.IsVoter(s.ID) && st.ConfigIndex <= st.Commit

	note := roleNote(s, before)
	switch {
	case st.Term > before.term && message != nil:
		note.Because = BecauseHigherTerm
		note.previousTerm = before.term
	case resigns && removed:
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
		note.messageTerm = leadersTerm(message, st.Term)
	}
	return note
}

// leadersTerm returns the term of a leader's message, which is lower than that of a server that
// accepts stale appends. For other messages it returns own.
func leadersTerm(message any, own raft.Term) raft.Term {
	switch m := message.(type) {
	case *raft.AppendEntries:
		return m.Term
	case *raft.InstallSnapshot:
		return m.Term
	}
	return own
}

// votersFor returns the voters that voted for s, before this event or in it. A candidate that is no
// voter in its own configuration votes for itself too, but this vote does not count.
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
