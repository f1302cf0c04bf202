package cluster

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Count is a leader's tally of the acknowledgements for an entry. Like [RequestDecision], it keeps the facts separate
// from the outcome, so a faulty leader's Count may show an entry committed with too few servers.
type Count struct {
	Leader  raft.ID
	Term    raft.Term // the leader's term
	Index   raft.Index
	LogTerm raft.Term // the entry's term
	// Voters and Outgoing come from the leader's configuration. They are read-only.
	Voters, Outgoing []raft.ID
	// Committed means that the leader's commit index has reached the entry.
	Committed bool

	confirmed uint64 // bitmask, with bit 1<<ID per server
}

// Confirmed reports whether server id counts towards the majority. The leader counts once the entry is on its disk, and
// a follower once its matchIndex reaches the entry, so a follower whose reply is still in flight doesn't count.
func (c *Count) Confirmed(id raft.ID) bool { return c.confirmed&(1<<id) != 0 }

// canCount reports whether the leader's status is enough to compute the Count for index.
func canCount(sys *system, leader *server, index raft.Index) bool {
	st := &leader.status
	voters := cmp.Or(len(st.Config.Voters), sys.cfg.Servers)
	omitsMatchIndex := len(st.Peers) == 0 && voters > 1
	isRecording := sys.code.Playback != nil
	if omitsMatchIndex || isRecording {
		return false
	}

	// An entry may have been committed under different voters. If the node adopts configurations only when it applies
	// them, that's true even of entries after the change.
	votersChanged := st.ConfigIndex > index || (leader.usesConfigOnApply() && st.ConfigIndex > 0)
	return index > st.Commit || !votersChanged
}

// countNow returns the current Count for index. canCount must be true.
func countNow(sys *system, s *server, index raft.Index) Count {
	st := &s.status
	c := Count{Leader: s.id, Term: st.Term, Index: index, Committed: index <= st.Commit}
	c.LogTerm = sys.termInMemory(s, index)
	c.Voters = slices.Clone(st.Config.Voters)
	c.Outgoing = slices.Clone(st.Config.Outgoing)
	if len(c.Voters) == 0 { // this Raft doesn't support membership changes
		c.Voters = script.FirstServers(sys.cfg.Servers)
	}

	// In the early exercises Raft saves nothing, so the leader's own copy always counts.
	if !sys.code.needsDisks() || s.disk.has(index, c.LogTerm) {
		c.confirmed = 1 << s.id
	}
	for i := range st.Peers {
		if peer := &st.Peers[i]; peer.Match >= index && peer.ID != s.id {
			c.confirmed |= 1 << peer.ID
		}
	}
	return c
}
