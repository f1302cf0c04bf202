package scene

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// frame returns a frame for the view.
func (f *fake) frame(o Options) *Frame {
	return &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree), Options: o, Scratch: new(Scratch)}
}

// split makes a cluster of n servers with a partition that is 100 ms old.
func split(n int, sides ...[]int) *fake {
	f := newFake(n, 3, 1000*ms)
	for i, side := range sides {
		for _, other := range sides[:i] {
			f.cut(900*ms, side, other)
		}
		for _, id := range side {
			f.server(id).Quorum, f.server(id).InQuorum = 2*len(side) > n, 2*len(side) > n
		}
	}
	return f
}

// wrote reports whether a frame contains a text.
func wrote(fr *Frame, text string) bool {
	return slices.ContainsFunc(fr.List.Cmds, func(c draw.Cmd) bool { return c.Text == text })
}

// written returns the texts of a frame.
func written(fr *Frame) (all []string) {
	for _, p := range textsOf(fr.List) {
		all = append(all, p.text)
	}
	return all
}

// count returns how often a frame contains a text.
func count(fr *Frame, text string) int {
	return len(slices.DeleteFunc(written(fr), func(s string) bool { return s != text }))
}

// staged returns a frame with the stage of a laptop.
func (f *fake) staged(o Options) *Frame {
	fr := f.frame(o)
	fr.Stage(laptop)
	return fr
}

func TestEachSideStatesItsCount(t *testing.T) {
	for want, change := range map[string]func(f *fake){
		"Minority: 2 of 5":       func(*fake) {},
		"Majority: 3 of 5":       func(*fake) {},
		"No majority: 2 of 5 up": func(f *fake) { f.server(4).Up = false },
		"No majority: 2 of 4":    func(f *fake) { f.server(4).Standing = cluster.Learner },
		"Minority: 1 of 5":       func(f *fake) { f.cut(0, []int{5}, []int{2, 4}) },
		"No quorum: C-old 1 of 3, C-new 3 of 5": func(f *fake) {
			f.v.Config = raft.Config{Outgoing: []raft.ID{1, 2, 3}, Voters: []raft.ID{1, 2, 3, 4, 5}}
		},
	} {
		f := split(5, []int{1, 3}, []int{2, 4, 5})
		if change(f); !wrote(f.staged(Options{}), want) {
			t.Errorf("the stage does not say %q", want)
		}
	}
}

func TestClientsStandOnTheirSide(t *testing.T) {
	fr := divided(4, 1, 2, 3).frame(Options{})
	g := fr.Stage(laptop)
	if got := fmt.Sprint(g.Sides()); got != "[[s3 s4 s5 c1 c3] [s1 s2 c2]]" {
		t.Errorf("the sides are %s", got)
	}
	for id, want := range map[string]int{"client/1": 0, "client/2": 1, "client/4": -1, "server/1": 1} {
		if got := g.SideAt(fr.Tree.Find(id).Rect.Center()); got != want {
			t.Errorf("%s is on side %d, want %d", id, got, want)
		}
	}
	if !wrote(fr, "reach all sides") {
		t.Errorf("nothing explains the place of C4: %q", written(fr))
	}
}

func TestABridgeIsNoPartition(t *testing.T) {
	f := newFake(5, 0, 1000*ms)
	f.cut(900*ms, []int{1, 2}, []int{4, 5})
	fr := f.frame(Options{})
	g, lines := fr.Stage(laptop), 0
	for _, c := range fr.List.Cmds {
		if c.Op == draw.OpLine && c.Dash > 0 && c.Stroke == ui.Dark.Danger {
			lines++
		}
	}
	if g.Sides() != nil || lines != 4 {
		t.Errorf("the sides are %v, and %d links are red", g.Sides(), lines)
	}
}

func TestAMessageToTheOtherSideEndsAtTheShore(t *testing.T) {
	f := divided(2, 0, 3, 2)
	f.lose("s1", "s4", 50, 10, "cut", &raft.AppendEntries{Term: 1})
	f.lose("s4", "s2", 10, 10, "cut", &raft.AppendEntries{Term: 1})
	f.lose("c1", "s3", 50, 10, "cut", &kv.Request{})
	f.send("s3", "s5", 90, &raft.AppendEntries{Term: 1})
	fr := f.frame(Options{})
	g := fr.Stage(laptop)
	for _, at := range fr.Scratch.stage.spots {
		_, _, side, _ := g.port(at.m.From)
		if island := g.sides[side].rect; !island.Contains(at.p) || island.Inset(20).Contains(at.p) {
			t.Errorf("the message from %v ends at %v, off the shore of %v", at.m.From, at.p, island)
		}
	}
	if n := len(fr.Scratch.stage.spots); n != 4 {
		t.Errorf("%d messages are drawn", n)
	}
}

func TestThingsGlideToTheirIslands(t *testing.T) {
	whole, parted := divided(5, 0, 5), divided(5, 0, 2, 3)
	place := func(fr *Frame) draw.Point { return fr.Tree.Find("server/1").Rect.Center() }
	from, to := place(whole.staged(Options{})), place(parted.staged(Options{}))
	var glide Glide
	whole.staged(Options{Glide: &glide})
	last := from
	for moves := true; moves; moves = glide.Tick() {
		fr := parted.staged(Options{Glide: &glide})
		checkTexts(t, "gliding", fr, laptop)
		if step := distance(last, place(fr)); step > distance(from, to)/10 {
			t.Errorf("S1 jumps by %v", step)
		}
		last = place(fr)
	}
	if last != to {
		t.Errorf("S1 rests at %v, want %v", last, to)
	}
	// The side of S1 becomes the larger one, and keeps its place.
	if g := divided(0, 0, 3, 2).frame(Options{Glide: &glide}).Stage(laptop); g.server(1).side != 1 {
		t.Error("the islands change places")
	}
	if glide.Instant = true; place(whole.staged(Options{Glide: &glide})) != from || glide.Tick() {
		t.Error("S1 glides with reduced motion")
	}
}
