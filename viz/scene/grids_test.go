package scene

import (
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

func TestLogGridFollowsAndScrolls(t *testing.T) {
	f := partitionView()
	fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
	area := draw.Rect{W: 700, H: 213}
	g := fr.Logs(area, LogScroll{Follow: true})
	if g.Last != 19 {
		t.Fatalf("last is %d, want 19", g.Last)
	}
	if fr.Tree.Find("cell/2/19") == nil || fr.Tree.Find("cell/2/1") != nil {
		t.Error("following does not show the end only")
	}
	fr.Tree.Reset()
	g = fr.Logs(area, LogScroll{First: 2})
	if fr.Tree.Find("cell/2/3") == nil || fr.Tree.Find("cell/2/2") != nil || g.First != 2 {
		t.Error("scrolled by two cells, the first cell is not 3")
	}
	n := fr.Tree.Find("cell/2/3")
	if n.Rect.X != g.Cells.X {
		t.Errorf("the first cell begins at %v, want %v", n.Rect.X, g.Cells.X)
	}
	g = fr.Logs(area, LogScroll{First: 1e6})
	if g.First != g.MaxFirst() {
		t.Errorf("scrolled too far: %v of %v", g.First, g.MaxFirst())
	}
}

func TestLogCostDoesNotGrowWithTheLog(t *testing.T) {
	f := newFake(5, 0, 0)
	long := make([]raft.Entry, 100_000)
	for i := range long {
		long[i] = raft.Entry{Index: raft.Index(i + 1), Term: 1, Kind: raft.EntryNoOp}
	}
	f.log(1, long, 0)
	fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
	fr.Logs(draw.Rect{W: 1440, H: 213}, LogScroll{Follow: true})
	if n := len(fr.List.Cmds); n > 500 {
		t.Errorf("%d commands for a screen of cells", n)
	}
}

func TestLongValuesShowTheirEndAndLongNamesBothEnds(t *testing.T) {
	fr := &Frame{View: &newFake(1, 0, 0).v, List: new(draw.List), Tree: new(ui.Tree)}
	for _, c := range []struct{ value, want string }{
		{"short", "short"},
		{strings.Repeat("a", 200) + "öz", "öz"},
	} {
		got := fr.canvas().valueEnd([]byte(c.value), draw.Sans, 60)
		if !strings.HasSuffix(got, c.want) || fr.canvas().width(got, draw.Sans, sizeNote) > 60 {
			t.Errorf("valueEnd(%q) = %q", c.value, got)
		}
		if cut := got != c.value; cut != strings.HasPrefix(got, text.Ellipsis) {
			t.Errorf("valueEnd(%q) = %q does not say whether it is whole", c.value, got)
		}
	}
	if got := fr.canvas().fitEnds("averylongname41", draw.Sans, sizeNote, 60); !strings.HasSuffix(got, text.Ellipsis+"me41") || got[0] != 'a' || fr.canvas().width(got, draw.Sans, sizeNote) > 60 {
		t.Errorf("fitEnds = %q", got)
	}
}

// Cells stay readable. If a value is too long for its cell, its end is visible, because values
// differ there.
func TestCellsKeepTheOperationAndTheEndOfItsValue(t *testing.T) {
	fr := &Frame{View: &newFake(1, 0, 0).v, List: new(draw.List), Tree: new(ui.Tree)}
	for _, c := range []struct {
		op   string
		w    float32
		want string
	}{
		{"x+=3.18", 60, "x+=3.18"},
		{"x+=1.203456", 52, "x+=…456"},
		{"x=a long value", 44, "x=…lue"},
		{"averylongkey+=1.2", 60, "aver…=1.2"},
		{"get averylongname41", 60, "get …me41"},
	} {
		got := fr.canvas().fitCell(cellText{c.op, strings.IndexByte(c.op, '=') + 1}, draw.Sans, 11, c.w)
		if got != c.want || fr.canvas().width(got, draw.Sans, 11) > c.w {
			t.Errorf("fitCell(%q, %v) = %q, want %q", c.op, c.w, got, c.want)
		}
	}
}

func TestKeysScrollNoFurtherThanTheirEnd(t *testing.T) {
	f := newFake(3, 0, 0)
	for i := range f.v.Servers {
		for k := range 20 {
			f.v.Servers[i].KV.Keys = append(f.v.Servers[i].KV.Keys, kv.KeyValue{Key: string(rune('a' + k)), Value: []byte("1")})
		}
	}
	fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
	if hidden := fr.Service(draw.Rect{W: 800, H: 200}, 1e6); hidden <= 0 || fr.Tree.Find("key/t") == nil || fr.Tree.Find("key/a") != nil {
		t.Errorf("%v points are hidden, and the last keys are not the visible ones", hidden)
	}
}

func TestKeysMarkDifferences(t *testing.T) {
	f := newFake(3, 0, 0)
	full := log("1:x=1 1:x+=2 1:y=7 1:x+=3")
	f.log(1, full, 4)
	f.log(2, full, 2)
	f.log(3, full, 4)
	f.server(3).KV.Keys[0].Value = []byte("132") // the same applied index with a different value
	fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
	if hidden := fr.Service(draw.Rect{W: 700, H: 200}, 0); hidden > 0 {
		t.Fatalf("%v points are hidden", hidden)
	}
	wrong, late := 0, 0
	for i := range fr.List.Cmds {
		switch c := &fr.List.Cmds[i]; {
		case c.Op == draw.OpRect && c.Stroke == ui.Dark.Danger:
			wrong++
		case c.Op == draw.OpRect && c.Dash > 0:
			late++
		}
	}
	if wrong != 1 || late != 2 {
		t.Errorf("%d values wrong and %d behind, want 1 and 2", wrong, late)
	}
	if n := fr.Tree.Find("key/x"); n == nil || n.Value != "3 bytes, ends in 123, differs on 2 servers" {
		t.Errorf("node of x: %+v", n)
	}
}

func TestLongValuesKeepTheirEnd(t *testing.T) {
	f := newFake(3, 0, 0)
	long := strings.Repeat("a", 500) + "THE-END"
	for i := range f.v.Servers {
		f.v.Servers[i].KV.Applied = 1
		f.v.Servers[i].KV.Keys = []kv.KeyValue{{Key: "x", Value: []byte(long)}}
	}
	for _, w := range []float32{240, 800} {
		fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
		fr.Service(draw.Rect{W: w, H: 200}, 0)
		found := false
		for _, p := range textsOf(fr.List) {
			if strings.HasPrefix(p.text, "…") && strings.HasSuffix(p.text, "THE-END") {
				found = true
			}
			if p.rect.X+p.rect.W > w {
				t.Errorf("width %v: %q reaches %v", w, p.text, p.rect.X+p.rect.W)
			}
		}
		if !found {
			t.Errorf("width %v: the end of the value is not shown", w)
		}
	}
}

// The text of a cell does not touch the bar at the commit index.
func TestTheTextOfACellIsClearOfTheBars(t *testing.T) {
	f := partitionView()
	for _, w := range []float32{390, 728, 1044, 1204, 1684} {
		fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree), Options: Options{Narrow: w < 600}}
		g := fr.Logs(draw.Rect{W: w, H: 216}, LogScroll{Follow: true})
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
			t.Fatalf("%v wide: %d texts and %d bars", w, len(said), len(bars))
		}
		for _, s := range said {
			for _, b := range bars {
				if !s.Intersect(b).Empty() {
					t.Errorf("%v wide: the text at %v runs under the bar at %v", w, s, b)
				}
			}
		}
	}
}
