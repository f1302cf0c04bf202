package logs

import (
	"bytes"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/fate"
)

// Package fate finds conflicts in two ways. FirstCommittedConflict only finds entries that differ from a committed one,
// and determines the cells' outlines. FirstConflict also finds entries that are bound to be lost although nothing is
// committed at their index yet, and determines the note.

// committedConflict returns the first index at which s's log differs from the committed entries, or 0. Cells get a
// warning outline from there on.
func committedConflict(v *cluster.View, in *In, s *cluster.ServerView) raft.Index {
	if !in.showsConflicts() {
		return 0
	}
	return fate.FirstCommittedConflict(v, s)
}

// isConflicting reports whether s's entry i gets the warning outline, given the result of committedConflict. If Log
// Matching is violated, committed entries and those of a log without conflicts can follow the conflict, and don't get it.
func isConflicting(v *cluster.View, s *cluster.ServerView, i, conflict raft.Index) bool {
	if conflict == 0 || i < conflict {
		return false
	}
	e := s.Raft.Entry(i)
	if fate.IsCommitted(v, fate.IDOf(e)) {
		return hasCommittedTwin(v, e)
	}
	return v.Verdict.Safety || !isInLogWithoutConflict(v, e)
}

// isInLogWithoutConflict reports whether a server whose log agrees with the committed entries has e.
func isInLogWithoutConflict(v *cluster.View, e *raft.Entry) bool {
	return slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool {
		return facts.Stores(&s, e) && fate.FirstCommittedConflict(v, &s) == 0
	})
}

// hasCommittedTwin reports whether a server that hasn't diverged has committed other data at e's index. The terms can
// still match, if one term had two leaders.
func hasCommittedTwin(v *cluster.View, e *raft.Entry) bool {
	for i := range v.Servers {
		s := &v.Servers[i]
		if twin := s.Raft.Entry(e.Index); twin != nil && s.DivergedAt == 0 && s.Raft.Commit >= e.Index {
			return !bytes.Equal(twin.Data, e.Data)
		}
	}
	return false
}

// conflictsWithCommit describes an entry that differs from the committed entries, and whose fate is not certain.
const conflictsWithCommit = "conflicts with a commit"

// describeFate says what will happen to s's entry i, which must be at or after its first conflict.
func describeFate(v *cluster.View, s *cluster.ServerView, i raft.Index) string {
	switch fate.Of(v, s, s.Raft.Entry(i)) {
	case fate.WillBeOverwritten:
		return "will be overwritten"
	case fate.NeverCommitted:
		return "can never be committed"
	}
	return conflictsWithCommit
}
