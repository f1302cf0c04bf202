package cluster

import "raftarium/raft"

// takeover remembers the Count with which a new leader committed entries from earlier terms, because its later state
// doesn't show which entry it counted.
//
// Suppose S1 wins term 3 with commit index 4, holding entries 5 and 6 from term 2. It appends entry 7, and commits all
// three once a majority has that entry (§5.4.2). count then describes entry 7, and first is 5.
type takeover struct {
	count *Count     // immutable; nil until the server has committed as a leader
	first raft.Index // that commit covered entries first to count.Index

	lastCommit raft.Index // the server's commit index after its previous step
	// finishedTerm is the last term in which the server committed one of its own entries. Later commits in that term
	// cover no earlier terms, so they leave count alone.
	finishedTerm raft.Term
}

// covers reports whether the recorded commit included index.
func (t *takeover) covers(index raft.Index) bool {
	return t.count != nil && t.first <= index && index <= t.count.Index
}

// update must be called after each of the server's steps.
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
