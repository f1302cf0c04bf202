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
	case st.Role == raft.Candidate && (role != raft.Candidate || st.Term != term):
		n.add(NoteElection, s.id, st.Term, "%s asks for votes in term %d", n.whyStands(s, role, term), st.Term)
	case st.Role == raft.Leader && role != raft.Leader:
		text := fmt.Sprintf("%s wins term %d", name(s.id), st.Term)
		text += n.votesText(s, votes)
		n.add(NoteLeader, s.id, st.Term, "%s", text)
	case st.Role == raft.Follower && role != raft.Follower:
		switch {
		case st.Term != term:
			was := "leads"
			if role == raft.Candidate {
				was = "stands for"
			}
			n.add(NoteStepDown, s.id, st.Term, "%s %s term %d no longer: it has seen term %d", name(s.id), was, term, st.Term)
		case role == raft.Leader && len(st.Config.Voters) > 0 && standing(&st.Config, s.id) == Outside && st.ConfigIndex <= st.Commit:
			n.add(NoteStepDown, s.id, st.Term, "%s steps down, for it belongs to the cluster no longer", name(s.id))
		case st.Leader == raft.None:
			n.add(NoteStepDown, s.id, st.Term, "%s has not heard from a majority for %d ms and steps down", name(s.id), s.waited/time.Millisecond)
		default:
			n.add(NoteStepDown, s.id, st.Term, "%s gives way to %s, the leader of term %d", name(s.id), name(st.Leader), st.Term)
		}
	}
}

// whyStands says who stands for election and why; role and term are those before.
func (n *narrator) whyStands(s *server, role raft.Role, term raft.Term) string {
	if ev := &n.w.happening; ev.Kind == netsim.Delivery && ev.Node == s.node {
		if _, ok := ev.Payload.(*raft.TimeoutNow); ok {
			return fmt.Sprintf("%s is to take over from %s and", name(s.id), name(raft.ID(ev.Peer)))
		}
		return name(s.id) + " hears from a majority that it could win and"
	}
	return n.whyAsks(s, role, term) + " and"
}

// whyAsks says whose patience has run out, and with whom.
func (n *narrator) whyAsks(s *server, role raft.Role, term raft.Term) string {
	if role == raft.Candidate {
		return fmt.Sprintf("%s won no majority in term %d within %d ms", name(s.id), term, s.waited/time.Millisecond)
	}
	return fmt.Sprintf("%s has not heard from a leader for %d ms", name(s.id), s.waited/time.Millisecond)
}

// noteAsking tells that a server asks around before it stands for election; again
// says that it did so before, in vain.
func (n *narrator) noteAsking(s *server, again bool) {
	st, ev := &s.status, &n.w.happening
	if len(st.PreVotes) == 0 ||
		ev.Kind != netsim.Timer || ev.Node != s.node || raft.TimerKey(ev.Key) != raft.TimerElection {
		return
	}
	if again {
		n.add(NoteOther, s.id, st.Term, "%s got no majority behind it within %d ms and asks again whether it could win term %d",
			name(s.id), s.waited/time.Millisecond, st.Term+1)
		return
	}
	n.add(NoteElection, s.id, st.Term, "%s and asks whether it could win term %d", n.whyAsks(s, st.Role, st.Term), st.Term+1)
}

// votesText says with whose votes s wins, its own among them, since a majority
// counts it too.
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

// votersFor lists whose votes s has been given: those that it had before this
// event, and one that this event brings.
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

// noteSticky tells of a server that does not even answer somebody who would depose
// its leader.
func (n *narrator) noteSticky(s *server, from raft.ID) {
	st := &s.status
	switch {
	case !st.Sticky:
	case st.Role == raft.Leader:
		n.add(NoteOther, s.id, st.Term, "%s leads term %d and does not answer %s, which would have its place", name(s.id), st.Term, name(from))
	case st.Leader != raft.None:
		n.add(NoteOther, s.id, st.Term, "%s hears from %s, its leader, and does not answer %s", name(s.id), name(st.Leader), name(from))
	default: // it restarted, or was made to time out
		n.add(NoteOther, s.id, st.Term, "%s may still be bound to a leader and does not answer %s", name(s.id), name(from))
	}
}

// whyNoVote says what kept a voter from voting for s in the term of s, where it is
// still to be seen: a vote for somebody else, or a log that is more up to date.
func (n *narrator) whyNoVote(s *server, from raft.ID) string {
	v := &n.w.servers[from-1]
	if !v.up || v.status.Term != s.status.Term {
		return ""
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

// behind says that the log of s is less up to date than that of another, if it is.
func (n *narrator) behind(s *server, other raft.ID) string {
	index, term := s.lastOf()
	itsIndex, itsTerm := n.w.servers[other-1].lastOf()
	if itsTerm > term || itsTerm == term && itsIndex > index {
		return fmt.Sprintf(": its log is more up to date and ends at %d, term %d, not %d, term %d", itsIndex, itsTerm, index, term)
	}
	return ""
}

// lastOf is where a log ends: at its last entry or, where there is none, with its
// snapshot.
func (s *server) lastOf() (raft.Index, raft.Term) {
	if e := s.disk.entry(s.disk.last()); s.shares && len(s.saves) == 0 && e != nil {
		return e.Index, e.Term // our node saves at once what it appends
	}
	st := s.logged()
	if n := len(st.Log); n > 0 {
		return st.Log[n-1].Index, st.Log[n-1].Term
	}
	return st.Snapshot.Index, st.Snapshot.Term
}

// noteTransfer tells what became of a transfer that was asked for.
func (n *narrator) noteTransfer(s *server, a *raft.Answer) {
	// Its status is that of before this event.
	heir := s.status.Transferee
	switch a.Outcome {
	case raft.Done:
		n.add(NoteOther, s.id, s.status.Term, "%s has handed over: %s stands for election with its leave", name(s.id), name(a.Leader))
	case raft.Aborted:
		n.add(NoteOther, s.id, s.status.Term, "%s gives the transfer to %s up and leads on", name(s.id), name(heir))
	case raft.Lost:
		n.add(NoteOther, s.id, s.status.Term, "The transfer to %s comes to nothing: %s leads no longer", name(heir), name(s.id))
	default: // asked in vain: it is no leader, is busy, or the other cannot lead
		n.add(NoteOther, s.id, s.status.Term, "%s hands over to nobody: %s", name(s.id), a.Outcome)
	}
}
