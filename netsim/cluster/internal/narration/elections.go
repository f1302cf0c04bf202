package narration

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// noteRole tells what became of a server.
// votes are those of its candidacy before this event.
func (n *Narrator) noteRole(s Server, role raft.Role, term raft.Term, votes []raft.ID) {
	st := s.Status
	switch {
	case n.run.Recorded:
		n.noteRecordedRole(s, role, term)
	case st.Role == role && role != raft.Follower && st.Term > term && !startsElection(n.received(s)):
		n.add(Note{Server: s.ID, Term: st.Term}, "%s sees term %d but does not step down", words.Name(s.ID), st.Term)
	case st.Role == raft.Candidate && (role != raft.Candidate || st.Term != term):
		n.noteCandidacy(s, role, term)
	case st.Role == raft.Leader && role != raft.Leader:
		voters := n.votersFor(s, votes)
		note := Note{Kind: NoteLeader, Says: SaysWin, Server: s.ID, Term: st.Term, Named: serverSet(voters)}
		note.Brief = fmt.Sprintf("%s wins term %d", words.Name(note.Server), note.Term)
		text := note.Brief + votesText(s, voters)
		if m, ok := n.received(s).(*raft.RequestVoteReply); ok && m.Granted && m.Term != st.Term && !n.run.SeededBug {
			text += fmt.Sprintf("; it also counts the vote that %s gave in term %d", words.Name(raft.ID(n.w.Event().Peer)), m.Term)
		}
		n.say(note, text)
	case st.Role == raft.Follower && role != raft.Follower:
		n.noteStepDown(s, role, term)
	}
}

// noteStepDown narrates that a leader or a candidate becomes a follower. role and term are those
// before the step. It gives a reason only if the event shows it, because the machine may be anyone's.
func (n *Narrator) noteStepDown(s Server, role raft.Role, term raft.Term) {
	st, ev, name := s.Status, n.w.Event(), words.Name(s.ID)
	message, sender := n.received(s), raft.ID(ev.Peer)
	key := raft.TimerKey(ev.Key)
	sameTerm := st.Term == term
	leaderTimer := role == raft.Leader && sameTerm && ev.Kind == netsim.Timer && ev.Node == s.node()
	checksQuorum := leaderTimer && (key == raft.TimerQuorum || key == raft.TimerHeartbeat) // etcd counts heartbeats
	removed := len(st.Config.Voters) > 0 && !st.Config.IsVoter(s.ID) && st.ConfigIndex <= st.Commit
	note := Note{Kind: NoteStepDown, Says: stepDown(role), Server: s.ID, Term: st.Term}
	switch {
	case st.Term > term && message != nil:
		was := "leader"
		if role == raft.Candidate {
			was = "candidate"
		}
		note.Because = BecauseHigherTerm
		n.add(note, "%s steps down as %s of term %d: it has seen term %d", name, was, term, st.Term)
	case role == raft.Leader && sameTerm && removed:
		n.add(note, "%s steps down because it is no longer a voter", name)
	case checksQuorum && n.w.DiskFull(s.ID):
		n.add(note, "%s steps down: its disk is full, and the servers that reply are no majority", name)
	case checksQuorum && key == raft.TimerHeartbeat:
		note.Because = BecauseNoQuorum
		n.add(note, "%s has not heard from a majority and steps down", name)
	case checksQuorum:
		note.Because = BecauseNoQuorum
		n.add(note, "%s has not heard from a majority in the last %d ms and steps down", name, n.w.Waited(s.ID)/time.Millisecond)
	case message != nil && st.Leader == sender:
		note.Because = BecauseLeaderFound
		note.Peer = sender
		n.add(note, "%s steps down and follows %s, the leader of term %d", name, words.Name(sender), leadersTerm(message, st.Term))
	default:
		n.add(note, "%s steps down and is a follower in term %d", name, st.Term)
	}
}

