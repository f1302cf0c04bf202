package scene

import (
	"slices"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestACrossIsNeverHalfBehindAServer(t *testing.T) {
	for done := 0; done <= 100; done += 5 {
		for _, to := range []string{"s1", "s3", "c1"} {
			fr, g := lostStage(options(&ui.Dark, Thing{}), func(f *fake) {
				f.lose("s2", to, done, 10, "loss", &raft.AppendEntries{Term: 1})
			})
			at := fr.Scratch.stage.spots[0]
			if least := g.Radius + 6*fr.stage().unit(g); at.near < least {
				t.Errorf("lost at %d %% on its way to %s, its cross is %v from a server's middle, not %v", done, to, at.near, least)
			}
		}
	}
}

func TestOfLossesAtOnePlaceTheLastIsShown(t *testing.T) {
	fr, _ := lostStage(options(&ui.Dark, Thing{}), func(f *fake) {
		for age := 50; age > 0; age -= 10 {
			f.server(3).Up = false
			f.lose("s2", "s3", 100, age, "down", &raft.AppendEntries{Term: 1})
		}
		f.lose("s2", "s3", 40, 30, "loss", &raft.AppendEntries{Term: 1}) // at another place
		f.lose("s3", "s1", 60, 20, "loss", &raft.AppendEntries{Term: 1}) // on another link
	})
	var ages []int64
	for _, s := range fr.Scratch.stage.spots {
		ages = append(ages, int64(fr.View.Now-s.m.LostAt)/int64(ms))
	}
	if !slices.Equal(ages, []int64{20, 30, 10}) {
		t.Errorf("losses of %v ms ago are shown, want 20, 30 and 10", ages)
	}
	first := fr.View.Lost[0].ID
	fr, _ = lostStage(options(&ui.Dark, ThingMessage(first)), func(f *fake) {
		f.lose("s2", "s3", 100, 20, "loss", &raft.AppendEntries{Term: 1})
		f.lose("s2", "s3", 100, 10, "loss", &raft.AppendEntries{Term: 1})
	})
	if len(fr.Scratch.stage.spots) != 2 || fr.Tree.Find(ThingMessage(first).ID()) == nil {
		t.Error("a newer loss hides the one that is selected")
	}
}

func TestFewLossesAreCalledLost(t *testing.T) {
	for n := 1; n <= 6; n++ {
		fr, _ := lostStage(options(&ui.Dark, Thing{}), func(f *fake) {
			for i := range n {
				f.lose("s2", "s5", 10+14*i, 200, "loss", &raft.AppendEntries{Term: 1})
			}
		})
		want, words := min(n, 4), 0
		for i := range fr.List.Cmds {
			c := &fr.List.Cmds[i]
			if c.Op == draw.OpText && c.Text == "lost" {
				words++
				if alpha := c.Fill & 0xff; alpha > 140 { // a third of its time is left, as for its cross
					t.Errorf("a loss of 200 ms ago is still written with %d of 255", alpha)
				}
			}
		}
		if words != want {
			t.Errorf("%d losses: %d are called lost, want %d", n, words, want)
		}
	}
}

func TestARetryHasNoColourOfATerm(t *testing.T) {
	fr := &Frame{}
	try := func(n uint32) draw.Color {
		return fr.stage().messageColor(&cluster.MessageView{Payload: &kv.Request{Try: n}})
	}
	if try(2) != try(1) {
		t.Error("a retry has a colour of its own, which says term to whoever reads colours")
	}
}

func TestLabelsSideBySideCanBeToldApart(t *testing.T) {
	each(t, func(t *testing.T, p *shot, _ *fake) {
		s := p.frame.Scratch
		said := map[string]bool{}
		for _, l := range s.stage.labels {
			said[l.text] = true
		}
		var labels []draw.Rect
		for _, a := range textsOf(&p.list) {
			if said[a.text] && inside(a.rect, p.areas["stage"]) && a.clip == p.areas["stage"] {
				labels = append(labels, a.rect)
			}
		}
		for i, a := range labels {
			for _, b := range labels[:i] {
				if a.Y < b.Y+b.H && b.Y < a.Y+a.H && a.X < b.X+b.W+4 && b.X < a.X+a.W+4 {
					t.Errorf("labels at %v and %v run together", a, b)
				}
			}
		}
	})
}
