package turns

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/lecture"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The tray is a block of buttons above the bottom bar. It has the moves if they do not fit below the
// servers, as on a phone. Each move of the task has a fixed place in the tray, its slot, which is empty
// while the move is not offered. So the buttons do not shift after a move, and a finger that is on its way
// does not hit another one.
//
// A slot lists the moves that share its place, such as Crash and Restart of one server: see slots.go. An offer has the
// moves that the player can choose now. "The scale" is the factor that c.Size applies to a length.

// splitType is the font size of a label in two lines, before the scale.
const splitType = 12

// splitLabel returns the label of a move in two lines, such as "Cut off" and "S1 instead". second is "" for
// a move that belongs to no server.
func (m offer) splitLabel(move *lecture.Move) (first, second string) {
	if move.Place.Server == raft.None {
		return move.Name, ""
	}
	second, found := strings.CutPrefix(move.Name, move.Label+" ")
	if !found {
		second = words.Name(move.Place.Server)
	}
	return move.Label, second + m.suffix(move)
}

// longestLabels gives each move its longest label, with the suffix " instead". Slots are measured with it,
// so their widths do not change during the task.
var longestLabels = offer{serverIsolated: true}

// leastWidth returns the width in which each move of a slot is legible.
func (s slot) leastWidth(c widget.Surface) float32 {
	const padding = 8
	width := float32(ui.TouchLeast)
	for _, move := range s {
		first, second := longestLabels.splitLabel(move)
		if second == "" {
			width = max(width, labelWidth(c, first))
			continue
		}
		width = max(width, c.Width(draw.SansBold, splitType, first)+padding, c.Width(draw.SansBold, splitType, second)+padding)
	}
	return width
}

// fullWidth returns the width in which each label of a slot needs only one line.
func (s slot) fullWidth(c widget.Surface) (width float32) {
	for _, move := range s {
		width = max(width, labelWidth(c, move.Name+longestLabels.suffix(move)))
	}
	return width
}

type trayLine []slot

// width returns the width of the line with its gaps. ofSlot is slot.leastWidth or slot.fullWidth.
func (l trayLine) width(c widget.Surface, ofSlot func(slot, widget.Surface) float32) float32 {
	width := widget.Gap * float32(len(l)-1)
	for _, s := range l {
		width += ofSlot(s, c)
	}
	return width
}

// trayLines arranges the slots in a tray of a width. A group that does not fit beside the one before begins a line.
func (in *In) trayLines(c widget.Surface, width float32) (lines []trayLine) {
	fitsIntoLast := func(slots ...slot) bool {
		return len(lines) > 0 && slices.Concat(lines[len(lines)-1], slots).width(c, slot.leastWidth) <= width
	}
	for _, group := range in.slotGroups() {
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

	// The stops before the task had their button Next at the left of the last line. That place stays empty,
	// because one tap too many on Next would otherwise play a move. If the last line needs the place, an empty
	// line follows it.
	if in.NextWasAboveBar && len(lines) > 0 && lines[len(lines)-1].width(c, slot.fullWidth) > width-in.nextWidth(width) {
		lines = append(lines, nil)
	}
	return lines
}

// finalLines returns the buttons of a finished task for which the bar of a phone has no room.
func (in *In) finalLines(c widget.Surface, width float32) [][]ui.Button {
	if !in.Over() || !in.Narrow {
		return nil
	}
	_, others := in.fittingButtons(c, width)
	return wrap(c, slices.Concat(others, in.sideButtons(c)), width)
}

// playerChooses reports whether the player has further moves to choose.
func (in *In) playerChooses() bool { return in.Replay == nil && !in.Over() }

// trayHeight returns the height that the tray needs now, for the moves or for the buttons of a finished
// task.
func (in *In) trayHeight(c widget.Surface, width float32) float32 {
	if in.playerChooses() {
		return in.usualTrayHeight(c, width)
	}
	return float32(len(in.finalLines(c, width))) * linePitch(c)
}

// usualTrayHeight returns the room of the tray while the player chooses moves.
func (in *In) usualTrayHeight(c widget.Surface, width float32) float32 {
	return float32(len(in.trayLines(c, width))) * linePitch(c)
}

// drawTray draws the offered moves in r. After the task, it draws the buttons that do not fit into the bar.
func (in *In) drawTray(c widget.Surface, r draw.Rect) {
	if r.Empty() {
		return
	}
	c.Add(ui.Node{ID: "moves", Role: ui.RoleGroup, Label: "Moves", Rect: r})
	nextRow := func() draw.Rect {
		row := widget.CutTop(&r, linePitch(c))
		row.H = min(row.H, c.ControlHeight())
		return row
	}

	// finalLines is empty until the task is over, so these buttons and the moves never show together.
	for _, line := range in.finalLines(c, r.W) {
		row := nextRow()
		drawLine(c, &row, line)
	}
	if !in.playerChooses() {
		return
	}

	lines := in.trayLines(c, r.W)
	for i, line := range lines {
		row := nextRow()
		if in.NextWasAboveBar && i == len(lines)-1 {
			widget.CutLeft(&row, in.nextWidth(r.W))
		}
		in.offer().drawSlots(c, row, line)
	}
}

// drawSlots draws the offered moves of a line. Its slots grow by the same factor to fill the row.
func (m offer) drawSlots(c widget.Surface, row draw.Rect, line trayLine) {
	const largestStretch = 2
	// If the labels do not fit in one line each, all those of this row split into two lines.
	ofSlot := slot.fullWidth
	splits := line.width(c, ofSlot) > row.W
	if splits {
		ofSlot = slot.leastWidth
	}
	gaps := widget.Gap * float32(len(line)-1)
	stretch := min((row.W-gaps)/(line.width(c, ofSlot)-gaps), largestStretch)

	for _, s := range line {
		place := widget.CutLeftWithGap(&row, ofSlot(s, c)*stretch)
		i := slices.IndexFunc(s, func(move *lecture.Move) bool { return slices.Contains(m.moves, move) })
		if i >= 0 {
			m.drawMove(c, place, s[i], splits)
		}
	}
}

// drawMove draws the button of a move. With splits, the label of a server's move has two lines.
func (m offer) drawMove(c widget.Surface, r draw.Rect, move *lecture.Move, splits bool) {
	b := m.button(c, move)
	first, second := m.splitLabel(move)
	if !splits || second == "" {
		c.Button(r, b)
		return
	}

	// A button cannot wrap its label, so it gets none, and the two lines are drawn over it. Screen readers read
	// Name.
	b.Name = b.Label
	b.Label = ""
	c.Button(r, b)
	middle := r.Center()
	offset := c.Size(splitType) * 0.65 // half the distance between the two lines
	c.Text(draw.Point{X: middle.X, Y: middle.Y - offset}, first, draw.SansBold, splitType, draw.Center, r.W, c.Theme.Accent)
	c.Text(draw.Point{X: middle.X, Y: middle.Y + offset}, second, draw.SansBold, splitType, draw.Center, r.W, c.Theme.Accent)
}
