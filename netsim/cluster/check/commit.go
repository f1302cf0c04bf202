package check

import "raftarium/raft"

// Commit never regresses (Figure 2: commitIndex "increases monotonically"). The commit
// index in a server's status must not decrease between its start and its crash.
//
// Not detected: a commit index that the status does not show. Its consequences violate
// state machine safety.

// checkCommit checks the commit index in a server's status against the previous one.
func (j *Judge) checkCommit(id raft.ID, s *server, commit raft.Index) {
	if commit < s.commit {
		j.failRegression(id, s.commit, commit)
	}
	s.commit = commit
}

// failRegression is separate, so that checkCommit, which runs for every status, stays small.
//
//go:noinline
func (j *Judge) failRegression(id raft.ID, from, to raft.Index) {
	j.findings.fail(CommitMonotonic, id, "the commit index of %v went back from %d to %d", id, from, to).locate(from)
}
