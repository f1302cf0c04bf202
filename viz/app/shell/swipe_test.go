package shell

import (
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// swipe moves a finger in a straight line, and reports whether the shell has left its start to the page.
func (r *rig) swipe(from, to draw.Point) (left bool) {
	const steps = 8
	for i := range steps + 1 {
		finger := ui.Finger{ID: 1, At: between(from, to, float32(i)/steps), End: i == steps}
		r.do(Tick{Devices: ui.Devices{Fingers: []ui.Finger{finger}}})
		if i == 0 {
			left = r.LeavesSwipe()
		}
	}
	r.tick(2)
	return left
}

func TestInAnEmbedOnlyAServerOrAClientKeepsASwipe(t *testing.T) {
	r := open(t, handset)
	r.OpenAddress("s=servers%205&at=1s&embed=1", true)
	r.settle()
	r.player.Playing = false
	for x := float32(5); x < r.size.X; x += 47 {
		for y := float32(5); y < r.size.Y; y += 47 {
			at := draw.Point{X: x, Y: y}
			n := r.tree.At(at)
			onNode := n != nil && hasFloatingCard(r.scratch.Thing(n.ID))
			if onNode || r.stage.Geometry().ThingAt(at) != (scene.Thing{}) {
				continue
			}
			if !r.swipe(at, draw.Point{X: r.size.X - x, Y: y - 200}) {
				t.Errorf("the embed handles a swipe from %+v, where there is no server or client; want it left to the page for scrolling", at)
			}
			r.wantActions()
		}
	}

	if r.swipe(r.position(3), r.beyond(3, 60)) {
		t.Error("the embed leaves the drag of S3 to the page, want the embed to handle it")
	}
	r.wantActions("isolate s3")
}

func TestOutsideAnEmbedASwipeCutsLinks(t *testing.T) {
	r := open(t, handset).lead()
	stage := r.areas.Stage
	y := between(r.position(2), r.position(3), 0.5).Y
	if r.swipe(draw.Point{X: stage.X + 2, Y: y}, draw.Point{X: stage.X + stage.W - 2, Y: y}) {
		t.Error("the shell leaves a swipe across the cluster to the page, want the shell to handle it")
	}
	if len(r.lines()) == 0 {
		t.Error("a swipe across the cluster performs no action, want it to cut links")
	}
}
