package logs_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// cells returns the values of the visible log entries, by ID.
func cells(f *scenetest.Cluster) map[string]string {
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	fr.Logs(draw.Rect{W: 3000, H: 300}, scene.LogScroll{})
	out := map[string]string{}
	for _, n := range fr.Tree.Nodes {
		if strings.HasPrefix(n.ID, "cell/") {
			out[n.ID] = n.Value
		}
	}
	return out
}

// forgetCommitIndex makes a server forget its commit index, as a crash does.
func forgetCommitIndex(f *scenetest.Cluster, id int) {
	s := f.Server(id)
	s.Up, s.Raft.Commit, s.Raft.Applied = false, 0, 0
}

func TestCommittedCellsStayCommittedAfterACrash(t *testing.T) {
	for name, crashed := range map[string][]int{"the leader": {2}, "a follower": {3}, "all": {1, 2, 3, 4, 5}} {
		f := scenetest.PartitionView()
		f.View.Stats.Committed = 17
		for _, id := range crashed {
			forgetCommitIndex(f, id)
		}
		got := cells(f)
		for cell, committed := range map[string]bool{
			"cell/1/17": true, "cell/2/17": true, "cell/3/1": true, "cell/3/17": true, "cell/5/12": true, "cell/4/14": true,
			"cell/2/18": false, // stored on two of five
			"cell/4/15": false, // an entry of an old leader that was replaced
		} {
			if said := got[cell]; said == "" {
				t.Errorf("%s crashed: %s (server/index) has no description, want one", name, cell)
			} else if strings.Contains(said, "not known to be committed") == committed {
				t.Errorf("%s crashed after index 17 was committed: %s (server/index) says %q, want committed = %v", name, cell, said, committed)
			}
		}
	}
}

// Without a rule, a leader may lack a committed entry and have another one in its place.
func TestAnEntryInThePlaceOfACommittedOneIsNotCommitted(t *testing.T) {
	f := scenetest.PartitionView()
	s := f.Server(5)
	s.Up, s.Raft.Term = true, 9
	s.Raft.Log = append(s.Raft.Log[:12:12], scenetest.Entry(13, 9, "no-op"))
	got := cells(f)
	expect.Contains(t, "S5's no-op at the committed index 13", got["cell/5/13"], "not known to be committed")
	if said := got["cell/3/13"]; said == "" || strings.Contains(said, "not known to be committed") {
		t.Errorf("S3's entry 13 says %q, want it described as committed, despite S5's conflicting entry", said)
	}
}
