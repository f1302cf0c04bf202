package stage_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// partitionLines returns the dashed red lines of a drawing in the dark theme.
func partitionLines(fr *scene.Frame) (lines [][]draw.Point) {
	for i := range fr.List.Cmds {
		if c := &fr.List.Cmds[i]; c.Op == draw.OpLine && c.Dash > 0 && c.Stroke == ui.Dark.Danger {
			lines = append(lines, fr.List.Points(c))
		}
	}
	return lines
}

func nearALine(lines [][]draw.Point, p draw.Point, distance float32) bool {
	for _, line := range lines {
		for i := 1; i < len(line); i++ {
			if draw.SegmentMeets(line[i-1], line[i], draw.Square(p, distance)) {
				return true
			}
		}
	}
	return false
}

// eachStageWithFixedPlaces calls visit with the options and the area of each stage whose servers keep their places.
func eachStageWithFixedPlaces(visit func(name string, o scene.Options, area draw.Rect)) {
	visit("figure", scene.Options{Places: map[raft.ID]int{1: 0, 2: 1, 3: 2, 4: 3, 5: 4}}, draw.Rect{W: 460, H: 340})
	visit("puzzle", scene.Options{InTurns: true, ButtonRoom: 70}, draw.Rect{W: 760, H: 470})
	visit("puzzle on a phone", scene.Options{InTurns: true, Narrow: true}, draw.Rect{W: 374, H: 220})
}

func TestTheLineEnclosesTheMinorityWhereServersKeepTheirPlaces(t *testing.T) {
	eachStageWithFixedPlaces(func(name string, o scene.Options, area draw.Rect) {
		before := scenetest.Arrange(&scenetest.Split(5, []int{1, 2, 3, 4, 5}, nil).View, area, o).Servers()
		eachSplit(5, func(a, b []int) {
			name := fmt.Sprintf("%s, sides %v | %v", name, a, b)
			minority := slices.MinFunc([][]int{a, b}, func(x, y []int) int { return len(x) - len(y) })
			f := scenetest.Split(5, a, b)
			f.Lose(fmt.Sprint("s", a[0]), fmt.Sprint("s", b[0]), 50, 0, "cut", &raft.RequestVote{Term: 1})
			fr := f.Frame(o)
			g, mem := drawStage(fr, area)
			lines := partitionLines(fr)

			for i, s := range g.Servers() {
				if s.At != before[i].At {
					t.Errorf("%s: the partition moved %v from %+v to %+v, want it to stay", name, s.Server, before[i].At, s.At)
				}
				got := slices.ContainsFunc(lines, func(line []draw.Point) bool { return draw.InPolygon(s.At, line) })
				if want := slices.Contains(minority, int(s.Server)); got != want {
					t.Errorf("%s: the partition line encloses %v: got %v, want %v", name, s.Server, got, want)
				}
			}
			if len(mem.Spots()) == 0 {
				t.Errorf("%s: the lost message isn't drawn, want it on the partition line", name)
			} else if at := mem.Spots()[0].At; !nearALine(lines, at, 2) {
				t.Errorf("%s: the lost message ends at %+v, want it within 2 points of the partition line", name, at)
			}
			said := strings.Join(scenetest.Written(fr), " ")
			if want := fmt.Sprintf("Minority: %d of 5", len(minority)); !strings.Contains(said, want) {
				t.Errorf("%s: the stage says %q, want %q in it", name, said, want)
			}
		})
	})
}

func TestALeaderHasTheTagNoMajorityOnlyOutsideAPartition(t *testing.T) {
	for _, o := range []scene.Options{{}, {InTurns: true}} {
		for _, partitioned := range []bool{false, true} {
			f := scenetest.New(5, 0, 0)
			if partitioned {
				f = scenetest.Split(5, []int{1, 2}, []int{3, 4, 5})
			}
			f.Lead(1, 1)
			f.Server(1).Quorum = false
			if got := scenetest.Wrote(f.Staged(o), "no majority"); got == partitioned {
				t.Errorf("with InTurns = %v and partitioned = %v, a leader without a quorum has the tag 'no majority': got %v, want %v", o.InTurns, partitioned, got, !partitioned)
			}
		}
	}
}

func TestNoMessageCoversAHeading(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	passing := 0
	for _, o := range []scene.Options{{}, {InTurns: true}} {
		eachSplit(5, func(a, b []int) {
			f := scenetest.Split(5, a, b)
			for range 60 {
				f.Send(fmt.Sprint("s", 1+random.IntN(5)), "c1", random.IntN(101), &kv.Reply{Status: kv.OK})
			}
			fr := f.Frame(o)
			g, _ := drawStage(fr, draw.Rect{W: 670, H: 430})

			for _, heading := range g.Headings() {
				patch := slices.IndexFunc(fr.List.Cmds, func(c draw.Cmd) bool { return c.Rect == heading && c.Fill&0xff == 0xff })
				for i, c := range fr.List.Cmds {
					if c.Op != draw.OpCircle || !heading.Contains(c.Center) {
						continue
					}
					passing++
					if i > patch {
						t.Errorf("InTurns = %v, sides %v | %v: a message at %+v covers the heading at %+v, want it drawn behind the heading", o.InTurns, a, b, c.Center, heading)
					}
				}
			}
		})
	}
	if passing == 0 {
		t.Error("no message passes a heading, want at least one to check")
	}
}
