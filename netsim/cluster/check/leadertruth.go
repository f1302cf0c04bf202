package check

import "raftarium/raft"

// Match index is true: if a leader's matchIndex for a follower is n, the follower's disk holds the leader's log up to
// index n. A leader that overestimates it can commit an entry without a majority. Other checkers would catch that
// later, but this one points to the cause. It runs whenever a matchIndex in the leader's status changes.
//
// The check is skipped if the follower's disk has a later term, because a newer leader may have changed its log without
// the old leader knowing.
//
// A nextIndex at or below matchIndex isn't a violation, since it only causes entries to be resent. A leader that
// follows Figure 2 literally ends up there if a stale rejection arrives after a newer success.
//
// Not detected: a wrong matchIndex that the status doesn't show.

// matchIndexes holds the last match index checked for each follower, indexed by ID-1. It may not yet cover a server
// that joined later.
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

// excuse marks a match index as checked, because an injected fault set it.
func (checked matchIndexes) excuse(follower raft.ID, match raft.Index) {
	if follower >= 1 && int(follower) <= len(checked) {
		checked[follower-1] = match
	}
}

// checkMatchIndices checks each match index in a leader's status that has changed since the last check.
func checkMatchIndices(f *findings, rec *clusterRecord, leader *server, st *raft.Status) {
	for k := range st.Peers {
		if peer := &st.Peers[k]; !leader.checkedMatch.has(peer) {
			checkMatchIndex(f, rec, leader, peer)
		}
	}
}

// checkMatchIndex checks a leader's match index for a follower. The leader's status must have been recorded.
func checkMatchIndex(f *findings, rec *clusterRecord, leader *server, peer *raft.PeerStatus) {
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
	case peer.Match > raft.Index(max(follower.requested.len(), follower.durable.len())): // no pending write explains it
		f.fail(LeaderTruth, leader.id, "%v, leader of term %d, believes that %v has entries up to index %d, but that follower has stored entries only up to index %d",
			leader.id, term, peer.ID, peer.Match, follower.requested.len()).locate(peer.Match)
	case peer.Match > raft.Index(follower.durable.len()):
		f.fail(LeaderTruth, leader.id, "%v, leader of term %d, believes that %v has entries up to index %d, but the log on that follower's disk ends at index %d",
			leader.id, term, peer.ID, peer.Match, follower.durable.len()).locate(peer.Match)
	case !matchesLeaderLog(&rec.committed, leader, int(peer.Match), &follower.durable):
		f.fail(LeaderTruth, leader.id, "%v, leader of term %d, believes that %v's log matches its own up to index %d, but the logs differ",
			leader.id, term, peer.ID, peer.Match).locate(peer.Match)
	}
}
