package hunt

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// slowElectionTime is the further time in which a cluster may end a stall by an election.
const slowElectionTime = 20 * time.Second

// isSlowElection reports whether a finished short run has the one stall that a correct Raft can have: it
// lacks pre-vote, the membership has changed, nobody leads, and it commits again if it goes on. Example: S3
// has missed the promotion of S2, so it raises its term again and again without asking S2. S2 needs the vote
// of S3, and gets it only if it times out twice while S3 does not. With pre-vote, S3 would keep its term.
func isSlowElection(code cluster.Code, s *cluster.Session) bool {
	stalledAt, hasLeader := highestCommit(s)
	membershipChanged := s.Judge().Reconfigured() > 0
	if hasLeader || !membershipChanged || s.Final().Violations[0].Property != check.Progress {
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