// stepDown returns the statement for a server that gives up a role.
func stepDown(role raft.Role) Statement {
	if role == raft.Candidate {
		return SaysCandidateStepsDown
	}
	return SaysLeaderStepsDown
}

// noteYield narrates that a leader begins or ceases to yield.
func (n *Narrator) noteYield(s Server, yielded bool) {
	switch st := s.Status; {
	case st.Yielding && !yielded:
		n.add(Note{Server: s.ID, Term: st.Term},
			"%s stops its heartbeats: it cannot commit while disks hang, and another leader might", words.Name(s.ID))
	case yielded && !st.Yielding && st.Role == raft.Leader:
		n.add(Note{Server: s.ID, Term: st.Term}, "%s sends heartbeats again", words.Name(s.ID))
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
	var cause string
	switch n.received(s).(type) {
	case nil:
		cause, note.Because = n.timeout(s, role, term)
	case *raft.TimeoutNow:
		note.Peer = raft.ID(n.w.Event().Peer)
		cause = words.Name(s.ID) + " gets a leadership transfer from " + words.Name(note.Peer)
	default:
		cause = words.Name(s.ID) + " wins its pre-vote"
	}
	n.add(note, "%s and asks for votes in term %d", cause, note.Term)
}

// timeout describes the election timeout of a server that had a role and a term, and returns its
// reason. A faulty machine can time out as the leader, or without a silence of the leader.
func (n *Narrator) timeout(s Server, role raft.Role, term raft.Term) (string, Reason) {
	name, waited := words.Name(s.ID), n.w.Waited(s.ID)/time.Millisecond
	heard, forced := n.heardLeader[s.ID], n.forced[s.ID]
	heardSinceTimerWasSet := heard.event > n.w.Event().Cause
	switch {
	case forced.event != 0 && forced.at == n.w.Now():
		return name + " times out early", BecauseUnstated
	case role == raft.Candidate:
		return fmt.Sprintf("%s did not get a majority in term %d within %d ms", name, term, waited), BecauseElectionFailed
	case role == raft.Leader, heardSinceTimerWasSet && n.run.SeededBug:
		return fmt.Sprintf("%s times out after %d ms", name, waited), BecauseUnstated
	case heardSinceTimerWasSet:
		return fmt.Sprintf("%s times out after %d ms, although it has heard from a leader in that time,", name, waited), BecauseUnstated
	}
	// The silence can be longer than the timer: a vote or a restart sets that anew, and a pause delays it.
	silence := n.w.Now().Sub(heard.at) / time.Millisecond
	return fmt.Sprintf("%s has not heard from a leader for %d ms", name, silence), BecauseNoLeader
}

// notePreVote narrates the start of a pre-vote. again means that the previous one failed.
func (n *Narrator) notePreVote(s Server, again bool) {
	st, ev := s.Status, n.w.Event()
	if len(st.PreVotes) == 0 ||
		ev.Kind != netsim.Timer || ev.Node != s.node() || raft.TimerKey(ev.Key) != raft.TimerElection {
		return
	}
	if again {
		n.add(Note{Says: SaysPreVote, Because: BecausePreVoteFailed, Server: s.ID, Term: st.Term},
			"%s did not get a majority within %d ms and starts another pre-vote for term %d",
			words.Name(s.ID), n.w.Waited(s.ID)/time.Millisecond, st.Term+1)
		return
	}
	cause, reason := n.timeout(s, st.Role, st.Term)
	n.add(Note{Kind: NoteElection, Says: SaysPreVote, Because: reason, Server: s.ID, Term: st.Term},
		"%s and starts a pre-vote for term %d", cause, st.Term+1)
}

// votesText names the votes with which s wins, including its own.
func votesText(s Server, voters []raft.ID) string {
	others := slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return id == s.ID })
	those := "those of "
	if len(others) == 1 {
		those = "that of "
	}
	switch own := len(others) < len(voters); {
	case len(voters) == 0:
		return ""
	case len(others) == 0:
		return " with its own vote"
	case own:
		return " with its own vote and " + those + words.Names(others)
	case len(others) == 1:
		return " with the vote of " + words.Names(others)
	}
	return " with the votes of " + words.Names(others)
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

