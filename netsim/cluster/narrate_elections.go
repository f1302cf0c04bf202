package cluster

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// noteRole tells what became of a server.
// votes are those of its candidacy before this event.
func (n *narrator) noteRole(s *server, role raft.Role, term raft.Term, votes []raft.ID) {
	st := &s.status
	switch {
	case n.w.code.Playback != nil:
		n.noteRecordedRole(s, role, term)
	case st.Role == role && role != raft.Follower && st.Term > term && !startsElection(n.received(s)):
		n.add(NoteOther, s.id, st.Term, "%s sees term %d but does not step down", name(s.id), st.Term)
	case st.Role == raft.Candidate && (role != raft.Candidate || st.Term != term):
		n.add(NoteElection, s.id, st.Term, "%s asks for votes in term %d", n.electionReason(s, role, term), st.Term)
	case st.Role == raft.Leader && role != raft.Leader:
		text := fmt.Sprintf("%s wins term %d", name(s.id), st.Term)
		text += n.votesText(s, votes)
		if m, ok := n.received(s).(*raft.RequestVoteReply); ok && m.Granted && m.Term != st.Term && n.w.hidden == "" {
			text += fmt.Sprintf("; it also counts the vote that %s gave in term %d", name(raft.ID(n.w.happening.Peer)), m.Term)
		}
		n.add(NoteLeader, s.id, st.Term, "%s", text)
	case st.Role == raft.Follower && role != raft.Follower:
		switch {
		case st.Term != term:
			was := "leader"
			if role == raft.Candidate {
				was = "candidate"
			}
			n.add(NoteStepDown, s.id, st.Term, "%s steps down as %s of term %d: it has seen term %d", name(s.id), was, term, st.Term)
		case role == raft.Leader && len(st.Config.Voters) > 0 && !st.Config.IsVoter(s.id) && st.ConfigIndex <= st.Commit:
			n.add(NoteStepDown, s.id, st.Term, "%s steps down because it is no longer a voter", name(s.id))
		case st.Leader == raft.None && n.w.sim.Full(s.node):
			n.add(NoteStepDown, s.id, st.Term, "%s steps down: its disk is full, and the servers that reply are no majority", name(s.id))
		case st.Leader == raft.None && raft.TimerKey(n.w.happening.Key) == raft.TimerHeartbeat: // it counts heartbeats
			n.add(NoteStepDown, s.id, st.Term, "%s has not heard from a majority and steps down", name(s.id))
		case st.Leader == raft.None:
			n.add(NoteStepDown, s.id, st.Term, "%s has not heard from a majority in the last %d ms and steps down", name(s.id), s.waited/time.Millisecond)
		default:
			n.add(NoteStepDown, s.id, st.Term, "%s steps down and follows %s, the leader of term %d", name(s.id), name(st.Leader), leadersTerm(n.received(s), st.Term))
		}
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

// electionReason names a new candidate and the cause of its election. role and term are those before
// the step.
func (n *narrator) electionReason(s *server, role raft.Role, term raft.Term) string {
	if ev := &n.w.happening; ev.Kind == netsim.Delivery && ev.Node == s.node {
		if _, ok := ev.Payload.(*raft.TimeoutNow); ok {
			return fmt.Sprintf("%s gets a leadership transfer from %s and", name(s.id), name(raft.ID(ev.Peer)))
		}
		return name(s.id) + " wins its pre-vote and"
	}
	return n.timeoutReason(s, role, term) + " and"
}

// timeoutReason describes a server's election timeout.
func (n *narrator) timeoutReason(s *server, role raft.Role, term raft.Term) string {
	if role == raft.Candidate {
		return fmt.Sprintf("%s did not get a majority in term %d within %d ms", name(s.id), term, s.waited/time.Millisecond)
	}
	return fmt.Sprintf("%s has not heard from a leader for %d ms", name(s.id), s.waited/time.Millisecond)
}

// notePreVote narrates the start of a pre-vote. again means that the previous one failed.
func (n *narrator) notePreVote(s *server, again bool) {
	st, ev := &s.status, &n.w.happening
	if len(st.PreVotes) == 0 ||
		ev.Kind != netsim.Timer || ev.Node != s.node || raft.TimerKey(ev.Key) != raft.TimerElection {
		return
	}
	if again {
		n.add(NoteOther, s.id, st.Term, "%s did not get a majority within %d ms and starts another pre-vote for term %d",
			name(s.id), s.waited/time.Millisecond, st.Term+1)
		return
	}
	n.add(NoteElection, s.id, st.Term, "%s and starts a pre-vote for term %d", n.timeoutReason(s, st.Role, st.Term), st.Term+1)
}

// votesText names the votes with which s wins, including its own.
func (n *narrator) votesText(s *server, before []raft.ID) string {
	voters := n.votersFor(s, before)
	others := slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return id == s.id })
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
		return " with its own vote and " + those + names(others)
	case len(others) == 1:
		return " with the vote of " + names(others)
	}
	return " with the votes of " + names(others)
}

