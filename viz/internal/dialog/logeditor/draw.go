package logeditor

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// From top to bottom, the dialog has the grid of the logs, a text that says whether Raft can
// produce them, a keypad on touch screens, and the buttons.
//
// Lengths are in points. c.Size scales one with the text, as for a projector, and the others are fixed. The
// widget.Cut functions remove a strip from a rectangle and return it, so their order is the order from the edge.
// c.Text scales its font size itself, but c.List.Text does not. The bare
// numbers of the boxes are in points: the inset, the radius of the corners, the width of the rim, and the dash
// pattern.

// CursorID is the node of the cursor.
const CursorID = "editor/cursor"

// buttonWidth is the width of Start and Show me, in points before scaling.
const buttonWidth = 96

// buttonGap is the distance between two buttons or keys, in points.
const buttonGap = 4

// Draw draws the dialog over the logs. Its height leaves room for seven servers and an explanation,
// so that cells do not move during typing.
func (e *Editor) Draw(c widget.Surface, d *widget.Dialog) {
	const dialogWidth, narrowBelow = 860, 600
	const leastServers = 7
	const atBottom = 0.98 // the vertical position, from 0 at the top of the window to 1 at its bottom
	width := d.Width(c.Size(dialogWidth))
	narrow := width < narrowBelow
	button := c.ControlHeight()
	text, ink := e.status(c)

	// textRoom is the height that is reserved for the status text, which has more lines in a narrow dialog.
	textRoom := c.Size(56)
	keyRows := 0
	if c.Touch {
		keyRows = 1
	}
	if narrow {
		textRoom = 116
		keyRows *= 2
	}
	keypad := float32(keyRows) * (button + buttonGap)
	gridRows := max(len(e.Logs), leastServers) + 2 // with the indexes and the row for a new server
	// The last two terms are the room for the foot, the dialog's title and its margins.
	height := c.Size(rowHeight)*float32(gridRows) + textRoom + keypad + 2*button + c.Size(58)

	body := c.DialogAt(d.Window, atBottom, "dialog", "Edit the logs", width, height)
	c.On("dialog/backdrop", nil) // a stray click must not discard the draft
	foot := widget.CutBottom(&body, button)
	keys := widget.CutBottom(&body, keypad+buttonGap)
	status := widget.CutBottom(&body, c.ParagraphHeight(body.W, text, draw.Sans, ui.SizeBody)+4)

	// "Show me" plays a run that leads to these logs. It stands left of Start, or above the foot if that is
	// full.
	if e.origin.Possible && len(e.origin.Run) > 0 {
		at := draw.Rect{X: foot.X + foot.W - 2*c.Size(buttonWidth) - buttonGap, Y: foot.Y}
		if narrow { // the foot is full
			at = widget.CutBottom(&body, button+buttonGap)
		}
		show := ui.Button{ID: c.On("editor/show", ShowOrigin{}), Label: "Show me", Centered: true}
		c.Button(draw.Rect{X: at.X, Y: at.Y, W: c.Size(buttonWidth), H: button}, show)
	}

	e.drawGrid(c, d, body)
	c.Paragraph(status, text, draw.Sans, ui.SizeBody, ink)
	c.Add(ui.Node{ID: "editor/status", Role: ui.RoleStatus, Label: text, Rect: status})
	if keyRows > 0 {
		drawKeypad(c, keys, keyRows)
	}
	e.drawButtons(c, foot)
}

func (e *Editor) drawButtons(c widget.Surface, foot draw.Rect) {
	for _, b := range []ui.Button{
		{ID: c.On("editor/clear", Clear{}), Label: "Clear"},
		{ID: c.On("editor/fewer", Key("-")), Label: "− Server", Disabled: len(e.Logs) == 1},
		{ID: c.On("editor/more", Key("+")), Label: "+ Server", Disabled: len(e.Logs) == script.MaxServers},
	} {
		c.Button(widget.CutLeft(&foot, c.ButtonWidth(b)), b)
		widget.CutLeft(&foot, buttonGap)
	}
	widget.CutLeft(&foot, max(foot.W-c.Size(buttonWidth), 0))
	c.Button(foot, ui.Button{ID: c.On("dialog/ok", Start{}), Label: "Start", Kind: ui.Primary, Centered: true, Disabled: !e.Valid()})
}

