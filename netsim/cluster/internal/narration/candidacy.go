package narration

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file narrates the start of an election or a pre-vote, with its cause, and the servers that ignore it.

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

// noteCandidacy narrates the start of an election, with its cause.
func (n *Narrator) noteCandidacy(s Server, before *previousState) {
	note := Note{Kind: NoteElection, Says: SaysCandidacy, Server: s.ID, Term: s.Status.Term}
	switch n.received(s).(type) {
	case nil:
		n.explainTimeout(&note, before.role, before.term)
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
		note.heardLeader = st.Leader
		note.Named.Add(script.Endpoint{Server: st.Leader})
	}
	n.add(note)
}
