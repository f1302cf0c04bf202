package scene

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/slow"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

var stageArea = draw.Rect{X: 236, Y: 48, W: 888, H: 572}

func TestFirstServerIsAtTheTopAndTheyGoClockwise(t *testing.T) {
	f := newFake(5, 5, 0)
	g := arrange(&f.v, stageArea, Options{})
	p1, _ := g.ServerPos(1)
	p2, _ := g.ServerPos(2)
	p5, _ := g.ServerPos(5)
	for i := 2; i <= 5; i++ {
		if p, _ := g.ServerPos(raft.ID(i)); p.Y <= p1.Y {
			t.Errorf("S%d is not below S1", i)
		}
	}
	if p2.X <= p1.X || p5.X >= p1.X {
		t.Error("they do not go clockwise")
	}
	if _, ok := g.ServerPos(6); ok {
		t.Error("S6 has a place")
	}
}

func TestALassoEnclosesServers(t *testing.T) {
	f := newFake(5, 0, 0)
	g := arrange(&f.v, stageArea, Options{})
	p, _ := g.ServerPos(4)
	q, _ := g.ServerPos(3)
	loop := []draw.Point{{X: p.X - 60, Y: p.Y - 60}, {X: q.X + 60, Y: q.Y - 60}, {X: q.X + 60, Y: q.Y + 60}, {X: p.X - 60, Y: p.Y + 60}}
	if got := g.Enclosed(loop); !slices.Equal(got, []raft.ID{3, 4}) {
		t.Errorf("the loop encloses %v, want S3 and S4", got)
	}
	if got := g.Enclosed(loop[:2]); len(got) > 0 {
		t.Errorf("a line encloses %v", got)
	}
}

// arrange places the servers and clients of v on a stage.
func arrange(v *cluster.View, area draw.Rect, o Options) *Geometry {
	return (&Frame{View: v, List: new(draw.List), Tree: new(ui.Tree), Options: o}).Stage(area)
}

// The areas of the cluster on a laptop, with Details, on a phone, and in a lesson on a phone.
var laptop, details, onPhone, inLesson = draw.Rect{X: 20, Y: 110, W: 670, H: 480}, draw.Rect{W: 510, H: 390}, draw.Rect{W: 390, H: 300}, draw.Rect{W: 390, H: 190}

// divided returns a cluster with sides of the given sizes. Client i is on side i modulo the number of
// sides, except for the last shared ones.
func divided(clients, shared int, sizes ...int) *fake {
	var sides [][]int
	n := 0
	for _, size := range sizes {
		sides = append(sides, nil)
		for range size {
			n++
			sides[len(sides)-1] = append(sides[len(sides)-1], n)
		}
	}
	f := split(n, sides...)
	f.v.Clients = newFake(0, clients, 0).v.Clients
	for c := 1; c <= clients; c++ {
		f.busy(c, appendOp("x", script.Token(c)), 1, 12, 1)
		f.client(c).TimedOut = c%2 == 0
		for id := 1; id <= n && c <= clients-shared; id++ {
			if a, b := endpoint(fmt.Sprint("c", c)), endpoint(fmt.Sprint("s", id)); !slices.Contains(sides[c%len(sides)], id) {
				f.v.Network.Cuts = append(f.v.Network.Cuts, cluster.CutView{From: a, To: b}, cluster.CutView{From: b, To: a})
			}
		}
	}
	return f
}

// checkTexts reports texts that are too small, leave the area or overlap.
func checkTexts(t *testing.T, name string, fr *Frame, area draw.Rect) {
	t.Helper()
	for _, c := range fr.List.Cmds {
		if c.Op == draw.OpText && c.Size < fr.Options.pt(12)-0.01 {
			t.Errorf("%s: %q has size %v", name, c.Text, c.Size)
		}
	}
	all := textsOf(fr.List)
	for i, a := range all {
		if !inside(a.rect, area) {
			t.Errorf("%s: %q at %v is outside", name, a.text, a.rect)
		}
		for _, b := range all[:i] {
			if !a.rect.Intersect(b.rect).Empty() {
				t.Errorf("%s: %q at %v covers %q", name, a.text, a.rect, b.text)
			}
		}
	}
}

