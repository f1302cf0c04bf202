//go:build slow

package paint

import (
	"image"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// wideFonts makes each line 100 ems wide, and counts the lines that it draws.
type wideFonts struct{ drawn int }

func (*wideFonts) Width(string, bool) (float32, bool)         { return 100, true }
func (f *wideFonts) Draw(*image.Alpha, string, bool, float32) { f.drawn++ }

func TestASystemFontLineWiderThanTheAtlasIsRasterizedOnce(t *testing.T) {
	fonts := new(wideFonts)
	defer face.Use(face.Use(fonts))
	b := built(t, 1, func(l *draw.List) {
		for _, s := range []string{"S1 → S2", "领导者", "领导者"} {
			l.Text(draw.Point{Y: 50}, s, draw.Sans, 20, draw.Left, white)
		}
	})
	expect.Equal(t, "lines rasterized by system fonts for one Latin and two identical Chinese lines", fonts.drawn, 1)
	expect.Equal(t, "the atlas is full after the overwide line", b.atlas.packer.full, false)
	if right := b.mesh.vertices[len(b.mesh.vertices)-2].DstX; right < 2000 || right > 2010 {
		t.Errorf("the line of 100 ems at font size 20 ends at x = %v, want 2000 to 2010", right)
	}
}
