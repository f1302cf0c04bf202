package logeditor

import (
	"fmt"
	"slices"
	"strconv"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The grid has a row for each server: its name, its current term, and a cell with the term of each entry.
// Above the rows are the indexes, and a click on one marks the entries up to it as committed. Rows and
// columns count from 0, so column 0 has the entry with index 1. An empty cell after each log, and an empty
// row after the last server, let the user add more.
//
// c.Size scales a length with the text. c.Text scales its font size itself, but c.List.Text does not. The bare
// numbers of the boxes are in points: the inset, the radius of the corners, the width of the rim, and the dash
// pattern.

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
