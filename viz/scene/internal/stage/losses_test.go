package stage_test

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/scene/internal/stage"
	"raftarium/viz/ui"
)

// lostStage draws a stage of five servers with lost messages.
func lostStage(o scene.Options, lose func(f *scenetest.Cluster)) (*scene.Frame, *stage.Geometry, []stage.Spot) {
	f := scenetest.New(5, 2, 1000*scenetest.Ms)
	lose(f)
	fr := f.Frame(o)
	g, mem := drawStage(fr, scenetest.StageArea)
	return fr, g, mem.Spots()
}

func TestACutLinkIsMarkedWithOnePerpendicularBar(t *testing.T) {
	fr, g, _ := lostStage(scenetest.Options(&ui.Dark, scene.Thing{}), func(f *scenetest.Cluster) {
		f.View.Network.Cuts = append(f.View.Network.Cuts, cluster.CutView{From: scenetest.Endpoint("s2"), To: scenetest.Endpoint("s5")})
	})
	d, length, _ := g.Path(scenetest.Endpoint("s2"), scenetest.Endpoint("s5"))
	if length == 0 {
		t.Fatal("there is no path from S2 to S5, want one")
	}
	bars := 0
	for i := range fr.List.Cmds {
		c := &fr.List.Cmds[i]
		if c.Op != draw.OpLine || c.Stroke != ui.Dark.Danger || c.Dash > 0 {
			continue
		}
		pts := fr.List.Points(c)
		e := draw.Direction(pts[0], pts[len(pts)-1])
		if across := e.X*d.X + e.Y*d.Y; across < -0.01 || across > 0.01 {
			t.Errorf("the cut's mark has the direction %+v, want it at a right angle to the link's %+v", e, d)
		}
		bars++
	}
	if bars != 1 {
		t.Errorf("the cut from S2 to S5 is drawn with %d red bars, want 1", bars)
	}
}

func TestACrossIsNeverHalfBehindAServer(t *testing.T) {
	for done := 0; done <= 100; done += 5 {
		for _, to := range []string{"s1", "s3", "c1"} {
			t.Run(fmt.Sprintf("lost at %d%% of the way to %s", done, to), func(t *testing.T) {
				_, g, spots := lostStage(scenetest.Options(&ui.Dark, scene.Thing{}), func(f *scenetest.Cluster) {
					f.Lose("s2", to, done, 10, "loss", &raft.AppendEntries{Term: 1})
				})
				if len(spots) == 0 {
					t.Fatal("the lost message isn't drawn, want a cross")
				}
				near := g.Nearest(spots[0].At)
				if least := g.Radius + 6*g.Unit(); near < least {
					t.Errorf("the cross is %v points from a server's centre, want at least %v", near, least)
				}
			})
		}
	}
}

func TestOnlyTheLatestLossAtAPlaceIsShown(t *testing.T) {
	fr, _, spots := lostStage(scenetest.Options(&ui.Dark, scene.Thing{}), func(f *scenetest.Cluster) {
		for age := 50; age > 0; age -= 10 {
			f.Server(3).Up = false
			f.Lose("s2", "s3", 100, age, "down", &raft.AppendEntries{Term: 1})
		}
		f.Lose("s2", "s3", 40, 30, "loss", &raft.AppendEntries{Term: 1}) // at another place
		f.Lose("s3", "s1", 60, 20, "loss", &raft.AppendEntries{Term: 1}) // on another link
	})
	var ages []int64
	for _, s := range spots {
		ages = append(ages, int64(fr.View.Now-s.Message.LostAt)/int64(scenetest.Ms))
	}
	if !slices.Equal(ages, []int64{20, 30, 10}) {
		t.Errorf("losses of %v ms ago are shown, want [20 30 10], the latest at each of three places", ages)
	}
	first := fr.View.Lost[0].ID
	fr, _, spots = lostStage(scenetest.Options(&ui.Dark, scene.ThingMessage(first)), func(f *scenetest.Cluster) {
		f.Lose("s2", "s3", 100, 20, "loss", &raft.AppendEntries{Term: 1})
		f.Lose("s2", "s3", 100, 10, "loss", &raft.AppendEntries{Term: 1})
	})
	expect.Equal(t, "losses drawn at one place when the older is selected", len(spots), 2)
	expect.Equal(t, "the selected loss has a node", fr.Tree.Find(scene.ThingMessage(first).ID()) != nil, true)
}

func TestAtMostFourLossesAreLabelled(t *testing.T) {
	for n := 1; n <= 6; n++ {
		fr, _, _ := lostStage(scenetest.Options(&ui.Dark, scene.Thing{}), func(f *scenetest.Cluster) {
			for i := range n {
				f.Lose("s2", "s5", 10+14*i, 200, "loss", &raft.AppendEntries{Term: 1})
			}
		})
		want, words := min(n, 4), 0
		for i := range fr.List.Cmds {
			c := &fr.List.Cmds[i]
			if c.Op == draw.OpText && c.Text == "lost" {
				words++
				if alpha := c.Fill & 0xff; alpha > 140 { // a third of its time is left, as for its cross
					t.Errorf("%d losses: the label of a loss 200 ms ago has the alpha %d, want it faded to at most 140", n, alpha)
				}
			}
		}
		if words != want {
			t.Errorf("%d losses: %d are labelled 'lost', want %d", n, words, want)
		}
	}
}

func TestLabelsSideBySideCanBeToldApart(t *testing.T) {
	scenetest.Each(t, func(t *testing.T, p *scenetest.Shot, f *scenetest.Cluster) {
		_, mem := drawStage(f.Frame(p.Frame.Options), p.Areas["stage"])
		said := map[string]bool{}
		for _, l := range mem.Labels() {
			said[l] = true
		}
		labels := slices.DeleteFunc(scenetest.TextsOf(&p.List), func(a scenetest.Placed) bool {
			return !said[a.Text] || !draw.Inside(a.Rect, p.Areas["stage"]) || a.Clip != p.Areas["stage"]
		})
		for i, label := range labels {
			for _, other := range labels[:i] {
				if a, b := label.Rect, other.Rect; a.Y < b.Y+b.H && b.Y < a.Y+a.H && a.X < b.X+b.W+4 && b.X < a.X+a.W+4 {
					t.Errorf("the labels %q at %+v and %q at %+v run together, want a gap of at least 4 points", label.Text, a, other.Text, b)
				}
			}
		}
	})
}
