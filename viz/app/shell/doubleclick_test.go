package shell

import (
	"testing"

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
		r := open(t, size).lead()
		for _, id := range []string{"server/1", "server/2", "client/1"} {
			r.doubleClick(id)
			if r.card == nil || r.card.node != id {
				t.Errorf("%v: %s has no card", size, id)
			}
			r.key("Escape")
		}
		r.did()
		r.doubleClick("button/partition")
		if len(r.lines()) != 1 {
			t.Fatalf("%v: the actions are %q", size, r.lines())
		}
		r.tick(doubleClickTicks)
		r.clickAgain(r.node("button/heal").Rect.Center())
		if r.last() != "heal" {
			t.Errorf("%v: a later click does not count: %q", size, r.lines())
		}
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
		if quick.view.Events == before || quick.view.Events != single.view.Events {
			t.Errorf("%s: quick clicks lead from event %d to %d, single ones to %d", id, before, quick.view.Events, single.view.Events)
		}
	}
}

func TestOneClickTooManyOnNextDoesNotActInTheTask(t *testing.T) {
	r := openTimed(t, laptop, "open=timed-9&step=8")
	r.settle()
	next := r.node("stops/next").Rect.Center()
	for clicks := 0; r.tree.Find("button/fire") == nil; clicks++ {
		if clicks == 10 {
			t.Fatal("quick clicks on Next do not reach the task")
		}
		r.clickAgain(next)
	}
	for range 5 { // the series is longer than a double click
		r.clickAgain(next)
		r.tick(doubleClickTicks / 2)
	}
	if r.guide.InUnscriptedFuture() {
		t.Errorf("the click acts: %q", r.last())
	}
}
