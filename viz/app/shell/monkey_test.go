package shell

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/ui"
)

// Random input never causes a panic, no node leaves the window, and the run can be saved and
// reproduced.
func TestRandomInputKeepsTheLayoutValidAndTheRunReproducible(t *testing.T) {
	slow.Test(t, "gives much random input")
	for seed := range uint64(4) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			size := []draw.Point{wide, phone, {X: 1024, Y: 768}}[seed%3]
			r := openWith(t, size, Options{Budget: 200})
			rng := rand.New(rand.NewPCG(seed, 1))
			for range 400 {
				monkey(r, rng)
			}
			r.player.Halt()
			r.tick(1)
			checkLayout(t, r)
			var b writer
			if _, err := r.travel.Saved().WriteTo(&b); err != nil {
				t.Fatalf("saving the run after 400 random inputs: %v", err)
			}
			digest, events := r.view.Digest, r.view.Events
			again := open(t, size)
			again.do(Tick{Files: []File{{Name: "again", Text: string(b)}}})
			if again.screen.Dialog() != onscreen.NoDialog {
				t.Fatalf("reopening the saved run shows the dialog %q, want none; the file:\n%s", again.message.Text, b)
			}
			again.guide.Leave() // the monkey may have ended in a lesson, whose questions would limit the seek
			again.must(again.SeekEvent(float64(events)))
			expect.Equal(t, fmt.Sprintf("the reopened run's digest after %v events, which should equal the original's", events), again.view.Digest, digest)
		})
	}
}

type writer []byte

func (w *writer) Write(b []byte) (int, error) { *w = append(*w, b...); return len(b), nil }

func monkey(r *rig, rng *rand.Rand) {
	somewhere := func() draw.Point { return draw.Point{X: rng.Float32() * r.size.X, Y: rng.Float32() * r.size.Y} }
	switch rng.IntN(12) {
	case 0, 1, 2:
		if n := r.tree.Nodes; len(n) > 0 {
			r.clickAt(n[rng.IntN(len(n))].Rect.Center())
		}
	case 3:
		r.clickAt(somewhere())
	case 4:
		r.rightClick(somewhere())
	case 5:
		r.drag(rng.IntN(2) == 0, somewhere(), somewhere(), somewhere())
	case 6, 7:
		r.key(commands[rng.IntN(len(commands))].Key)
	case 8:
		r.key([]string{"Tab", "Enter", "Space", "ArrowDown", "ArrowLeft", "Escape", "5"}[rng.IntN(7)])
	case 9:
		r.tap(somewhere())
	case 10:
		r.do(Tick{Devices: ui.Devices{Mouse: somewhere(), MouseOver: true, Wheel: draw.Point{Y: rng.Float32()*400 - 200}}})
	case 11:
		if r.view.Now < 20e9 {
			r.Pass(time.Duration(rng.IntN(200)) * time.Millisecond)
		}
		r.tick(3)
	}
}

// A very long scenario can be opened and saved without a loss.
func TestALongScenarioOpens(t *testing.T) {
	slow.Test(t, "needs a large run")
	sc := setup.Initial()
	for i := range 2000 {
		sc.Steps = append(sc.Steps, script.Step{At: 1e9, Action: script.Note{Text: "line " + strconv.Itoa(i)}})
	}
	var b writer
	if _, err := sc.WriteTo(&b); err != nil {
		t.Fatalf("writing the long scenario: %v", err)
	}
	r := open(t, wide)
	r.do(Tick{Files: []File{{Name: "long", Text: string(b)}}})
	r.goTo(2e9)
	r.tick(1)
	expect.Equal(t, fmt.Sprintf("the dialog after opening 2000 notes (its text is %q)", r.message.Text), nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
	expect.Equal(t, "the number of actions", len(r.lines()), 2000)
}
