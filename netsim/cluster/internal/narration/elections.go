package narration

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// noteRole narrates a change of a server's role or term. role, term and votes are those before the step.
func (n *Narrator) noteRole(s Server, role raft.Role, term raft.Term, votes []raft.ID) {
	st := s.Status
	switch {
	case n.run.Recorded:
		n.noteRecordedRole(s, role, term)
	case st.Role == role && role != raft.Follower && st.Term > term && !startsElection(n.received(s)):
		// A leader or a candidate has adopted a higher term, and has not stepped down as §5.1 requires.
		n.add(Note{Says: saysTermIgnored, Server: s.ID, Term: st.Term})
	case st.Role == raft.Candidate && (role != raft.Candidate || st.Term != term):
		n.noteCandidacy(s, role, term)
	case st.Role == raft.Leader && role != raft.Leader:
		n.noteWin(s, votes)
	case st.Role == raft.Follower && role != raft.Follower:
		n.noteStepDown(s, role, term)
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
		note.third = raft.ID(n.w.Event().Peer)
		note.otherTerm = reply.Term
	}
	n.add(note)
}

// noteStepDown narrates that a leader or a candidate becomes a follower. role and term are those
// before the step. It gives a reason only if the event shows it, because the machine may be anyone's.
func (n *Narrator) noteStepDown(s Server, role raft.Role, term raft.Term) {
	st := s.Status
	ev := n.w.Event()
	message := n.received(s)
	sender := raft.ID(ev.Peer)
	key := raft.TimerKey(ev.Key)

	sameTerm := st.Term == term
	leaderTimer := role == raft.Leader && sameTerm && ev.Kind == netsim.Timer && ev.Node == s.node()
	checksQuorum := leaderTimer && (key == raft.TimerQuorum || key == raft.TimerHeartbeat) // etcd counts heartbeats
	removed := len(st.Config.Voters) > 0 && !st.Config.IsVoter(s.ID) && st.ConfigIndex <= st.Commit

	note := Note{Kind: NoteStepDown, Says: stepDown(role), Server: s.ID, Term: st.Term}
	switch {
	case st.Term > term && message != nil:
		note.Because = BecauseHigherTerm
		note.otherTerm = term
	case role == raft.Leader && sameTerm && removed:
		note.Because = becauseRemoved
	case checksQuorum && n.w.DiskFull(s.ID):
		note.Because = becauseDiskFull
	case checksQuorum && key == raft.TimerHeartbeat:
		note.Because = BecauseNoQuorum
	case checksQuorum:
		note.Because = BecauseNoQuorum
		note.waited = n.w.Waited(s.ID)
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

// noteCandidacy narrates the start of an election, with its cause. role and term are those before
// the step.
func (n *Narrator) noteCandidacy(s Server, role raft.Role, term raft.Term) {
	note := Note{Kind: NoteElection, Says: SaysCandidacy, Server: s.ID, Term: s.Status.Term}
	switch n.received(s).(type) {
	case nil:
		n.explainTimeout(&note, role, term)
	case *raft.TimeoutNow:
		note.Because = becauseTransfer
		note.Peer = raft.ID(n.w.Event().Peer)
	default:
		note.Because = becausePreVoteWon
	}
	n.add(note)
}

// explainTimeout adds the reason for the election timeout of a note's server, which had a role and a
// term. A faulty machine can time out as the leader, or without a silence of the leader.
func (n *Narrator) explainTimeout(note *Note, role raft.Role, term raft.Term) {
	heard := n.leaderContact[note.Server]
	forced := n.forcedTimeout[note.Server]
	heardSinceTimerWasSet := heard.event > n.w.Event().Cause // the cause of a timeout is the event that set the timer
	note.waited = n.w.Waited(note.Server)
	switch {
	case forced.event != 0 && forced.at == n.w.Now():
		note.Because = becauseForcedTimeout
	case role == raft.Candidate:
		note.Because = BecauseElectionFailed
		note.otherTerm = term
	case role == raft.Leader, heardSinceTimerWasSet && n.run.SeededBug:
		note.Because = becauseTimeout
	case heardSinceTimerWasSet:
		note.Because = becauseTimeoutDespiteLeader
	default:
		// The silence can be longer than the timer: a vote or a restart sets that anew, and a pause delays it.
		note.Because = BecauseNoLeader
		note.waited = n.w.Now().Sub(heard.at)
	}
}

// notePreVote narrates the start of a pre-vote. again means that the previous one failed.
func (n *Narrator) notePreVote(s Server, again bool) {
	st := s.Status
	ev := n.w.Event()
	electionTimeout := ev.Kind == netsim.Timer && ev.Node == s.node() && raft.TimerKey(ev.Key) == raft.TimerElection
	if len(st.PreVotes) == 0 || !electionTimeout {
		return
	}

	note := Note{Says: SaysPreVote, Server: s.ID, Term: st.Term}
	if again {
		note.Because = BecausePreVoteFailed
		note.waited = n.w.Waited(s.ID)
	} else {
		note.Kind = NoteElection
		n.explainTimeout(&note, st.Role, st.Term)
	}
	n.add(note)
}

// votersFor returns the voters that voted for s, before this event or in it. A candidate that is no
// voter in its own configuration votes for itself too, but this vote does not count.
func (n *Narrator) votersFor(s Server, before []raft.ID) []raft.ID {
	ids := slices.Clone(before)
	if ev := n.w.Event(); ev.Kind == netsim.Delivery && ev.Node == s.node() {
		if m, ok := ev.Payload.(*raft.RequestVoteReply); ok && m.Granted && m.Term == s.Status.Term {
			ids = append(ids, raft.ID(ev.Peer))
		}
	}
	if config := &s.Status.Config; len(config.Voters) > 0 {
		ids = slices.DeleteFunc(ids, func(id raft.ID) bool { return !config.IsVoter(id) })
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// noteSticky narrates that a server ignores a vote request because of leader stickiness. The note
// describes the request.
func (n *Narrator) noteSticky(s Server, note Note) {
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
		note.third = st.Leader
		note.Named.Add(script.Endpoint{Server: st.Leader})
	}
	n.add(note)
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
func (n *Narrator) noteRecordedRole(s Server, role raft.Role, term raft.Term) {
	st := s.Status
	ev := n.w.Event()
	electionTimeout := ev.Kind == netsim.Timer && raft.TimerKey(ev.Key) == mark.TimerRecorded+raft.TimerElection
	switch {
	case len(st.PreVotes) > 0 && electionTimeout:
		n.add(Note{Kind: NoteElection, Says: SaysPreVote, Server: s.ID, Term: st.Term})
	case st.Role == role && (st.Term == term || role == raft.Follower):
		// Nothing has changed, or only the term of a follower.
	case st.Role == raft.Candidate:
		n.add(Note{Kind: NoteElection, Says: SaysCandidacy, Server: s.ID, Term: st.Term})
	case st.Role == raft.Leader:
		n.add(Note{Kind: NoteLeader, Says: SaysWin, Server: s.ID, Term: st.Term})
	default:
		n.add(Note{Kind: NoteStepDown, Says: stepDown(role), Server: s.ID, Term: st.Term})
	}
}
