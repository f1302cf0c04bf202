package logs_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/logs"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

func TestCompactedEntriesAreDrawnAsOneBlock(t *testing.T) {
	f := scenetest.FoldedView()
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	g := fr.Logs(draw.Rect{W: 1400, H: 213}, scene.LogScroll{})
	if g.Last != 19 {
		t.Errorf("the longest log ends at index %d, want 19", g.Last)
	}
	block, cell := fr.Tree.Find("snapshot/2"), fr.Tree.Find("cell/2/9")
	if block == nil {
		t.Fatal("S2 has no snapshot block, want the node snapshot/2")
	}
	if cell == nil {
		t.Fatal("S2's first entry after the snapshot is missing, want the node cell/2/9")
	}
	expect.Equal(t, "the node of S2's compacted entry 8", fr.Tree.Find("cell/2/8"), nil)
	expect.Equal(t, "the block's description", block.Value, "replaces entries 1 to 8, 320 bytes")
	expect.Equal(t, "the block's left edge", block.Rect.X, g.Cells.X)
	expect.Equal(t, "points from the block's left edge to entry 9 (8 columns)", cell.Rect.X-block.Rect.X, 8*g.Pitch)
	if end := block.Rect.X + block.Rect.W; end > cell.Rect.X {
		t.Errorf("the block ends at x = %v, want it before entry 9 at x = %v", end, cell.Rect.X)
	}
	expect.Equal(t, "the block of S4, which has no snapshot yet", fr.Tree.Find("snapshot/4"), nil)
	expect.Equal(t, "S4's entry 5 is shown", fr.Tree.Find("cell/4/5") != nil, true)
	fr.Tree.Reset()
	fr.Logs(draw.Rect{W: 700, H: 213}, scene.LogScroll{First: 10})
	expect.Equal(t, "S2's block after scrolling past it", fr.Tree.Find("snapshot/2"), nil)
}

// An incoming snapshot shows its progress even if only its last column is visible, and no other
// text covers it.
func TestAnIncomingSnapshotIsReadableInOneColumn(t *testing.T) {
	f := scenetest.FoldedView()
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	fr.Logs(draw.Rect{W: 1400, H: 213}, scene.LogScroll{First: 7})
	said := scenetest.JoinedText(fr.List)
	expect.Contains(t, "the texts of the logs", said, "40 %", "≤ 8")
	for _, bad := range []string{"ends at 5", "…"} {
		if strings.Contains(said, bad) {
			t.Errorf("the logs say %q, want no %q over the snapshot", said, bad)
		}
	}
}

func TestACrashedServersCompactedEntriesAreNotDrawnAsMissing(t *testing.T) {
	f := scenetest.EmptyView(1, 0)
	f.Server(1).Up = false
	f.Server(1).Raft.First = 6
	cv := canvas.Canvas{Theme: &ui.Dark, List: new(draw.List), Tree: new(ui.Tree)}
	logs.Draw(&cv, &f.View, draw.Rect{W: 400, H: 100}, logs.In{Pair: logs.Pair{Last: 6, Shared: 5}})
	for _, c := range cv.List.Cmds {
		if c.Dash > 0 {
			t.Errorf("got a dashed shape at %+v, want none, because dashes suggest missing entries", c.Rect)
		}
	}
}
