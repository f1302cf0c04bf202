package stage_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
)

func TestFirstServerIsAtTheTopAndTheyGoClockwise(t *testing.T) {
	f := scenetest.New(5, 5, 0)
	g := scenetest.Arrange(&f.View, scenetest.StageArea, scene.Options{})
	p1, _ := g.ServerPos(1)
	p2, _ := g.ServerPos(2)
	p5, _ := g.ServerPos(5)
	for i := 2; i <= 5; i++ {
		if p, _ := g.ServerPos(raft.ID(i)); p.Y <= p1.Y {
			t.Errorf("S%d is at %+v, want it below S1 at %+v", i, p, p1)
		}
	}
	if p2.X <= p1.X {
		t.Errorf("S2 is at x = %v, want it right of S1 at %v", p2.X, p1.X)
	}
	if p5.X >= p1.X {
		t.Errorf("S5 is at x = %v, want it left of S1 at %v", p5.X, p1.X)
	}
	if _, ok := g.ServerPos(6); ok {
		t.Error("ServerPos(6) finds a position, want none in a cluster of five")
	}
}

func TestALassoEnclosesServers(t *testing.T) {
	f := scenetest.New(5, 0, 0)
	g := scenetest.Arrange(&f.View, scenetest.StageArea, scene.Options{})
	p, _ := g.ServerPos(4)
	q, _ := g.ServerPos(3)
	loop := []draw.Point{{X: p.X - 60, Y: p.Y - 60}, {X: q.X + 60, Y: q.Y - 60}, {X: q.X + 60, Y: q.Y + 60}, {X: p.X - 60, Y: p.Y + 60}}
	if got := g.Enclosed(loop); !slices.Equal(got, []raft.ID{3, 4}) {
		t.Errorf("a loop around S3 and S4 encloses %v, want just those two", got)
	}
	if got := g.Enclosed(loop[:2]); len(got) > 0 {
		t.Errorf("a line encloses %v, want no server", got)
	}
}

func TestEveryClusterHasRoomOnEveryStage(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, sizes := range [][]int{{1}, {2}, {3}, {4}, {5}, {7}, {9}, {25}, {1, 1}, {2, 1}, {3, 2}, {1, 4}, {2, 2, 1}, {1, 1, 1, 1, 1}, {5, 4}, {3, 3, 3}, {13, 12}, slices.Repeat([]int{1}, 9)} {
		for _, area := range []draw.Rect{scenetest.Laptop, scenetest.Details, scenetest.OnPhone, scenetest.InLesson, {W: 670, H: 370}, {W: 950, H: 830}, {W: 630, H: 520}} {
			for _, clients := range [][2]int{{0, 0}, {3, 3}, {5, 0}, {5, 2}, {9, 0}, {100, 0}} {
				if random.IntN(slow.Count(5, 1)) > 0 {
					continue
				}
				f := scenetest.Divided(clients[0], clients[1], sizes...)
				n := len(f.View.Servers)
				f.Server(1 + random.IntN(n)).Up = false
				f.Lead(1+random.IntN(n), 12)
				s := f.Server(1 + random.IntN(n))
				s.Raft.Role, s.Raft.Votes = raft.Candidate, []raft.ID{s.ID}
				for range 12 {
					a, b := fmt.Sprint("s", 1+random.IntN(n)), fmt.Sprint("s", 1+random.IntN(n))
					f.Send(a, b, random.IntN(101), &raft.AppendEntries{Term: 1, Entries: scenetest.Log("1:x+=A 1:x+=Wm 1:no-op")})
					f.Send(b, a, random.IntN(101), &raft.RequestVote{Term: 1})
					f.Send("c1", a, random.IntN(101), &kv.Request{Command: kv.Command{Op: scenetest.AppendOp("x", "W")}})
				}
				fr := f.Frame(scene.Options{Narrow: area.W < 400, Labels: true, Live: true, Type: map[float32]float32{950: 1.4, 630: 1.6}[area.W]})
				g, name := fr.Stage(area), fmt.Sprintf("sides of %v servers, %d clients (%d shared), area %+v", sizes, clients[0], clients[1], area)
				scenetest.CheckTexts(t, name, fr, area)
				for i, p := range g.Servers() {
					if disc := draw.SquareWithin(p.At, 2*g.Radius-1, area.Inset(-99)); !draw.Inside(disc, p.Island) {
						t.Errorf("%s: %v is at %+v, want it inside its island %+v", name, p.Server, disc, p.Island)
					}
					for _, q := range g.Servers()[:i] {
						if draw.Distance(p.At, q.At) < 2*g.Radius {
							t.Errorf("%s: %v touches %v: their centres are %v apart, want at least %v", name, p.Server, q.Server, draw.Distance(p.At, q.At), 2*g.Radius)
						}
					}
					if !f.View.Servers[i].Up && fr.Tree.Find(scene.RestartID(p.Server)) == nil {
						t.Errorf("%s: the crashed %v has no Restart button, want one", name, p.Server)
					}
				}
				for _, c := range g.Clients() {
					if c.Card.Empty() {
						continue
					}
					if g.Covers(c.Card) {
						t.Errorf("%s: the card of %v at %+v covers a server, want it clear of all servers", name, c.Client, c.Card)
					}
					if !c.Island.Empty() && !draw.Inside(c.Card, c.Island.Inset(-1)) {
						t.Errorf("%s: the card of %v is at %+v, want it on its island %+v", name, c.Client, c.Card, c.Island)
					}
				}
			}
		}
	}
}

