package outline_test

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/outline"
	"raftarium/viz/scene/internal/scenetest"
)

func TestTheTimelineOfALongRunStaysSmall(t *testing.T) {
	var tl scene.Timeline
	f := scenetest.New(3, 0, 0)
	for i := range 5000 {
		at, id := 20*scenetest.Ms*(1+2*netsim.Time(i)), netsim.EventID(10*i)
		f.View.Now, f.View.Events = at, id+1
		f.View.Network.Cuts = nil
		f.Server(2).Up = true
		tl.Add(cluster.Note{ID: id + 1, At: at, Kind: cluster.NoteCommit, Server: 1})
		tl.Observe(&f.View)
		tl.Add(cluster.Note{ID: id + 2, At: at, Kind: cluster.NoteAction})
		tl.Add(cluster.Note{ID: id + 3, At: at + scenetest.Ms, Kind: cluster.NoteLeader, Term: raft.Term(i + 1), Server: 1})
		tl.Add(cluster.Note{ID: id + 3, At: at + scenetest.Ms, Kind: cluster.NoteViolation})
		f.Cut(at, []int{1}, []int{2})
		f.Server(2).Up = i%3 > 0
		f.View.Now, f.View.Events = at+scenetest.Ms, id+4
		tl.Observe(&f.View)
	}
	if n := len(outline.Commits(&tl)); n > outline.MaxMarks {
		t.Errorf("the timeline keeps %d commits, want at most %d", n, outline.MaxMarks)
	}
	if n := len(outline.Actions(&tl)); n > outline.MaxMarks {
		t.Errorf("the timeline keeps %d actions, want at most %d", n, outline.MaxMarks)
	}
	if n := len(outline.Violations(&tl)); n > outline.MaxViolations {
		t.Errorf("the timeline keeps %d violations, want at most %d", n, outline.MaxViolations)
	}
	for i := range outline.Lanes(&tl) {
		spans := outline.Lanes(&tl)[i].Spans
		if len(spans) > outline.MaxSpans {
			t.Errorf("S%d's lane has %d spans, want at most %d", i+1, len(spans), outline.MaxSpans)
		}
		for k := 1; k < len(spans); k++ {
			if spans[k].From <= spans[k-1].From {
				t.Fatalf("S%d's span %d starts at %v, want it after the previous span's start, %v", i+1, k, spans[k].From, spans[k-1].From)
			}
		}
	}
	expect.Equal(t, "the number of terms after 5000 elections", outline.Terms(&tl), 5000)
}
