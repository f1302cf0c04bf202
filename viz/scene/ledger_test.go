package scene

import (
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// cells returns the values of the visible log entries, by ID.
func cells(f *fake) map[string]string {
	fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
	fr.Logs(draw.Rect{W: 3000, H: 300}, LogScroll{})
	out := map[string]string{}
	for _, n := range fr.Tree.Nodes {
		if strings.HasPrefix(n.ID, "cell/") {
			out[n.ID] = n.Value
		}
	}
	return out
}

// forget makes a server forget its commit index, as a crash does.
func (f *fake) forget(id int) {
	s := f.server(id)
	s.Up, s.Raft.Commit, s.Raft.Applied = false, 0, 0
}

func TestACrashUncommitsNothing(t *testing.T) {
	for name, crashed := range map[string][]int{"the leader": {2}, "a follower": {3}, "all": {1, 2, 3, 4, 5}} {
		f := partitionView()
		f.v.Stats.Committed = 17
		for _, id := range crashed {
			f.forget(id)
		}
		got := cells(f)
		for cell, committed := range map[string]bool{
			"cell/1/17": true, "cell/2/17": true, "cell/3/1": true, "cell/3/17": true, "cell/5/12": true, "cell/4/14": true,
			"cell/2/18": false, // stored on two of five
			"cell/4/15": false, // an entry of an old leader that was replaced
		} {
			if said := got[cell]; said == "" || strings.Contains(said, "not committed") == committed {
				t.Errorf("%s crashed: %s is %q, want committed: %v", name, cell, said, committed)
			}
		}
	}
}

// Without a rule, a leader may lack a committed entry and have another one in its place.
func TestAnEntryInThePlaceOfACommittedOneIsNotCommitted(t *testing.T) {
	f := partitionView()
	s := f.server(5)
	s.Up, s.Raft.Term = true, 9
	s.Raft.Log = append(s.Raft.Log[:12:12], entry(13, 9, "no-op"))
	got := cells(f)
	if said := got["cell/5/13"]; !strings.Contains(said, "not committed") {
		t.Errorf("the no-op of s5 is %q", said)
	}
	if said := got["cell/3/13"]; said == "" || strings.Contains(said, "not committed") {
		t.Errorf("the committed entry of s3 is %q", said)
	}
}

func TestTheFeedEndsWithAFullPage(t *testing.T) {
	fr := &Frame{View: &partitionView().v, List: new(draw.List), Tree: new(ui.Tree)}
	var notes []cluster.Note
	for range 10 {
		notes = append(notes, fakeNotes()...)
	}
	area := draw.Rect{W: 316, H: 220}
	end := fr.NarrationEnd(area, feedOf(notes))
	if end == 0 || end >= len(notes)-2 {
		t.Fatalf("%d of %d notes can be skipped", end, len(notes))
	}
	want := fr.Narration(area, feedOf(notes), end)
	if want < 3 || want != len(notes)-end {
		t.Errorf("the last page shows %d notes, and %d are left", want, len(notes)-end)
	}
	if got := fr.Narration(area, feedOf(notes), len(notes)+5); got != want {
		t.Errorf("past the end %d notes are shown, want %d", got, want)
	}
	if got := fr.NarrationEnd(area, feedOf(notes[:2])); got != 0 {
		t.Errorf("of two notes %d can be skipped", got)
	}
}

func TestTheInspectorEndsWithItsLastRow(t *testing.T) {
	rows := func(top float32) (out []string) {
		fr := &Frame{View: &partitionView().v, List: new(draw.List), Tree: new(ui.Tree), Options: Options{Selected: ThingServer(2)}}
		fr.Inspector(draw.Rect{W: 316, H: 200}, top)
		for _, n := range fr.Tree.Nodes {
			out = append(out, n.Label)
		}
		return out
	}
	if end, past := rows(1e6), rows(2e6); len(end) < 4 || strings.Join(end, "|") != strings.Join(past, "|") {
		t.Errorf("at its end the inspector shows %q, and past it %q", end, past)
	}
}
