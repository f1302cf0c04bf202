package scene_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

func TestTextsDoNotOverlap(t *testing.T) {
	scenetest.Each(t, func(t *testing.T, p *scenetest.Shot, _ *scenetest.Cluster) {
		scenetest.CheckMarks(t, "the window", &p.List)
		all := scenetest.TextsOf(&p.List)
		for i, a := range all {
			for _, b := range all[:i] {
				if over := a.Rect.Intersect(b.Rect); over.W > 0.5 && over.H > 0.5 {
					t.Errorf("%q at %+v lies over %q at %+v, want the texts apart", a.Text, a.Rect, b.Text, b.Rect)
				}
			}
		}
	})
}

func TestTextsStayInsideTheWindowAndTheirPanels(t *testing.T) {
	scenetest.Each(t, func(t *testing.T, p *scenetest.Shot, _ *scenetest.Cluster) {
		window := draw.Rect{W: p.W, H: p.H}
		for _, a := range scenetest.TextsOf(&p.List) {
			if !draw.Inside(a.Rect, window) {
				t.Errorf("%q at %+v leaves the window, want it inside %+v", a.Text, a.Rect, window)
			}
			clip := a.Clip
			if clip == p.Areas["inspector"] {
				clip.H = 1e6 // it can be scrolled
			}
			// The first and the last cell of a log may be partly visible.
			if !clip.Empty() && !draw.Inside(a.Rect, clip) && strings.Trim(a.Text, "0123456789xyz+= -nopget") != "" {
				t.Errorf("%q at %+v is clipped, want it inside %+v", a.Text, a.Rect, a.Clip)
			}
		}
	})
}

func TestTextsHaveGlyphs(t *testing.T) {
	scenetest.Each(t, func(t *testing.T, p *scenetest.Shot, _ *scenetest.Cluster) {
		for _, a := range scenetest.TextsOf(&p.List) {
			if m := text.Missing(a.Text); len(m) > 0 {
				t.Errorf("%q needs %q, want only glyphs that the embedded fonts have", a.Text, m)
			}
		}
	})
}

func TestEachThingHasOneDescribedNode(t *testing.T) {
	scenetest.Each(t, func(t *testing.T, p *scenetest.Shot, f *scenetest.Cluster) {
		seen := map[string]bool{}
		for _, n := range p.Tree.Nodes {
			if n.ID == "" || n.Role == "" || n.Label == "" {
				t.Errorf("a node has ID %q, role %q and label %q, want none empty", n.ID, n.Role, n.Label)
			}
			if seen[n.ID] {
				t.Errorf("two nodes have the ID %q, want unique IDs", n.ID)
			}
			seen[n.ID] = true
			if n.Role == ui.RoleImage && n.Value == "" {
				t.Errorf("the image %s has no value, want a description", n.ID)
			}
			if !draw.Inside(n.Rect, draw.Rect{W: p.W, H: p.H}) {
				t.Errorf("%s at %+v leaves the window, want it inside %v x %v", n.ID, n.Rect, p.W, p.H)
			}
		}
		var want []string
		for _, s := range f.View.Servers {
			want = append(want, scene.ThingServer(s.ID).ID())
			for _, o := range f.View.Servers {
				if o.ID != s.ID {
					want = append(want, scene.ThingLink(scenetest.Endpoint(s.ID.String()), scenetest.Endpoint(o.ID.String())).ID())
				}
			}
		}
		for i := range min(len(f.View.Clients), 9) {
			want = append(want, scene.ThingClient(f.View.Clients[i].ID).ID())
		}
		for _, m := range f.View.InFlight {
			want = append(want, scene.ThingMessage(m.ID).ID())
		}
		for _, m := range f.View.Lost {
			want = append(want, scene.ThingMessage(m.ID).ID())
		}
		for _, id := range want {
			if !seen[id] {
				t.Errorf("the tree lacks %s, want a node for each server, link, client and message", id)
			}
		}
	})
}

func TestNodesDescribeTheirStateToScreenReaders(t *testing.T) {
	f := scenetest.PartitionView()
	p := scenetest.Take(&f.View, 1440, 900, scenetest.Options(&ui.Dark, scene.Thing{}), new(scene.Scratch))
	for id, want := range map[string]string{
		"server/2":     "leader, currentTerm 7, commitIndex 17, last index 19",
		"server/4":     "candidate, currentTerm 8, 1 of 3 votes, commitIndex 14, last index 15, without a majority",
		"server/5":     "crashed, currentTerm 6, commitIndex 11, last index 12",
		"client/3":     "get x, request number 5, try 3, asks S4",
		"client/4":     "idle, 4 done, a duplicate of the last operation was ignored",
		"link/s1/s2":   "open",
		"link/s1/s4":   "cut",
		"cell/2/19":    "x+=42, term 7, not known to be committed, not on disk",
		"cell/1/15":    "no-op, term 7, committed",
		"message/803":  "term 7, prevLogIndex 17, prevLogTerm 7, entries at index 18–19, leaderCommit 17",
		"stage/side/4": "Minority: 1 of 5 up",
		"verdict":      "safe · linearizable",
	} {
		n := p.Tree.Find(id)
		if n == nil {
			t.Errorf("no node %s, want one that says %q", id, want)
		} else if n.Value != want {
			t.Errorf("the node %s has the description %q, want %q", id, n.Value, want)
		}
	}
}

