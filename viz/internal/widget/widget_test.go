package widget

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestACutStripAndTheRemainderTileTheRectangle(t *testing.T) {
	whole := draw.Rect{X: 5, Y: 7, W: 100, H: 40}
	for side, cut := range map[string]func(*draw.Rect, float32) draw.Rect{"top": CutTop, "bottom": CutBottom, "left": CutLeft, "right": CutRight} {
		for _, size := range []float32{-3, 0, 10, 500} {
			t.Run(fmt.Sprintf("%v points off the %s", size, side), func(t *testing.T) {
				rest := whole
				strip := cut(&rest, size)
				expect.Equal(t, fmt.Sprintf("the total area of the strip %+v and the remainder %+v", strip, rest), strip.W*strip.H+rest.W*rest.H, whole.W*whole.H)
				if !strip.Intersect(rest).Empty() {
					t.Errorf("the strip %+v overlaps the remainder %+v, want them apart", strip, rest)
				}
				if min(rest.W, rest.H) < 0 {
					t.Errorf("the remainder is %+v, want no negative size", rest)
				}
			})
		}
	}
}

func TestSmallScrollsAddUpToRows(t *testing.T) {
	var counter RowCounter
	rows := 0
	for range 10 {
		rows += counter.Add(ScrollRow/4, ScrollRow)
	}
	expect.Equal(t, "whole rows after ten quarters of a row", rows, 2)
}

func TestDraggingUpScrollsDown(t *testing.T) {
	var d Dialog
	g := Scrolling(&d, draw.Point{Y: 100})
	for _, y := range []float32{80, 70} {
		g.Move(Input{Input: &ui.Input{Pointer: draw.Point{Y: y}}})
	}
	expect.Equal(t, "ScrollY after a drag of 30 points upwards", d.ScrollY, 30)
}
