package scene

import (
	"reflect"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestTheTimelineOfALongRunStaysSmall(t *testing.T) {
	var tl Timeline
	f := newFake(3, 0, 0)
	for i := range 5000 {
		at, id := 20*ms*(1+2*netsim.Time(i)), netsim.EventID(10*i)
		f.v.Now, f.v.Events = at, id+1
		f.v.Network.Cuts = nil
		f.server(2).Up = true
		tl.Add(cluster.Note{ID: id + 1, At: at, Kind: cluster.NoteCommit, Server: 1})
		tl.Observe(&f.v)
		tl.Add(cluster.Note{ID: id + 2, At: at, Kind: cluster.NoteAction})
		tl.Add(cluster.Note{ID: id + 3, At: at + ms, Kind: cluster.NoteLeader, Term: raft.Term(i + 1), Server: 1})
		tl.Add(cluster.Note{ID: id + 3, At: at + ms, Kind: cluster.NoteViolation})
		f.cut(at, []int{1}, []int{2})
		f.server(2).Up = i%3 > 0
		f.v.Now, f.v.Events = at+ms, id+4
		tl.Observe(&f.v)
	}
	if len(tl.commits) > mostMarks || len(tl.actions) > mostMarks || len(tl.violations) > mostViolations {
		t.Errorf("%d commits, %d actions, %d violations", len(tl.commits), len(tl.actions), len(tl.violations))
	}
	for i := range tl.lanes {
		spans := tl.lanes[i].spans
		if len(spans) > mostSpans {
			t.Errorf("S%d has %d spans", i+1, len(spans))
		}
		for k := 1; k < len(spans); k++ {
			if spans[k].from <= spans[k-1].from {
				t.Fatalf("S%d: spans %d and %d are out of order: %+v", i+1, k-1, k, spans[k-1:k+1])
			}
		}
	}
	if tl.terms != 5000 {
		t.Errorf("%d terms", tl.terms)
	}
}

func TestTimeStripIsRoundAndInvertible(t *testing.T) {
	for _, now := range []time.Duration{0, time.Millisecond, 1999 * time.Millisecond, 2 * time.Second, 61 * time.Second, 3 * time.Hour} {
		f := newFake(3, 0, 0)
		f.v.Now = f.v.Now.Add(now)
		fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
		s := fr.Timeline(draw.Rect{X: 10, W: 800, H: 66}, new(Timeline), 0)
		if end := s.End.Duration(); end < now || end > max(now*3/2, 2*time.Second) || end%time.Second != 0 {
			t.Errorf("at %v the strip ends at %v", now, s.End)
		}
		if got := s.TimeAt(s.X(f.v.Now)); (got - f.v.Now).Duration().Abs() > s.End.Duration()/1000 {
			t.Errorf("%v is found as %v", f.v.Now, got)
		}
		if n := len(textsOf(fr.List)); n < 3 || n > 30 {
			t.Errorf("at %v there are %d ticks", now, n)
		}
	}
}

// The end of a leadership is exact, even if views are far apart.
func TestTheTimelineEndsALeadership(t *testing.T) {
	action := cluster.Note{ID: 60, At: 600 * ms, Kind: cluster.NoteAction}
	for _, c := range []struct {
		name string
		end  func(*fake, *Timeline)
		over netsim.Time
	}{
		{"it leads", func(*fake, *Timeline) {}, 800 * ms},
		{"it crashed", func(f *fake, tl *Timeline) {
			tl.Add(action)
			f.server(2).Up = false
		}, 600 * ms},
		{"it is paused", func(f *fake, tl *Timeline) {
			tl.Add(action)
			f.server(2).Paused = true
		}, 600 * ms},
		{"it stepped down", func(f *fake, tl *Timeline) {
			tl.Add(cluster.Note{ID: 60, At: 600 * ms, Kind: cluster.NoteStepDown, Server: 2, Term: 1})
			f.server(2).Raft.Role = raft.Follower
		}, 600 * ms},
		{"another server stepped down", func(f *fake, tl *Timeline) {
			tl.Add(cluster.Note{ID: 60, At: 600 * ms, Kind: cluster.NoteStepDown, Server: 1, Term: 1})
		}, 800 * ms},
	} {
		t.Run(c.name, func(t *testing.T) {
			f, tl := led()
			c.end(f, tl)
			f.v.Now, f.v.Events = 800*ms, 80
			tl.Observe(&f.v)
			from, to := thickLine(f, tl, 800*ms)
			if from != 300*ms || to != c.over {
				t.Errorf("the leader's line goes from %v to %v, want 300ms to %v", from, to, c.over)
			}
		})
	}
}

// led returns a run in which S2 won term 1 at 300 ms, after 50 events and 500 ms.
func led() (*fake, *Timeline) {
	f, tl := newFake(3, 0, 0), new(Timeline)
	tl.Observe(&f.v)
	tl.Add(cluster.Note{ID: 20, At: 200 * ms, Kind: cluster.NoteElection, Server: 2, Term: 1})
	tl.Add(cluster.Note{ID: 30, At: 300 * ms, Kind: cluster.NoteLeader, Server: 2, Term: 1})
	f.lead(2, 1)
	f.v.Now, f.v.Events = 500*ms, 50
	tl.Observe(&f.v)
	return f, tl
}

// thickLine returns the ends of the line of the leader of term 1 in the picture of a Timeline.
func thickLine(f *fake, tl *Timeline, now netsim.Time) (from, to netsim.Time) {
	f.v.Now = now
	fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
	s := fr.Timeline(draw.Rect{W: 8000, H: 80}, tl, 0)
	for i := range fr.List.Cmds {
		if c := &fr.List.Cmds[i]; c.Op == draw.OpRect && c.Fill == ui.Dark.Term(1) {
			return (s.TimeAt(c.Rect.X) + ms/2) / ms * ms, (s.TimeAt(c.Rect.X+c.Rect.W) + ms/2) / ms * ms
		}
	}
	return 0, 0
}

func TestTheTimelineKeepsTheFutureOfARunInItsPast(t *testing.T) {
	f, tl := led()
	f.v.Now, f.v.Events = 100*ms, 10
	f.server(2).Raft.Role, f.server(2).Raft.Term = raft.Follower, 0
	tl.Observe(&f.v)
	tl.Add(cluster.Note{ID: 20, At: 200 * ms, Kind: cluster.NoteElection, Server: 2, Term: 1})
	tl.Add(cluster.Note{ID: 30, At: 300 * ms, Kind: cluster.NoteLeader, Server: 2, Term: 1})
	if from, to := thickLine(f, tl, 100*ms); from != 300*ms || to != 500*ms {
		t.Errorf("the leader's line goes from %v to %v", from, to)
	}
	if _, again := led(); !reflect.DeepEqual(tl, again) {
		t.Errorf("the past changed the timeline: %+v", tl)
	}

	// Another future has the events up to its beginning.
	other := tl.Until(10, 100*ms)
	if from, to := thickLine(f, other, 100*ms); to != 0 {
		t.Errorf("before its election the leader has a line from %v to %v", from, to)
	}
	other.Add(cluster.Note{ID: 12, At: 120 * ms, Kind: cluster.NoteLeader, Server: 1, Term: 1})
	if from, _ := thickLine(f, tl, 100*ms); from != 300*ms {
		t.Errorf("a note of the other future moved the first leader to %v", from)
	}
}

func TestOnlyServersThatAreCutOffAreShaded(t *testing.T) {
	f, tl := led()
	tl.Add(cluster.Note{ID: 60, At: 600 * ms, Kind: cluster.NoteAction})
	f.cut(600*ms, []int{1}, []int{2, 3})
	for id := 1; id <= 3; id++ {
		f.server(id).InQuorum = id > 1
	}
	f.v.Now, f.v.Events = 800*ms, 80
	tl.Observe(&f.v)
	fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
	s := fr.Timeline(draw.Rect{W: 8000, H: 80}, tl, 0)
	var shaded []draw.Rect
	for i := range fr.List.Cmds {
		if c := &fr.List.Cmds[i]; c.Op == draw.OpRect && c.Fill == ui.Dark.Danger.Fade(0.3) {
			shaded = append(shaded, c.Rect)
		}
	}
	if len(shaded) != 1 || shaded[0].Y != s.Strip.Y || (s.TimeAt(shaded[0].X)-600*ms).Duration().Abs() > time.Millisecond {
		t.Errorf("shaded: %+v", shaded)
	}
}

// feedOf returns a line for each note.
func feedOf(notes []cluster.Note) []FeedLine {
	lines := make([]FeedLine, len(notes))
	for i := range notes {
		lines[i].Note = notes[i]
	}
	return lines
}
