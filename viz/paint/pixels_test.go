//go:build slow

package paint

import (
	"image"
	imagecolor "image/color"
	"math"
	"testing"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestRectangleFillsExactlyItsPixels(t *testing.T) {
	needScreen(t)
	var l draw.List
	l.Rect(draw.Rect{X: 2, Y: 3, W: 4, H: 2}, 0, draw.RGB(0x3366cc))
	img := paintImage(NewPainter(), &l, 20, 20, 2)
	for y := range 20 {
		for x := range 20 {
			got := img.RGBAAt(x, y)
			inside := image.Pt(x, y).In(image.Rect(4, 6, 12, 10))
			if want := (imagecolor.RGBA{R: 0x33, G: 0x66, B: 0xcc, A: 0xff}); inside && got != want {
				t.Fatalf("pixel (%d, %d) inside the rectangle is %+v, want %+v", x, y, got, want)
			}
			if !inside && got.A != 0 {
				t.Fatalf("pixel (%d, %d) outside the rectangle has the alpha %d, want 0", x, y, got.A)
			}
		}
	}
}

func TestRingHasNoNotch(t *testing.T) {
	needScreen(t)
	for _, scale := range []float64{1, 1.5, 2} {
		var l draw.List
		c := draw.Point{X: 60.3, Y: 59.8}
		l.Circle(c, 40, 0, white, 4)
		img := paintImage(NewPainter(), &l, int(120*scale), int(120*scale), scale)
		for k := range 720 {
			s, cos := math.Sincos(float64(k) / 720 * 2 * math.Pi)
			x, y := (60.3+40*s)*scale, (59.8-40*cos)*scale
			if a := img.RGBAAt(int(x), int(y)).A; a < 250 {
				t.Fatalf("at scale %g and %d/720 of a turn the ring's middle has an alpha of %d, want at least 250", scale, k, a)
			}
			x, y = (60.3+30*s)*scale, (59.8-30*cos)*scale
			if a := img.RGBAAt(int(x), int(y)).A; a != 0 {
				t.Fatalf("at scale %v and %v/720 of a turn, the ring's hole has an alpha of %v, want 0", scale, k, a)
			}
		}
	}
}

// TestFillsHaveNoSeams looks for pixels inside shapes that are not solid.
func TestFillsHaveNoSeams(t *testing.T) {
	needScreen(t)
	var l draw.List
	l.Rect(draw.Rect{X: 5, Y: 5, W: 40, H: 30}, 8, white.Fade(0.5))
	l.Circle(draw.Point{X: 80.3, Y: 25.2}, 18, white.Fade(0.5), 0, 0)
	draw.Star(&l, draw.Point{X: 30, Y: 80}, 30, white.Fade(0.5))
	l.Polygon(white.Fade(0.5), draw.Point{X: 60, Y: 60}, draw.Point{X: 110, Y: 70}, draw.Point{X: 70, Y: 110})
	img := paintImage(NewPainter(), &l, 120, 120, 1)
	for _, in := range []image.Rectangle{image.Rect(8, 8, 42, 32), image.Rect(70, 14, 90, 36), image.Rect(24, 72, 37, 86), image.Rect(72, 72, 80, 85)} {
		for y := in.Min.Y; y < in.Max.Y; y++ {
			for x := in.Min.X; x < in.Max.X; x++ {
				if a := img.RGBAAt(x, y).A; a < 127 || a > 129 {
					t.Fatalf("pixel (%d, %d) inside a half-transparent shape has the alpha %d, want 127 to 129", x, y, a)
				}
			}
		}
	}
}

func TestListIsPaintedAtTheCornerOfASubImage(t *testing.T) {
	needScreen(t)
	dst := ebiten.NewImage(40, 40)
	defer dst.Deallocate()
	var l draw.List
	l.Rect(draw.Rect{X: 0, Y: 0, W: 5, H: 5}, 0, white)
	l.Rect(draw.Rect{X: 0, Y: 0, W: 100, H: 2}, 0, white)
	NewPainter().Paint(dst.SubImage(image.Rect(10, 20, 30, 40)).(*ebiten.Image), &l, 1)
	img := image.NewRGBA(image.Rect(0, 0, 40, 40))
	dst.ReadPixels(img.Pix)
	for _, c := range []struct {
		x, y int
		want uint8
	}{{9, 20, 0}, {10, 19, 0}, {10, 20, 255}, {14, 24, 255}, {15, 25, 0}, {29, 21, 255}, {30, 21, 0}} {
		if got := img.RGBAAt(c.x, c.y).A; got != c.want {
			t.Errorf("after painting into a subimage at (10, 20), pixel (%d, %d) has the alpha %d, want %d", c.x, c.y, got, c.want)
		}
	}
}

// This test paints the gallery until its small shapes are cached as
// masks, and compares it with the first picture.
func TestCachedShapesLookLikeTheirTriangles(t *testing.T) {
	needScreen(t)
	var l draw.List
	gallery(&ui.Dark, &l, &ui.Tree{})
	p := NewPainter()
	first := paintImage(p, &l, galleryW, galleryH, 1)
	p.warm(&l)
	last := paintImage(p, &l, galleryW, galleryH, 1)
	if len(p.atlas.sprites.entries) == 0 || p.atlas.sprites.area == 0 {
		t.Fatalf("the atlas has %v sprites with %v pixels, want some", len(p.atlas.sprites.entries), p.atlas.sprites.area)
	}
	differ, worst := 0, 0
	for i := range first.Pix {
		d := int(first.Pix[i]) - int(last.Pix[i])
		d = max(d, -d)
		worst = max(worst, d)
		if d > 24 {
			differ++
		}
	}
	// The centres of circles move by up to an eighth of a pixel.
	if differ > len(first.Pix)/2000 {
		t.Errorf("%d of %d colour values differ by more than 24 once shapes are cached, the worst by %d, want at most %v to differ", differ, len(first.Pix), worst, len(first.Pix)/2000)
	}
}

func TestThePainterSurvivesNewScalesAndGrowsAFullAtlas(t *testing.T) {
	needScreen(t)
	var l draw.List
	for s := float32(8); s < 140; s += 3 {
		l.Text(draw.Point{X: 2, Y: 50}, "raftarium 0123456789 ABCDEFGHIJ klmnopqrst", draw.Sans, s, draw.Left, white)
	}
	p := NewPainter()
	paintImage(p, &l, 200, 100, 1)
	paintImage(p, &l, 200, 100, 2)
	if p.atlas.packer.size <= initialAtlasSize {
		t.Errorf("after text in many sizes, the atlas is %d pixels wide, want more than the initial %v", p.atlas.packer.size, initialAtlasSize)
	}
	expect.Equal(t, "the atlas is still full after growing", p.atlas.packer.full, false)
	img := paintImage(p, &l, 200, 100, math.NaN())
	expect.Equal(t, "the scale after painting with NaN", p.scale, 1)
	expect.Equal(t, "the image painted at scale NaN is empty", img.Rect.Empty(), false)
}