func TestEveryClusterHasRoomOnEveryStage(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, sizes := range [][]int{{1}, {2}, {3}, {4}, {5}, {7}, {9}, {25}, {1, 1}, {2, 1}, {3, 2}, {1, 4}, {2, 2, 1}, {1, 1, 1, 1, 1}, {5, 4}, {3, 3, 3}, {13, 12}, slices.Repeat([]int{1}, 9)} {
		for _, area := range []draw.Rect{laptop, details, onPhone, inLesson, {W: 670, H: 370}, {W: 950, H: 830}, {W: 630, H: 520}} {
			for _, clients := range [][2]int{{0, 0}, {3, 3}, {5, 0}, {5, 2}, {9, 0}, {100, 0}} {
				if random.IntN(slow.Count(5, 1)) > 0 {
					continue
				}
				f := divided(clients[0], clients[1], sizes...)
				n := len(f.v.Servers)
				f.server(1 + random.IntN(n)).Up = false
				f.lead(1+random.IntN(n), 12)
				s := f.server(1 + random.IntN(n))
				s.Raft.Role, s.Raft.Votes = raft.Candidate, []raft.ID{s.ID}
				for range 12 {
					a, b := fmt.Sprint("s", 1+random.IntN(n)), fmt.Sprint("s", 1+random.IntN(n))
					f.send(a, b, random.IntN(101), &raft.AppendEntries{Term: 1, Entries: log("1:x+=A 1:x+=Wm 1:no-op")})
					f.send(b, a, random.IntN(101), &raft.RequestVote{Term: 1})
					f.send("c1", a, random.IntN(101), &kv.Request{Command: kv.Command{Op: appendOp("x", "W")}})
				}
				fr := f.frame(Options{Narrow: area.W < 400, Labels: true, Live: true, Type: map[float32]float32{950: 1.4, 630: 1.6}[area.W]})
				g, name := fr.Stage(area), fmt.Sprint(sizes, clients, area)
				checkTexts(t, name, fr, area)
				for i, p := range g.servers {
					if disc := around(p.at, 2*g.Radius-1, area.Inset(-99)); !inside(disc, g.sides[p.side].rect) {
						t.Errorf("%s: %v leaves its island", name, p.id)
					}
					for _, q := range g.servers[:i] {
						if distance(p.at, q.at) < 2*g.Radius {
							t.Errorf("%s: %v touches %v", name, p.id, q.id)
						}
					}
					if !f.v.Servers[i].Up && fr.Tree.Find(RestartID(p.id)) == nil {
						t.Errorf("%s: %v has no button", name, p.id)
					}
				}
				for _, c := range g.clients {
					if !c.counted && (g.covers(c.rect, 0) || c.side != noSide && !inside(c.rect, g.sides[c.side].rect.Inset(-1))) {
						t.Errorf("%s: %v is misplaced at %v", name, c.id, c.rect)
					}
				}
			}
		}
	}
}

func TestFiveServersAreLargeOnALaptop(t *testing.T) {
	for _, sizes := range [][]int{{5}, {3, 2}, {4, 1}, {2, 2, 1}, {3, 1, 1}} {
		for _, shared := range []int{0, 4, 5} {
			for _, area := range []draw.Rect{laptop, {W: 660, H: 465}} {
				fr := divided(5, shared, sizes...).frame(Options{})
				if g := fr.Stage(area); g.Radius < 45 || count(fr, "follower") != 5 || count(fr, "term 1") != 5 {
					t.Errorf("%v with %d shared clients in %v: radius %v, texts %v", sizes, shared, area, g.Radius, written(fr))
				}
			}
		}
	}
}

func TestMessagesPassAroundServers(t *testing.T) {
	for _, sizes := range [][]int{{5}, {3, 2}} {
		g := arrange(&divided(5, 0, sizes...).v, laptop, Options{})
		for _, c := range g.clients {
			for _, s := range g.servers {
				w, _ := g.path(script.Endpoint{Client: c.id}, script.Endpoint{Server: s.id})
				for d := float32(0); d < w.length-2; d += 2 {
					if p := w.at(d); g.nearest(p) < g.Radius || !laptop.Contains(p) || distance(p, w.at(d+2)) > 6 {
						t.Fatalf("%v: the path from %v to %v passes %v", sizes, c.id, s.id, p)
					}
				}
			}
		}
	}
}

func TestASliceCrossesLinks(t *testing.T) {
	g := arrange(&newFake(5, 0, 0).v, stageArea, Options{})
	p, _ := g.ServerPos(2)
	got := g.CrossedLinks([]draw.Point{{X: p.X - 10, Y: 0}, {X: p.X - 10, Y: 999}})
	if want := [][2]raft.ID{{1, 2}, {2, 3}, {2, 4}, {2, 5}}; !slices.Equal(got, want) {
		t.Errorf("a line through S2 crosses %v, want %v", got, want)
	}
	for _, none := range [][]draw.Point{nil, {{X: 300, Y: 300}}, {{X: 240, Y: 50}, {X: 250, Y: 60}}} {
		if got := g.CrossedLinks(none); len(got) > 0 {
			t.Errorf("%v crosses %v", none, got)
		}
	}
}
