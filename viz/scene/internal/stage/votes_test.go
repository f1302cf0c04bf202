package stage_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
)

func TestAJointCandidateCountsOldAndNewVotersByItsOwnConfiguration(t *testing.T) {
	v := scenetest.EmptyView(5, 0)
	s := v.Server(4)
	s.Standing, s.Raft.Config = cluster.Learner, raft.Config{Voters: []raft.ID{1, 2, 3, 4, 5}, Outgoing: []raft.ID{1, 2, 3}}
	s.Raft.Role, s.Raft.Votes = raft.Candidate, []raft.ID{1, 4, 5}
	const want = "old 1/3, new 3/5"
	f := v.Staged(scene.Options{})
	for what, text := range map[string]string{"S4's description": f.ServerWords(s), "the stage's texts": strings.Join(scenetest.Written(f), "|")} {
		expect.Contains(t, what, text, want)
		if strings.Contains(text, "learner") {
			t.Errorf("%s: got %q, want no 'learner', because S4 is a voter in its own configuration", what, text)
		}
	}
}

func TestVotersAreMarkedUntilTheLeaderCommits(t *testing.T) {
	v := scenetest.EmptyView(3, 0)
	leader, voter := &v.Server(1).Raft, &v.Server(2).Raft
	leader.Role, leader.Term, leader.Vote, voter.Term, voter.Vote, voter.Leader = raft.Leader, 2, 1, 2, 1, 1
	for commit, want := range []int{1, 1, 0} {
		v.Log(1, scenetest.Log("1:no-op 2:no-op 2:x=1"), commit)
		expect.Equal(t, fmt.Sprint("tags 'voted for S1' at commit index ", commit, " (the leader's term starts at index 2)"), scenetest.Count(v.Staged(scene.Options{}), "voted for S1"), want)
	}
}

func TestARestartedServersOldVoteIsNotMarkedInALaterElection(t *testing.T) {
	v := scenetest.EmptyView(3, 0)
	v.Lead(1, 1, 2, 3)
	v.Server(2).Raft.Vote = 1
	v.Server(2).Raft.Leader = raft.None
	expect.Equal(t, "S2's tag in term 1", scenetest.Wrote(v.Staged(scene.Options{}), "voted for S1"), true)

	v.Server(3).Raft.Role = raft.Candidate
	v.Server(3).Raft.Term = 2
	expect.Equal(t, "S2's tag beside a candidate of term 2", scenetest.Wrote(v.Staged(scene.Options{}), "voted for S1"), false)
}
