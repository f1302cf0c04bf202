package scene

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

var hall, belowChoices = draw.Rect{X: 25, Y: 150, W: 1230, H: 520}, draw.Rect{X: 25, Y: 300, W: 1230, H: 380}

func slideOf(v *cluster.View, r draw.Rect, size float32) (*Frame, *Geometry) {
	f := &Frame{View: v, List: new(draw.List), Tree: new(ui.Tree), Options: Options{Labels: true}}
	return f, f.Slide(r, size)
}

func slideTexts(v *cluster.View) (all []string) {
	f, _ := slideOf(v, hall, 20)
	for _, p := range textsOf(f.List) {
		all = append(all, p.text)
	}
	return all
}

func TestSlidesAreLegible(t *testing.T) {
	views := map[string]*fake{}
	for _, s := range standard {
		views[s.name] = s.view()
	}
	for n := 3; n <= 9; n++ {
		views[fmt.Sprint(n, " servers")] = emptyView(n, n-3)
	}
	for name, v := range views {
		for r, size := range map[draw.Rect]float32{hall: 20, belowChoices: 20, {W: 620, H: 280}: 12, {W: 366, H: 560}: 14, {W: 390, H: 430}: 14} {
			f, g := slideOf(&v.v, r, size)
			for _, c := range f.List.Cmds {
				if c.Op == draw.OpText && c.Size < size {
					t.Errorf("%s in %v: %q has size %v", name, r, c.Text, c.Size)
				}
			}
			all := textsOf(f.List)
			for i, a := range all {
				if !inside(a.rect, r.Inset(-1)) {
					t.Errorf("%s in %v: %q is outside", name, r, a.text)
				}
				for _, b := range all[:i] {
					if over := a.rect.Intersect(b.rect); over.W > 0.5 && over.H > 0.5 {
						t.Errorf("%s in %v: %q covers %q", name, r, a.text, b.text)
					}
				}
			}
			for _, p := range g.servers {
				if n := f.Tree.At(p.at); len(g.servers) <= 9 && (n == nil || f.Scratch.Thing(n.ID) != ThingServer(p.id)) {
					t.Errorf("%s in %v: a click on %v hits %v", name, r, p.id, n)
				}
			}
		}
	}
	if size := SlideText(1280, 720); size != 20 {
		t.Errorf("a projector gets text of size %v", size)
	}
}

func TestAnAbandonedOperationHasNoResult(t *testing.T) {
	v := emptyView(3, 1)
	c := v.client(1)
	c.Completed, c.GaveUp, c.Op = 1, true, appendOp("x", "b")
	if card, slide := (&Frame{}).stage().clientState(c), slideTexts(&v.v); card != "x+=b: no result" || !slices.Contains(slide, "no result") {
		t.Errorf("card %q, slide %q", card, slide)
	}
}

func TestASlideStatesVotesRepliesValuesAndSnapshots(t *testing.T) {
	v := emptyView(3, 2)
	v.log(1, []raft.Entry{entry(1, 1, "x=new")}, 1)
	a, b, c := &v.server(1).Raft, &v.server(2).Raft, &v.server(3).Raft
	a.Role, a.Term, a.Votes = raft.Candidate, 2, []raft.ID{1}
	b.Term, b.Vote, b.First = 2, 1, 4
	c.Term, c.Vote = 1, 1 // an older election
	reader := v.client(1)
	reader.Completed, reader.LastOp, reader.Last.Value = 1, kv.Op{Kind: kv.Get, Key: "x"}, []byte("old")
	v.busy(2, appendOp("x", "b"), 1, 1, 3)
	all := "|" + strings.Join(slideTexts(&v.v), "||") + "|"
	for _, want := range []string{"1 vote", "voted S1", "get x", `reply: "old"`, "x+=b", "waits for S3", "new"} {
		if n := strings.Count(all, "|"+want+"|"); n != 1 {
			t.Errorf("%q appears %d times in %s", want, n, all)
		}
	}
}

func TestASlideShowsTheVotersThatEachServerKnows(t *testing.T) {
	v := emptyView(4, 0)
	v.server(1).Raft.Config.Voters = []raft.ID{1, 2, 3}
	v.server(4).Raft.Config.Voters, v.server(4).Standing = []raft.ID{1, 2, 3, 4}, cluster.Learner
	if all := slideTexts(&v.v); !slices.Contains(all, "1–3") || !slices.Contains(all, "1–4") || slices.Contains(all, "learner") {
		t.Errorf("texts: %q", all)
	}
	if v.server(4).Standing != cluster.Learner {
		t.Error("the slide changed the view")
	}
}

func TestASlideForgetsTheLossesOfAHealedLink(t *testing.T) {
	v := emptyView(3, 0)
	v.lose("s1", "s2", 50, 0, "cut", &raft.AppendEntries{Term: 1})
	for _, cut := range []bool{false, true} {
		if cut {
			v.cut(0, []int{1}, []int{2})
		}
		f, _ := slideOf(&v.v, hall, 20)
		if shown := f.Tree.Find(ThingMessage(v.v.Lost[0].ID).ID()) != nil; shown != cut {
			t.Errorf("cut: %v, loss shown: %v", cut, shown)
		}
	}
}

func TestThumbnailsStayInsideAndHaveNoText(t *testing.T) {
	r := draw.Rect{X: 40, Y: 30, W: 260, H: 100}
	for _, s := range standard {
		var l draw.List
		v, discs := &s.view().v, 0
		Thumbnail(&l, &ui.Light, v, r)
		for _, c := range l.Cmds {
			if c.Op == draw.OpCircle && r.Inset(c.Radius).Contains(c.Center) {
				discs++
			}
			if c.Op == draw.OpText || c.Op == draw.OpClip || c.Op == draw.OpRect && !inside(c.Rect, r) ||
				slices.ContainsFunc(l.Points(&c), func(p draw.Point) bool { return !r.Contains(p) }) {
				t.Errorf("%s: %+v", s.name, c)
			}
		}
		if discs < len(v.Servers) {
			t.Errorf("%s: %d discs for %d servers", s.name, discs, len(v.Servers))
		}
	}
}

func TestTinySlidesKeepTheirServers(t *testing.T) {
	for _, s := range standard {
		for _, r := range []draw.Rect{{}, {W: 30, H: 900}, {W: 900, H: 30}, {W: 200, H: 150}} {
			v := &s.view().v
			if _, g := slideOf(v, r, 12); len(g.servers) != len(v.Servers) || !(g.Radius > 0) {
				t.Errorf("%s in %v: %d servers of radius %v", s.name, r, len(g.servers), g.Radius)
			}
		}
	}
}

func TestAnOpenQuestionHidesRemarksOnMajorities(t *testing.T) {
	for _, asking := range []bool{false, true} {
		v := partitionView()
		v.lead(4, 1)
		v.server(4).Quorum = false
		for name, part := range map[string]func(*Frame){
			"stage": func(f *Frame) { f.Stage(hall) },
			"slide": func(f *Frame) { f.Slide(hall, 20) },
		} {
			f := &Frame{View: &v.v, List: new(draw.List), Tree: new(ui.Tree), Options: Options{Labels: true, Asking: asking}}
			part(f)
			all := fmt.Sprint(textsOf(f.List), f.Tree.Nodes)
			if told := strings.Contains(all, "quorum") || strings.Contains(all, "majority"); told == asking {
				t.Errorf("%s: asking: %v, remarks: %v", name, asking, told)
			}
		}
	}
}
