package service_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

func TestKeysScrollNoFurtherThanTheirEnd(t *testing.T) {
	f := scenetest.New(3, 0, 0)
	for i := range f.View.Servers {
		for k := range 20 {
			f.View.Servers[i].KV.Keys = append(f.View.Servers[i].KV.Keys, kv.KeyValue{Key: string(rune('a' + k)), Value: []byte("1")})
		}
	}
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	if hidden := fr.Service(draw.Rect{W: 800, H: 200}, 1e6); hidden <= 0 {
		t.Errorf("%v points are hidden, want 20 keys to overflow the panel", hidden)
	}
	expect.Equal(t, "scrolled past the end, the last key is shown", fr.Tree.Find("key/t") != nil, true)
	expect.Equal(t, "scrolled past the end, the first key is shown", fr.Tree.Find("key/a") != nil, false)
}

func TestWrongAndLaggingValuesAreMarked(t *testing.T) {
	f := scenetest.New(3, 0, 0)
	full := scenetest.Log("1:x=1 1:x+=2 1:y=7 1:x+=3")
	f.Log(1, full, 4)
	f.Log(2, full, 2)
	f.Log(3, full, 4)
	f.Server(3).KV.Keys[0].Value = []byte("132") // the same applied index with a different value
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
	if hidden := fr.Service(draw.Rect{W: 700, H: 200}, 0); hidden > 0 {
		t.Fatalf("%v points are hidden, want both keys to fit", hidden)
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
	expect.Equal(t, "values outlined as wrong (x is 123 on S1 and 132 on S3, and either may be right)", wrong, 2)
	expect.Contains(t, "the legend", scenetest.JoinedText(fr.List), "dashed: server is behind")
	expect.Equal(t, "values dashed as lagging (S2 is behind on x and y)", late, 2)
	const want = "3 bytes, ends in 123, differs on 2 servers"
	n := fr.Tree.Find("key/x")
	if n == nil {
		t.Fatal("the key x has no node, want key/x")
	}
	expect.Equal(t, "the description of the key x", n.Value, want)
}

func TestLongValuesKeepTheirEnd(t *testing.T) {
	f := scenetest.New(3, 0, 0)
	long := strings.Repeat("a", 500) + "THE-END"
	for i := range f.View.Servers {
		f.View.Servers[i].KV.Applied = 1
		f.View.Servers[i].KV.Keys = []kv.KeyValue{{Key: "x", Value: []byte(long)}}
	}
	for _, w := range []float32{240, 800} {
		fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree)}
		fr.Service(draw.Rect{W: w, H: 200}, 0)
		found := false
		for _, p := range scenetest.TextsOf(fr.List) {
			if strings.HasPrefix(p.Text, "…") && strings.HasSuffix(p.Text, "THE-END") {
				found = true
			}
			if p.Rect.X+p.Rect.W > w {
				t.Errorf("width %v: %q reaches x = %v, want it inside the panel", w, p.Text, p.Rect.X+p.Rect.W)
			}
		}
		if !found {
			t.Errorf("width %v: got the texts %q, want one that begins with … and ends with THE-END", w, scenetest.Written(fr))
		}
	}
}
