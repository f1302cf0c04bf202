package stage

import (
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

func TestAJointCandidateHasDotsForBothMajorities(t *testing.T) {
	var s cluster.ServerView
	s.Raft.Config = raft.Config{Voters: []raft.ID{1, 2, 3, 4, 5}, Outgoing: []raft.ID{1, 2, 3}}
	s.Raft.Votes = []raft.ID{1, 4, 5}
	if got, want := progressOfVotes(&s), [2]voteProgress{{have: 1, need: 2}, {have: 3, need: 3}}; got != want {
		t.Errorf("the votes %v among the old voters S1–S3 and the new voters S1–S5: got %+v, want %+v", s.Raft.Votes, got, want)
	}
}
