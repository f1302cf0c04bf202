package stage_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
)

func TestADragOutOfTheRingShowsBothSidesWithTheirHeadings(t *testing.T) {
	for _, area := range []draw.Rect{{W: 680, H: 440}, {W: 390, H: 250}} {
		for id := raft.ID(1); id <= 5; id++ {
			t.Run(fmt.Sprintf("dragging S%d at width %v", id, area.W), func(t *testing.T) {
				f := scenetest.EmptyView(5, 0)
				glide := &scene.Glide{Instant: true}
				glide.Hold(scene.ThingServer(id), draw.Point{X: area.W - 5, Y: 5})
				fr := f.Frame(scene.Options{Glide: glide, Narrow: area.W < 400})
				g := fr.Stage(area)

				expect.Equal(t, "the number of dashed partition lines", len(partitionLines(fr)), 2)
				if got := len(g.Headings()); got != 2 {
					t.Errorf("got %d headings among the texts %q, want 2, one per side", got, scenetest.Written(fr))
				}
			})
		}
	}
}
