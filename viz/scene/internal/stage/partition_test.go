package stage_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/scene/internal/stage"
	"raftarium/viz/ui"
)

func TestEachSideOfAPartitionShowsItsVoterCount(t *testing.T) {
	for want, change := range map[string]func(f *scenetest.Cluster){
		"Minority: 2 of 5":       func(*scenetest.Cluster) {},
		"Majority: 3 of 5":       func(*scenetest.Cluster) {},
		"No majority: 2 of 5 up": func(f *scenetest.Cluster) { f.Server(4).Up = false },
		"No majority: 2 of 4":    func(f *scenetest.Cluster) { f.Server(4).Standing = cluster.Learner },
		"Minority: 1 of 5":       func(f *scenetest.Cluster) { f.Cut(0, []int{5}, []int{2, 4}) },
		"No majority: old 1 of 3, new 3 of 5": func(f *scenetest.Cluster) {
			f.View.Config = raft.Config{Outgoing: []raft.ID{1, 2, 3}, Voters: []raft.ID{1, 2, 3, 4, 5}}
		},
	} {
		t.Run(want, func(t *testing.T) {
			f := scenetest.Split(5, []int{1, 3}, []int{2, 4, 5})
			change(f)
			expectText(t, f.Staged(scene.Options{}), want)
		})
	}
}

func TestClientsAreDrawnOnTheirSideOfAPartition(t *testing.T) {
	fr := scenetest.Divided(4, 1, 2, 3).Frame(scene.Options{})
	g := fr.Stage(scenetest.Laptop)
	expect.Equal(t, "the sides", fmt.Sprint(g.Sides()), "[[s3 s4 s5 c1 c3] [s1 s2 c2]]")
	for id, want := range map[string]int{"client/1": 0, "client/2": 1, "client/4": -1, "server/1": 1} {
		if got := g.SideAt(fr.Tree.Find(id).Rect.Center()); got != want {
			t.Errorf("%s is on side %d, want %d (0 is the majority, 1 the minority, -1 neither)", id, got, want)
		}
	}
	expectText(t, fr, "reach all sides") // explains the place of C4
}

func TestABridgeIsDrawnAsCutLinksWithoutSides(t *testing.T) {
	f := scenetest.New(5, 0, 1000*scenetest.Ms)
	f.Cut(900*scenetest.Ms, []int{1, 2}, []int{4, 5})
	fr := f.Frame(scene.Options{})
	g, lines := fr.Stage(scenetest.Laptop), 0
	for _, c := range fr.List.Cmds {
		if c.Op == draw.OpLine && c.Dash > 0 && c.Stroke == ui.Dark.Danger {
			lines++
		}
	}
	expect.DeepEqual(t, "the sides with S3 as a bridge", g.Sides(), nil)
	expect.Equal(t, "the number of red links after cutting S1 and S2 from S4 and S5", lines, 4)
}

func TestAMessageToTheOtherSideEndsAtTheLine(t *testing.T) {
	f := scenetest.Divided(2, 0, 3, 2)
	f.Lose("s1", "s4", 50, 10, "cut", &raft.AppendEntries{Term: 1})
	f.Lose("s4", "s2", 10, 10, "cut", &raft.AppendEntries{Term: 1})
	f.Lose("c1", "s3", 50, 10, "cut", &kv.Request{})
	f.Send("s3", "s5", 90, &raft.AppendEntries{Term: 1})
	fr := f.Frame(scene.Options{})
	_, mem := drawStage(fr, scenetest.Laptop)
	for _, spot := range mem.Spots() {
		if !nearALine(partitionLines(fr), spot.At, 8) {
			t.Errorf("the message from %v ends at %+v, want it within 8 points of the partition's line %v", spot.Message.From, spot.At, partitionLines(fr))
		}
	}
	if n := len(mem.Spots()); n != 4 {
		t.Errorf("%d messages are drawn, want 4: three lost and one in flight", n)
	}
}

func TestServersGlideSmoothlyToTheirSideOfAPartition(t *testing.T) {
	whole, parted := scenetest.Divided(5, 0, 5), scenetest.Divided(5, 0, 2, 3)
	place := func(fr *scene.Frame) draw.Point { return fr.Tree.Find("server/1").Rect.Center() }
	from, to := place(whole.Staged(scene.Options{})), place(parted.Staged(scene.Options{}))
	var glide scene.Glide
	whole.Staged(scene.Options{Glide: &glide})
	last := from
	for moves := true; moves; moves = glide.Tick() {
		fr := parted.Staged(scene.Options{Glide: &glide})
		scenetest.CheckTexts(t, "gliding", fr, scenetest.Laptop)
		if step := draw.Distance(last, place(fr)); step > draw.Distance(from, to)/10 {
			t.Errorf("S1 moves by %v points in one tick, want at most a tenth of the whole distance %v", step, draw.Distance(from, to))
		}
		last = place(fr)
	}
	if last != to {
		t.Errorf("after the glide, S1 is at %+v, want its position in the partition, %+v", last, to)
	}
	// The side of S1 becomes the larger one, and keeps its place.
	if g := scenetest.Divided(0, 0, 3, 2).Frame(scene.Options{Glide: &glide}).Stage(scenetest.Laptop); g.Servers()[0].Side != 1 {
		t.Errorf("after its side has become the larger one, S1 is on side %d, want it to stay on 1", g.Servers()[0].Side)
	}
	glide.Instant = true
	expect.Equal(t, "S1's place right after healing, with reduced motion", place(whole.Staged(scene.Options{Glide: &glide})), from)
	expect.Equal(t, "still gliding with reduced motion", glide.Tick(), false)
}

