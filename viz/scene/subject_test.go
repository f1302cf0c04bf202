package scene

import (
	"slices"
	"testing"

	"raftarium/raft"
	"raftarium/viz/ui"
)

// A subject moves no node, and its badge covers no text, in any scene and window.
func TestASubjectMovesAndCoversNothing(t *testing.T) {
	badges := 0
	for _, s := range standard {
		for _, w := range windows {
			f, o := s.view(), options(&ui.Light, s.sel)
			plain := take(&f.v, w.w, w.h, o, new(Scratch))
			last := f.v.Servers[0].Raft.Last()
			for _, index := range []raft.Index{1, max(last, 1), last + 1} {
				o.Subject = Subject{Server: 1, Operation: ThingOperation(1, 1), Index: index, Copies: 2, Voters: len(f.v.Servers)}
				marked := take(&f.v, w.w, w.h, o, new(Scratch))
				nodes := slices.DeleteFunc(slices.Clone(marked.tree.Nodes), func(n ui.Node) bool { return n.ID == "logs/copies" })
				if !slices.EqualFunc(nodes, plain.tree.Nodes, func(a, b ui.Node) bool { return a.ID == b.ID && a.Rect == b.Rect }) {
					t.Errorf("%s, %s: the subject at index %d moves nodes", s.name, w.name, index)
				}
				badge := marked.tree.Find("logs/copies")
				if badge == nil {
					continue
				}
				badges++
				for _, p := range textsOf(&marked.list) {
					if p.text != badge.Value && !p.rect.Intersect(badge.Rect).Empty() {
						t.Errorf("%s, %s: the badge of index %d covers %q", s.name, w.name, index, p.text)
					}
				}
			}
		}
	}
	if badges < len(standard)*len(windows) {
		t.Errorf("only %d pictures have a badge", badges)
	}
}

// accented returns the number of outlines in the accent colour.
func accented(fr *Frame) (n int) {
	for _, c := range fr.List.Cmds {
		if c.Stroke == ui.Dark.Accent {
			n++
		}
	}
	return n
}

func TestTheMarksOfTheUserHavePriority(t *testing.T) {
	f := newFake(5, 2, 1000*ms)
	f.busy(1, appendOp("x", "A"), 1, 1, 1)
	f.busy(2, appendOp("x", "B"), 1, 1, 1)
	subject := Subject{Server: 3, Operation: ThingOperation(1, 1)}
	for name, c := range map[string]struct {
		options Options
		marks   int
	}{
		"no subject":                 {Options{}, 0},
		"a server and a letter":      {Options{Subject: subject}, 2},
		"another server is selected": {Options{Subject: subject, Selected: ThingServer(2)}, 2},
		"the server is selected":     {Options{Subject: subject, Selected: ThingServer(3)}, 1},
		"the pointer is on it":       {Options{Subject: subject, Hover: ThingServer(3)}, 1},
		"another letter is selected": {Options{Subject: subject, Selected: ThingClient(2)}, 1},
	} {
		if got := accented(f.staged(c.options)); got != c.marks {
			t.Errorf("%s: %d marks, want %d", name, got, c.marks)
		}
	}
}

func TestAQuietLetterIsReadable(t *testing.T) {
	for _, th := range []*ui.Theme{&ui.Dark, &ui.Light} {
		beads := []bead{{fill: th.Text, ink: th.Background}}
		for term := range raft.Term(8) {
			beads = append(beads, bead{fill: th.Term(term + 1), ink: th.OnTerm})
		}
		for _, b := range beads {
			usual := b.fill
			(&canvas{theme: th}).emphasize(&b, letterQuiet)
			// Readable changes a colour that has too little contrast, except the colour of text.
			if b.fill == usual || th.Readable(b.ink, b.fill) != b.ink || th.Readable(b.fill, b.ink) != b.fill {
				t.Errorf("%s: %08x becomes %08x, with the letter in %08x", th.Name, usual, b.fill, b.ink)
			}
		}
	}
}
