package shell

import (
	"strings"
	"testing"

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
	if v := r.node("slider/loss").Value; v != "100 %" {
		t.Errorf("while it is held the slider says %s", v)
	}
	r.did()
	h.release(1)
	r.did("loss 100%")
	if !strings.Contains(r.screen.Toast().Line, "loss 100%") {
		t.Errorf("the toast says %+v", r.screen.Toast())
	}

	// While time passes, the value takes effect when the slider is held in one place.
	r = open(t, wide).lead().unfold()
	r.player.Playing = true
	h = r.hold("slider/loss", 0.1)
	h.to(0.3, 3)
	r.did()
	h.to(1, more.RestTicks+2)
	if r.view.Network.Loss != netsim.Percent(100) {
		t.Errorf("where the hand rests the loss is %v", r.view.Network.Loss)
	}
	h.to(1, more.RestTicks+2)
	h.release(1)
	r.did("loss 100%")
	r.click("toast/undo")
	r.did()

	// A click on the track is a drag too. A click at the present value is no action.
	r = open(t, wide).lead().unfold()
	r.hold("slider/clients", 1).release(1)
	r.did("clients 9")
	r.hold("slider/clients", 1).release(1)
	r.did("clients 9")

	// A slider that performs no action follows the pointer at once.
	h = r.hold("slider/fire", 1)
	if r.operations.Appends != 9 {
		t.Errorf("while its slider is held at the end, %d are fired", r.operations.Appends)
	}
	h.release(1)
}

func TestASliderThatASecondFingerCancelsStaysWhereItWas(t *testing.T) {
	for _, id := range []string{"slider/servers", "slider/loss"} {
		r := open(t, wide).lead().unfold()
		was, world := r.node(id).Value, r.player.World
		h := r.hold(id, 1)
		r.endPress()
		r.do(mouse(h.x(1), true, false, false))
		r.do(mouse(h.x(1), false, false, true))
		r.tick(1)
		if got := r.node(id).Value; got != was || r.player.World != world || len(r.lines()) != 0 {
			t.Errorf("%s: after it was cancelled it says %s, was %s; did %q", id, got, was, r.lines())
		}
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
		r := open(t, wide).lead().unfold()
		do(r)
		r.tick(1)
		if !r.screen.HasToast() || r.screen.Toast().Line != line || r.screen.Toast().Restore == nil {
			t.Errorf("%s: the toast is %+v", line, r.screen.Toast())
			continue
		}
		if text := r.node("toast").Label + "\n" + r.node("toast/undo").Value; !strings.Contains(text, line) {
			t.Errorf("%s: the toast says %q", line, text)
		}
	}
}

// slide moves a slider to a value.
func (r *rig) slide(id string, value int64) { r.applyUnlessNil(more.FindSlider(id).MoveTo(value)) }

func TestEveryStopOfEverySliderIsAccepted(t *testing.T) {
	for _, sl := range more.Sliders {
		r := open(t, wide)
		for _, v := range sl.Stops() {
			r.slide(sl.ID, v)
			if got := sl.Value(r.sliderRun()); got != v {
				t.Errorf("%s moves to %d, want %d: %+v", sl.ID, got, v, r.screen.Toast())
			}
		}
	}
}
