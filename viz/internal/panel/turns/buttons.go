package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file measures, wraps and draws lines of buttons, for the bottom bar, the tray and the moves below
// the servers.

// button pairs a button with its intent. They're bound only when drawn, so it's safe to build buttons just to measure
// them.
type button struct {
	ui.Button
	intent widget.Intent
}

func newButton(id, label string, intent widget.Intent) button {
	return button{Button: ui.Button{ID: id, Label: label, Strong: true, Centered: true}, intent: intent}
}

func (b *button) draw(c *canvas, r draw.Rect) {
	c.bindings[b.ID] = widget.Binding{Intent: b.intent}
	c.Button(r, b.Button)
}

// linePitch returns the distance from the top of one line of buttons to the top of the next.
func linePitch(c *canvas) float32 { return c.ControlHeight() + 4 }

func lineWidth(c *canvas, line []button) float32 {
	width := widget.Gap * float32(len(line)-1)
	for _, b := range line {
		width += buttonWidth(c, b.Button)
	}
	return width
}

// buttonWidth returns b's width, which is never less than a touch target's.
func buttonWidth(c *canvas, b ui.Button) float32 {
	return max(c.ButtonWidth(b)+1, ui.TouchLeast)
}

// labelWidth returns the width of a button with a bold label.
func labelWidth(c *canvas, label string) float32 {
	return buttonWidth(c, ui.Button{Label: label, Strong: true})
}

// wrap breaks list into lines of the given width, with at least one button per line.
func wrap(c *canvas, list []button, width float32) (lines [][]button) {
	for len(list) > 0 {
		n := 1
		for n < len(list) && lineWidth(c, list[:n+1]) <= width {
			n++
		}
		lines = append(lines, list[:n])
		list = list[n:]
	}
	return lines
}

// drawLine draws buttons at the left of row and cuts off the space used. If they don't fit, buttons and gaps shrink
// proportionally.
func drawLine(c *canvas, row *draw.Rect, line []button) {
	share := min(row.W/lineWidth(c, line), 1)
	for _, b := range line {
		b.draw(c, widget.CutLeft(row, buttonWidth(c, b.Button)*share))
		widget.CutLeft(row, widget.Gap*share)
	}
}

// uniformWidth is the unscaled width of a button below a server. It fits every standard label, so buttons don't move
// when a neighbour's label changes.
const uniformWidth = 118

// drawCentredLine centres buttons in row, giving them equal widths if there's space.
func drawCentredLine(c *canvas, row draw.Rect, line []button) {
	width := c.Size(uniformWidth)
	for _, b := range line {
		width = max(width, buttonWidth(c, b.Button))
	}
	total := (width+widget.Gap)*float32(len(line)) - widget.Gap
	if total > row.W {
		widget.CutLeft(&row, (row.W-lineWidth(c, line))/2)
		drawLine(c, &row, line)
		return
	}

	widget.CutLeft(&row, (row.W-total)/2)
	for _, b := range line {
		b.draw(c, widget.CutLeftWithGap(&row, width))
	}
}
