package shell

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Sizes of the editor's grid, in points.
const (
	editorRow   = 28
	editorNames = 30 // the width of the servers' names
	editorTerms = 40 // and of their current terms
)

// drawEditor draws the editor over the logs. Its height leaves room for seven servers and an
// explanation, so that cells do not move during typing.
func (s *Shell) drawEditor() {
	c, e, whole := &s.ctx, &s.editor, s.areas.whole
	width, button := min(860, whole.W-16), c.ControlHeight()
	text, ink := s.editorStatus()
	textRoom, keyRows := float32(56), 0
	if c.Touch {
		keyRows = 1
	}
	if width < 600 {
		textRoom, keyRows = 116, 2*keyRows
	}
	keypad := float32(keyRows) * (button + 4)
	in := c.DialogAt(whole, 0.98, "dialog", "Edit the logs", width, editorRow*float32(max(len(e.Logs), 7)+2)+textRoom+keypad+2*button+58)
	delete(s.bound, "dialog/backdrop") // a stray click must not discard the draft
	foot, keys := cutBottom(&in, button), cutBottom(&in, keypad+4)
	status := cutBottom(&in, c.ParagraphHeight(in.W, text, draw.Sans, ui.SizeBody)+4)
	if e.origin.Possible && len(e.origin.Run) > 0 {
		b := ui.Button{ID: s.on("editor/show", showOrigin{}), Label: "Show me", Centered: true}
		if width < 600 { // the foot is full
			row := cutBottom(&in, button+4)
			c.Button(draw.Rect{X: row.X, Y: row.Y, W: 96, H: button}, b)
		} else {
			c.Button(draw.Rect{X: foot.X + foot.W - 2*96 - 4, Y: foot.Y, W: 96, H: button}, b)
		}
	}
	s.drawDraft(in)
	c.Paragraph(status, text, draw.Sans, ui.SizeBody, ink)
	c.Add(ui.Node{ID: "editor/status", Role: ui.RoleStatus, Label: text, Rect: status})
	if keyRows > 0 {
		s.drawKeypad(keys, keyRows)
	}
	for _, b := range []ui.Button{
		{ID: s.on("editor/clear", clearLogs{}), Label: "Clear"},
		{ID: s.on("editor/fewer", editorKey("-")), Label: "− Server", Disabled: len(e.Logs) == 1},
		{ID: s.on("editor/more", editorKey("+")), Label: "+ Server", Disabled: len(e.Logs) == script.MaxServers},
	} {
		c.Button(cutLeft(&foot, c.ButtonWidth(b)), b)
		cutLeft(&foot, 4)
	}
	cutLeft(&foot, max(foot.W-96, 0))
	c.Button(foot, ui.Button{ID: s.on("dialog/ok", startFromLogs{}), Label: "Start", Kind: ui.Primary, Centered: true, Disabled: e.found != nil})
}

// editorStatus returns the answer to "Can Raft produce these logs?", and then the help.
func (s *Shell) editorStatus() (text string, ink draw.Color) {
	e, th := &s.editor, s.ctx.Theme
	help := "Type the term of each entry and Enter for the next server, or paste rows of numbers. Click an index to mark the entries up to it as committed."
	if s.ctx.Touch {
		help = "Enter the term of each entry. Tap an index to mark the entries up to it as committed."
	}
	switch o := &e.origin; {
	case e.problem != "":
		return e.problem, th.Danger
	case o.Impossible:
		text, ink = "Impossible. "+o.Reason, th.Danger
	case o.Possible && len(e.Terms) == 0 && o.Terms[0] > e.Term(1):
		text, ink = fmt.Sprintf("Possible if the current terms are %d: set them at the left.", o.Terms[0]), th.Warning
		if e.found != nil {
			text = "Possible, but not with these current terms. " + e.found.String()
		}
	case e.found != nil:
		text, ink = "Impossible with these current terms. "+e.found.String(), th.Danger
	case o.Possible:
		return "Raft can produce these logs. " + cmp.Or(e.remark, help), th.Dim
	default:
		text, ink = "Not decided. "+o.Reason, th.Dim
	}
	return strings.TrimSpace(text + " " + e.remark), ink
}

// drawKeypad draws the keys for a touch screen, whose own keyboard would cover the logs.
func (s *Shell) drawKeypad(r draw.Rect, rows int) {
	keys := [...]string{"1", "2", "3", "4", "5", "Backspace", "6", "7", "8", "9", "0", "Enter"}
	columns, high := len(keys)/rows, s.ctx.ControlHeight()
	pitch := (r.W + 4) / float32(columns)
	for i, key := range keys {
		b := ui.Button{ID: s.on("editor/key/"+key, editorKey(key)), Label: key, Centered: true}
		switch key {
		case "Backspace":
			b.Label = "Del"
		case "Enter":
			b.Label, b.Icon, b.IconOnly = "Next server", draw.IconChevronDown, true
		}
		s.ctx.Button(draw.Rect{X: r.X + pitch*float32(i%columns), Y: r.Y + (high+4)*float32(i/columns), W: pitch - 4, H: high}, b)
	}
}