// status returns the answer to "Can Raft produce these logs?", and then the help.
func (e *Editor) status(c widget.Surface) (text string, ink draw.Color) {
	th := c.Theme
	help := "Type the term of each entry and Enter for the next server, or paste rows of numbers. Click an index to mark the entries up to it as committed."
	if c.Touch {
		help = "Enter the term of each entry. Tap an index to mark the entries up to it as committed."
	}

	// Two checks give the answer. origin says whether Raft can get from empty logs to the draft, and may be
	// undecided. contradiction is set if no run can start from the draft with its current terms. inferred is the
	// current term that the editor has chosen for the servers without one, or 0 if the default will do.
	o := &e.origin
	switch {
	case e.errorText != "":
		return e.errorText, th.Danger
	case o.Impossible:
		text, ink = "Impossible. "+o.Reason, th.Danger
	case e.contradiction != nil:
		text, ink = "Impossible with these current terms. "+e.contradiction.String(), th.Danger
	case o.Possible && e.inferred != 0:
		text, ink = fmt.Sprintf("Raft can produce these logs, with the current term %d at the left.", e.inferred), th.Dim
	case o.Possible:
		return "Raft can produce these logs. " + cmp.Or(e.remark, help), th.Dim
	default:
		text, ink = "Not decided. "+o.Reason, th.Dim
	}
	return strings.TrimSpace(text + " " + e.remark), ink
}

// drawKeypad draws the keys for a touch screen, whose own keyboard would cover the logs.
func drawKeypad(c widget.Surface, r draw.Rect, rows int) {
	keys := [...]string{"1", "2", "3", "4", "5", "Backspace", "6", "7", "8", "9", "0", "Enter"}
	columns, keyHeight := len(keys)/rows, c.ControlHeight()
	pitch := (r.W + buttonGap) / float32(columns)
	for i, key := range keys {
		b := ui.Button{ID: c.On("editor/key/"+key, Key(key)), Label: key, Centered: true}
		switch key {
		case "Backspace":
			b.Label = "Del"
		case "Enter":
			b.Label = "Next server"
			b.Icon = draw.IconChevronDown
			b.IconOnly = true
		}
		c.Button(draw.Rect{X: r.X + pitch*float32(i%columns), Y: r.Y + (keyHeight+buttonGap)*float32(i/columns), W: pitch - buttonGap, H: keyHeight}, b)
	}
}

// Sizes of the editor's grid, in points before scaling.
const (
	rowHeight  = 28
	namesWidth = 30 // the width of the servers' names
	termsWidth = 40 // the width of their current terms

	leastCellWidth, largestCellWidth = 20, 44
	termsGap                         = 6 // after the column of the current terms; it is not scaled
)

// grid is the layout of the editor's columns.
type grid struct {
	names, terms float32 // the widths of the first two columns
	pitch        float32 // the width of an entry's cell
	first, end   int     // the first visible column of entries, and the one after the last
}

// cell returns the place of a column in a row.
func (g grid) cell(row draw.Rect, column int) draw.Rect {
	if column == termColumn {
		return draw.Rect{X: row.X + g.names, Y: row.Y, W: g.terms - termsGap, H: row.H}
	}
	return draw.Rect{X: row.X + g.names + g.terms + g.pitch*float32(column-g.first), Y: row.Y, W: g.pitch, H: row.H}
}

// drawGrid draws the indexes and the logs, scrolled to the cursor.
//
// The grid has a row for each server: its name, its current term, and a cell with the term of each entry.
// Above the rows are the indexes, and a click on one marks the entries up to it as committed. Rows and
// columns count from 0, so column 0 has the entry with index 1. An empty cell after each log, and an empty
// row after the last server, let the user add more.
func (e *Editor) drawGrid(c widget.Surface, d *widget.Dialog, r draw.Rect) {
	height := c.Size(rowHeight)
	head := widget.CutTop(&r, height)
	longest := 0
	for _, log := range e.Logs {
		longest = max(longest, len(log))
	}

	// The cells shrink so that the longest log fits with its empty cell. Below their least width, they scroll.
	g := grid{names: c.Size(namesWidth), terms: c.Size(termsWidth)}
	room := r.W - g.names - g.terms - termsGap
	g.pitch = float32(int(min(max(room/float32(longest+1), c.Size(leastCellWidth)), c.Size(largestCellWidth))))
	columns := max(int(room/g.pitch), 3) // at least the cursor and its two neighbours

	// e.first is the horizontal scroll position, in columns. d.Top is the vertical one, in points, which d.List
	// clamps.
	if e.revealCursor { // scroll so that the cursor and its neighbours are visible
		e.first = min(max(e.first, e.column+2-columns), e.column-1)
		d.Top = min(max(d.Top, float32(e.row+2)*height-r.H), float32(e.row-1)*height)
	}
	e.first = max(min(e.first, longest+1-columns), 0) // do not scroll past the empty cell of the longest log
	e.revealCursor = false
	g.first = e.first
	g.end = e.first + columns

	e.drawIndexes(c, g, head, longest)
	committed := e.CommittedLog()
	heights := slices.Repeat([]float32{height}, min(len(e.Logs)+1, script.MaxServers))
	d.List(c, r, "editor/logs", "Logs", heights, func(row int, r draw.Rect) { e.drawRow(c, g, row, r, committed) })
}

