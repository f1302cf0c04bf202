package logs_test

import (
	"strings"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/logs"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

func TestFoldedEntriesAreOneBlock(t *testing.T) {
	f := scenetest.FoldedView()
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	g := fr.Logs(draw.Rect{W: 1400, H: 213}, scene.LogScroll{})
	if g.Last != 19 {
		t.Errorf("the longest log ends at %d, want 19", g.Last)
	}
	block, cell := fr.Tree.Find("snapshot/2"), fr.Tree.Find("cell/2/9")
	if block == nil || cell == nil || fr.Tree.Find("cell/2/8") != nil {
		t.Fatal("S2 shows no block, no entry 9, or an entry 8")
	}
	if block.Value != "replaces entries 1 to 8, 320 bytes" {
		t.Errorf("the block says %q", block.Value)
	}
	if block.Rect.X != g.Cells.X || block.Rect.X+block.Rect.W > cell.Rect.X || cell.Rect.X-block.Rect.X != 8*g.Pitch {
		t.Errorf("the block is at %v, entry 9 at %v", block.Rect, cell.Rect)
	}
	if fr.Tree.Find("snapshot/4") != nil || fr.Tree.Find("cell/4/5") == nil {
		t.Error("S4, which has no snapshot yet, does not show its log")
	}
	fr.Tree.Reset()
	if fr.Logs(draw.Rect{W: 700, H: 213}, scene.LogScroll{First: 10}); fr.Tree.Find("snapshot/2") != nil {
		t.Error("the block is there, though it is out of view")
	}
}

// An incoming snapshot shows its progress even if only its last column is visible, and no other
// text covers it.
func TestASnapshotThatIsComingInIsReadableInOneColumn(t *testing.T) {
	f := scenetest.FoldedView()
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	fr.Logs(draw.Rect{W: 1400, H: 213}, scene.LogScroll{First: 7})
	said := scenetest.JoinedText(fr.List)
	for _, want := range []string{"40 %", "≤ 8"} {
		if !strings.Contains(said, want) {
			t.Errorf("nothing says %q in %q", want, said)
		}
	}
	for _, bad := range []string{"ends at 5", "…"} {
		if strings.Contains(said, bad) {
			t.Errorf("%q stands in the way: %q", bad, said)
		}
	}
}

func TestTheSnapshotOfACrashedServerCoversTheFoldedEntries(t *testing.T) {
	f := scenetest.EmptyView(1, 0)
	f.Server(1).Up = false
	f.Server(1).Raft.First = 6
	cv := canvas.Canvas{Theme: &ui.Dark, List: new(draw.List), Tree: new(ui.Tree)}
	logs.Draw(&cv, &f.View, draw.Rect{W: 400, H: 100}, logs.In{Pair: logs.Pair{Last: 6, Shared: 5}})
	for _, c := range cv.List.Cmds {
		if c.Dash > 0 {
			t.Errorf("the server seems to lack entries: %+v", c)
		}
	}
}