func TestFiveServersAreLargeOnALaptop(t *testing.T) {
	for _, sizes := range [][]int{{5}, {3, 2}, {4, 1}, {2, 2, 1}, {3, 1, 1}} {
		for _, shared := range []int{0, 4, 5} {
			for _, area := range []draw.Rect{scenetest.Laptop, {W: 660, H: 465}} {
				fr := scenetest.Divided(5, shared, sizes...).Frame(scene.Options{})
				name := fmt.Sprintf("sides of %v servers with %d shared clients in %+v", sizes, shared, area)
				if g := fr.Stage(area); g.Radius < 45 {
					t.Errorf("%s: a server's radius is %v points, want at least 45", name, g.Radius)
				}
				expect.Equal(t, name+": the number of 'follower' labels", scenetest.Count(fr, "follower"), 5)
				expect.Equal(t, name+": the number of 'term 1' labels", scenetest.Count(fr, "term 1"), 5)
			}
		}
	}
}

func TestMessagesPassAroundServers(t *testing.T) {
	for _, sizes := range [][]int{{5}, {3, 2}} {
		g := scenetest.Arrange(&scenetest.Divided(5, 0, sizes...).View, scenetest.Laptop, scene.Options{})
		for _, c := range g.Clients() {
			for _, s := range g.Servers() {
				t.Run(fmt.Sprintf("sides of %v servers, %v to %v", sizes, c.Client, s.Server), func(t *testing.T) {
					_, length, at := g.Path(c.Endpoint, s.Endpoint)
					if length == 0 {
						t.Fatal("there is no path, want one")
					}
					for d := float32(0); d < length-2; d += 2 {
						if c.Side == s.Side && !c.Island.Empty() && !c.Island.Contains(at(d)) {
							t.Fatalf("the path passes %+v, want it inside its endpoints' island %+v", at(d), c.Island)
						}
						if p := at(d); g.Nearest(p) < g.Radius {
							t.Fatalf("at %+v, the path is %v points from a server's centre, want at least the radius %v", p, g.Nearest(p), g.Radius)
						} else if !scenetest.Laptop.Contains(p) {
							t.Fatalf("the path passes %+v, want it inside the stage %+v", p, scenetest.Laptop)
						}
						if step := draw.Distance(at(d), at(d+2)); step > 6 {
							t.Fatalf("the path jumps by %v points at %+v, want at most 6", step, at(d))
						}
					}
				})
			}
		}
	}
}

func TestASliceCrossesLinks(t *testing.T) {
	g := scenetest.Arrange(&scenetest.New(5, 0, 0).View, scenetest.StageArea, scene.Options{})
	p, _ := g.ServerPos(2)
	got := g.CrossedLinks([]draw.Point{{X: p.X - 10, Y: 0}, {X: p.X - 10, Y: 999}})
	if want := [][2]raft.ID{{1, 2}, {2, 3}, {2, 4}, {2, 5}}; !slices.Equal(got, want) {
		t.Errorf("a line through S2 crosses the links %v, want %v", got, want)
	}
	for _, none := range [][]draw.Point{nil, {{X: 300, Y: 300}}, {{X: 240, Y: 50}, {X: 250, Y: 60}}} {
		if got := g.CrossedLinks(none); len(got) > 0 {
			t.Errorf("the line %+v crosses the links %v, want none", none, got)
		}
	}
}
