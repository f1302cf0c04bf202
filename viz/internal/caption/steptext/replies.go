package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

// This file tells how a leader handles the replies to its AppendEntries, and how it commits.

func tellAppendReply(s *serverStep, m *raft.AppendEntriesReply) {
	if !m.Success {
		s.setBold("%s gets a refusal from %s", s.name, s.peer)
	}
	if tellOutdatedReply(s, m.Term) {
		return
	}

	follower := s.sender().Server
	was, now := s.was.peer(follower), facts.Peer(s.now, follower)
	switch {
	case was == nil: // this Raft doesn't report its followers
	case now == nil: // the leader has just stepped down, or dropped this follower
		nameConfirmation(s, m, was)
	case m.Success:
		tellConfirmation(s, m, was, now)
	default:
		tellRefusal(s, m, was, now)
	}
	tellCommit(s)
	tellSnapshotNeed(s)
}

// tellSnapshotNeed gives the reason why a leader follows up a reply with the start of its snapshot.
func tellSnapshotNeed(s *serverStep) {
	startsSnapshot := func(m *cluster.MessageView) bool {
		chunk, ok := m.Payload.(*raft.InstallSnapshot)
		return ok && chunk.Offset == 0 && m.To == s.sender()
	}
	if len(s.untold[toServers]) > 0 && slices.ContainsFunc(s.sent, startsSnapshot) {
		s.becauseIt("has compacted entries that "+s.peer+" needs", s.untold.take(toServers)...)
		s.notInFigure2 = "snapshots"
	}
}

// tellOutdatedReply tells about a reply that ends the server's leadership, or that the server ignores because it
// doesn't lead in the reply's term. It reports whether the reply is one of those.
func tellOutdatedReply(s *serverStep, term raft.Term) bool {
	if s.tellTerm(term) {
		if s.stepsDown() {
			s.bold += ", and steps down"
		}
		return true
	}

	leadsTerm := s.was.role == raft.Leader && term == s.was.term
	if leadsTerm || !s.isIdle {
		return false
	}
	if s.was.role == raft.Leader {
		s.ignores(fmt.Sprint("Term ", term, " is over"))
	} else {
		s.ignoresAs("is no longer the leader")
	}
	s.routine = true
	return true
}

// nameConfirmation sets the bold line for a reply, if it's a successful one.
func nameConfirmation(s *serverStep, m *raft.AppendEntriesReply, was *raft.PeerStatus) {
	isCurrent := m.Term == s.was.term
	isEarly := m.ConflictIndex != 0
	switch {
	case !m.Success:
	case isEarly:
		s.setBold("%s hears that %s is still writing to its disk", s.name, s.peer)
		s.notInFigure2 = "such reply"
	case !isCurrent || m.Index == 0:
	case m.Index > was.Match:
		s.stored = s.entries(was.Match+1, m.Index)
		s.setBold("%s hears that %s has stored %s", s.name, s.peer, s.stored)
	default:
		s.setBold("%s hears again that %s has entry %d", s.name, s.peer, m.Index)
	}
}

// tellConfirmation tells what a successful reply changes in the leader's view of the follower.
func tellConfirmation(s *serverStep, m *raft.AppendEntriesReply, was, now *raft.PeerStatus) {
	nameConfirmation(s, m, was)
	if now.Match == was.Match {
		switch {
		case tellReads(s):
		case m.Index < was.Match:
			s.becauseIt(fmt.Sprintf("has already heard that %s has entry %d", s.peer, was.Match), "keeps that matchIndex")
		default:
			s.state("%s's matchIndex for %s stays at %d", s.name, s.peer, now.Match)
		}
		if now.Next != was.Next && now.Next == now.Match+1 {
			s.does(fmt.Sprintf("sets its nextIndex for %s to %d", s.peer, now.Next))
		}
		s.routine = s.isIdle
		return
	}
	if m.Term != s.was.term {
		s.state("The reply is from the old term %d, yet %s counts it", m.Term, s.name)
	}
	if s.now.Raft.Commit > s.was.commit {
		return // the commit is the news, and its comparison shows this follower
	}

	update := fmt.Sprintf("sets its matchIndex for %s to %d", s.peer, now.Match)
	if now.Next != was.Next && now.Next == now.Match+1 {
		update += fmt.Sprint(" and its nextIndex to ", now.Next)
	}
	s.does(update)
	tellCount(s, now.Match)
}

// tellReads tells that a reply has confirmed the leadership for waiting reads, and reports whether it has.
func tellReads(s *serverStep) bool {
	if s.now.Raft.Reads >= s.was.reads || len(s.untold[toClients]) == 0 {
		return false
	}
	s.becauseIt("now considers its leadership confirmed", s.untold.take(toClients)...)
	s.notInFigure2 = "such reads"
	return true
}

