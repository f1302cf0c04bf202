package widget

import (
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestACutAndItsRestFillTheRectangle(t *testing.T) {
	whole := draw.Rect{X: 5, Y: 7, W: 100, H: 40}
	for i, cut := range []func(*draw.Rect, float32) draw.Rect{CutTop, CutBottom, CutLeft, CutRight} {
		for _, size := range []float32{-3, 0, 10, 500} {
			rest := whole
			strip := cut(&rest, size)
			if strip.W*strip.H+rest.W*rest.H != whole.W*whole.H || !strip.Intersect(rest).Empty() || min(rest.W, rest.H) < 0 {
				t.Errorf("cut %d of %v gives %v and %v", i, size, strip, rest)
			}
		}
	}
}

func TestSmallScrollsAddUpToRows(t *testing.T) {
	var counter RowCounter
	rows := 0
	for range 10 {
		rows += counter.Add(ScrollRow/4, ScrollRow)
	}
	if rows != 2 {
		t.Errorf("ten quarters of a row are %d rows", rows)
	}
}

func TestADragScrollsAgainstThePointer(t *testing.T) {
	var d Dialog
	g := Scrolling(&d, draw.Point{Y: 100})
	for _, y := range []float32{80, 70} {
		g.Move(Input{Input: &ui.Input{Pointer: draw.Point{Y: y}}})
	}
	if d.ScrollY != 30 {
		t.Errorf("a drag of 30 points upwards scrolls to %v", d.ScrollY)
	}
}
