package scene

import (
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

func TestAJointCandidateCountsBothListsOfItsOwnLog(t *testing.T) {
	v := emptyView(5, 0)
	s := v.server(4)
	s.Standing, s.Raft.Config = cluster.Learner, raft.Config{Voters: []raft.ID{1, 2, 3, 4, 5}, Outgoing: []raft.ID{1, 2, 3}}
	s.Raft.Role, s.Raft.Votes = raft.Candidate, []raft.ID{1, 4, 5}
	const want = "old 1/3, new 3/5"
	f := v.staged(Options{})
	for _, text := range []string{f.ServerWords(s), strings.Join(written(f), "|")} {
		if !strings.Contains(text, want) || strings.Contains(text, "learner") {
			t.Errorf("got %q, want %q", text, want)
		}
	}
	if dots, need := ballots(s), f.inspector().votesNeeded(&s.Raft); dots != [2]ballot{{1, 2}, {3, 3}} || need != "2 of 3 and 3 of 5" {
		t.Errorf("dots %v, needed: %s", dots, need)
	}
}

func TestVotersAreMarkedUntilTheLeaderCommits(t *testing.T) {
	v := emptyView(3, 0)
	leader, voter := &v.server(1).Raft, &v.server(2).Raft
	leader.Role, leader.Term, leader.Vote, voter.Term, voter.Vote, voter.Leader = raft.Leader, 2, 1, 2, 1, 1
	for commit, want := range []int{1, 1, 0} {
		if v.log(1, log("1:no-op 2:no-op 2:x=1"), commit); count(v.staged(Options{}), "voted for S1") != want {
			t.Errorf("commit index %d: %q", commit, written(v.staged(Options{})))
		}
	}
}