// eachSplit calls visit with each way to divide n servers into two sides.
func eachSplit(n int, visit func(a, b []int)) {
	for set := 1; set < 1<<(n-1); set++ {
		var sides [2][]int
		for id := 1; id <= n; id++ {
			side := set >> (id - 1) & 1
			sides[side] = append(sides[side], id)
		}
		visit(sides[0], sides[1])
	}
}

func TestAnIslandKeepsTheOrderOfItsServersFromLeftToRight(t *testing.T) {
	for n := 2; n <= 7; n++ {
		for _, area := range []draw.Rect{scenetest.Laptop, scenetest.OnPhone} {
			o := scene.Options{Narrow: area == scenetest.OnPhone}
			ring := scenetest.Arrange(&scenetest.New(n, 3, 0).View, area, o).Servers()
			eachSplit(n, func(a, b []int) {
				islands := scenetest.Arrange(&scenetest.Split(n, a, b).View, area, o).Servers()
				for i, p := range islands {
					for k, q := range islands {
						wasLeft := ring[i].At.X < ring[k].At.X-1
						if p.Side == q.Side && wasLeft && p.At.X > q.At.X+1 {
							t.Errorf("sides %v | %v in %+v: %v is right of %v, want it on the left, as in the ring", a, b, area, p.Server, q.Server)
						}
					}
				}
			})
		}
	}
}

// electionIn returns a partition of five servers in which all have tags, and each link has a request for a vote.
func electionIn(random *rand.Rand, a, b []int) *scenetest.Cluster {
	f := scenetest.Split(5, a, b)
	for _, side := range [][]int{a, b} {
		candidate := raft.ID(side[random.IntN(len(side))])
		for _, id := range side {
			f.Server(id).Raft.Vote = candidate
		}
		s := f.Server(int(candidate))
		s.Raft.Role = raft.Candidate
		s.Raft.Votes = []raft.ID{candidate}
		for to := 1; to <= 5; to++ {
			from, request := fmt.Sprint("s", int(candidate)), &raft.RequestVote{Term: 1}
			if to == int(candidate) {
				continue
			}
			f.Send(from, fmt.Sprint("s", to), random.IntN(101), request)
			if !slices.Contains(side, to) {
				f.Lose(from, fmt.Sprint("s", to), 50, 0, "cut", request)
			}
		}
	}
	return f
}

func TestNoTextOfAPartitionTouchesTheCutOrACross(t *testing.T) {
	random := rand.New(rand.NewPCG(8, 7))
	var labels, candidates, crosses, losses int
	for range slow.Count(2, 40) {
		for _, area := range []draw.Rect{scenetest.Laptop, {W: 670, H: 430}, scenetest.OnPhone} {
			eachSplit(5, func(a, b []int) {
				fr := electionIn(random, a, b).Frame(scene.Options{Narrow: area == scenetest.OnPhone, Labels: true, Live: true})
				_, mem := drawStage(fr, area)
				scenetest.CheckMarks(t, fmt.Sprintf("sides %v | %v in %+v", a, b, area), fr.List)

				candidates += 2 // one on each side
				labels += scenetest.Count(fr, "vote? term 1")
				for _, spot := range mem.Spots() {
					if spot.Message.Lost {
						losses++
					}
				}
				for _, c := range fr.List.Cmds {
					if c.Round && c.Stroke == ui.Dark.Danger {
						crosses++
					}
				}
			})
		}
	}
	// To leave things out must remain the exception. A cross has two lines.
	expect.Equal(t, fmt.Sprintf("red strokes for %d losses, two per cross", losses), crosses, 2*losses)
	if 4*labels < 3*candidates {
		t.Errorf("%d of %d candidates have a labelled vote request, want at least three quarters", labels, candidates)
	}
}

func TestAGlidingCardCoversNoPartOfAHeading(t *testing.T) {
	var glide scene.Glide
	o := scene.Options{Glide: &glide, Narrow: true}
	scenetest.Divided(5, 0, 5).Frame(o).Stage(scenetest.OnPhone)
	var fr *scene.Frame
	for moves := true; moves; moves = glide.Tick() {
		fr = scenetest.Divided(5, 0, 3, 2).Frame(o)
		g := fr.Stage(scenetest.OnPhone)
		for _, text := range scenetest.TextsOf(fr.List) {
			underCard := slices.ContainsFunc(g.Clients(), func(c stage.Place) bool { return draw.Overlap(c.Card, text.Rect) })
			isHeading := strings.Contains(text.Text, " of 5")
			if isHeading && underCard {
				t.Errorf("a gliding client card covers the heading %q at %+v, want it clear or hidden", text.Text, text.Rect)
			}
			if isHeading && g.Covers(text.Rect) {
				t.Errorf("a gliding server covers the heading %q at %+v, want it clear or hidden", text.Text, text.Rect)
			}
		}
	}
	expectText(t, fr, "Minority: 2 of 5")
}
