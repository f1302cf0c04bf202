package timeline_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

func TestTheTimeStripEndsOnAWholeSecondAndMapsPositionsBackToTimes(t *testing.T) {
	for _, now := range []time.Duration{0, time.Millisecond, 1999 * time.Millisecond, 2 * time.Second, 61 * time.Second, 3 * time.Hour} {
		f := scenetest.New(3, 0, 0)
		f.View.Now = f.View.Now.Add(now)
		fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
		s := fr.Timeline(draw.Rect{X: 10, W: 800, H: 66}, new(scene.Timeline), 0)
		end, latest := s.End.Duration(), max(now*3/2, 2*time.Second)
		if end < now || end > latest {
			t.Errorf("at %v the strip ends at %v, want %v to %v", now, end, now, latest)
		}
		if end%time.Second != 0 {
			t.Errorf("at %v the strip ends at %v, want a whole second", now, end)
		}
		if got := s.TimeAt(s.X(f.View.Now)); (got - f.View.Now).Duration().Abs() > s.End.Duration()/1000 {
			t.Errorf("TimeAt(X(%v)) = %v, want the same time within %v", f.View.Now, got, end/1000)
		}
		if n := len(scenetest.TextsOf(fr.List)); n < 3 || n > 30 {
			t.Errorf("at %v the axis has %d labels, want 3 to 30", now, n)
		}
	}
}

// The end of a leadership is exact, even if views are far apart.
func TestALeadersLineEndsExactlyWhenItStopsLeading(t *testing.T) {
	action := cluster.Note{ID: 60, At: 600 * scenetest.Ms, Kind: cluster.NoteAction}
	for _, c := range []struct {
		name string
		end  func(*scenetest.Cluster, *scene.Timeline)
		over netsim.Time
	}{
		{"it leads", func(*scenetest.Cluster, *scene.Timeline) {}, 800 * scenetest.Ms},
		{"it crashed", func(f *scenetest.Cluster, tl *scene.Timeline) {
			tl.Add(action)
			f.Server(2).Up = false
		}, 600 * scenetest.Ms},
		{"it is paused", func(f *scenetest.Cluster, tl *scene.Timeline) {
			tl.Add(action)
			f.Server(2).Paused = true
		}, 600 * scenetest.Ms},
		{"it stepped down", func(f *scenetest.Cluster, tl *scene.Timeline) {
			tl.Add(cluster.Note{ID: 60, At: 600 * scenetest.Ms, Kind: cluster.NoteStepDown, Server: 2, Term: 1})
			f.Server(2).Raft.Role = raft.Follower
		}, 600 * scenetest.Ms},
		{"another server stepped down", func(f *scenetest.Cluster, tl *scene.Timeline) {
			tl.Add(cluster.Note{ID: 60, At: 600 * scenetest.Ms, Kind: cluster.NoteStepDown, Server: 1, Term: 1})
		}, 800 * scenetest.Ms},
	} {
		t.Run(c.name, func(t *testing.T) {
			f, tl := runWithLeader()
			c.end(f, tl)
			f.View.Now, f.View.Events = 800*scenetest.Ms, 80
			tl.Observe(&f.View)
			from, to := thickLine(f, tl, 800*scenetest.Ms)
			expect.Equal(t, "the start of S2's leadership on the timeline", from, 300*scenetest.Ms)
			expect.Equal(t, "the end of S2's leadership on the timeline", to, c.over)
		})
	}
}

// runWithLeader returns a run in which S2 won term 1 at 300 ms, after 50 events and 500 ms.
func runWithLeader() (*scenetest.Cluster, *scene.Timeline) {
	f, tl := scenetest.New(3, 0, 0), new(scene.Timeline)
	tl.Observe(&f.View)
	tl.Add(cluster.Note{ID: 20, At: 200 * scenetest.Ms, Kind: cluster.NoteElection, Server: 2, Term: 1})
	tl.Add(cluster.Note{ID: 30, At: 300 * scenetest.Ms, Kind: cluster.NoteLeader, Server: 2, Term: 1})
	f.Lead(2, 1)
	f.View.Now, f.View.Events = 500*scenetest.Ms, 50
	tl.Observe(&f.View)
	return f, tl
}

// thickLine returns the ends of the line of the leader of term 1 in the picture of a Timeline.
func thickLine(f *scenetest.Cluster, tl *scene.Timeline, now netsim.Time) (from, to netsim.Time) {
	f.View.Now = now
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	s := fr.Timeline(draw.Rect{W: 8000, H: 80}, tl, 0)
	for i := range fr.List.Cmds {
		if c := &fr.List.Cmds[i]; c.Op == draw.OpRect && c.Fill == ui.Dark.Term(1) {
			return (s.TimeAt(c.Rect.X) + scenetest.Ms/2) / scenetest.Ms * scenetest.Ms, (s.TimeAt(c.Rect.X+c.Rect.W) + scenetest.Ms/2) / scenetest.Ms * scenetest.Ms
		}
	}
	return 0, 0
}

