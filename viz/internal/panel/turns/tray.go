package turns

import (
	"slices"

	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// tray is a block of buttons above the bottom bar. It has the moves if they do not fit below the
// servers, as on a phone. Each move of the task has a fixed place in the tray, its slot, which is empty
// while the move is not offered. So the buttons do not shift after a move, and a finger that is on its way
// does not hit another one.
type tray struct {
	// At most one of these has lines.
	slots   []trayLine
	buttons [][]button

	lastIndent  float32 // the free room at the left of the last line of slots
	usualHeight float32 // the height with the slots, even after they are gone
}

// newTray returns a tray of a width, with the slots of all moves.
//
// avoidsNext means that the stops before the task had their button Next at the left of the last line. That place stays
// empty, because one tap too many on Next would otherwise play a move. If the last line needs the place, an empty line
// follows it.
func newTray(c *canvas, groups [][]slot, width float32, avoidsNext bool) *tray {
	t := &tray{slots: wrapSlots(c, groups, width)}
	if avoidsNext && len(t.slots) > 0 {
		t.lastIndent = nextWidth(c, width)
		if t.slots[len(t.slots)-1].width(c, slot.fullWidth) > width-t.lastIndent {
			t.slots = append(t.slots, nil)
		}
	}
	t.usualHeight = t.height(c)
	return t
}

// replaceMoves removes the slots, and puts lines of buttons in their place. There may be none.
func (t *tray) replaceMoves(buttons [][]button) {
	t.slots = nil
	t.buttons = buttons
}

func (t *tray) height(c *canvas) float32 { return float32(len(t.slots)+len(t.buttons)) * linePitch(c) }

// draw draws the offered moves in their slots, or the buttons that have replaced them.
func (t *tray) draw(c *canvas, r draw.Rect, o offer) {
	if r.Empty() {
		return
	}
	c.Add(ui.Node{ID: "moves", Role: ui.RoleGroup, Label: "Moves", Rect: r})
	nextRow := func() draw.Rect {
		row := widget.CutTop(&r, linePitch(c))
		row.H = min(row.H, c.ControlHeight())
		return row
	}

	for _, line := range t.buttons {
		row := nextRow()
		drawLine(c, &row, line)
	}
	for i, line := range t.slots {
		row := nextRow()
		if i == len(t.slots)-1 {
			widget.CutLeft(&row, t.lastIndent)
		}
		line.draw(c, row, o)
	}
}

type trayLine []slot

// width returns the width of the line with its gaps. ofSlot is slot.leastWidth or slot.fullWidth.
func (l trayLine) width(c *canvas, ofSlot func(slot, *canvas) float32) float32 {
	width := widget.Gap * float32(len(l)-1)
	for _, s := range l {
		width += ofSlot(s, c)
	}
	return width
}

// wrapSlots arranges the slots in a tray of a width. A group that does not fit beside the one before begins a line.
func wrapSlots(c *canvas, groups [][]slot, width float32) (lines []trayLine) {
	fitsIntoLast := func(slots ...slot) bool {
		return len(lines) > 0 && slices.Concat(lines[len(lines)-1], slots).width(c, slot.leastWidth) <= width
	}
	for _, group := range groups {
		// A new line takes its first slot even if that is too wide. The loop below wraps a group that is longer than a
		// line.
		if !fitsIntoLast(group...) {
			lines = append(lines, trayLine{group[0]})
			group = group[1:]
		}
		for _, s := range group {
			if !fitsIntoLast(s) {
				lines = append(lines, nil)
			}
			lines[len(lines)-1] = append(lines[len(lines)-1], s)
		}
	}
	return lines
}

// draw draws the offered moves of a line. Its slots grow by the same factor to fill the row.
func (l trayLine) draw(c *canvas, row draw.Rect, o offer) {
	const largestStretch = 2
	// If the labels do not fit in one line each, all those of this row split into two lines.
	ofSlot := slot.fullWidth
	splits := l.width(c, ofSlot) > row.W
	if splits {
		ofSlot = slot.leastWidth
	}
	gaps := widget.Gap * float32(len(l)-1)
	stretch := min((row.W-gaps)/(l.width(c, ofSlot)-gaps), largestStretch)

	for _, s := range l {
		place := widget.CutLeftWithGap(&row, ofSlot(s, c)*stretch)
		i := slices.IndexFunc(s, func(move *lecture.Move) bool { return slices.Contains(o.moves, move) })
		if i < 0 {
			continue
		}
		b := o.labels.button(s[i])
		if first, second := o.labels.split(s[i]); splits && second != "" {
			drawSplit(c, place, b, [2]string{first, second})
		} else {
			b.draw(c, place)
		}
	}
}

// splitType is the font size of a label in two lines, before the scale.
const splitType = 12

// drawSplit draws a button with two lines in place of its label.
func drawSplit(c *canvas, r draw.Rect, b button, lines [2]string) {
	// A button cannot wrap its label, so it gets none, and the two lines are drawn over it. Screen readers read
	// Name.
	b.Name = b.Label
	b.Label = ""
	b.draw(c, r)
	middle := r.Center()
	offset := c.Size(splitType) * 0.65 // half the distance between the two lines
	c.Text(draw.Point{X: middle.X, Y: middle.Y - offset}, lines[0], draw.SansBold, splitType, draw.Center, r.W, c.Theme.Accent)
	c.Text(draw.Point{X: middle.X, Y: middle.Y + offset}, lines[1], draw.SansBold, splitType, draw.Center, r.W, c.Theme.Accent)
}