// tellRefusal tells how a leader backs up after a failed consistency check, or why it doesn't.
func tellRefusal(s *serverStep, m *raft.AppendEntriesReply, was, now *raft.PeerStatus) {
	if now.Next >= was.Next {
		switch {
		case m.RefusesTerm():
			s.ignores("The refused request was from an earlier term")
		case was.Match >= m.Index:
			s.ignoresAs(fmt.Sprintf("has since heard that %s has entry %d", s.peer, m.Index))
		case was.Next <= m.Index:
			s.ignoresAs(fmt.Sprintf("has already lowered its nextIndex for %s to %d", s.peer, was.Next))
		case now.Next == was.Next:
			s.state("%s's nextIndex for %s stays at %d", s.name, s.peer, now.Next)
		}
		s.routine = s.isIdle
		return
	}

	lowers := fmt.Sprintf("lowers its nextIndex for %s from %d to %d", s.peer, was.Next, now.Next)
	results := append([]string{lowers}, s.untold.take(toServers)...)
	if m.Index == 0 {
		s.does(results...)
		return
	}
	s.because(fmt.Sprintf("The check at entry %d failed", m.Index), results...)
	if now.Next < m.Index && m.ConflictIndex != 0 && now.Next >= m.ConflictIndex {
		s.state("The reply's hint lets it go back several entries at once (not in Figure 2)")
	}
}

// countAt returns the leader's count for its entry at index, and shows it. ok is false if the run lacks the facts.
func countAt(s *serverStep, index raft.Index) (t tally, isFromOwnTerm, ok bool) {
	c, ok := s.view.CountOf(s.now.ID, index)
	if !ok || c.Index != index {
		return tally{}, false, false
	}

	// A copy whose reply is still in flight doesn't count, so it gets no frame.
	comparison := entrytext.CompareCount(s.view, s.now.ID, index)
	comparison.Cells = slices.DeleteFunc(comparison.Cells, func(cell scene.Cells) bool { return !c.Confirmed(cell.Server) })
	s.compare(comparison)
	return newTally(c.Voters, c.Outgoing, c.Confirmed), c.LogTerm == c.Term, true
}

// tellCount says why a new copy of the entry at index commits nothing.
func tellCount(s *serverStep, index raft.Index) {
	if index <= s.was.commit {
		s.state("Entry %d is already committed", index)
		return
	}

	if entry := s.now.Raft.Entry(index); entry != nil && entry.Term < s.now.Raft.Term {
		// The logs show this entry as committed, so "counting doesn't commit it" would look like a contradiction.
		knowsCommit := func(other cluster.ServerView) bool { return other.Raft.Commit >= index && facts.Stores(&other, entry) }
		if i := slices.IndexFunc(s.view.Servers, knowsCommit); i >= 0 && s.now.Raft.Commit < index {
			s.state("%s knows that entry %d is committed, but %s doesn't yet", words.Name(s.view.Servers[i].ID), index, s.name)
			return
		}
		if slices.Contains(s.askedLater, index) { // that its copies commit nothing could be the answer
			return
		}
	}

	switch t, isFromOwnTerm, ok := countAt(s, index); {
	case !ok:
	case !t.isMajority():
		s.state("Entry %d is confirmed on %s", index, t.progress("server"))
	case !isFromOwnTerm:
		s.state("Entry %d is confirmed on a majority, but it's from an earlier term, so counting doesn't commit it", index)
	}
}

// tellCommit gives the reason for a leader's commit, if there is one in this event.
func tellCommit(s *serverStep) {
	commit := s.now.Raft.Commit
	if commit <= s.was.commit || s.was.role != raft.Leader {
		return
	}
	committed := s.entries(s.was.commit+1, commit)
	s.bold += ", and commits " + either(committed == s.stored, either(commit == s.was.commit+1, "it", "them"), committed)

	// The leader may have compacted the entry already. The narration saw the count before that.
	t, isFromOwnTerm, hasCount := countAt(s, commit)
	because := cluster.BecauseUnstated
	if n := s.note(cluster.SaysCommit); n != nil && n.Index == commit {
		because = n.Because
	}
	followsRule := hasCount && t.isMajority() && isFromOwnTerm
	hadBothMajorities := !hasCount && because == cluster.BecauseJointMajorities
	hadMajority := !hasCount && because == cluster.BecauseMajorityStored

	raises := s.untold.take(onCommit)
	switch {
	case followsRule || hadMajority || hadBothMajorities:
		majority := either(t.isJoint() || hadBothMajorities, "both majorities", "a majority")
		s.state("%s counts %s for entry %d, from the current term, so commitIndex becomes %[3]d", s.name, majority, commit)
		if commit > s.was.commit+1 {
			s.state("Earlier entries commit with it")
		}
	case !hasCount:
		s.does(raises...)
	case !t.isMajority():
		s.state("Entry %d is confirmed on only %s, yet commitIndex becomes %[1]d", commit, t.share("server"))
	default:
		s.state("Entry %d is from an earlier term, yet commitIndex becomes %[1]d", commit)
	}
}
