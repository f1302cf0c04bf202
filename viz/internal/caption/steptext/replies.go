package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// This file tells how a leader handles the replies to its AppendEntries.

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
			s.addOutcome(and, "steps down")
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
		s.forbid(outdatedReply)
	}
	if now.Match > m.Index && rule.IsOff(s.view, rulename.MatchOnlyWhatWasSent) {
		s.despite(fmt.Sprint("The reply only confirms entry ", m.Index), fmt.Sprintf("counts %s up to entry %d", s.peer, now.Match))
		limit := fmt.Sprint("a matchIndex of at most ", max(m.Index, was.Match))
		s.forbid(breach{deed: "counts too much", noun: limit, rules: []string{rulename.MatchOnlyWhatWasSent}})
	}
	if s.now.Raft.Commit > s.was.commit {
		return // the commit is the news, and its comparison shows this follower
	}

	update := fmt.Sprintf("sets its matchIndex for %s to %d", s.peer, now.Match)
	if now.Next != was.Next && now.Next == now.Match+1 {
		update += fmt.Sprint(" and its nextIndex to ", now.Next)
	}
	s.add(Routine, opens, update)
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

	tellEarlierOptimism(s, was)
	lowers := fmt.Sprintf("lowers its nextIndex for %s from %d to %d", s.peer, was.Next, now.Next)
	results := append([]string{lowers}, s.untold.take(toServers)...)
	if m.Index == 0 {
		s.does(results...)
		return
	}
	s.because(fmt.Sprintf("The check at entry %d failed", m.Index), results...)
	if now.Next < m.Index && m.ConflictIndex != 0 && now.Next >= m.ConflictIndex {
		s.stateAs(Aside, "The reply's hint lets it go back several entries at once (not in Figure 2)")
	}
}
