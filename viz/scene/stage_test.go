package scene

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestStandardScenesAreLegibleAndTheirServersCanBeClicked(t *testing.T) {
	for _, s := range standard {
		for _, area := range []draw.Rect{laptop, details, onPhone, inLesson} {
			f := s.view().frame(Options{Labels: true, Live: true, Narrow: area.W < 400})
			g := f.Stage(area)
			checkTexts(t, fmt.Sprint(s.name, area), f, area)
			for _, p := range g.servers {
				if n := f.Tree.At(p.at); len(g.servers) <= 9 && (n == nil || f.Scratch.Thing(n.ID) != ThingServer(p.id)) {
					t.Errorf("%s in %v: a click on %v hits %v", s.name, area, p.id, n)
				}
			}
		}
	}
}

func TestTheStageForgetsTheLossesOfAHealedLink(t *testing.T) {
	v := emptyView(3, 0)
	v.lose("s1", "s2", 50, 0, "cut", &raft.AppendEntries{Term: 1})
	for _, cut := range []bool{false, true} {
		if cut {
			v.cut(0, []int{1}, []int{2})
		}
		f := v.staged(Options{})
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

func TestAnOpenQuestionHidesRemarksOnMajorities(t *testing.T) {
	for _, asking := range []bool{false, true} {
		v := partitionView()
		v.lead(4, 1)
		v.server(4).Quorum = false
		v.log(4, log("1:no-op 1:x+=A"), 1)
		v.v.Ledger = ledgerOf(log("1:no-op"))
		for _, id := range []int{1, 2, 3, 5} {
			v.log(id, log("1:no-op"), 1)
		}
		f := v.staged(Options{Labels: true, Asking: asking})
		f.Logs(draw.Rect{W: 1230, H: 520}, LogScroll{Follow: true})
		all := fmt.Sprint(textsOf(f.List), f.Tree.Nodes)
		for _, remark := range []string{"quorum", "Majority", "Minority", "majority"} {
			if strings.Contains(all, remark) == asking {
				t.Errorf("asking: %v, but the remark %q disagrees", asking, remark)
			}
		}
	}
}

func TestOnlyALiveStageHasControls(t *testing.T) {
	for _, live := range []bool{false, true} {
		f := partitionView().staged(Options{Live: live})
		if button := f.Tree.Find("restart/5") != nil; button != live || wrote(f, "Drag a server or a client to the other side") != live {
			t.Errorf("live: %v, button: %v, texts %q", live, button, written(f))
		}
	}
}

func TestARecordingWithoutTermsShowsNone(t *testing.T) {
	f := emptyView(3, 0)
	f.v.Playback = &cluster.Playback{Unread: []string{"currentTerm"}}
	if fr := f.staged(Options{}); wrote(fr, "term 0") || count(fr, "follower") != 3 {
		t.Errorf("texts: %q", written(fr))
	}
}
