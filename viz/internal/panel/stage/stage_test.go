package stage

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
)

func TestOnlyALineAcrossAllLinksOfAGroupIsAPartition(t *testing.T) {
	v := &cluster.View{Servers: []cluster.ServerView{{ID: 1}, {ID: 2}, {ID: 4}, {ID: 7}}} // others have left
	for want, crossed := range map[string][][2]raft.ID{
		"partition s1 s2 | s4 s7":                   {{1, 4}, {1, 7}, {2, 4}, {2, 7}},
		"[cut s1 s4 cut s1 s7 cut s2 s4]":           {{1, 4}, {1, 7}, {2, 4}},
		"[cut s1 s4 cut s1 s7 cut s2 s4 cut s4 s7]": {{1, 4}, {1, 7}, {2, 4}, {4, 7}},
	} {
		if got := fmt.Sprint(sliceIntent(v, crossed)); got != want {
			t.Errorf("among S1, S2, S4 and S7, a line across the links %v gives the actions %q, want %q", crossed, got, want)
		}
	}
}

func TestALassoIsolatesTheServerInIt(t *testing.T) {
	_, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 500*time.Millisecond)
	var p Panel
	s := widgettest.New(t, v, func(s *widgettest.Screen) { p.Draw(s.Surface, s.Frame, s.Area, In{}) })
	p.Toggle(Lasso, scene.Thing{})
	at, _ := p.Geometry().ServerPos(3)
	r := p.Geometry().Radius
	corner := func(x, y float32) draw.Point { return draw.Point{X: at.X + x*r, Y: at.Y + y*r} }
	got := s.Drag(&p, corner(-1, -1), corner(1, -1), corner(1, 1), corner(-1, 1))
	expect.Equal(t, "the action of a lasso around S3", fmt.Sprint(got), "isolate s3")
	if got := p.Tool(); got != NoTool {
		t.Errorf("after the lasso, tool %v is still active, want NoTool", got)
	}
}

func TestAOneWayCutStartsAtTheSelectedServer(t *testing.T) {
	v := &cluster.View{Servers: []cluster.ServerView{{ID: 1}, {ID: 2}}}
	var p Panel
	p.Toggle(OneWay, scene.ThingServer(2))
	expect.Equal(t, "the action with only the start, S2, chosen", p.Finish(v), nil)
	want := script.Cut{From: script.Endpoint{Server: 2}, To: script.Endpoint{Server: 1}, OneWay: true}
	expect.Equal[any](t, "the action after choosing S1 as the other end", p.Choose(v, 1), want)
	expect.Equal(t, "Cancel() finds an active tool after the cut", p.Cancel(), false)
}
