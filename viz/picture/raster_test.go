package picture_test

import (
	"math"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/picture"
)

func TestShapesCoverTheirAreas(t *testing.T) {
	const ink = draw.Color(0xffffffff)
	a, b, box := draw.Point{X: 20, Y: 10}, draw.Point{X: 50, Y: 50}, draw.Rect{X: 10, Y: 10, W: 40, H: 30}
	for name, c := range map[string]struct {
		draw func(*draw.List)
		area float64
	}{
		"rounded":     {func(l *draw.List) { l.Rect(box, 10, ink) }, 800 + 100*math.Pi},
		"outline":     {func(l *draw.List) { l.Box(box, 0, 0, ink, 4) }, 140 * 4},
		"ring":        {func(l *draw.List) { l.Circle(b, 20, 0, ink, 4) }, 160 * math.Pi},
		"arc":         {func(l *draw.List) { l.Arc(b, 20, 0.25, 0.5, ink, 4) }, 40 * math.Pi},
		"round ends":  {func(l *draw.List) { l.RoundLine(ink, 10, a, a, b) }, 500 + 25*math.Pi},
		"dashes":      {func(l *draw.List) { l.DashedLine(ink, 2, 6, 4, a, b) }, 60},
		"translucent": {func(l *draw.List) { l.Polygon(ink.Fade(0.5), a, b, draw.Point{X: 20, Y: 50}) }, 300},
		"clipped":     {func(l *draw.List) { l.Clip(box); l.Circle(a, 300, ink, 0, 0) }, 1200},
		"at the edge": {func(l *draw.List) { l.Circle(draw.Point{}, 20, ink, 0, 0) }, 100 * math.Pi},
		"text":        {func(l *draw.List) { l.Clip(box); l.Text(box.Center(), "█", draw.Mono, 90, draw.Center, ink) }, 1200},
		"nothing":     {func(l *draw.List) { l.Line(ink, 2); l.Line(ink, 2, a, a); l.Rect(draw.Rect{}, 2, ink) }, 0},
	} {
		p := picture.Picture{Width: 100, Height: 100}
		c.draw(&p.List)
		pix, area := p.Image(2).Pix, 0.0
		for i := 3; i < len(pix); i += 4 {
			area += float64(pix[i]) / 255 / 4
		}
		if math.Abs(area-c.area) > c.area/100 {
			t.Errorf("the shape %q covers %.1f square points, want %.1f within 1%%", name, area, c.area)
		}
	}
}
