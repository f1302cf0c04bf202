package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/fate"
)

// Two functions of package fate find conflicts. FirstCommittedConflict finds only an entry that differs from a committed
// one, and decides the outline of the cells. FirstConflict also finds an entry that is certain to be lost before another
// one is committed there, and decides the note.

// committedConflict returns the first index at which a log has another entry than the committed one, or 0. The cells
// have a warning outline from there on.
func committedConflict(v *cluster.View, in *In, s *cluster.ServerView) raft.Index {
	if !in.showsConflicts() {
		return 0
	}
	return fate.FirstCommittedConflict(v, s)
}

// conflictsWithCommit describes an entry that differs from the committed entries, and whose fate is not certain.
const conflictsWithCommit = "conflicts with a commit"

// describeFate says what will become of a server's entry at an index, which must be at or after its first conflict.
func describeFate(v *cluster.View, s *cluster.ServerView, i raft.Index) string {
	switch fate.Of(v, s, s.Raft.Entry(i)) {
	case fate.WillBeOverwritten:
		return "will be overwritten"
	case fate.NeverCommitted:
		return "can never be committed"
	}
	return conflictsWithCommit
}
