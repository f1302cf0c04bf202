package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
)

// This file holds the captions for snapshots.

func tellCompaction(n *cluster.Note) fact {
	text := compose("%v compacts its log up to index %v into a snapshot.", n.Server, n.Index)
	return newsFact(rankMinor, topic{kind: topicCompaction}, text).aboutServer(n.Server)
}

// tellSnapshotTransfer announces that a follower has started receiving a snapshot.
func tellSnapshotTransfer(n *cluster.Note) fact {
	id, index := n.Server, n.Index
	text := compose("%v is too far behind, so %v sends it a snapshot up to index %v.", id, n.Peer, index)
	return newsFact(rankMajor, topic{kind: topicSnapshot, server: id}, text).aboutServer(id).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		isReceiving := s != nil && s.Up && s.Raft.Incoming.Index == index
		return isReceiving && s.Raft.Last() < index
	})
}

func tellInstalledSnapshot(n *cluster.Note) fact {
	text := compose("%v installs a snapshot up to index %v.", n.Server, n.Index)
	return newsFact(rankMajor, topic{kind: topicSnapshot, server: n.Server, index: n.Index}, text).aboutServer(n.Server)
}

// tellCompactedEntries explains an AppendEntries in flight whose entries its leader's row shows as discarded. Our leader
// keeps them in memory for a follower that replied recently, whereas the paper's has only its snapshot left (§7).
func tellCompactedEntries(run *diagnosis.Run, notes noteList) fact {
	if !run.FollowsFigure2() { // other code may have other reasons
		return fact{}
	}
	for i := range run.InFlight {
		m := &run.InFlight[i]
		request, ok := m.Payload.(*raft.AppendEntries)
		if !ok || len(request.Entries) == 0 {
			continue
		}
		leader := run.Server(m.From.Server)
		isCompacted := diagnosis.LeadsTerm(leader, request.Term) && request.Entries[0].Index <= leader.Raft.Snapshot.Index
		// Any leader may compact entries that are already on their way.
		if !isCompacted || notes.mayHaveCompactedAfter(leader.ID, m.Cause) {
			continue
		}

		sent := compose("%v sent %v compacted entries that it still had in memory.", leader.ID, m.To.Server)
		text := compose("%v The paper's leader would send its snapshot.", sent)
		f := newsFact(rankMajor, topic{kind: topicCompactedEntries}, text).aboutServer(leader.ID)
		f.at = m.Sent
		return f
	}
	return fact{}
}