// drawIndexes draws the row above the logs, and underlines the committed indexes. longest is the length of
// the longest log.
func (e *Editor) drawIndexes(c widget.Surface, g grid, head draw.Rect, longest int) {
	c.List.Text(g.cell(head, termColumn).Center(), "term", draw.Sans, c.Size(ui.SizeSmall), draw.Center, c.Theme.Dim)
	// The committed index may lie beyond all logs after a deletion. It stays visible, so that a click can clear it.
	for column := g.first; column < min(g.end, max(longest+1, int(e.Committed))); column++ {
		cell := g.cell(head, column)
		index := raft.Index(column + 1)
		label := strconv.Itoa(column + 1)
		c.List.Text(cell.Center(), label, draw.Sans, c.Size(ui.SizeSmall), draw.Center, c.Theme.Dim)
		if index <= e.Committed {
			c.List.Rect(draw.Rect{X: cell.X, Y: cell.Y + cell.H - 4, W: cell.W, H: 2}, 0, c.Theme.Text)
		}
		id := c.On("editor/index/"+label, func() { e.toggleCommitted(index) })
		c.Add(ui.Node{ID: id, Role: ui.RoleImage, Label: "Committed up to index " + label, Rect: cell, Selected: index == e.Committed})
	}
}

// drawRow draws the log of one server. committed has the terms of the committed entries.
func (e *Editor) drawRow(c widget.Surface, g grid, row int, r draw.Rect, committed []raft.Term) {
	th, id := c.Theme, raft.ID(row+1)
	log, name := e.Log(id), words.Name(id)
	// addCell lets a click move the cursor to a cell. If the cursor is there, it also draws the cursor.
	addCell := func(column int, cell draw.Rect, label, value string) {
		n := ui.Node{ID: fmt.Sprintf("editor/%d/%d", id, column+1), Role: ui.RoleImage, Label: label + " of " + name, Value: value, Rect: cell}
		if row == e.row && column == e.column {
			n.ID = CursorID
			n.Focusable = true
			c.List.Box(g.cell(r, column), 5, 0, th.Text, 2)
		}
		c.On(n.ID, func() { e.moveCursor(row, column) })
		c.Add(n)
	}

	// The row after the last server is empty until the cursor is in it.
	if row == len(e.Logs) {
		if e.row == row {
			addCell(0, g.cell(r, 0), "New log", "")
			at := draw.Point{X: g.cell(r, 1).X + 8, Y: r.Center().Y}
			c.Text(at, "A number adds "+name+". Enter starts.", draw.Sans, ui.SizeSmall, draw.Left, r.X+r.W-at.X, th.Dim)
		}
		return
	}

	// A current term that the user gave is bold, and an inferred one is dim.
	c.List.Text(draw.Point{X: r.X, Y: r.Center().Y}, name, draw.SansBold, c.Size(ui.SizeBody), draw.Left, th.Text)
	current := fmt.Sprint(e.Complete().Term(id))
	font, ink := draw.Sans, th.Dim
	if _, set := e.Terms[id]; set {
		font, ink = draw.SansBold, th.Text
	}
	c.List.Text(g.cell(r, termColumn).Center(), current, font, c.Size(ui.SizeBody), draw.Center, ink)
	addCell(termColumn, g.cell(r, termColumn), "Current term", current)

	// As in the logs of a run, a committed entry is solid, and any other one is dashed.
	for column := g.first; column < min(g.end, len(log)); column++ {
		cell := g.cell(r, column)
		color := th.Term(log[column])
		term := fmt.Sprint(log[column])
		value := "term " + term // for screen readers
		ink := th.Text
		switch {
		case slices.Contains(e.contradictingCells(), script.Cell{Server: id, Index: raft.Index(column + 1)}):
			value += ", part of the contradiction"
			c.List.Box(cell.Inset(1), 4, th.Panel.Mix(th.Danger, 0.35), th.Danger, 3)
		case e.contradiction == nil && column < len(committed) && committed[column] == log[column]:
			value += ", committed"
			ink = th.OnTerm
			c.List.Rect(cell.Inset(2), 4, color)
		default:
			c.List.DashedBox(cell.Inset(2.5), 4, th.Panel.Mix(color, 0.2), color, 1.25, 4, 3)
		}
		c.Text(cell.Center(), term, draw.SansBold, ui.SizeBody, draw.Center, cell.W, ink)
		addCell(column, cell, "Entry "+strconv.Itoa(column+1), value)
	}

	// A click anywhere after the log goes to its empty cell.
	if len(log) < g.end {
		rest := g.cell(r, max(len(log), g.first))
		c.List.Box(rest.Inset(2.5), 4, 0, th.Line, 1)
		rest.W = r.X + r.W - rest.X
		addCell(len(log), rest, "End of the log", "")
	}
}
