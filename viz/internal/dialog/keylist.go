package dialog

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The list of keys shows every command with its key, in groups with headings. It has two columns, and one
// on a phone. The commands fill the first column and then the second. countRows predicts the height of that
// layout, so a change of keyList.draw may need a change there too.

// The measures of the list of keys, in points.
const (
	keysWidth     = 760
	rowHeight     = 25 // the usual height, before scaling by c.Size
	leastRow      = 20 // the height of a row in a low window; it is not scaled
	columnGap     = 32
	scrollbarRoom = 12
	rowPadding    = 4
	keyRoom       = 100 // the part of a row that its label leaves free
)

// headingLine is the position of a heading's text, as a share of its row from the top.
const headingLine = 0.6

// footnote follows the last command, and takes footnoteRows rows.
const (
	footnote     = "1\u20139 select a server. Ctrl+Z undoes, Ctrl+S saves. Tab moves to the panels; there arrows move and Space presses."
	footnoteRows = 2
)

// leastGroupRows is the room that a group needs at the end of the first column to begin there.
const leastGroupRows = 3

// keyList is the layout of the commands in one or two columns.
type keyList struct {
	c         widget.Surface
	commands  []widget.CommandInfo
	columns   int
	perColumn int // rows
	rowHeight float32
}

// DrawKeys draws the list of all commands with their keys. A press on a row performs its command. narrow
// selects the layout of a phone.
func DrawKeys(c widget.Surface, d *widget.Dialog, commands []widget.CommandInfo, narrow bool) {
	l := keyList{c: c, commands: commands, columns: 2}
	if narrow {
		l.columns = 1
	}
	l.perColumn = l.countRows()
	l.rowHeight = l.chooseRowHeight(d.Window.H)

	// chooseRowHeight counts the same spare row.
	height := float32(l.perColumn+1) * l.rowHeight
	r := c.Dialog(d.Window, "dialog", "All actions and their keys", keysWidth, height+widget.DialogChrome)
	d.Content(c, r, height, func(top float32) { l.draw(r, top) })
}

// countRows returns the number of rows in a column. A heading takes one row, and is repeated if its
// group continues in the second column.
func (l *keyList) countRows() int {
	total := len(l.commands) + footnoteRows + l.columns - 1 // l.columns-1 is for the repeated heading
	group := ""
	for _, command := range l.commands {
		if command.Group != group {
			group = command.Group
			total++
		}
	}
	return (total + l.columns - 1) / l.columns
}

// chooseRowHeight fits the rows into a low window, because closer rows are better than two columns that
// scroll.
func (l *keyList) chooseRowHeight(window float32) float32 {
	if l.c.Touch {
		return ui.TouchLeast
	}
	fit := (window - widget.DialogChromeWithFoot) / float32(l.perColumn+1)
	return min(max(fit, leastRow), l.c.Size(rowHeight))
}

// draw draws all rows in the width of r. top is the y of the first row, which scrolling moves above r.
func (l *keyList) draw(r draw.Rect, top float32) {
	c := l.c
	width := (r.W - scrollbarRoom - float32(l.columns-1)*columnGap) / float32(l.columns)
	row := draw.Rect{X: r.X, Y: top, W: width, H: l.rowHeight}
	used := 0   // rows in this column
	group := "" // of the last heading in this column
	for i := range l.commands {
		command := &l.commands[i]
		hasNextColumn := l.columns > 1 && row.X == r.X
		if hasNextColumn && l.isFull(used, command.Group != group) {
			row.X = r.X + width + columnGap
			row.Y = top
			used = 0
			group = "" // a group that continues in this column repeats its heading
		}
		if command.Group != group {
			group = command.Group
			at := draw.Point{X: row.X, Y: row.Y + row.H*headingLine}
			c.Text(at, group, draw.SansBold, ui.SizeBody, draw.Left, width, c.Theme.Accent)
			row.Y += row.H
			used++
		}
		drawCommand(c, row, command)
		row.Y += row.H
		used++
	}

	below := draw.Rect{X: row.X + rowPadding, Y: row.Y + widget.ParagraphGap, W: width - rowPadding}
	c.Paragraph(below, footnote, draw.Sans, ui.SizeSmall, c.Theme.Dim)
}

// isFull reports whether a column with some used rows has no room for the next command.
func (l *keyList) isFull(used int, startsGroup bool) bool {
	if startsGroup {
		return used+leastGroupRows > l.perColumn
	}
	return used >= l.perColumn
}

// drawCommand draws the row of a command. A press closes the dialog and performs the command.
func drawCommand(c widget.Surface, r draw.Rect, command *widget.CommandInfo) {
	const radius = 4
	id := c.On("do/"+command.ID, widget.Closing{Intent: widget.Command(command.ID)})
	c.Add(ui.Node{ID: id, Role: ui.RoleMenuItem, Label: command.Label, Key: command.Key, Rect: r, Focusable: true})
	focused := c.Focus == id && c.FocusVisible
	if c.Hover == id || focused {
		c.List.Rect(r, radius, c.Theme.Raised)
	}

	middle := r.Y + r.H/2
	c.Text(draw.Point{X: r.X + rowPadding, Y: middle}, command.Label, draw.Sans, ui.SizeBody, draw.Left, r.W-keyRoom, c.Theme.Text)
	c.KeyCap(draw.Point{X: r.X + r.W - rowPadding, Y: middle}, widget.KeyCap(command.Key))
}
