package turns

import (
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// tray is a block of buttons above the bottom bar, which holds the moves when they don't fit below the servers, as on a
// phone. Each move has a fixed slot that stays empty while it's unavailable. That way, buttons don't shift just as the
// player is about to tap one.
type tray struct {
	// At most one of these is non-empty.
	slots   []trayLine
	buttons [][]button

	lastIndent  float32 // left indent for the last line of slots
	usualHeight float32 // height of the slots, remembered after they're removed
}

// newTray returns a tray of the given width, with slots for all the moves.
//
// Set avoidsNext if the preceding stops had their Next button at the left of the last line. That spot is then left
// empty, so that an extra tap on Next doesn't play a move. If the last line has no space to spare, a blank line is
// added.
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

// replaceMoves replaces the slots with zero or more lines of buttons.
func (t *tray) replaceMoves(buttons [][]button) {
	t.slots = nil
	t.buttons = buttons
}

func (t *tray) height(c *canvas) float32 { return float32(len(t.slots)+len(t.buttons)) * linePitch(c) }

// draw draws the available moves in their slots, or the buttons that replaced them.
func (t *tray) draw(c *canvas, r draw.Rect, available availableMoves) {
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
		line.draw(c, row, available)
	}
}

type trayLine []slot

// width returns the line's width, including gaps. slotWidth is slot.minWidth or slot.fullWidth.
func (l trayLine) width(c *canvas, slotWidth func(slot, *canvas) float32) float32 {
	width := widget.Gap * float32(len(l)-1)
	for _, s := range l {
		width += slotWidth(s, c)
	}
	return width
}

// wrapSlots wraps the slots to the given width. A group starts a new line if it doesn't fit beside the previous one.
func wrapSlots(c *canvas, groups [][]slot, width float32) (lines []trayLine) {
	fitsIntoLast := func(slots ...slot) bool {
		return len(lines) > 0 && slices.Concat(lines[len(lines)-1], slots).width(c, slot.minWidth) <= width
	}
	for _, group := range groups {
		// A new line always takes at least one slot. The loop below wraps groups that are longer than a line.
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

// draw draws the line's available moves, stretching the slots proportionally, up to maxStretch, to fill row.
func (l trayLine) draw(c *canvas, row draw.Rect, available availableMoves) {
	const maxStretch = 2
	// If one-line labels don't fit, switch the whole row to two-line labels.
	slotWidth := slot.fullWidth
	splits := l.width(c, slotWidth) > row.W
	if splits {
		slotWidth = slot.minWidth
	}
	gaps := widget.Gap * float32(len(l)-1)
	stretch := min((row.W-gaps)/(l.width(c, slotWidth)-gaps), maxStretch)

	for _, s := range l {
		place := widget.CutLeftWithGap(&row, slotWidth(s, c)*stretch)
		i := slices.IndexFunc(s, func(move *lecture.Move) bool { return slices.Contains(available.moves, move) })
		if i < 0 {
			continue
		}
		b := available.labels.button(s[i])
		if first, second := available.labels.split(s[i]); splits && second != "" {
			drawSplit(c, place, b, [2]string{first, second})
		} else {
			b.draw(c, place)
		}
	}
}

// splitFontSize is the unscaled font size for two-line labels.
const splitFontSize = 12

// drawSplit draws a button with a two-line label.
func drawSplit(c *canvas, r draw.Rect, b button, lines [2]string) {
	// Buttons can't wrap their labels, so draw the text on top of a blank one. Screen readers use Name.
	b.Name = b.Label
	b.Label = ""
	b.draw(c, r)
	middle := r.Center()
	offset := c.Size(splitFontSize) * 0.65 // half the distance between the two lines
	c.Text(draw.Point{X: middle.X, Y: middle.Y - offset}, lines[0], draw.SansBold, splitFontSize, draw.Center, r.W, c.Theme.Accent)
	c.Text(draw.Point{X: middle.X, Y: middle.Y + offset}, lines[1], draw.SansBold, splitFontSize, draw.Center, r.W, c.Theme.Accent)
}
