package stage_test

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
)

func TestMembershipRolesAreLabelled(t *testing.T) {
	f := scenetest.JointView()
	p := scenetest.Take(&f.View, 1440, 900, scenetest.Options(nil, scene.ThingServer(9)), new(scene.Scratch))
	for id, want := range map[string]string{
		"server/1": "leaving voter, leader, currentTerm 1, commitIndex 3, last index 4",
		"server/3": "not a member, follower, currentTerm 1, commitIndex 3, last index 4",
		"server/7": "joining voter, follower, currentTerm 1, commitIndex 3, last index 4",
		"server/9": "learner, follower, currentTerm 1, commitIndex 3, last index 4",
		"cell/4/3": "configuration of S1 S2 S4–S6 +S9, term 1, committed",
		"cell/4/4": "configuration of S1 S2 S4–S6 & S4–S8 +S9, term 1, not known to be committed",
	} {
		if n := p.Tree.Find(id); n == nil {
			t.Errorf("no node %s, want one that says %q", id, want)
		} else {
			expect.Equal(t, "the description of "+id, n.Value, want)
		}
	}
	said := map[string]bool{}
	for _, x := range scenetest.TextsOf(&p.List) {
		said[x.Text] = true
	}
	for _, want := range []string{"5 voters +1", "old 5, new 5", "learner: not a voter yet", "S1 S2 S4–S6 & S4–S8 +S9", "entry 4, not known to be committed"} {
		if !said[want] {
			t.Errorf("the window has the texts %q, want %q among them", scenetest.Written(&p.Frame), want)
		}
	}
}

func TestTheStageShowsJointConsensus(t *testing.T) {
	fr := scenetest.JointView().Staged(scene.Options{})
	expectText(t, fr, "Joint consensus: old voters S1 S2 S4–S6, new voters S4–S8")
	for label, want := range map[string]int{"leaving voter": 2, "joining voter": 2, "learner": 1, "not a member": 1} {
		expect.Equal(t, "servers labelled "+label, scenetest.Count(fr, label), want)
	}
}
