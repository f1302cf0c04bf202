package narration

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// candidacyNarrator narrates the start of an election or a pre-vote, with its cause.
type candidacyNarrator struct {
	*writer
	// leaderContact has the last event in which each server got a message of a leader that it must follow, by
	// ID. Its time is later if the server has led since.
	leaderContact [script.MaxServers + 1]moment
	// forcedTimeout has the last action that made the election timer of each server run out, by ID.
	forcedTimeout [script.MaxServers + 1]moment
}

// moment is an event with its time. The zero value is the start of the run.
type moment struct {
	event netsim.EventID
	at    netsim.Time
}

func (n *candidacyNarrator) now() moment { return moment{n.w.Events(), n.w.Now()} }

// noteCandidacy narrates the start of an election, with its cause.
func (n *candidacyNarrator) noteCandidacy(s Server, before *previousState) {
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
func (n *candidacyNarrator) explainTimeout(note *Note, role raft.Role, term raft.Term) {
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
func (n *candidacyNarrator) notePreVote(s Server, again bool) {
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

// recordLeaderContact records that a server gets a message from the leader of a term.
func (n *candidacyNarrator) recordLeaderContact(s Server, term raft.Term) {
	if term >= s.Status.Term {
		n.leaderContact[s.ID] = n.now()
	}
}

// recordLeading records that a server has led until now. Its own leadership is no silence.
func (n *candidacyNarrator) recordLeading(id raft.ID) { n.leaderContact[id].at = n.w.Now() }

// recordForcedTimeout records that an action makes the election timer of a server run out.
func (n *candidacyNarrator) recordForcedTimeout(id raft.ID) { n.forcedTimeout[id] = n.now() }
