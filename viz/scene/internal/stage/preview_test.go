package stage_test

import (
	"testing"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
)

func TestADragOutOfTheRingShowsBothSidesWithTheirHeadings(t *testing.T) {
	for _, area := range []draw.Rect{{W: 680, H: 440}, {W: 390, H: 250}} {
		for id := raft.ID(1); id <= 5; id++ {
			f := scenetest.EmptyView(5, 0)
			glide := &scene.Glide{Instant: true}
			glide.Hold(scene.ThingServer(id), draw.Point{X: area.W - 5, Y: 5})
			fr := f.Frame(scene.Options{Glide: glide, Narrow: area.W < 400})
			g := fr.Stage(area)

			if got := len(partitionLines(fr)); got != 2 {
				t.Errorf("dragging S%d, %v wide: got %d lines of a partition, want 2", id, area.W, got)
			}
			if got := len(g.Headings()); got != 2 {
				t.Errorf("dragging S%d, %v wide: got %d headings in %q, want 2", id, area.W, got, scenetest.Written(fr))
			}
		}
	}
}
