package dialog

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The shortcut list shows every command and its key, grouped under headings. It fills two columns in turn, or a single
// column on a phone. countRows predicts the resulting height, so keep it in sync with keyList.draw.

// Shortcut list dimensions, in points.
const (
	keysWidth       = 760
	rowHeight       = 25 // before scaling by c.Size
	minRowHeight    = 20 // for short windows; not scaled
	columnGap       = 32
	scrollbarGutter = 12
	rowPadding      = 4
	keyCapWidth     = 100 // reserved for the key, to the right of the label
)

// headingOffset is a heading's vertical position, as a fraction of the row height.
const headingOffset = 0.6

// footnoteRows is the height of the footnote, which follows the last command.
const footnoteRows = 2

// footnote describes the keys that belong to no command. In a browser, Ctrl+O is the browser's.
func footnote(desktop bool) string {
	opens := "Ctrl+V opens a link."
	if desktop {
		opens = "Ctrl+O opens a file, and Ctrl+V a link."
	}
	return "1\u20139 select a server. Ctrl+Z undoes, Ctrl+S saves, " + opens + " Tab reaches the panels; then use the arrows and Space."
}

// minGroupRows is how many rows must be left in the first column for a group to start there.
const minGroupRows = 3

// keyList lays out the commands in one or two columns.
type keyList struct {
	c             widget.Surface
	commands      []widget.CommandInfo
	footnote      string
	columns       int
	rowsPerColumn int
	rowHeight     float32
}

// Keys is the shortcut list.
type Keys struct {
	Commands []widget.CommandInfo
	Narrow   bool // use the phone layout
	Desktop  bool
}

// Draw draws the dialog. Clicking a row runs its command.
func (k Keys) Draw(c widget.Surface, d *widget.Dialog) {
	l := keyList{c: c, commands: k.Commands, footnote: footnote(k.Desktop), columns: 2}
	if k.Narrow {
		l.columns = 1
	}
	l.rowsPerColumn = l.countRows()
	l.rowHeight = l.chooseRowHeight(d.Window.H)

	// Add a spare row, as chooseRowHeight does.
	height := float32(l.rowsPerColumn+1) * l.rowHeight
	r := c.Dialog(d.Window, "dialog", "All actions and their keys", keysWidth, height+widget.DialogChrome)
	d.Content(c, r, height, func(top float32) { l.draw(r, top) })
}

// countRows returns the number of rows in a column. A heading takes one row, and is repeated if its
// group continues in the second column.
func (l *keyList) countRows() int {
	total := len(l.commands) + footnoteRows + l.columns - 1 // l.columns-1 is for the repeated heading
	group := ""
	for _, command := range l.commands {
		if command.Heading != group {
			group = command.Heading
			total++
		}
	}
	return (total + l.columns - 1) / l.columns
}

// chooseRowHeight shrinks the rows to fit a short window, because tight rows are better than scrolling two columns.
func (l *keyList) chooseRowHeight(windowHeight float32) float32 {
	if l.c.Touch {
		return ui.TouchLeast
	}
	fit := (windowHeight - widget.DialogChromeWithFoot) / float32(l.rowsPerColumn+1)
	return min(max(fit, minRowHeight), l.c.Size(rowHeight))
}

// draw draws all the rows across r. top is the first row's y coordinate, which is above r if the list is scrolled.
func (l *keyList) draw(r draw.Rect, top float32) {
	c := l.c
	width := (r.W - scrollbarGutter - float32(l.columns-1)*columnGap) / float32(l.columns)
	row := draw.Rect{X: r.X, Y: top, W: width, H: l.rowHeight}
	used := 0   // rows in this column
	group := "" // the last heading in this column
	for i := range l.commands {
		command := &l.commands[i]
		hasNextColumn := l.columns > 1 && row.X == r.X
		if hasNextColumn && l.isFull(used, command.Heading != group) {
			row.X = r.X + width + columnGap
			row.Y = top
			used = 0
			group = "" // a group that continues in this column repeats its heading
		}
		if command.Heading != group {
			group = command.Heading
			at := draw.Point{X: row.X, Y: row.Y + row.H*headingOffset}
			c.Text(at, group, draw.SansBold, ui.SizeBody, draw.Left, width, c.Theme.Accent)
			row.Y += row.H
			used++
		}
		drawCommand(c, row, command)
		row.Y += row.H
		used++
	}

	below := draw.Rect{X: row.X + rowPadding, Y: row.Y + widget.ParagraphGap, W: width - rowPadding}
	c.Paragraph(below, l.footnote, draw.Sans, ui.SizeSmall, c.Theme.Dim)
	below.H = c.ParagraphHeight(below.W, l.footnote, draw.Sans, ui.SizeSmall)
	c.Add(ui.Node{ID: "keys/footnote", Role: ui.RoleText, Label: l.footnote, Rect: below})
}

// isFull reports whether the next command needs a new column, given how many rows are used.
func (l *keyList) isFull(used int, startsGroup bool) bool {
	if startsGroup {
		return used+minGroupRows > l.rowsPerColumn
	}
	return used >= l.rowsPerColumn
}

// drawCommand draws one command's row. Clicking it closes the dialog and runs the command.
func drawCommand(c widget.Surface, r draw.Rect, command *widget.CommandInfo) {
	const radius = 4
	id := c.On("do/"+command.ID, widget.Closing{Intent: widget.Command(command.ID)})
	c.Add(ui.Node{ID: id, Role: ui.RoleMenuItem, Label: command.Label, Key: command.Key, Rect: r, Focusable: true})
	focused := c.Focus == id && c.FocusVisible
	if c.Hover == id || focused {
		c.List.Rect(r, radius, c.Theme.Raised)
	}

	middle := r.Y + r.H/2
	c.Text(draw.Point{X: r.X + rowPadding, Y: middle}, command.Label, draw.Sans, ui.SizeBody, draw.Left, r.W-keyCapWidth, c.Theme.Text)
	c.KeyCap(draw.Point{X: r.X + r.W - rowPadding, Y: middle}, widget.KeyCap(command.Key))
}
