package shell

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/more"
)

// held is a slider that the mouse holds.
type held struct {
	r *rig
	x func(part float32) draw.Point
}

func (r *rig) hold(id string, part float32) *held {
	n := *r.node(id)
	h := &held{r, func(part float32) draw.Point {
		return draw.Point{X: n.Rect.X + 8 + (n.Rect.W-16)*part, Y: n.Rect.Center().Y}
	}}
	r.move(h.x(part))
	r.do(mouse(h.x(part), true, true, false))
	return h
}

// to moves the slider and holds it in place for some ticks.
func (h *held) to(part float32, ticks int) {
	for range max(ticks, 1) {
		h.r.do(mouse(h.x(part), true, false, false))
	}
}

func (h *held) release(part float32) {
	h.r.do(mouse(h.x(part), false, false, true))
	h.r.tick(1)
}

// A drag is one action with the last value. The values on the way are no actions.
func TestADragOfASliderIsOneAction(t *testing.T) {
	r := open(t, wide).lead().unfold()
	h := r.hold("slider/loss", 0.1)
	for _, part := range []float32{0.2, 0.3, 0.4, 0.6, 0.8, 1} {
		h.to(part, 3)
	}
	expect.Equal(t, "the held slider's value", r.node("slider/loss").Value, "100 %")
	r.wantActions()
	h.release(1)
	r.wantActions("loss 100%")
	expect.Contains(t, "the toast's action line", r.screen.Toast().Line, "loss 100%")

	// While time passes, the value takes effect when the slider is held in one place.
	r = open(t, wide).lead().unfold()
	r.player.Playing = true
	h = r.hold("slider/loss", 0.1)
	h.to(0.3, 3)
	r.wantActions()
	h.to(1, more.RestTicks+2)
	expect.Equal(t, "the loss while the slider rests at its end", r.view.Network.Loss, netsim.Percent(100))
	h.to(1, more.RestTicks+2)
	h.release(1)
	r.wantActions("loss 100%")
	r.click("toast/undo")
	r.wantActions()

	// A click on the track is a drag too. A click at the present value is no action.
	r = open(t, wide).lead().unfold()
	r.hold("slider/clients", 1).release(1)
	r.wantActions("clients 9")
	r.hold("slider/clients", 1).release(1)
	r.wantActions("clients 9")

	// A slider that performs no action follows the pointer at once.
	h = r.hold("slider/fire", 1)
	expect.Equal(t, "Appends per click while the slider is held at its end", r.operations.Appends, 9)
	h.release(1)
}

func TestASliderThatASecondFingerCancelsStaysWhereItWas(t *testing.T) {
	for _, id := range []string{"slider/servers", "slider/loss"} {
		t.Run(id, func(t *testing.T) {
			r := open(t, wide).lead().unfold()
			was, world := r.node(id).Value, r.player.World
			h := r.hold(id, 1)
			r.endPress()
			r.do(mouse(h.x(1), true, false, false))
			r.do(mouse(h.x(1), false, false, true))
			r.tick(1)
			got := r.node(id).Value
			expect.Equal(t, "after cancelling: the value", got, was)
			expect.Equal(t, "after cancelling: the run is kept", r.player.World == world, true)
			expect.Equal(t, "after cancelling: the actions", strings.Join(r.lines(), ", "), "")
		})
	}
}

// The toast of a new run shows the header line that makes it.
func TestControlsForANewRunShowTheirLine(t *testing.T) {
	for line, do := range map[string]func(r *rig){
		"servers 3":      func(r *rig) { r.Apply(SetServers{3}) },
		"seed 7":         func(r *rig) { r.Apply(newSeed{7}) },
		"seed 53":        func(r *rig) { r.key("Shift+Home") },
		"snapshot 50000": func(r *rig) { r.hold(r.more("slider/snapshot"), 1).release(1) },
	} {
		t.Run(line, func(t *testing.T) {
			r := open(t, wide).lead().unfold()
			do(r)
			r.tick(1)
			if !r.screen.HasToast() {
				t.Fatal("the new run has no toast, want one")
			}
			expect.Equal(t, "the toast's scenario line", r.screen.Toast().Line, line)
			expect.Equal(t, "the toast can restore the previous run", r.screen.Toast().Restore != nil, true)
			expect.Contains(t, "the text of the toast and its Undo", r.node("toast").Label+"\n"+r.node("toast/undo").Value, line)
		})
	}
}

// slide moves a slider to a value.
func (r *rig) slide(id string, value int64) { r.applyUnlessNil(more.FindSlider(id).MoveTo(value)) }

func TestEveryStopOfEverySliderIsAccepted(t *testing.T) {
	for _, sl := range more.Sliders {
		t.Run(sl.ID, func(t *testing.T) {
			r := open(t, wide)
			for _, v := range sl.Stops() {
				r.slide(sl.ID, v)
				if got := sl.Value(r.sliderRun()); got != v {
					t.Errorf("the slider moves to %d, want its stop %d (toast %q)", got, v, r.screen.Toast().Text)
				}
			}
		})
	}
}
