package stage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/scene/internal/stage"
	"raftarium/viz/ui"
)

// drawStage draws the stage of a frame directly, and returns its memory too.
func drawStage(fr *scene.Frame, area draw.Rect) (*stage.Geometry, *stage.Memory) {
	o := &fr.Options
	cv := canvas.Canvas{
		Style: canvas.Style{Narrow: o.Narrow, Touch: o.Touch},
		Marks: canvas.Marks{Selected: o.Selected},
		Theme: &ui.Dark, List: fr.List, Tree: fr.Tree,
	}
	mem := new(stage.Memory)
	in := stage.In{Labels: o.Labels, Live: o.Live, Places: o.Places, InTurns: o.InTurns, ButtonRoom: o.ButtonRoom}
	return stage.Draw(&cv, fr.View, area, in, mem), mem
}

// expectText checks that fr has drawn exactly this text.
func expectText(t *testing.T, fr *scene.Frame, want string) {
	t.Helper()
	if !scenetest.Wrote(fr, want) {
		t.Errorf("the stage has the texts %q, want %q among them", scenetest.Written(fr), want)
	}
}

func TestStandardScenesAreLegibleAndTheirServersCanBeClicked(t *testing.T) {
	for _, s := range scenetest.Standard {
		for _, area := range []draw.Rect{scenetest.Laptop, scenetest.Details, scenetest.OnPhone, scenetest.InLesson} {
			f := s.View().Frame(scene.Options{Labels: true, Live: true, Narrow: area.W < 400})
			g := f.Stage(area)
			scenetest.CheckTexts(t, fmt.Sprintf("%s in %+v", s.Name, area), f, area)
			for _, p := range g.Servers() {
				if n := f.Tree.At(p.At); len(g.Servers()) <= 9 && (n == nil || f.Scratch.Thing(n.ID) != scene.ThingServer(p.Server)) {
					t.Errorf("%s in %+v: a click on %v hits %+v, want that server", s.Name, area, p.Server, n)
				}
			}
		}
	}
}

func TestTheStageForgetsTheLossesOfAHealedLink(t *testing.T) {
	v := scenetest.EmptyView(3, 0)
	v.Lose("s1", "s2", 50, 0, "cut", &raft.AppendEntries{Term: 1})
	for _, cut := range []bool{false, true} {
		if cut {
			v.Cut(0, []int{1}, []int{2})
		}
		f := v.Staged(scene.Options{})
		if shown := f.Tree.Find(scene.ThingMessage(v.View.Lost[0].ID).ID()) != nil; shown != cut {
			t.Errorf("with the link still cut = %v, its lost message is shown: got %v, want %v", cut, shown, cut)
		}
	}
}

func TestThumbnailsStayInsideAndHaveNoText(t *testing.T) {
	r := draw.Rect{X: 40, Y: 30, W: 260, H: 100}
	for _, s := range scenetest.Standard {
		var l draw.List
		v, discs := &s.View().View, 0
		scene.Thumbnail(&l, &ui.Light, v, r)
		for _, c := range l.Cmds {
			if c.Op == draw.OpCircle && r.Inset(c.Radius).Contains(c.Center) {
				discs++
			}
			switch {
			case c.Op == draw.OpText:
				t.Errorf("%s: the thumbnail says %q, want no text", s.Name, c.Text)
			case c.Op == draw.OpClip:
				t.Errorf("%s: the thumbnail clips to %+v, want no clipping", s.Name, c.Rect)
			case c.Op == draw.OpRect && !draw.Inside(c.Rect, r):
				t.Errorf("%s: got the rectangle %+v, want it inside %+v", s.Name, c.Rect, r)
			case slices.ContainsFunc(l.Points(&c), func(p draw.Point) bool { return !r.Contains(p) }):
				t.Errorf("%s: got the points %+v, want them inside %+v", s.Name, l.Points(&c), r)
			}
		}
		if discs < len(v.Servers) {
			t.Errorf("%s: %d discs for %d servers, want at least one each", s.Name, discs, len(v.Servers))
		}
	}
}

func TestAnOpenQuestionHidesRemarksOnMajorities(t *testing.T) {
	for _, asking := range []bool{false, true} {
		v := scenetest.PartitionView()
		v.Lead(4, 1)
		v.Server(4).Quorum = false
		v.Log(4, scenetest.Log("1:no-op 1:x+=A"), 1)
		v.View.Ledger = scenetest.CommittedLog(scenetest.Log("1:no-op"))
		for _, id := range []int{1, 2, 3, 5} {
			v.Log(id, scenetest.Log("1:no-op"), 1)
		}
		f := v.Staged(scene.Options{Labels: true, Asking: asking})
		f.Logs(draw.Rect{W: 1230, H: 520}, scene.LogScroll{Follow: true})
		all := fmt.Sprint(scenetest.TextsOf(f.List), f.Tree.Nodes)
		for _, remark := range []string{"waits for a majority", "without a majority", "Majority", "Minority", "majority"} {
			if strings.Contains(all, remark) == asking {
				t.Errorf("with Asking = %v, the remark %q is shown: got %v, want %v", asking, remark, asking, !asking)
			}
		}
	}
}

