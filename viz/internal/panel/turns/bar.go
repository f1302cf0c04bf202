package turns

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// bar is the row of controls at the bottom of the screen. From left to right, it shows the fixed or main buttons, any
// moves that weren't placed in the cluster view, and the links.
type bar struct {
	fixed []fixedButton
	main  []button // sized to their labels
	links []button // dropped from the end if space runs out
	// spilled holds overflow rows, which the tray shows above the bar.
	spilled [][]button
}

// fixedButton keeps its width when its label changes, so that its neighbours never move.
type fixedButton struct {
	button
	width float32
}

// spillingBar returns a bar with as many main buttons as fit in width. The rest, and all the links, spill into the
// tray.
func spillingBar(c *canvas, main, links []button, width float32) *bar {
	var fitting []button
	if lines := wrap(c, main, width); len(lines) > 0 {
		fitting = lines[0]
	}
	return &bar{main: fitting, spilled: wrap(c, slices.Concat(main[len(fitting):], links), width)}
}

func barHeight(c *canvas) float32 {
	if c.narrow {
		return c.ControlHeight() + 8
	}
	return max(c.ControlHeight(), ui.TouchLeast) + 20
}

// draw draws the task's controls, plus any moves that have nowhere else to go.
func (b *bar) draw(c *canvas, r draw.Rect, moves []button) {
	c.List.Rect(r, 0, c.Theme.Panel)
	c.Add(ui.Node{ID: "bar", Role: ui.RoleGroup, Label: "Task", Rect: r})
	r = widget.MiddleRow(r, max(c.ControlHeight(), ui.TouchLeast), c.margin())

	for _, f := range b.fixed {
		f.draw(c, widget.CutLeftWithGap(&r, f.width))
	}
	links := b.links
	for len(links) > 0 && lineWidth(c, slices.Concat(b.main, moves, links)) > r.W {
		links = links[:len(links)-1]
	}
	right := widget.CutRight(&r, lineWidth(c, links))
	drawLine(c, &r, b.main)
	widget.CutLeft(&r, min(r.W-lineWidth(c, moves), 4*widget.Gap)) // leave a gap, space permitting
	drawLine(c, &r, moves)
	drawLine(c, &right, links)
}

// nextWidth returns how wide the Next button was before the task, given the row's width.
func nextWidth(c *canvas, row float32) float32 {
	const usual, shareOnPhone = 140, 0.37
	if c.narrow {
		return max(usual, row*shareOnPhone)
	}
	return usual
}
