package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file tells a finished write.

func tellWrite(s *serverStep) {
	stored, isPlural := storedNouns(s)
	if len(stored) > 0 {
		s.setBold("%s's disk stores %s", s.name, words.List(stored))
	}

	// A disk can't commit, so such a line begins with the leader. So does an account, whose counterpart may commit.
	commits := s.now.Raft.Commit > s.was.commit
	if s.was.role == raft.Leader && (commits || s.spellsOut) {
		s.stored = words.List(stored)
		s.setBold("%s %s", s.name, words.Either(len(stored) == 0, "completes a write", "stores "+s.stored))
	}

	// A message whose cause is an earlier event was waiting for this write.
	isNew := func(m *cluster.MessageView) bool { return m.Cause == s.ID && m.To.Server != raft.None }
	var released []string
	if !slices.ContainsFunc(s.sent, isNew) {
		released = s.untold.take(toServers)
	}

	durable := s.now.Durable
	countsOwnCopy := s.was.role == raft.Leader && s.now.Raft.Role == raft.Leader && durable > s.was.durable
	releasesTooMuch := slices.ContainsFunc(s.sent, func(m *cluster.MessageView) bool {
		return s.isUnsavedVote(m) || s.isUnsavedConfirmation(m) || s.isUnsavedCandidacy(m)
	})
	switch {
	case commits && s.was.role == raft.Leader:
		tellCommit(s)
		s.does(released...)
	case len(stored) == 0 && len(released) > 0, releasesTooMuch:
		s.does(released...)
	case len(stored) == 0:
	case countsOwnCopy && len(released) == 0 && s.followsRaft():
		s.state("%s's own copy now counts towards a majority", s.name)
		tellCount(s, durable)
	case countsOwnCopy && len(released) == 0: // it may have counted its copy all along
		tellCount(s, durable)
	case s.followsRaft():
		s.because(words.Either(isPlural, "They now survive a crash", "That now survives a crash"), released...)
	default: // the server may not read its disk after a restart
		s.because("The write is complete", released...)
	}
}

// storedNouns names what the write has added to the server's disk, and marks the entries among that.
func storedNouns(s *serverStep) (nouns []string, isPlural bool) {
	saved := s.now.Saved
	if saved.Term != s.was.saved.Term {
		nouns = append(nouns, fmt.Sprint("term ", saved.Term))
	}
	if saved != s.was.saved && saved.Vote != raft.None {
		nouns = append(nouns, voteNoun(s.now.ID, saved.Vote))
	}

	first, last := s.was.durable+1, s.now.Durable
	if s.now.LastOverwrite.Event == s.ID {
		first = s.now.LastOverwrite.From
	}
	// The log in memory may have changed since the write began.
	inMemory := s.now.Raft.Entry(last)
	showsDisk := inMemory != nil && inMemory.Term == s.view.DurableTerm(s.now.ID, last)
	switch {
	case first <= last && showsDisk:
		nouns = append(nouns, s.entries(first, last))
		s.markCells(first, last)
	case first <= last: // it may be a snapshot
		nouns = append(nouns, fmt.Sprint("everything up to entry ", last))
	case len(nouns) == 0 && s.now.Raft.Snapshot.Index > 0 && s.followsRaft() && s.now.LastOverwrite.Event != s.ID:
		nouns = append(nouns, "a snapshot") // our Raft writes nothing else
		s.notInFigure2 = "snapshots"
	}
	return nouns, len(nouns) > 1 || (showsDisk && first < last)
}
