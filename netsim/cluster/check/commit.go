package check

import "raftarium/raft"

// Commit never regresses (Figure 2: commitIndex "increases monotonically"). The commit
// index in a server's status must not decrease between its start and its crash.
//
// Not detected: a commit index that the status does not show. Its consequences violate
// state machine safety.

// checkCommit checks the commit index in a server's status against the previous one.
func checkCommit(f *findings, s *server, commit raft.Index) {
	if commit < s.commit {
		failRegression(f, s, commit)
	}
}

// failRegression is split out to keep checkCommit small, since that runs for every status.
//
//go:noinline
func failRegression(f *findings, s *server, to raft.Index) {
	f.fail(CommitMonotonic, s.id, "%v's commit index went back from %d to %d", s.id, s.commit, to).locate(s.commit)
}