func TestOnlyALiveStageHasControls(t *testing.T) {
	for _, live := range []bool{false, true} {
		f := scenetest.PartitionView().Staged(scene.Options{Live: live})
		expect.Equal(t, fmt.Sprint("S5 has a Restart button with Live = ", live), f.Tree.Find("restart/5") != nil, live)
		expect.Equal(t, fmt.Sprint("the hint 'Drag a server…' is shown with Live = ", live), scenetest.Wrote(f, "Drag a server or a client to the other side"), live)
	}
}

func TestARecordingWithoutTermsShowsNone(t *testing.T) {
	f := scenetest.EmptyView(3, 0)
	f.View.Playback = &cluster.Playback{Unread: []string{"currentTerm"}}
	fr := f.Staged(scene.Options{})
	expect.Equal(t, "the stage says 'term 0'", scenetest.Wrote(fr, "term 0"), false)
	expect.Equal(t, "servers labelled follower", scenetest.Count(fr, "follower"), 3)
}

func TestEachRoleHasItsOwnShape(t *testing.T) {
	f := scenetest.PartitionView()
	p := scenetest.Take(&f.View, 1440, 900, scenetest.Options(&ui.Dark, scene.Thing{}), new(scene.Scratch))
	g := scenetest.Arrange(&f.View, p.Areas["stage"], p.Frame.Options)
	count := func(id raft.ID, is func(c *draw.Cmd) bool) (n int) {
		at, _ := g.ServerPos(id)
		for i := range p.List.Cmds {
			if c := &p.List.Cmds[i]; c.Center == at && is(c) {
				n++
			}
		}
		return n
	}
	if n := count(2, func(c *draw.Cmd) bool { return c.Op == draw.OpCircle && c.Fill == ui.Dark.Term(7) }); n != 1 {
		t.Errorf("the leader's disc is filled %d times in its term's colour, want once", n)
	}
	arcs := func(c *draw.Cmd) bool { return c.Op == draw.OpArc && c.Stroke == ui.Dark.Term(7) }
	if n := count(2, arcs); n != 0 {
		t.Errorf("the leader has %d election timer arcs, want 0", n)
	}
	if n := count(1, arcs); n != 1 {
		t.Errorf("the follower S1 has %d election timer arcs, want 1", n)
	}
	if n := count(5, func(c *draw.Cmd) bool { return c.Dash > 0 && c.Stroke == ui.Dark.Down }); n != 1 {
		t.Errorf("the crashed S5 has %d grey dashed rings, want 1", n)
	}
	want := float32(f.Server(1).Election.Left) / float32(f.Server(1).Election.Total)
	at, _ := g.ServerPos(1)
	for i := range p.List.Cmds {
		if c := &p.List.Cmds[i]; c.Center == at && arcs(c) && (c.From != 0 || c.To < want-0.001 || c.To > want+0.001) {
			t.Errorf("the arc of S1's election timer runs from %v to %v of a turn, want 0 to %v", c.From, c.To, want)
		}
	}
}

func TestServersMessagesAndLinksAreEasyToHit(t *testing.T) {
	scenetest.Each(t, func(t *testing.T, p *scenetest.Shot, f *scenetest.Cluster) {
		for _, touch := range []bool{false, true} {
			t.Run(fmt.Sprint("touch=", touch), func(t *testing.T) {
				o := p.Frame.Options
				o.Touch = touch
				p := scenetest.Take(&f.View, p.W, p.H, o, new(scene.Scratch))
				g, mem := drawStage(f.Frame(p.Frame.Options), p.Areas["stage"])
				for _, n := range p.Tree.Nodes {
					least := float32(24)
					kind := p.Frame.Scratch.Thing(n.ID).Kind
					if touch && kind != scene.Message {
						least = 44
					}
					if (kind == scene.Message || kind == scene.Server || kind == scene.Link) && (n.Rect.W < least || n.Rect.H < least) {
						t.Errorf("%s is only %v by %v points, want at least %v each way", n.ID, n.Rect.W, n.Rect.H, least)
					}
				}
				for _, spot := range mem.Spots() {
					m, at := spot.Message, spot.At
					if g.Nearest(at) < g.Radius {
						continue // it is behind a server
					}
					if n := p.Tree.At(at); n == nil || p.Frame.Scratch.Thing(n.ID).Kind != scene.Message {
						t.Errorf("a click on message %d hits %+v, want a message", m.ID, n)
					}
				}
				if len(f.View.InFlight) > stage.MaxLettered {
					return // a crowd has messages everywhere
				}
				for _, s := range f.View.Servers {
					at, _ := g.ServerPos(s.ID)
					if n := p.Tree.At(at); n == nil || p.Frame.Scratch.Thing(n.ID).Kind != scene.Server {
						t.Errorf("a click on %v hits %+v, want a server", s.ID, n)
					} else if want := scene.ThingServer(s.ID).ID(); len(f.View.Servers) < 10 && n.ID != want {
						t.Errorf("a click on %v hits %s, want %s", s.ID, n.ID, want)
					}
				}
			})
		}
	})
}
