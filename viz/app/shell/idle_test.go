package shell

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// becomesIdle lets up to half a minute pass with the pointer in one place, and reports whether the
// shell is idle then.
func (r *rig) becomesIdle(pointer draw.Point) bool {
	for range 30 * TicksPerSecond {
		if r.move(pointer); r.Idle() {
			return true
		}
	}
	return false
}

// expectNoChange checks that the ticks which an idle shell may lose have no effect.
func (r *rig) expectNoChange(pointer draw.Point, situation string) {
	r.t.Helper()
	outside := func() string {
		return fmt.Sprintf("mirror: %v\nstored values: %v\naddress history: %+v\nend of the run: %v", r.Mirror(1), r.host.values, r.host.history, r.travel.End())
	}
	before := outside()
	tick := mouse(pointer, false, false, false)
	tick.Size = r.size
	for i := range 10 * TicksPerSecond {
		if r.Update(tick) {
			r.t.Fatalf("%s: the shell was idle, but needs a layout %d ticks later, want no change", situation, i+1)
		}
	}
	if after := outside(); after != before {
		r.t.Fatalf("%s: want no change while idle, but the shell had\n%s\nand now has\n%s", situation, before, after)
	}
}

func TestNothingChangesInAnIdleShell(t *testing.T) {
	slow.Test(t, "plays a long run frame by frame")
	const steps, places = 15, 4
	for seed, address := range []string{"", "lesson-3", "puzzle-4", "lost-answer"} {
		t.Run("#"+address, func(t *testing.T) {
			r := openWith(t, laptop, Options{Budget: 20}) // with a small budget, computations take long
			r.OpenAddress(address, false)
			rng := rand.New(rand.NewPCG(uint64(seed), 2))
			idle := 0
			for step := range steps {
				monkey(r, rng)
				r.player.Playing = false
				if r.openField() != nil { // its caret blinks
					r.key("Escape")
				}
				for range places { // the later moves find an idle shell
					pointer := r.tree.Nodes[rng.IntN(len(r.tree.Nodes))].Rect.Center()
					if r.becomesIdle(pointer) {
						idle++
						r.expectNoChange(pointer, fmt.Sprintf("after %d random inputs, with the pointer at %+v", step+1, pointer))
					}
				}
			}
			if idle < steps*places/2 {
				t.Errorf("the shell became idle after %d of %d pointer moves, want at least half", idle, steps*places)
			}
		})
	}
}

func TestALessonIsIdleWhileItWaitsForItsReader(t *testing.T) {
	for _, address := range []string{scenarios.Intro, "lesson-6&step=3", "lesson-6&step=99", "puzzle-1"} {
		r := open(t, laptop)
		r.OpenAddress(address, false)
		if !r.becomesIdle(draw.Point{}) {
			t.Errorf("#%s: the shell is still awake after 30s without input, want it idle", address)
		}
	}
}

func TestAPlayingRunIsIdleOnlyBehindTheLibrary(t *testing.T) {
	r := open(t, laptop)
	r.player.Playing = true
	for range 2 * idleAfter {
		if r.tick(1); r.Idle() {
			t.Fatal("a playing run is idle, want the shell awake")
		}
	}
	r.key(">")
	if !r.becomesIdle(draw.Point{}) {
		t.Fatal("with the library open, the shell is still awake after 30s, want it idle")
	}
	r.expectNoChange(draw.Point{}, "with the library open")
}

// A slow device has few ticks with input, and lets the others elapse.
func TestAFingerKeepsTheShellAwakeUntilItsLongPress(t *testing.T) {
	r := open(t, handset).lead()
	finger := ui.Finger{ID: 1, At: r.node("button/play").Rect.Center()}
	for r.tipText() == "" {
		r.do(Tick{Devices: ui.Devices{Fingers: []ui.Finger{finger}}})
		for range 5 {
			r.Elapse()
		}
		if r.Idle() {
			t.Fatal("the shell is idle before the press has become a long one, want it awake")
		}
	}
	if !r.becomesIdle(draw.Point{}) {
		t.Error("the shell stays awake after the finger is lifted, want it idle")
	}
}
