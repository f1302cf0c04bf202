package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/names"
)

// This file describes a restart. The commit index is not on disk, so a restarted server has dashed cells and
// no values until a leader tells it of the commits. Without an explanation, that looks like a loss of data.
// The logs draw an entry as a dashed cell until its server knows that it is committed.

// tellRestart returns the fact of the restart in a note, which must name at least one server. The caller has checked
// restoresLogs. While the caption shows, Voice calls fact.renew, so the second sentence changes when the server
// learns of the commits.
func tellRestart(run *diagnosis.Run, n *cluster.Note) fact {
	servers := n.Named.Servers()
	id := servers[0]
	if len(servers) > 1 {
		f := tellRestartOfSeveral(run, servers)
		f.renew = func(run *diagnosis.Run) fact { return tellRestartOfSeveral(run, servers) }
		return f
	}
	if hasEmptyDisk(n) {
		return newsFact(rankMajor, actionTopic, compose("%v restarted. Its disk was empty, so it had no term, no vote and no log.", id)).aboutServer(id)
	}
	f := tellRestartOfOne(run, id)
	f.renew = func(run *diagnosis.Run) fact { return tellRestartOfOne(run, id) }
	return f
}

// hasEmptyDisk reports whether the single server of a restart has found nothing on its disk. The note has the term
// and the last index from that disk.
func hasEmptyDisk(n *cluster.Note) bool { return n.Term == 0 && n.Index == 0 }

// restartedWithLogs returns the first sentence of a restart.
func restartedWithLogs(servers []raft.ID) phrase {
	if len(servers) == 1 {
		return compose("%v restarted with its log from disk.", servers[0])
	}
	return compose("%v restarted with their logs from disk.", list(servers))
}

// tellRestartOfOne tells how much a restarted server knows of the commits.
func tellRestartOfOne(run *diagnosis.Run, id raft.ID) fact {
	back := restartedWithLogs([]raft.ID{id})
	s := run.Server(id)
	leader := run.Leader()
	// The server can learn of the commits only if heartbeats reach it, it does not reject them for their lower term,
	// and its disk can save. The leader is not nil if followsLeader is set.
	followsLeader := s != nil && sendsHeartbeatsTo(run, leader, id) && s.Raft.Term <= leader.Raft.Term && !s.DiskFull

	text := back
	switch {
	case hasForgottenCommits(run, id) && followsLeader && leader.Raft.Commit > s.Raft.Commit:
		// The caption stays for as long as the cells are dashed, because renew then also resets its display.
		text = compose("%v The leader will tell it how much is committed.", back)
		return newsFact(rankMajor, actionTopic, text, back).aboutServer(id).withDisplay(displayUntilFalse)
	case hasForgottenCommits(run, id):
		text = compose("%v It does not know yet how much is committed.", back)
	case followsLeader && s.Raft.Term == leader.Raft.Term && s.Raft.Commit > s.Raft.Snapshot.Index:
		text = compose("%v It now knows how much is committed.", back)
	}
	return newsFact(rankMajor, actionTopic, text, back).aboutServer(id)
}

// tellRestartOfSeveral is tellRestartOfOne for several servers.
func tellRestartOfSeveral(run *diagnosis.Run, servers []raft.ID) fact {
	back := restartedWithLogs(servers)
	if slices.ContainsFunc(servers, func(id raft.ID) bool { return !hasForgottenCommits(run, id) }) {
		return newsFact(rankMajor, actionTopic, back)
	}
	const unaware = "They do not know yet how much is committed."
	counted := compose("%v servers restarted with their logs from disk.", names.OpeningNumber(len(servers)))
	return newsFact(rankMajor, actionTopic, compose("%v %v", back, unaware), compose("%v %v", counted, unaware))
}

// hasForgottenCommits reports whether a server has learnt of no commit since it loaded its disk, although
// the cluster has committed entries at the indexes of its log.
func hasForgottenCommits(run *diagnosis.Run, id raft.ID) bool {
	s := run.Server(id)
	if s == nil || !s.Up {
		return false
	}
	// A restart sets the commit index to the index of the snapshot, so a higher one was learnt since.
	return s.Raft.Commit <= s.Raft.Snapshot.Index && s.Raft.Commit < min(run.Stats.Committed, s.Raft.Last())
}

// sendsHeartbeatsTo reports whether the heartbeats of a leader, which may be nil, reach another voter.
func sendsHeartbeatsTo(run *diagnosis.Run, leader *cluster.ServerView, id raft.ID) bool {
	// An obstacle is a reason why the leader cannot be expected to commit, such as a missing majority.
	if leader == nil || leader.ID == id || run.HasObstacle(leader) {
		return false
	}
	return slices.Contains(query.ReachedVoters(run, leader), id)
}

// restoresLogs reports whether the servers of a restart are known to have their logs back, or a single one
// is known to have an empty disk. The note has no disks for several servers, and one of them may be wiped.
func restoresLogs(run *diagnosis.Run, n *cluster.Note) bool {
	count := len(n.Named.Servers())
	// BrokenAssumptions is set once any disk was wiped. mostNamedServers limits the list of names in the caption.
	disksAreKnown := count == 1 || (count > 1 && count <= mostNamedServers && !run.BrokenAssumptions)
	// FollowsFigure2 is false for a Raft that may break the rules of the paper, and so may not have saved its log.
	return n.Says == cluster.SaysRestart && disksAreKnown && run.FollowsFigure2()
}
