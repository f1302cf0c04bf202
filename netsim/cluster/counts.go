package cluster

import (
	"cmp"
	"slices"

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

// canCount reports whether the status of a leader shows the count of an entry.
func canCount(sys *system, leader *server, index raft.Index) bool {
	st := &leader.status
	voters := cmp.Or(len(st.Config.Voters), sys.cfg.Servers)
	omitsMatchIndex := len(st.Peers) == 0 && voters > 1
	isRecording := sys.code.Playback != nil
	if omitsMatchIndex || isRecording {
		return false
	}

	// A committed entry may have had other voters than the present ones. If a Raft uses a configuration only after
	// applying it, that holds even for the entries after the change.
	votersChanged := st.ConfigIndex > index || (leader.usesConfigOnApply() && st.ConfigIndex > 0)
	return index > st.Commit || !votersChanged
}

// countNow returns the present count of an entry for which canCount holds.
func countNow(sys *system, s *server, index raft.Index) Count {
	st := &s.status
	c := Count{Leader: s.id, Term: st.Term, Index: index, Committed: index <= st.Commit}
	c.LogTerm = sys.termInMemory(s, index)
	c.Voters = slices.Clone(st.Config.Voters)
	c.Outgoing = slices.Clone(st.Config.Outgoing)
	if len(c.Voters) == 0 { // this Raft has no changes of membership
		c.Voters = script.FirstServers(sys.cfg.Servers)
	}

	// The Raft of an early exercise saves nothing, so its own copy always counts.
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
