package shell

import (
	"testing"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/onscreen"
)

func TestMoreActionsOffersOnlyPossibleActions(t *testing.T) {
	for _, before := range []string{"heal", "fill s2", "pause s2", "demote s2", "remove s2", "disk s2 1s"} {
		prepare := func() *rig {
			r := open(t, laptop).lead()
			r.perform(before, "append c1 x A", "300ms")
			return r
		}
		for _, item := range prepare().choices().ActionLines(2) {
			if err := prepare().Do(item.Intent.(script.Action).String()); err != nil {
				t.Errorf("after %s, %q fails: %v", before, item.Label, err)
			}
		}
	}
}

func TestARuleLeadsToItsPuzzle(t *testing.T) {
	r := open(t, laptop)
	r.pressNodes("button/more", "button/rules", "rules/puzzle/election-restriction")
	if r.origin.file.Name != "puzzle-6" || r.screen.Modal() {
		t.Errorf("the run is %q with dialog %v, want puzzle-6 without one", r.origin.file.Name, r.screen.Dialog())
	}
}

func TestSpaceTimeOpensOnTheLastOperation(t *testing.T) {
	for _, playing := range []bool{false, true} {
		r := open(t, laptop).lead()
		sent := r.view.Now
		r.perform("append c1 x A", "3s")
		r.player.Playing = playing
		r.Apply(showTab{onscreen.TabSpace})
		r.tick(30)
		if w := r.charts.Window(); !w.Contains(sent) {
			t.Errorf("playing %v: the window is %v, want it around %v", playing, w, sent)
		}
	}
}
