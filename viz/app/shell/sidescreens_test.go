package shell

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/charts"
	"raftarium/viz/scene"
)

func TestMoreActionsOffersOnlyPossibleActions(t *testing.T) {
	for _, before := range []string{"heal", "fill s2", "pause s2", "demote s2", "remove s2", "disk s2 1s"} {
		prepare := func() *rig {
			r := open(t, laptop).lead()
			r.perform(before, "append c1 x A", "300ms")
			return r
		}
		for _, item := range prepare().choices().MoreActions(2) {
			if err := prepare().Do(item.Intent.(script.Action).String()); err != nil {
				t.Errorf("after %s, S2's menu offers %q, but it fails: %v", before, item.Label, err)
			}
		}
	}
}

func TestARuleLeadsToItsPuzzle(t *testing.T) {
	r := open(t, laptop)
	r.pressNodes("button/more", "button/rules", votesTopic, "rules/puzzle/election-restriction")
	expect.Equal(t, "the open file", r.origin.file.Name, "puzzle-6")
	expect.Equal(t, "a menu or dialog is open", r.screen.Modal(), false)
}

func TestSpaceTimeOpensOnTheLastOperation(t *testing.T) {
	for _, playing := range []bool{false, true} {
		r := open(t, laptop).lead()
		sent := r.view.Now
		r.perform("append c1 x A", "3s")
		r.player.Playing = playing
		r.Apply(showTab{onscreen.TabSpaceTime})
		r.tick(30)
		if w := r.charts.Window(); !w.Contains(sent) {
			t.Errorf("playing %v: the window is %v, want it around %v", playing, w, sent)
		}
	}
}

func TestSpaceTimeOpensWithFiveAppendsAcrossItsWidth(t *testing.T) {
	for _, size := range laptopAndPhone {
		for _, wait := range []string{"0s", "30ms", "340ms", "3s"} {
			for _, playing := range []bool{false, true} {
				// A second rig finds out when the last client gets its reply.
				ahead := open(t, size).lead()
				fired := ahead.view.Now
				ahead.perform("fire 5 x")
				for slices.ContainsFunc(ahead.view.Clients, func(c cluster.ClientView) bool { return c.Busy }) {
					ahead.must(ahead.Pass(time.Millisecond))
				}
				done := ahead.view.Now

				r := open(t, size).lead()
				r.perform("fire 5 x", wait)
				r.player.Playing = playing
				r.Apply(showTab{onscreen.TabSpaceTime})
				r.tick(30)
				w := r.charts.Window()
				when := fmt.Sprintf("size %v after %s, playing %v", size, wait, playing)
				if !w.Contains(fired) || !w.Contains(done) {
					t.Errorf("%s: the window is %v, want it to contain %v to %v", when, w, fired, done)
				}
				if w.Length() > 2*(done-fired) {
					t.Errorf("%s: the window's length: got %v, want at most %v", when, w.Length(), 2*(done-fired))
				}
			}
		}
	}
}

func TestSpaceTimeOpensOnEachActionUnlessTheAddressHasARange(t *testing.T) {
	r := open(t, laptop).lead()
	for _, id := range firstVisitButtons {
		r.Apply(showTab{onscreen.TabCluster})
		r.tick(1)
		acted := r.view.Now
		r.pressNodes(r.find(id, "").ID)
		r.perform("2s")
		if w := r.shows("#").charts.Window(); !w.Contains(acted) {
			t.Errorf("after %s, Space-time shows the range %v, want it to contain %v", id, w, acted)
		}
	}

	chosen := scene.Window{From: 1e8, To: 5e8}
	r.Apply(charts.SetWindow(chosen))
	linked := open(t, laptop)
	linked.OpenAddress(r.copied(), true)
	linked.settle()
	if got := linked.charts.Window(); got != chosen {
		t.Errorf("the link opens on %v, want %v", got, chosen)
	}
}