func TestRedIsForViolationsAndCutsOnly(t *testing.T) {
	for name, f := range map[string]*scenetest.Cluster{"an election": scenetest.ElectionView(), "an idle cluster": scenetest.EmptyView(5, 3)} {
		p := scenetest.Take(&f.View, 1440, 900, scenetest.Options(&ui.Dark, scene.Thing{}), new(scene.Scratch))
		red := ui.Dark.Danger &^ 0xff
		for i := range p.List.Cmds {
			if c := &p.List.Cmds[i]; c.Fill&^0xff == red && c.Fill&0xff != 0 || c.Stroke&^0xff == red && c.Stroke&0xff != 0 {
				t.Errorf("%s has a red shape, want none without a cut or a violation: %+v", name, *c)
			}
		}
	}
}

// TestAReusedScratchDrawsTheSameAsANewOne checks that cached data of other frames does not change the picture.
func TestAReusedScratchDrawsTheSameAsANewOne(t *testing.T) {
	used := new(scene.Scratch)
	for _, s := range scenetest.Standard {
		for _, w := range scenetest.Windows {
			f := s.View()
			a := scenetest.Take(&f.View, w.W, w.H, scenetest.Options(&ui.Dark, s.Selected), used)
			b := scenetest.Take(&f.View, w.W, w.H, scenetest.Options(&ui.Dark, s.Selected), new(scene.Scratch))
			expectSameItems(t, s.Name+", "+w.Name+": drawing command", a.List.Cmds, b.List.Cmds)
			expectSameItems(t, s.Name+", "+w.Name+": node", a.Tree.Nodes, b.Tree.Nodes)
		}
	}
}

// expectSameItems reports the first difference between the output of a reused Scratch and a new one.
func expectSameItems[T any](t *testing.T, what string, reused, fresh []T) {
	t.Helper()
	expect.Equal(t, what+" count with a reused Scratch", len(reused), len(fresh))
	for i := range min(len(reused), len(fresh)) {
		if fmt.Sprint(reused[i]) != fmt.Sprint(fresh[i]) {
			t.Errorf("%s %d with a reused Scratch:\n got %+v\nwant %+v", what, i, reused[i], fresh[i])
			return
		}
	}
}

func TestTinyAreasAreDrawnWithoutNaN(t *testing.T) {
	for _, f := range []*scenetest.Cluster{scenetest.EmptyView(0, 0), scenetest.EmptyView(1, 0), scenetest.PartitionView(), scenetest.ConcurrentView(), scenetest.EmptyView(25, 100)} {
		for _, size := range []draw.Rect{{}, {W: 1, H: 1}, {W: 60, H: 40}, {W: 40, H: 600}, {W: 600, H: 40}} {
			for _, narrow := range []bool{false, true} {
				t.Run(fmt.Sprintf("%d servers in %vx%v, narrow=%v", len(f.View.Servers), size.W, size.H, narrow), func(t *testing.T) {
					fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Narrow: narrow, Labels: true}}
					fr.Stage(size)
					fr.Logs(size, scene.LogScroll{Follow: true})
					fr.Service(size, 0)
					fr.Inspector(size, 0)
					fr.Narration(size, scenetest.EventLogLines(scenetest.Notes()), 0)
					fr.Timeline(size, new(scene.Timeline), 0)
					fr.Pill(size)
					for i := range fr.List.Cmds {
						if c := &fr.List.Cmds[i]; c.Center != c.Center || c.Rect != c.Rect || c.Radius != c.Radius {
							t.Fatalf("a shape has Center %+v, Rect %+v and Radius %v, want no NaN", c.Center, c.Rect, c.Radius)
						}
					}
				})
			}
		}
	}
}

// TestFramesAllocateLittle checks the number of allocations: strings are cut from shared chunks,
// and other memory is reused.
func TestFramesAllocateLittle(t *testing.T) {
	f := scenetest.BusyView()
	p := scenetest.Take(&f.View, 1440, 900, scenetest.Options(&ui.Dark, scene.ThingServer(3)), new(scene.Scratch))
	if n := testing.AllocsPerRun(50, p.Paint); n > 20 {
		t.Errorf("%v allocations for a frame, want 20 at most", n)
	}
}

func TestEachCauseOfAViolationGetsOneRedMark(t *testing.T) {
	f := scenetest.PartitionView()
	diamonds := func(p *scenetest.Shot) (n int) {
		for _, c := range p.List.Cmds {
			if c.Op == draw.OpPolygon && c.Fill == ui.Dark.Danger {
				n++
			}
		}
		return n
	}
	without := diamonds(scenetest.Take(&f.View, 1440, 900, scene.Options{}, nil))
	for _, cause := range []scene.Thing{scene.ThingServer(2), scene.ThingClient(1), scene.ThingCell(2, 19), scene.ThingMessage(f.View.InFlight[0].ID), scene.ThingMessage(f.View.Lost[0].ID)} {
		p := scenetest.Take(&f.View, 1440, 900, scene.Options{Causes: []scene.Thing{cause}}, nil)
		expect.Equal(t, "red marks added by the cause "+cause.ID(), diamonds(p)-without, 1)
		if words := p.Tree.Find(cause.ID()).Value; !strings.HasSuffix(words, "a cause of the violation") {
			t.Errorf("%s is described as %q, want the suffix 'a cause of the violation'", cause.ID(), words)
		}
	}
}

func TestScratchResolvesNodeIDsUntilTheNextFrame(t *testing.T) {
	s := new(scene.Scratch)
	for _, n := range scenetest.Take(&scenetest.PartitionView().View, 1440, 900, scene.Options{}, s).Tree.Nodes {
		if got := s.Thing(n.ID); got != scene.ParseThing(n.ID) {
			t.Errorf("Scratch.Thing(%q) = %+v, want %+v", n.ID, got, scene.ParseThing(n.ID))
		}
	}
	s.Begin()
	expect.Equal(t, "Scratch.Thing(server/1) after Begin", s.Thing("server/1"), scene.Thing{})
}
