package narration

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/raft"
)

// This file narrates changes of a server's role. s.Status is the state after a step, and "before" is the state
// before it. The machine may be faulty, so a note gives only a reason that the event itself shows.

// noteRole narrates a change of a server's role or term.
func (n *Narrator) noteRole(s Server, before *previousState) {
	st := s.Status
	switch {
	case n.run.Recorded:
		n.noteRecordedRole(s, before)
	case st.Role == before.role:
		if st.Term != before.term && st.Role != raft.Follower {
			n.noteNewTerm(s, before)
		}
	case st.Role == raft.Candidate:
		n.noteCandidacy(s, before)
	case st.Role == raft.Leader:
		n.noteWin(s, before.votes)
	case st.Role == raft.Follower:
		n.noteStepDown(s, before)
	}
}

// noteNewTerm narrates that a leader or a candidate has kept its role in another term. A candidate does so
// when it times out again. But one that gets an AppendEntries of a higher term must step down (§5.1).
func (n *Narrator) noteNewTerm(s Server, before *previousState) {
	st := s.Status
	mustStepDown := st.Term > before.term && !startsElection(n.received(s))
	if mustStepDown {
		n.add(Note{Says: saysTermIgnored, Server: s.ID, Term: st.Term})
	} else if st.Role == raft.Candidate {
		n.noteCandidacy(s, before)
	}
}

// noteWin narrates a won election. votes are those of the candidacy before this event.
func (n *Narrator) noteWin(s Server, votes []raft.ID) {
	note := Note{Kind: NoteLeader, Says: SaysWin, Because: becauseVotesReceived, Server: s.ID, Term: s.Status.Term}
	if len(votes) > 0 { // for a machine that reports no votes, the last one would seem to be the only one
		note.listServers(n.votersFor(s, votes))
	}

	reply, isVote := n.received(s).(*raft.RequestVoteReply)
	countsVoteOfOtherTerm := isVote && reply.Granted && reply.Term != note.Term
	if countsVoteOfOtherTerm && !n.run.SeededBug { // with a seeded bug, this would reveal the solution
		note.staleVoter = raft.ID(n.w.Event().Peer)
		note.otherTerm = reply.Term
	}
	n.add(note)
}

// noteStepDown narrates that a leader or a candidate becomes a follower. The first reason that fits counts.
func (n *Narrator) noteStepDown(s Server, before *previousState) {
	st := s.Status
	ev := n.w.Event()
	message := n.received(s)
	sender := raft.ID(ev.Peer)
	key := raft.TimerKey(ev.Key)

	resigns := before.role == raft.Leader && st.Term == before.term
	leaderTimer := resigns && ev.Kind == netsim.Timer && ev.Node == s.node()
	checksQuorum := leaderTimer && (key == raft.TimerQuorum || key == raft.TimerHeartbeat) // etcd counts heartbeats
	removed := len(st.Config.Voters) > 0 && !st.Config.IsVoter(s.ID) && st.ConfigIndex <= st.Commit

	note := Note{Kind: NoteStepDown, Says: stepDown(before.role), Server: s.ID, Term: st.Term}
	switch {
	case st.Term > before.term && message != nil:
		note.Because = BecauseHigherTerm
		note.otherTerm = before.term
	case resigns && removed:
		note.Because = becauseRemoved
	case checksQuorum && n.w.DiskFull(s.ID):
		note.Because = becauseDiskFull
	case checksQuorum:
		note.Because = BecauseNoQuorum
		if key == raft.TimerQuorum {
			note.waited = n.w.Waited(s.ID)
		}
	case message != nil && st.Leader == sender:
		note.Because = BecauseLeaderFound
		note.Peer = sender
		note.otherTerm = leadersTerm(message, st.Term)
	}
	n.add(note)
}

// stepDown returns the statement for a server that gives up a role.
func stepDown(role raft.Role) Statement {
	if role == raft.Candidate {
		return SaysCandidateStepsDown
	}
	return SaysLeaderStepsDown
}

// noteYield narrates that a leader begins or ceases to yield: it stops its heartbeats while disks hang, so
// that another server can take over. yielded is the state before the step.
func (n *Narrator) noteYield(s Server, yielded bool) {
	switch st := s.Status; {
	case st.Yielding && !yielded:
		n.add(Note{Says: saysYield, Server: s.ID, Term: st.Term})
	case yielded && !st.Yielding && st.Role == raft.Leader:
		n.add(Note{Says: saysYieldEnds, Server: s.ID, Term: st.Term})
	}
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
func (n *Narrator) votersFor(s Server, before []raft.ID) []raft.ID {
	ids := slices.Clone(before)
	if m, ok := n.received(s).(*raft.RequestVoteReply); ok && m.Granted && m.Term == s.Status.Term {
		ids = append(ids, raft.ID(n.w.Event().Peer))
	}
	if config := &s.Status.Config; len(config.Voters) > 0 {
		ids = slices.DeleteFunc(ids, func(id raft.ID) bool { return !config.IsVoter(id) })
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// Transfer narrates the outcome of a leadership transfer.
func (n *Narrator) Transfer(s Server, a *raft.Answer) {
	// The status is still that before this event.
	note := Note{Server: s.ID, Term: s.Status.Term}
	switch a.Outcome {
	case raft.Done:
		note.Says = saysTransferDone
		note.Peer = a.Leader
	case raft.Aborted:
		note.Says = saysTransferAborted
		note.Peer = s.Status.Transferee
	case raft.Lost:
		note.Says = saysTransferLost
		note.Peer = s.Status.Transferee
	default: // s is not the leader or is busy, or the target is not a voter
		note.Says = SaysTransferRefused
		note.outcome = a.Outcome
	}
	n.add(note)
}

// noteRecordedRole narrates a new role. A recording does not reveal the reason for it.
func (n *Narrator) noteRecordedRole(s Server, before *previousState) {
	st := s.Status
	ev := n.w.Event()
	electionTimeout := ev.Kind == netsim.Timer && raft.TimerKey(ev.Key) == mark.TimerRecorded+raft.TimerElection
	switch {
	case len(st.PreVotes) > 0 && electionTimeout:
		n.add(Note{Kind: NoteElection, Says: SaysPreVote, Server: s.ID, Term: st.Term})
	case st.Role == before.role && (st.Term == before.term || st.Role == raft.Follower):
		// Nothing has changed, or only the term of a follower.
	case st.Role == raft.Candidate:
		n.add(Note{Kind: NoteElection, Says: SaysCandidacy, Server: s.ID, Term: st.Term})
	case st.Role == raft.Leader:
		n.add(Note{Kind: NoteLeader, Says: SaysWin, Server: s.ID, Term: st.Term})
	default:
		n.add(Note{Kind: NoteStepDown, Says: stepDown(before.role), Server: s.ID, Term: st.Term})
	}
}
