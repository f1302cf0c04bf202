package scene

import (
	"fmt"
	"slices"
	"testing"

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

func TestEachSideStatesItsCount(t *testing.T) {
	for want, change := range map[string]func(f *fake){
		"S1 S3: 2 of 5, no majority":       func(*fake) {},
		"S2 S4 S5: 3 of 5, a majority":     func(*fake) {},
		"S2 S4 S5: 2 of 5 up, no majority": func(f *fake) { f.server(4).Up = false },
		"S2 S4 S5: 2 of 4, no majority":    func(f *fake) { f.server(4).Standing = cluster.Learner },
		"S5: 1 of 5, no majority":          func(f *fake) { f.cut(0, []int{5}, []int{2, 4}) },
		"S2 S4 S5: C-old 1 of 3, C-new 3 of 5, no quorum": func(f *fake) {
			f.v.Config = raft.Config{Outgoing: []raft.ID{1, 2, 3}, Voters: []raft.ID{1, 2, 3, 4, 5}}
		},
	} {
		f := split(5, []int{1, 3}, []int{2, 4, 5})
		change(f)
		fr := f.frame(Options{})
		if fr.Stage(stageArea); !wrote(fr, want) {
			t.Errorf("the stage does not say %q", want)
		}
	}
}

func TestHealCanBePressedAndDoesNotMove(t *testing.T) {
	for _, n := range []int{2, 3, 4, 5, 9, 25} {
		for _, area := range stages {
			for k := 1; k < n; k += 1 + n/9 {
				ids := make([]int, n)
				for i := range ids {
					ids[i] = 1 + (i+k)%n
				}
				f, o := split(n, ids[:k], ids[k:]), stageOptions(area)
				o.Touch = o.Narrow
				fr := f.frame(o)
				fr.Stage(area)
				name, b := fmt.Sprint(area, ids[:k], ids[k:]), fr.Tree.Find(HealID)
				if b == nil || b.Value != "cut for 100 ms" || b.Rect.H < o.hit() || !inside(b.Rect, area) || fr.Tree.At(b.Rect.Center()) != b {
					t.Fatalf("%s: the button is %+v", name, b)
				}
				f.v.Now += 20_000 * ms
				f.lead(n, 12)
				f.busy(1, appendOp("x", "1"), 1, 1, n)
				o.Won = cluster.Note{Server: raft.ID(n), Term: 12}
				fr = f.frame(o)
				if fr.Stage(area); fr.Tree.Find(HealID).Rect != b.Rect {
					t.Errorf("%s: the button moves", name)
				}
			}
		}
	}
	fr := split(5).frame(Options{})
	if fr.Stage(stageArea); fr.Tree.Find(HealID) != nil {
		t.Error("a whole network has a Heal button")
	}
}

func TestOnlyLostMessagesReachTheBand(t *testing.T) {
	f := split(5, []int{1}, []int{2, 3, 4, 5})
	fr := f.frame(Options{})
	g := fr.Stage(stageArea)
	for i := range fr.List.Cmds {
		if p := fr.List.Points(&fr.List.Cmds[i]); len(p) == 2 {
			if _, ok := crossing(p[0], p[1], fr.Scratch.stage.bands[0]); ok {
				t.Errorf("the line %v crosses the band", p)
			}
		}
	}
	f.lose("s1", "s3", 50, 10, "cut", &raft.AppendEntries{Term: 1})
	f.lose("s4", "s1", 90, 10, "cut", &raft.AppendEntries{Term: 1})
	f.send("s1", "s4", 50, &raft.AppendEntries{Term: 1})
	for _, m := range append(f.v.Lost, f.v.InFlight...) {
		if p, _, _ := g.MessagePos(&m, f.v.Now); offLine(around(p, 2, g.Area), fr.Scratch.stage.bands[0]) {
			t.Errorf("the message from %v to %v ends at %v, off the band", m.From, m.To, p)
		}
	}
}

func TestTheAgeIsLegibleOnTheBand(t *testing.T) {
	for _, th := range []*ui.Theme{&ui.Dark, &ui.Light} {
		if got := contrast(th.Danger.Mix(th.Text, ageInk), th.Background.Mix(th.Danger, bandRed)); got < 4.5 {
			t.Errorf("%s: a contrast of %.2f", th.Name, got)
		}
	}
}

func TestALeaderHasASegmentForEachServerThatItHears(t *testing.T) {
	f := split(7, []int{1, 2}, []int{3, 4, 5, 6, 7})
	f.lead(1, 1, 2)
	f.lead(3, 2, 4, 5, 6)
	f.server(7).Up = false
	fr := f.frame(Options{})
	g := fr.Stage(stageArea)
	for id, want := range map[raft.ID][2]int{1: {0, 2}, 3: {4, 0}} {
		at, _ := g.ServerPos(id)
		arcs := map[draw.Color]int{}
		for _, c := range fr.List.Cmds {
			if c.Op == draw.OpArc && c.Center == at {
				arcs[c.Stroke]++
			}
		}
		if got := [2]int{arcs[ui.Dark.Text], arcs[ui.Dark.Warning]}; got != want {
			t.Errorf("%v has %v white and amber segments, want %v", id, got, want)
		}
	}
	if !wrote(fr, "leader, no quorum") || !wrote(fr, "leader") {
		t.Error("the labels do not tell the two leaders apart")
	}
}
