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
		t.Run("after "+before, func(t *testing.T) {
			prepare := func() *rig {
				r := open(t, laptop).lead()
				r.perform(before, "append c1 x A", "300ms")
				return r
			}
			for _, item := range prepare().choices().MoreActions(2) {
				if err := prepare().Do(item.Intent.(script.Action).String()); err != nil {
					t.Errorf("S2's menu offers %q, but it fails: %v", item.Label, err)
				}
			}
		})
	}
}

func TestARuleLeadsToItsPuzzle(t *testing.T) {
	r := open(t, laptop)
	r.pressNodes("button/more", "button/rules", votesTopic, "rules/puzzle/election-restriction")
	expect.Equal(t, "after pressing the election restriction's puzzle: the open file", r.origin.file.Name, "puzzle-6")
	expect.Equal(t, "after pressing the election restriction's puzzle: a menu or dialog is open", r.screen.Modal(), false)
}

func TestSpaceTimeOpensOnTheLastOperation(t *testing.T) {
	for _, playing := range []bool{false, true} {
		t.Run(fmt.Sprint("playing=", playing), func(t *testing.T) {
			r := open(t, laptop).lead()
			sent := r.view.Now
			r.perform("append c1 x A", "3s")
			r.player.Playing = playing
			r.Apply(showTab{onscreen.TabSpaceTime})
			r.tick(30)
			if w := r.charts.Window(); !w.Contains(sent) {
				t.Errorf("Space-time shows the range %+v, want it to contain the Append at %v", w, sent)
			}
		})
	}
}

func TestSpaceTimeOpensWithFiveAppendsAcrossItsWidth(t *testing.T) {
	for _, size := range laptopAndPhone {
		for _, wait := range []string{"0s", "30ms", "340ms", "3s"} {
			for _, playing := range []bool{false, true} {
				t.Run(fmt.Sprintf("size %v after %s, playing=%v", size, wait, playing), func(t *testing.T) {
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
					expect.Equal(t, fmt.Sprintf("the time range %+v contains Fire at %v", w, fired), w.Contains(fired), true)
					expect.Equal(t, fmt.Sprintf("the time range %+v contains the last reply at %v", w, done), w.Contains(done), true)
					if w.Length() > 2*(done-fired) {
						t.Errorf("the time range spans %v, want at most twice the Appends' %v", w.Length(), done-fired)
					}
				})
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
			t.Errorf("after %s, Space-time shows the range %+v, want it to contain the press at %v", id, w, acted)
		}
	}

	chosen := scene.Window{From: 1e8, To: 5e8}
	r.Apply(charts.SetWindow(chosen))
	linked := open(t, laptop)
	linked.OpenAddress(r.copied(), true)
	linked.settle()
	if got := linked.charts.Window(); got != chosen {
		t.Errorf("the link opens on the time range %+v, want the sender's, %+v", got, chosen)
	}
}
