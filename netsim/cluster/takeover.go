package cluster

import "raftarium/raft"

// takeover remembers the count with which a new leader has committed the entries of earlier terms. Its later state does
// not show which entry it has counted for them.
//
// Example: S1 wins term 3 with the commit index 4, and has the entries 5 and 6 of term 2. It appends entry 7, and
// commits all three when a majority has that entry (§5.4.2). count is then that of entry 7, and first is 5.
type takeover struct {
	count *Count     // immutable; nil until the server has committed as a leader
	first raft.Index // that commit has covered the entries from first to count.Index

	lastCommit raft.Index // the server's commit index after its previous step
	// finishedTerm is the last term in which it has committed an entry of its own. Its further commits in that
	// term cover no earlier terms, so they leave count alone.
	finishedTerm raft.Term
}

// covers reports whether count has committed the entry at an index.
func (t *takeover) covers(index raft.Index) bool {
	return t.count != nil && t.first <= index && index <= t.count.Index
}

// update handles a step of the server.
func (t *takeover) update(sys *system, s *server) {
	st := &s.status
	oldCommit := t.lastCommit
	t.lastCommit = st.Commit

	commitsAsLeader := st.Role == raft.Leader && st.Commit > oldCommit
	if commitsAsLeader && t.finishedTerm != st.Term && canCount(sys, s, st.Commit) {
		t.count = new(countNow(sys, s, st.Commit))
		t.first = oldCommit + 1
		if t.count.LogTerm == st.Term {
			t.finishedTerm = st.Term
		}
	}
}
