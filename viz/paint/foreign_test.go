//go:build slow

package paint

import (
	"image"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// wideFonts makes each line 100 ems wide, and counts the lines that it draws.
type wideFonts struct{ drawn int }

func (*wideFonts) Width(string, bool) (float32, bool)         { return 100, true }
func (f *wideFonts) Draw(*image.Alpha, string, bool, float32) { f.drawn++ }

func TestAForeignLineWiderThanTheAtlasIsDrawnOnce(t *testing.T) {
	fonts := new(wideFonts)
	defer face.Use(face.Use(fonts))
	b := built(t, 1, func(l *draw.List) {
		for _, s := range []string{"S1 → S2", "领导者", "领导者"} {
			l.Text(draw.Point{Y: 50}, s, draw.Sans, 20, draw.Left, white)
		}
	})
	if right := b.mesh.vertices[len(b.mesh.vertices)-2].DstX; fonts.drawn != 1 || b.atlas.packer.full || right < 2000 || right > 2010 {
		t.Errorf("drawn %d times up to %v, atlas full: %v", fonts.drawn, right, b.atlas.packer.full)
	}
}