func TestGoingBackInTimeLeavesTheTimelineUnchanged(t *testing.T) {
	f, tl := runWithLeader()
	f.View.Now, f.View.Events = 100*scenetest.Ms, 10
	f.Server(2).Raft.Role, f.Server(2).Raft.Term = raft.Follower, 0
	tl.Observe(&f.View)
	tl.Add(cluster.Note{ID: 20, At: 200 * scenetest.Ms, Kind: cluster.NoteElection, Server: 2, Term: 1})
	tl.Add(cluster.Note{ID: 30, At: 300 * scenetest.Ms, Kind: cluster.NoteLeader, Server: 2, Term: 1})
	if from, to := thickLine(f, tl, 100*scenetest.Ms); from != 300*scenetest.Ms || to != 500*scenetest.Ms {
		t.Errorf("after going back to 100ms, the leader's line goes from %v to %v, want 300ms to 500ms", from, to)
	}
	if _, again := runWithLeader(); !reflect.DeepEqual(tl, again) {
		t.Errorf("after observing the past again, the timeline is\n%+v\nwant it unchanged:\n%+v", tl, again)
	}

	// Another future has the events up to its beginning.
	other := tl.Until(10, 100*scenetest.Ms)
	if from, to := thickLine(f, other, 100*scenetest.Ms); to != 0 {
		t.Errorf("in a future that forks before the election, the leader has a line from %v to %v, want none", from, to)
	}
	other.Add(cluster.Note{ID: 12, At: 120 * scenetest.Ms, Kind: cluster.NoteLeader, Server: 1, Term: 1})
	if from, _ := thickLine(f, tl, 100*scenetest.Ms); from != 300*scenetest.Ms {
		t.Errorf("a note of the other future moved the first leader to %v, want it to stay at 300ms", from)
	}
}

func TestOnlyServersThatAreCutOffAreShaded(t *testing.T) {
	f, tl := runWithLeader()
	tl.Add(cluster.Note{ID: 60, At: 600 * scenetest.Ms, Kind: cluster.NoteAction})
	f.Cut(600*scenetest.Ms, []int{1}, []int{2, 3})
	for id := 1; id <= 3; id++ {
		f.Server(id).InQuorum = id > 1
	}
	f.View.Now, f.View.Events = 800*scenetest.Ms, 80
	tl.Observe(&f.View)
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	s := fr.Timeline(draw.Rect{W: 8000, H: 80}, tl, 0)
	var shaded []draw.Rect
	for i := range fr.List.Cmds {
		if c := &fr.List.Cmds[i]; c.Op == draw.OpRect && c.Fill == ui.Dark.Danger.Fade(0.3) {
			shaded = append(shaded, c.Rect)
		}
	}
	if len(shaded) != 1 {
		t.Fatalf("got the shaded areas %+v, want one, for S1", shaded)
	}
	expect.Equal(t, "the top of the shade, in S1's lane", shaded[0].Y, s.Strip.Y)
	if from := s.TimeAt(shaded[0].X); (from - 600*scenetest.Ms).Duration().Abs() > time.Millisecond {
		t.Errorf("the shade begins at %v, want the time of the cut, 600ms", from)
	}
}

func TestAFuturesNameDoesNotCoverItsStrip(t *testing.T) {
	const name = "what if S1 and S2 had not been cut off"
	for _, w := range []float32{320, 390, 1440} {
		p := scenetest.Take(&scenetest.PartitionView().View, w, 844, scenetest.Options(&ui.Dark, scene.Thing{}), new(scene.Scratch))
		f := &p.Frame
		strip, area := f.Timeline(p.Areas["timeline"], &p.Outline, 0), draw.Rect{W: w, H: f.Options.FutureHeight()}
		for tenths := range netsim.Time(10) {
			t.Run(fmt.Sprintf("width %v, fork at %d%% of the run", w, 10*int(tenths)), func(t *testing.T) {
				p.List.Reset()
				f.Future(area, &strip, &p.Outline, f.View.Now*tenths/10, name)
				label := scenetest.TextsOf(&p.List)[0]
				expect.Equal(t, "the drawn name", label.Text, name)
				if !draw.Inside(label.Rect, area) {
					t.Errorf("the name is at %+v, want it inside %+v", label.Rect, area)
				}
				for _, c := range p.List.Cmds {
					if c.Op == draw.OpRect && !c.Rect.Intersect(label.Rect).Empty() {
						t.Errorf("the name at %+v covers the strip at %+v, want them apart", label.Rect, c.Rect)
					}
				}
			})
		}
	}
}

func TestALongNameOfAFutureStaysBesideItsStrip(t *testing.T) {
	name := "what if " + strings.Repeat("S1 had crashed at 1.761s, ", 12) + "and 2 more"
	p := scenetest.Take(&scenetest.PartitionView().View, 1440, 844, scenetest.Options(&ui.Dark, scene.Thing{}), new(scene.Scratch))
	f := &p.Frame
	strip := f.Timeline(p.Areas["timeline"], &p.Outline, 0)
	from := f.View.Now * 9 / 10

	p.List.Reset()
	f.Future(draw.Rect{W: 1440, H: f.Options.FutureHeight()}, &strip, &p.Outline, from, name)

	label := scenetest.TextsOf(&p.List)[0]
	if end := label.Rect.X + label.Rect.W; end > strip.X(from) {
		t.Errorf("the name ends at x = %v, want it before the strip at x = %v", end, strip.X(from))
	}
	if !strings.Contains(label.Text, "…") {
		t.Errorf("the name is drawn as %q, want it shortened with an ellipsis", label.Text)
	}
	if !strings.HasSuffix(label.Text, "more") {
		t.Errorf("the name is drawn as %q, want it to still say that there are more differences", label.Text)
	}
}
