package logs_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

func TestLogGridFollowsAndScrolls(t *testing.T) {
	f := scenetest.PartitionView()
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	area := draw.Rect{W: 700, H: 213}
	g := fr.Logs(area, scene.LogScroll{Follow: true})
	if g.Last != 19 {
		t.Fatalf("the grid's last index is %d, want 19", g.Last)
	}
	expect.Equal(t, "following: the last entry is shown", fr.Tree.Find("cell/2/19") != nil, true)
	expect.Equal(t, "following: entry 1 is shown", fr.Tree.Find("cell/2/1") != nil, false)
	fr.Tree.Reset()
	g = fr.Logs(area, scene.LogScroll{First: 2})
	expect.Equal(t, "scrolled by two: entry 2 is shown", fr.Tree.Find("cell/2/2") != nil, false)
	expect.Equal(t, "scrolled by two: LogGrid.First", g.First, 2)
	n := fr.Tree.Find("cell/2/3")
	if n == nil {
		t.Fatal("scrolled by two: entry 3 is hidden, want it in the first column")
	}
	if n.Rect.X != g.Cells.X {
		t.Errorf("scrolled by two: the first cell begins at x = %v, want the grid's left edge, %v", n.Rect.X, g.Cells.X)
	}
	g = fr.Logs(area, scene.LogScroll{First: 1e6})
	expect.Equal(t, "scrolled past the end: LogGrid.First", g.First, g.MaxFirst())
}

func TestLogCostDoesNotGrowWithTheLog(t *testing.T) {
	f := scenetest.New(5, 0, 0)
	long := make([]raft.Entry, 100_000)
	for i := range long {
		long[i] = raft.Entry{Index: raft.Index(i + 1), Term: 1, Kind: raft.EntryNoOp}
	}
	f.Log(1, long, 0)
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	fr.Logs(draw.Rect{W: 1440, H: 213}, scene.LogScroll{Follow: true})
	if n := len(fr.List.Cmds); n > 500 {
		t.Errorf("a log of 100,000 entries takes %d drawing commands, want at most 500", n)
	}
}

// The text of a cell does not touch the bar at the commit index.
func TestTheTextOfACellIsClearOfTheBars(t *testing.T) {
	f := scenetest.PartitionView()
	for _, w := range []float32{390, 728, 1044, 1204, 1684} {
		fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Narrow: w < 600}}
		g := fr.Logs(draw.Rect{W: w, H: 216}, scene.LogScroll{Follow: true})
		var said, bars []draw.Rect
		for i := range fr.List.Cmds {
			switch c := &fr.List.Cmds[i]; {
			case c.Op == draw.OpText && c.Align == draw.Center && c.Center.X > g.Cells.X && c.Center.Y > g.Cells.Y && c.Center.Y < g.Cells.Y+g.Cells.H:
				half := text.Width(c.Font, c.Size, c.Text) / 2
				said = append(said, draw.Rect{X: c.Center.X - half, Y: c.Center.Y - c.Size/2, W: 2 * half, H: c.Size})
			case c.Op == draw.OpRect && c.Rect.W < 5 && c.Rect.H > 8 && c.Rect.Y > g.Cells.Y-5 && c.Rect.Y < g.Cells.Y+g.Cells.H:
				bars = append(bars, c.Rect)
			}
		}
		if len(said) < 5 || len(bars) < 2 {
			t.Fatalf("%v points wide: %d cell texts and %d commit bars, want at least 5 and 2", w, len(said), len(bars))
		}
		for _, s := range said {
			for _, b := range bars {
				if !s.Intersect(b).Empty() {
					t.Errorf("%v points wide: the text at %+v overlaps the commit bar at %+v, want them apart", w, s, b)
				}
			}
		}
	}
}

// If not all rows have room, the leader's row is visible.
func TestTheLeadersRowIsAlwaysShown(t *testing.T) {
	for _, leader := range []int{1, 2, 12, 25} {
		f := scenetest.EmptyView(25, 3)
		f.Lead(leader, 2)
		for top := 0; top <= 25; top++ {
			fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
			g := fr.Logs(draw.Rect{W: 800, H: 200}, scene.LogScroll{FirstRow: top})
			seen := map[string]int{}
			for _, c := range fr.List.Cmds {
				if c.Op == draw.OpText && c.Text[0] == 'S' && c.Center.X < g.Cells.X && c.Center.Y > g.Cells.Y {
					seen[c.Text]++
				}
			}
			if g.Rows >= 25 {
				t.Fatalf("S%d leads, from row %d on: %d rows fit, want fewer than 25, so that the test has hidden rows", leader, top, g.Rows)
			}
			if len(seen) != g.Rows {
				t.Fatalf("S%d leads, from row %d on: got the label counts %v, want a different label for each of %d rows", leader, top, seen, g.Rows)
			}
			if seen[fmt.Sprint("S", leader)] != 1 {
				t.Fatalf("from row %d on: got the label counts %v, want the leader S%d once", top, seen, leader)
			}
		}
	}
}

// Cells without a positive pitch would let the heading search for its step for ever.
func TestTheColumnsLeaveRoomForACellAtEveryWidth(t *testing.T) {
	f := scenetest.EmptyView(3, 1)
	for w := float32(0); w < 500; w += 3 {
		for _, scale := range []float32{1, 1.7} {
			grid := f.Frame(scene.Options{Sessions: true, Type: scale}).Logs(draw.Rect{W: w, H: 300}, scene.LogScroll{Follow: true})
			if grid.Pitch <= 0 {
				t.Fatalf("width %v, scale %v: the column pitch is %v, want a positive one", w, scale, grid.Pitch)
			}
		}
	}
}
