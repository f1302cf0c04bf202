package stage_test

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// A subject moves no node, and its badge covers no text, in any scene and window.
func TestHighlightingASubjectMovesNoNodeAndCoversNoText(t *testing.T) {
	badges := 0
	for _, s := range scenetest.Standard {
		for _, w := range scenetest.Windows {
			f, o := s.View(), scenetest.Options(&ui.Light, s.Selected)
			plain := scenetest.Take(&f.View, w.W, w.H, o, new(scene.Scratch))
			last := f.View.Servers[0].Raft.Last()
			for _, index := range []raft.Index{1, max(last, 1), last + 1} {
				o.Subject = scene.Subject{Server: 1, Operation: scene.ThingOperation(1, 1), Index: index, Copies: 2, Voters: len(f.View.Servers)}
				marked := scenetest.Take(&f.View, w.W, w.H, o, new(scene.Scratch))
				nodes := slices.DeleteFunc(slices.Clone(marked.Tree.Nodes), func(n ui.Node) bool { return n.ID == "logs/copies" })
				name := fmt.Sprintf("%s, %s, index %d highlighted", s.Name, w.Name, index)
				expect.Equal(t, name+": the number of nodes besides the badge", len(nodes), len(plain.Tree.Nodes))
				for i := range min(len(nodes), len(plain.Tree.Nodes)) {
					if got, want := nodes[i], plain.Tree.Nodes[i]; got.ID != want.ID || got.Rect != want.Rect {
						t.Errorf("%s: got %s at %+v, want %s at %+v, as without the highlight", name, got.ID, got.Rect, want.ID, want.Rect)
						break
					}
				}
				badge := marked.Tree.Find("logs/copies")
				if badge == nil {
					continue
				}
				badges++
				for _, p := range scenetest.TextsOf(&marked.List) {
					if p.Text != badge.Value && !p.Rect.Intersect(badge.Rect).Empty() {
						t.Errorf("%s: the badge %q covers %q, want it clear of all texts", name, badge.Value, p.Text)
					}
				}
			}
		}
	}
	if badges < len(scenetest.Standard)*len(scenetest.Windows) {
		t.Errorf("only %d pictures have a copy-count badge, want at least %d", badges, len(scenetest.Standard)*len(scenetest.Windows))
	}
}

// accented returns the number of outlines in the accent colour.
func accented(fr *scene.Frame) (n int) {
	for _, c := range fr.List.Cmds {
		if c.Stroke == ui.Dark.Accent {
			n++
		}
	}
	return n
}

func TestSelectionAndHoverOverrideTheSubjectsHighlight(t *testing.T) {
	f := scenetest.New(5, 2, 1000*scenetest.Ms)
	f.Busy(1, scenetest.AppendOp("x", "A"), 1, 1, 1)
	f.Busy(2, scenetest.AppendOp("x", "B"), 1, 1, 1)
	subject := scene.Subject{Server: 3, Operation: scene.ThingOperation(1, 1)}
	for name, c := range map[string]struct {
		options scene.Options
		marks   int
	}{
		"no subject":                 {scene.Options{}, 0},
		"a server and a letter":      {scene.Options{Subject: subject}, 2},
		"another server is selected": {scene.Options{Subject: subject, Selected: scene.ThingServer(2)}, 2},
		"the server is selected":     {scene.Options{Subject: subject, Selected: scene.ThingServer(3)}, 1},
		"the server is hovered":      {scene.Options{Subject: subject, Hover: scene.ThingServer(3)}, 1},
		"another letter is selected": {scene.Options{Subject: subject, Selected: scene.ThingClient(2)}, 1},
	} {
		if got := accented(f.Staged(c.options)); got != c.marks {
			t.Errorf("%s: got %d outlines in the accent colour, want %d", name, got, c.marks)
		}
	}
}
