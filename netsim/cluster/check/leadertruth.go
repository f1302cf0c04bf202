package check

import "raftarium/raft"

// Match index is true: if a leader's matchIndex for a follower is n, the follower's disk has the
// leader's log up to index n. A leader that overestimates it can commit an entry that is not on a
// majority. Other checkers would report that later, but this one names the cause. It reads matchIndex
// from the leader's status whenever it changes.
//
// There is no check if the follower's disk has a later term than the leader. A newer leader may then
// have changed the follower's log, and the old leader cannot know that.
//
// A nextIndex at or below matchIndex is no violation, because the leader only sends some entries again.
// A leader that follows Figure 2 literally gets there if an old rejection arrives after a newer
// success.
//
// Not detected: a wrong matchIndex that the status does not show.

// checkMatchIndices checks each match index in a leader's status that has changed since the last check.
func (j *Judge) checkMatchIndices(id raft.ID, s *server, st *raft.Status) {
	for k := range st.Peers {
		p := &st.Peers[k]
		if i := int(p.ID) - 1; i >= 0 && i < len(s.checkedMatch) && s.checkedMatch[i] == p.Match {
			continue
		}
		j.checkMatchIndex(id, s, st.Term, p)
	}
}

// checkMatchIndex checks a leader's match index for a follower.
func (j *Judge) checkMatchIndex(id raft.ID, leader *server, term raft.Term, peer *raft.PeerStatus) {
	if peer.ID < 1 || int(peer.ID) > len(j.record.servers) || peer.ID == id {
		return
	}
	for int(peer.ID) > len(leader.checkedMatch) {
		leader.checkedMatch = append(leader.checkedMatch, 0)
	}
	leader.checkedMatch[peer.ID-1] = peer.Match
	follower := &j.record.servers[peer.ID-1]
	if peer.Match == 0 || follower.state.Term > term {
		return
	}
	at := int(peer.Match)
	if peer.Match > raft.Index(follower.durable.len()) || !j.record.matchesLeaderLog(leader, at, &follower.durable) {
		j.failMatchIndex(id, term, peer, follower)
	}
}

//go:noinline
func (j *Judge) failMatchIndex(id raft.ID, term raft.Term, peer *raft.PeerStatus, follower *server) {
	if peer.Match > raft.Index(follower.durable.len()) {
		j.findings.fail(LeaderTruth, id, "%v, leader of term %d, believes that %v has entries up to index %d, but its durable log ends at index %d",
			id, term, peer.ID, peer.Match, follower.durable.len()).locate(peer.Match)
		return
	}
	j.findings.fail(LeaderTruth, id, "%v, leader of term %d, believes that the log of %v equals its own up to index %d, but it differs",
		id, term, peer.ID, peer.Match).locate(peer.Match)
}
