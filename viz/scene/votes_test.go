package scene

import (
	"slices"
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
	f, g := slideOf(&v.v, hall, 20)
	label, _ := f.stage().roleLabel(g, s, g.Center)
	for _, text := range []string{label, f.ServerWords(s), strings.Join(slideTexts(&v.v), "|")} {
		if !strings.Contains(text, want) || strings.Contains(text, "learner") {
			t.Errorf("got %q, want %q", text, want)
		}
	}
	if dots, need := ballots(s), f.inspector().votesNeeded(&s.Raft); dots != [2]ballot{{1, 2}, {3, 3}} || need != "2 of 3 and 3 of 5" {
		t.Errorf("dots %v, needed: %s", dots, need)
	}
}

func TestASlideMarksTheVotersOfANewLeader(t *testing.T) {
	v := emptyView(3, 0)
	leader, voter := &v.server(1).Raft, &v.server(2).Raft
	leader.Role, leader.Term, leader.Vote, voter.Term, voter.Vote = raft.Leader, 2, 1, 2, 1
	if !slices.Contains(slideTexts(&v.v), "voted S1") {
		t.Error("no mark before the first heartbeat")
	}
	if voter.Leader = 1; slices.Contains(slideTexts(&v.v), "voted S1") {
		t.Error("the mark stays")
	}
	f := Frame{View: &v.v, Options: Options{Won: cluster.Note{Server: 1, Term: 2}}}
	if !f.stage().voteIsNews(v.server(2)) || f.stage().voteIsNews(v.server(1)) || f.stage().voteIsNews(v.server(3)) {
		t.Error("an announced election does not mark S2 alone")
	}
}
