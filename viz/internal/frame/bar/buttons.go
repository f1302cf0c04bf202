package bar

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// DrawButtons draws a bar with only the given buttons, for a screen that doesn't show the run.
func DrawButtons(c widget.Surface, r draw.Rect, buttons ...ui.Button) {
	c.Panel(r, "bar", "Actions")
	row := widget.MiddleRow(r, ui.TouchLeast, margin)
	c.Type = widget.BarTextScale
	for _, b := range buttons {
		b.Strong = true
		c.ButtonInRow(&row, b)
	}
	c.Type = 0
}