// votersFor returns the servers that voted for s, before this event or in it.
func (n *narrator) votersFor(s *server, before []raft.ID) []raft.ID {
	ids := slices.Clone(before)
	if ev := &n.w.happening; ev.Kind == netsim.Delivery && ev.Node == s.node {
		if m, ok := ev.Payload.(*raft.RequestVoteReply); ok && m.Granted && m.Term == s.status.Term {
			ids = append(ids, raft.ID(ev.Peer))
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// noteSticky narrates that a server ignores a vote request because of leader stickiness.
func (n *narrator) noteSticky(s *server, from raft.ID) {
	st := &s.status
	switch {
	case !st.Sticky:
	case st.Role == raft.Leader:
		n.add(NoteOther, s.id, st.Term, "%s leads term %d and ignores the vote request of %s", name(s.id), st.Term, name(from))
	case st.Leader != raft.None:
		n.add(NoteOther, s.id, st.Term, "%s recently got a message from %s as leader, and ignores the vote request of %s", name(s.id), name(st.Leader), name(from))
	default: // after a restart or a forced timeout
		n.add(NoteOther, s.id, st.Term, "%s may have heard from a leader recently and ignores the vote request of %s", name(s.id), name(from))
	}
}

// whyNoVote returns the reason for a refused vote, if the voter's state still shows it: an
// earlier vote, or a more up-to-date log.
func (n *narrator) whyNoVote(s *server, from raft.ID) string {
	v := &n.w.servers[from-1]
	if !v.up || v.status.Term != s.status.Term {
		return ""
	}
	if slices.Contains(v.status.Without, "one-vote-per-term") {
		return n.behind(s, from) // an earlier vote is no reason then
	}
	if vote := v.status.Vote; vote != raft.None && vote != s.id {
		if vote == from {
			return ": it has voted for itself"
		}
		return ": it has voted for " + name(vote)
	}
	if v.status.Vote == raft.None {
		return n.behind(s, from)
	}
	return ""
}

// behind returns a clause that says that the other server's log is more up to date, or "" if it
// is not, or if the servers do not compare logs.
func (n *narrator) behind(s *server, other raft.ID) string {
	index, term := s.lastOf()
	itsIndex, itsTerm := n.w.servers[other-1].lastOf()
	switch {
	case n.lacks("election-restriction"):
	case n.lacks("compare-last-terms"):
		if itsIndex > index {
			return fmt.Sprintf(": its log is longer and ends at %d, not %d", itsIndex, index)
		}
	case itsTerm > term || itsTerm == term && itsIndex > index:
		return fmt.Sprintf(": its log is more up to date and ends at %d, term %d, not %d, term %d", itsIndex, itsTerm, index, term)
	}
	return ""
}

// lastOf returns the last index and term of a server's log, or of its snapshot if the log is
// empty.
func (s *server) lastOf() (raft.Index, raft.Term) {
	if e := s.disk.entry(s.disk.last()); s.shares && len(s.saves) == 0 && e != nil {
		return e.Index, e.Term // our node saves each entry as it appends it
	}
	st := s.logged()
	if n := len(st.Log); n > 0 {
		return st.Log[n-1].Index, st.Log[n-1].Term
	}
	return st.Snapshot.Index, st.Snapshot.Term
}

// noteTransfer narrates the outcome of a leadership transfer.
func (n *narrator) noteTransfer(s *server, a *raft.Answer) {
	// The status is still that before this event.
	heir := s.status.Transferee
	switch a.Outcome {
	case raft.Done:
		n.add(NoteOther, s.id, s.status.Term, "%s has handed over: %s has started an election", name(s.id), name(a.Leader))
	case raft.Aborted:
		n.add(NoteOther, s.id, s.status.Term, "%s aborts the transfer to %s and stays leader", name(s.id), name(heir))
	case raft.Lost:
		n.add(NoteOther, s.id, s.status.Term, "The transfer to %s fails: %s is no longer the leader", name(heir), name(s.id))
	default: // s is not the leader or is busy, or the target is not a voter
		n.add(NoteOther, s.id, s.status.Term, "%s refuses the leadership transfer: %s", name(s.id), a.Outcome)
	}
}