// noteSticky narrates that a server ignores a vote request because of leader stickiness.
func (n *Narrator) noteSticky(s Server, from raft.ID) {
	st := s.Status
	switch {
	case !st.Sticky:
	case st.Role == raft.Leader:
		n.add(Note{Says: SaysVoteIgnored, Because: BecauseLeading, Server: s.ID, Peer: from, Term: st.Term},
			"%s leads term %d and ignores the vote request of %s", words.Name(s.ID), st.Term, words.Name(from))
	case st.Leader != raft.None:
		n.add(Note{Says: SaysVoteIgnored, Server: s.ID, Peer: from, Term: st.Term, Named: serverSet([]raft.ID{st.Leader})},
			"%s recently got a message from %s as leader, and ignores the vote request of %s", words.Name(s.ID), words.Name(st.Leader), words.Name(from))
	default: // after a restart or a forced timeout
		n.add(Note{Says: SaysVoteIgnored, Server: s.ID, Peer: from, Term: st.Term},
			"%s may have heard from a leader recently and ignores the vote request of %s", words.Name(s.ID), words.Name(from))
	}
}

// Transfer narrates the outcome of a leadership transfer.
func (n *Narrator) Transfer(s Server, a *raft.Answer) {
	// The status is still that before this event.
	heir := s.Status.Transferee
	switch a.Outcome {
	case raft.Done:
		n.add(Note{Server: s.ID, Peer: a.Leader, Term: s.Status.Term},
			"%s has handed over: %s has started an election", words.Name(s.ID), words.Name(a.Leader))
	case raft.Aborted:
		n.add(Note{Server: s.ID, Peer: heir, Term: s.Status.Term},
			"%s aborts the transfer to %s and stays leader", words.Name(s.ID), words.Name(heir))
	case raft.Lost:
		n.add(Note{Server: s.ID, Peer: heir, Term: s.Status.Term},
			"The transfer to %s fails: %s is no longer the leader", words.Name(heir), words.Name(s.ID))
	default: // s is not the leader or is busy, or the target is not a voter
		n.add(Note{Says: SaysTransferRefused, Server: s.ID, Term: s.Status.Term},
			"%s refuses the leadership transfer: %s", words.Name(s.ID), a.Outcome)
	}
}

// noteRecordedRole narrates a new role. A recording does not reveal the reason for it.
func (n *Narrator) noteRecordedRole(s Server, role raft.Role, term raft.Term) {
	switch st, ev := s.Status, n.w.Event(); {
	case len(st.PreVotes) > 0 && ev.Kind == netsim.Timer && raft.TimerKey(ev.Key) == mark.TimerRecorded+raft.TimerElection:
		n.add(Note{Kind: NoteElection, Says: SaysPreVote, Server: s.ID, Term: st.Term},
			"%s times out and starts a pre-vote for term %d", words.Name(s.ID), st.Term+1)
	case st.Role == role && (st.Term == term || role == raft.Follower):
	case st.Role == raft.Candidate:
		n.add(Note{Kind: NoteElection, Says: SaysCandidacy, Server: s.ID, Term: st.Term},
			"%s is a candidate in term %d", words.Name(s.ID), st.Term)
	case st.Role == raft.Leader:
		n.add(Note{Kind: NoteLeader, Says: SaysWin, Server: s.ID, Term: st.Term},
			"%s becomes leader of term %d", words.Name(s.ID), st.Term)
	default:
		n.add(Note{Kind: NoteStepDown, Says: stepDown(role), Server: s.ID, Term: st.Term},
			"%s steps down and is a follower in term %d", words.Name(s.ID), st.Term)
	}
}
