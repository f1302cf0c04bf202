package shell

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
)

func (r *rig) doubleClick(id string) {
	r.t.Helper()
	p := r.node(id).Rect.Center()
	r.clickAt(p)
	r.clickAgain(p)
}

func TestADoubleClickDoesNotUndoItself(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r := open(t, size).lead()
			for _, id := range []string{"server/1", "server/2", "client/1"} {
				r.doubleClick(id)
				if expect.Equal(t, "a card is open after a double click on "+id, r.card != nil, true) {
					expect.Equal(t, "the card's subject after a double click", r.card.node, id)
				}
				r.key("Escape")
			}
			r.wantActions()
			r.doubleClick("button/partition")
			if len(r.lines()) != 1 {
				t.Fatalf("the actions are %q, want one for a double click on Partition", r.lines())
			}
			r.tick(doubleClickTicks)
			r.clickAgain(r.node("button/heal").Rect.Center())
			expect.Equal(t, "the action of a later click on Heal", r.lastActionLine(), "heal")
		})
	}
}

func TestQuickClicksOnAnUnchangedControlCount(t *testing.T) {
	for _, id := range []string{"button/fire", "button/step"} {
		quick, single := open(t, laptop).lead(), open(t, laptop).lead()
		before := quick.view.Events
		for range 3 {
			quick.clickAgain(quick.node(id).Rect.Center())
			single.click(id)
		}
		if quick.view.Events == before {
			t.Errorf("three quick clicks on %s leave the run at event %d, want it to advance", id, before)
		}
		expect.Equal(t, "events after three quick clicks on "+id+", compared with slow clicks", quick.view.Events, single.view.Events)
	}
}

func TestOneClickTooManyOnNextDoesNotActInTheTask(t *testing.T) {
	r := openTimed(t, laptop, "open=timed-9&step=8")
	r.settle()
	next := r.node("stops/next").Rect.Center()
	for clicks := 0; r.tree.Find("button/fire") == nil; clicks++ {
		if clicks == 10 {
			t.Fatal("10 quick clicks on Next don't reach the task, want each click to advance the lesson")
		}
		r.tick(newNoteTicks)
		r.clickAgain(next)
	}
	for range 5 { // the series is longer than a double click
		r.clickAgain(next)
		r.tick(doubleClickTicks / 2)
	}
	if r.guide.InUnscriptedFuture() {
		t.Errorf("the extra clicks did %q, want no action", r.lastActionLine())
	}
}