// draftGrid is the layout of the editor's columns.
type draftGrid struct {
	pitch      float32
	first, end int // the visible columns
}

// cell returns the place of a column in a row.
func (g draftGrid) cell(row draw.Rect, column int) draw.Rect {
	if column == termColumn {
		return draw.Rect{X: row.X + editorNames, Y: row.Y, W: editorTerms - 6, H: row.H}
	}
	return draw.Rect{X: row.X + editorNames + editorTerms + g.pitch*float32(column-g.first), Y: row.Y, W: g.pitch, H: row.H}
}

// drawDraft draws the indexes and the logs, scrolled to the cursor.
func (s *Shell) drawDraft(r draw.Rect) {
	c, e := &s.ctx, &s.editor
	head, longest, room := cutTop(&r, editorRow), 0, r.W-editorNames-editorTerms-6
	for _, log := range e.Logs {
		longest = max(longest, len(log))
	}
	g := draftGrid{pitch: float32(int(min(max(room/float32(longest+1), 20), 44)))}
	columns := max(int(room/g.pitch), 3)
	if e.moved {
		e.first = min(max(e.first, e.column+2-columns), e.column-1)
		s.dialogScroll = min(max(s.dialogScroll, float32(e.row+2)*editorRow-r.H), float32(e.row-1)*editorRow)
	}
	e.first, e.moved = max(min(e.first, longest+1-columns), 0), false
	g.first, g.end = e.first, e.first+columns
	c.List.Text(g.cell(head, termColumn).Center(), "term", draw.Sans, ui.SizeSmall, draw.Center, c.Theme.Dim)
	for column := g.first; column < min(g.end, max(longest+1, int(e.Committed))); column++ {
		cell, index, label := g.cell(head, column), raft.Index(column+1), strconv.Itoa(column+1)
		c.List.Text(cell.Center(), label, draw.Sans, ui.SizeSmall, draw.Center, c.Theme.Dim)
		if index <= e.Committed {
			c.List.Rect(draw.Rect{X: cell.X, Y: cell.Y + cell.H - 4, W: cell.W, H: 2}, 0, c.Theme.Text)
		}
		c.Add(ui.Node{ID: s.on("editor/index/"+label, commitUpTo(index)), Role: ui.RoleImage, Label: "Committed up to index " + label, Rect: cell, Selected: index == e.Committed})
	}
	committed := e.CommittedLog()
	heights := slices.Repeat([]float32{editorRow}, min(len(e.Logs)+1, script.MaxServers))
	s.scrolledList(r, "editor/logs", "Logs", heights, func(row int, r draw.Rect) { s.drawDraftRow(g, row, r, committed) })
}

func (s *Shell) drawDraftRow(g draftGrid, row int, r draw.Rect, committed []raft.Term) {
	c, th, e, id := &s.ctx, s.ctx.Theme, &s.editor, raft.ID(row+1)
	log, name := e.Log(id), fmt.Sprintf("S%d", id)
	node := func(column int, cell draw.Rect, label, value string) {
		n := ui.Node{ID: fmt.Sprintf("editor/%d/%d", id, column+1), Role: ui.RoleImage, Label: label + " of " + name, Value: value, Rect: cell}
		if row == e.row && column == e.column {
			n.ID, n.Focusable = cursorID, true
			c.List.Box(g.cell(r, column), 5, 0, th.Text, 2)
		}
		s.on(n.ID, moveCursor{row, column})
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
	c.List.Text(draw.Point{X: r.X, Y: r.Center().Y}, name, draw.SansBold, ui.SizeBody, draw.Left, th.Text)
	current, font, ink := fmt.Sprint(e.Term(id)), draw.Sans, th.Dim
	if _, set := e.Terms[id]; set {
		font, ink = draw.SansBold, th.Text
	}
	c.List.Text(g.cell(r, termColumn).Center(), current, font, ui.SizeBody, draw.Center, ink)
	node(termColumn, g.cell(r, termColumn), "Current term", current)
	for column := g.first; column < min(g.end, len(log)); column++ {
		cell, color, term := g.cell(r, column), th.Term(log[column]), fmt.Sprint(log[column])
		value, ink := "term "+term, th.Text
		switch {
		case slices.Contains(e.marked(), script.Cell{Server: id, Index: raft.Index(column + 1)}):
			value += ", part of the contradiction"
			c.List.Box(cell.Inset(1), 4, th.Panel.Mix(th.Danger, 0.35), th.Danger, 3)
		case e.found == nil && column < len(committed) && committed[column] == log[column]:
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
