package voice

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/names"
)

// This file holds the captions for restarts. The commit index isn't persisted, so a restarted server shows dashed
// (uncommitted) cells and no values until it hears from a leader. Without an explanation, that looks like data loss.

// tellRestart announces the restart in n. The caller must have checked restoresLogs, so n names at least one server.
// The second sentence updates when the server learns what is committed.
func tellRestart(run *diagnosis.Run, n *cluster.Note) fact {
	servers := n.Named.Servers()
	id := servers[0]
	if len(servers) > 1 {
		f := tellRestartOfSeveral(run, servers)
		f.rebuild = func(run *diagnosis.Run) fact { return tellRestartOfSeveral(run, servers) }
		return f
	}
	if hasEmptyDisk(n) {
		return newsFact(rankMajor, actionTopic, compose("%v restarted. Its disk was empty, so it had no term, no vote and no log.", id)).aboutServer(id)
	}
	wasBehind := query.NeedsCatchUp(run, run.Server(id))
	f := tellRestartOfOne(run, id, wasBehind)
	f.rebuild = func(run *diagnosis.Run) fact { return tellRestartOfOne(run, id, wasBehind) }
	return f
}

// hasEmptyDisk reports whether the one server restarted in n found its disk empty. n holds the term and last index that
// it loaded.
func hasEmptyDisk(n *cluster.Note) bool { return n.Term == 0 && n.Index == 0 }

// restartedWithLogs returns a restart caption's first sentence.
func restartedWithLogs(servers []raft.ID) phrase {
	if len(servers) == 1 {
		return compose("%v restarted with its log from disk.", servers[0])
	}
	return compose("%v restarted with their logs from disk.", list(servers))
}

// tellRestartOfOne says whether a restarted server knows what is committed yet. If it had missed several
// entries (wasBehind), the caption follows those instead.
func tellRestartOfOne(run *diagnosis.Run, id raft.ID, wasBehind bool) fact {
	restarted := restartedWithLogs([]raft.ID{id})
	s := run.Server(id)
	leader := run.Leader()
	// The server can only learn the commit index if heartbeats reach it, their term isn't stale, and its disk isn't
	// full. followsLeader implies that leader is non-nil.
	followsLeader := s != nil && sendsHeartbeatsTo(run, leader, id) && s.Raft.Term <= leader.Raft.Term && !s.DiskFull
	awaitsCommits := followsLeader && leader.Raft.Commit > s.Raft.Commit
	// While clients are busy, every follower falls behind and catches up again with each commit.
	isQuiet := followsLeader && !run.HasBusyClient() && !run.HasWorkload()
	isCurrent := isQuiet && s.Raft.Term == leader.Raft.Term && s.Raft.Commit >= run.Stats.Committed

	text := restarted
	switch {
	case isQuiet && wasBehind && query.MissingCommits(run, s) > 0:
		text = compose("%v It lacks %v.", restarted, words.Plural(query.MissingCommits(run, s), "committed entry", "committed entries"))
	case hasForgottenCommits(run, id) && awaitsCommits:
		text = compose("%v The leader will tell it how much is committed.", restarted)
	case hasForgottenCommits(run, id):
		text = compose("%v It does not know yet how much is committed.", restarted)
	case isCurrent && wasBehind:
		text = compose("%v It has caught up.", restarted)
	case isCurrent && s.Raft.Commit > s.Raft.Snapshot.Index:
		text = compose("%v It now knows how much is committed.", restarted)
	}

	f := newsFact(rankMajor, actionTopic, text, restarted).aboutServer(id)
	if awaitsCommits && (isQuiet || hasForgottenCommits(run, id)) {
		// The caption stays as long as cells are dashed or missing. After that, rebuild resets its display policy.
		f = f.withDisplay(displayUntilFalse)
	}
	return f
}

func tellRestartOfSeveral(run *diagnosis.Run, servers []raft.ID) fact {
	restarted := restartedWithLogs(servers)
	if slices.ContainsFunc(servers, func(id raft.ID) bool { return !hasForgottenCommits(run, id) }) {
		return newsFact(rankMajor, actionTopic, restarted)
	}
	const unaware = "They do not know yet how much is committed."
	counted := compose("%v servers restarted with their logs from disk.", names.OpeningNumber(len(servers)))
	return newsFact(rankMajor, actionTopic, compose("%v %v", restarted, unaware), compose("%v %v", counted, unaware), restarted)
}

// hasForgottenCommits reports whether a server's commit index hasn't advanced since it restarted, even though the
// cluster has committed indexes in its log.
func hasForgottenCommits(run *diagnosis.Run, id raft.ID) bool {
	s := run.Server(id)
	if s == nil || !s.Up {
		return false
	}
	// A restart resets the commit index to the snapshot's index.
	return s.Raft.Commit <= s.Raft.Snapshot.Index && s.Raft.Commit < min(run.Stats.Committed, s.Raft.Last())
}

// sendsHeartbeatsTo reports whether leader is working and connected to another voter with the given id. leader may be
// nil.
func sendsHeartbeatsTo(run *diagnosis.Run, leader *cluster.ServerView, id raft.ID) bool {
	if leader == nil || leader.ID == id || run.HasBlocker(leader) {
		return false
	}
	return slices.Contains(query.ReachedVoters(run, leader), id)
}

// restoresLogs reports whether we know what the servers restarted in n found on disk: their logs or, for a single
// server, possibly nothing. A note about several servers doesn't describe their disks, and one could have been wiped.
func restoresLogs(run *diagnosis.Run, n *cluster.Note) bool {
	count := len(n.Named.Servers())
	// BrokenAssumptions is set once any disk has been wiped.
	disksAreKnown := count == 1 || (count > 1 && count <= maxNamedServers && !run.BrokenAssumptions)
	// A Raft that doesn't follow Figure 2 may not have saved its log.
	return n.Says == cluster.SaysRestart && disksAreKnown && run.FollowsFigure2()
}
