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

// matchIndexes has, by ID-1, a leader's last match index for each follower that was checked. It may be too short for
// a server that has joined.
type matchIndexes []raft.Index

func (checked matchIndexes) has(peer *raft.PeerStatus) bool {
	i := int(peer.ID) - 1
	return i >= 0 && i < len(checked) && checked[i] == peer.Match
}

func (checked *matchIndexes) add(peer *raft.PeerStatus) {
	for int(peer.ID) > len(*checked) {
		*checked = append(*checked, 0)
	}
	(*checked)[peer.ID-1] = peer.Match
}

// excuse lets a match index count as checked, because a fault has set it.
func (checked matchIndexes) excuse(follower raft.ID, match raft.Index) {
	if follower >= 1 && int(follower) <= len(checked) {
		checked[follower-1] = match
	}
}

// checkMatchIndices checks each match index in a leader's status that has changed since the last check.
func checkMatchIndices(f *findings, rec *record, leader *server, st *raft.Status) {
	for k := range st.Peers {
		if peer := &st.Peers[k]; !leader.checkedMatch.has(peer) {
			checkMatchIndex(f, rec, leader, peer)
		}
	}
}

// checkMatchIndex checks a leader's match index for a follower. The leader's status must have been recorded.
func checkMatchIndex(f *findings, rec *record, leader *server, peer *raft.PeerStatus) {
	if peer.ID < 1 || int(peer.ID) > len(rec.servers) || peer.ID == leader.id {
		return
	}
	leader.checkedMatch.add(peer)

	follower := &rec.servers[peer.ID-1]
	term := leader.statusLeaderTerm
	if peer.Match == 0 || follower.state.Term > term {
		return
	}

	switch {
	case peer.Match > raft.Index(follower.durable.len()):
		f.fail(LeaderTruth, leader.id, "%v, leader of term %d, believes that %v has entries up to index %d, but its durable log ends at index %d",
			leader.id, term, peer.ID, peer.Match, follower.durable.len()).locate(peer.Match)
	case !matchesLeaderLog(&rec.committed, leader, int(peer.Match), &follower.durable):
		f.fail(LeaderTruth, leader.id, "%v, leader of term %d, believes that the log of %v equals its own up to index %d, but it differs",
			leader.id, term, peer.ID, peer.Match).locate(peer.Match)
	}
}
