package cluster

import (
	"slices"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Count is a leader's count of the confirmations for an entry. Like a [RequestDecision], it keeps the facts apart from the
// answer, so the count of a faulty leader may have too few servers for a committed entry.
type Count struct {
	Leader  raft.ID
	Term    raft.Term // of the leader
	Index   raft.Index
	LogTerm raft.Term // of the entry
	// Voters and Outgoing are those of the leader's configuration. They are read-only.
	Voters, Outgoing []raft.ID
	// Committed means that the leader's commit index has reached the entry.
	Committed bool

	confirmed uint64 // the bit 1<<ID for each server
}

// Confirmed reports whether a server counts: the leader if its disk has the entry, and a follower if its matchIndex
// has reached it. So a copy whose reply is in flight does not count.
func (c *Count) Confirmed(id raft.ID) bool { return c.confirmed&(1<<id) != 0 }

// takeover has the latest commit with which a server, as a leader, has committed entries of earlier terms. The later
// state does not show which entry it has counted for them.
type takeover struct {
	count *Count     // immutable; nil if there is no such commit
	after raft.Index // the commit has covered the entries after this index, up to count.Index

	commit  raft.Index // the server's commit index after its last step
	settled raft.Term  // it has committed an entry of its own in this term, so no earlier entry waits any more
}

// keepTakeover updates the takeover of a server after its step.
func (o *observer) keepTakeover(s *server) {
	t := &o.takeovers[s.id-1]
	st := &s.status
	before := t.commit
	t.commit = st.Commit
	if st.Role != raft.Leader || st.Commit <= before || t.settled == st.Term {
		return
	}

	if count, ok := o.countNow(s, st.Commit); ok {
		t.count = &count
		t.after = before
		if count.LogTerm == st.Term {
			t.settled = st.Term
		}
	}
}

// CountOf returns the count that decides about an entry in the log of a server. While the server leads, that is the
// present count of the entry. But an entry of an earlier term commits together with a later one (§5.4.2). From then
// on, the result is the count of that later entry at its commit, even after a crash of the server.
//
// ok is false if the run lacks the facts: see [View.Decisions].
func (v *View) CountOf(id raft.ID, index raft.Index) (c Count, ok bool) {
	w := v.currentWorld()
	shown := v.Server(id)
	if w == nil || shown == nil || shown.Raft.Entry(index) == nil {
		return Count{}, false
	}

	st := &shown.Raft
	leads := shown.Up && st.Role == raft.Leader
	if leads && (index > st.Commit || st.Entry(index).Term == st.Term) {
		return w.obs.countNow(&w.servers[id-1], index)
	}
	t := &w.obs.takeovers[id-1]
	if t.count == nil || index <= t.after || index > t.count.Index {
		return Count{}, false
	}
	counted := st.Entry(t.count.Index)
	return *t.count, counted != nil && counted.Term == t.count.LogTerm
}

// countNow returns the present count of a leader's entry. ok is false if the node reports no matchIndex, or if
// other voters than the present ones may have committed the entry.
func (o *observer) countNow(s *server, index raft.Index) (c Count, ok bool) {
	w := o.w
	st := &s.status
	_, adoptsLate := s.raft.(raft.ConfigOnApply)
	votersChanged := st.ConfigIndex > index || (adoptsLate && st.ConfigIndex > 0)
	c = Count{Leader: s.id, Term: st.Term, Index: index, Committed: index <= st.Commit}
	if w.code.Playback != nil || (c.Committed && votersChanged) {
		return Count{}, false
	}

	c.Voters = slices.Clone(st.Config.Voters)
	c.Outgoing = slices.Clone(st.Config.Outgoing)
	if len(c.Voters) == 0 { // this Raft has no changes of membership
		c.Voters = script.FirstServers(w.cfg.Servers)
	}
	if len(st.Peers) == 0 && len(c.Voters) > 1 {
		return Count{}, false
	}

	c.LogTerm = o.termInMemory(s, index)
	needsNoDisk := w.code.Judged != nil && !slices.Contains(w.code.Judged, check.AckDurable) // as in an early exercise
	if needsNoDisk || (narratedWorld{w}).Stores(s.id, index, c.LogTerm) {
		c.confirmed = 1 << s.id
	}
	for i := range st.Peers {
		if peer := &st.Peers[i]; peer.Match >= index && peer.ID != s.id {
			c.confirmed |= 1 << peer.ID
		}
	}
	return c, true
}
