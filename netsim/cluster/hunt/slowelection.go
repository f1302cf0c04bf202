package hunt

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// slowElectionTime is the extra time that a cluster gets to end a stall by electing a leader.
const slowElectionTime = 20 * time.Second

// isSlowElection reports whether a finished short run shows the one stall that a correct Raft can have: there is no
// pre-vote, the membership has changed, nobody leads, and commits resume if the run continues.
//
// Suppose S3 missed S2's promotion, so it keeps raising its term without asking S2. S2 needs S3's vote, and only gets
// it by timing out twice before S3 does. With pre-vote, S3 would keep its term.
func isSlowElection(code cluster.Code, s *cluster.Session) bool {
	stalledAt, hasLeader := highestCommit(s)
	membershipChanged := s.Judge().Reconfigured() > 0
	if hasLeader || !membershipChanged || check.ByPriority(s.Final().Violations)[0].Property != check.Progress {
		return false
	}

	usesPreVote := false
	observe := func(rec *netsim.Record) {
		if _, ok := rec.Payload.(*raft.PreVote); ok {
			usesPreVote = true
		}
	}
	replay, err := cluster.Open(code, scenarioOf(s), cluster.Options{Trace: -1, NoProgress: true, Observe: observe})
	if err != nil {
		return false
	}
	replay.AdvanceWithin(s.Now().Add(slowElectionTime), s.Events()+maxRecoveryEvents)
	commit, _ := highestCommit(replay)
	return commit > stalledAt && !usesPreVote
}

// highestCommit returns the highest commit index of the running servers, and whether one of them leads.
func highestCommit(s *cluster.Session) (commit raft.Index, hasLeader bool) {
	for id := range raft.ID(script.MaxServers) {
		if g := s.Glance(id + 1); g.Up {
			commit = max(commit, g.Commit)
			hasLeader = hasLeader || g.Role == raft.Leader
		}
	}
	return commit, hasLeader
}
