package logeditor

import (
	"fmt"
	"slices"
	"strconv"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Sizes of the editor's grid, in points before scaling.
const (
	rowHeight  = 28
	namesWidth = 30 // the width of the servers' names
	termsWidth = 40 // and of their current terms
)

// grid is the layout of the editor's columns.
type grid struct {
	names, terms float32 // the widths of the first two columns
	pitch        float32
	first, end   int // the visible columns
}

// cell returns the place of a column in a row.
func (g grid) cell(row draw.Rect, column int) draw.Rect {
	if column == termColumn {
		return draw.Rect{X: row.X + g.names, Y: row.Y, W: g.terms - 6, H: row.H}
	}
	return draw.Rect{X: row.X + g.names + g.terms + g.pitch*float32(column-g.first), Y: row.Y, W: g.pitch, H: row.H}
}

// drawGrid draws the indexes and the logs, scrolled to the cursor.
func (e *Editor) drawGrid(c widget.Surface, d *widget.Dialog, r draw.Rect) {
	g, high := grid{names: c.Size(namesWidth), terms: c.Size(termsWidth)}, c.Size(rowHeight)
	head, longest, room := widget.CutTop(&r, high), 0, r.W-g.names-g.terms-6
	for _, log := range e.Logs {
		longest = max(longest, len(log))
	}
	g.pitch = float32(int(min(max(room/float32(longest+1), c.Size(20)), c.Size(44))))
	columns := max(int(room/g.pitch), 3)
	if e.moved {
		e.first = min(max(e.first, e.column+2-columns), e.column-1)
		d.Top = min(max(d.Top, float32(e.row+2)*high-r.H), float32(e.row-1)*high)
	}
	e.first = max(min(e.first, longest+1-columns), 0)
	e.moved = false
	g.first = e.first
	g.end = e.first + columns
	c.List.Text(g.cell(head, termColumn).Center(), "term", draw.Sans, c.Size(ui.SizeSmall), draw.Center, c.Theme.Dim)
	for column := g.first; column < min(g.end, max(longest+1, int(e.Committed))); column++ {
		cell, index, label := g.cell(head, column), raft.Index(column+1), strconv.Itoa(column+1)
		c.List.Text(cell.Center(), label, draw.Sans, c.Size(ui.SizeSmall), draw.Center, c.Theme.Dim)
		if index <= e.Committed {
			c.List.Rect(draw.Rect{X: cell.X, Y: cell.Y + cell.H - 4, W: cell.W, H: 2}, 0, c.Theme.Text)
		}
		id := c.On("editor/index/"+label, func() { e.toggleCommitted(index) })
		c.Add(ui.Node{ID: id, Role: ui.RoleImage, Label: "Committed up to index " + label, Rect: cell, Selected: index == e.Committed})
	}
	committed := e.CommittedLog()
	heights := slices.Repeat([]float32{high}, min(len(e.Logs)+1, script.MaxServers))
	d.List(c, r, "editor/logs", "Logs", heights, func(row int, r draw.Rect) { e.drawRow(c, g, row, r, committed) })
}

// drawRow draws the log of one server. committed has the terms of the committed entries.
func (e *Editor) drawRow(c widget.Surface, g grid, row int, r draw.Rect, committed []raft.Term) {
	th, id := c.Theme, raft.ID(row+1)
	log, name := e.Log(id), names.Server(id)
	node := func(column int, cell draw.Rect, label, value string) {
		n := ui.Node{ID: fmt.Sprintf("editor/%d/%d", id, column+1), Role: ui.RoleImage, Label: label + " of " + name, Value: value, Rect: cell}
		if row == e.row && column == e.column {
			n.ID = CursorID
			n.Focusable = true
			c.List.Box(g.cell(r, column), 5, 0, th.Text, 2)
		}
		c.On(n.ID, func() { e.moveCursor(row, column) })
		c.Add(n)
	}
	if row == len(e.Logs) {
		if e.row == row {
			node(0, g.cell(r, 0), "New log", "")
			at := draw.Point{X: g.cell(r, 1).X + 8, Y: r.Center().Y}
			c.Text(at, "A number adds "+name+". Enter starts.", draw.Sans, ui.SizeSmall, draw.Left, r.X+r.W-at.X, th.Dim)
		}
		return
	}
	c.List.Text(draw.Point{X: r.X, Y: r.Center().Y}, name, draw.SansBold, c.Size(ui.SizeBody), draw.Left, th.Text)
	current, font, ink := fmt.Sprint(e.Complete().Term(id)), draw.Sans, th.Dim
	if _, set := e.Terms[id]; set {
		font, ink = draw.SansBold, th.Text
	}
	c.List.Text(g.cell(r, termColumn).Center(), current, font, c.Size(ui.SizeBody), draw.Center, ink)
	node(termColumn, g.cell(r, termColumn), "Current term", current)
	for column := g.first; column < min(g.end, len(log)); column++ {
		cell, color, term := g.cell(r, column), th.Term(log[column]), fmt.Sprint(log[column])
		value, ink := "term "+term, th.Text
		switch {
		case slices.Contains(e.marked(), script.Cell{Server: id, Index: raft.Index(column + 1)}):
			value += ", part of the contradiction"
			c.List.Box(cell.Inset(1), 4, th.Panel.Mix(th.Danger, 0.35), th.Danger, 3)
		case e.contradiction == nil && column < len(committed) && committed[column] == log[column]:
			value, ink = value+", committed", th.OnTerm
			c.List.Rect(cell.Inset(2), 4, color)
		default:
			c.List.DashedBox(cell.Inset(2.5), 4, th.Panel.Mix(color, 0.2), color, 1.25, 4, 3)
		}
		c.Text(cell.Center(), term, draw.SansBold, ui.SizeBody, draw.Center, cell.W, ink)
		node(column, cell, "Entry "+strconv.Itoa(column+1), value)
	}
	if len(log) < g.end {
		rest := g.cell(r, max(len(log), g.first))
		c.List.Box(rest.Inset(2.5), 4, 0, th.Line, 1)
		rest.W = r.X + r.W - rest.X
		node(len(log), rest, "End of the log", "")
	}
}
