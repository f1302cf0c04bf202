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
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// From top to bottom, the dialog shows a banner that says whether Raft can produce the logs, the log grid, help, a
// keypad on touch screens, and the buttons.
//
// Lengths are in points. Those passed through c.Size scale with the text, for example on a projector, and the rest are
// fixed. c.Text scales its font size automatically, but c.List.Text doesn't. The literals in the box-drawing calls are
// the inset, corner radius, border width and dash pattern.

// CursorID is the node ID of the cell at the cursor.
const CursorID = "editor/cursor"

// buttonWidth is the unscaled width of the "Start" button, in points.
const buttonWidth = 96

// buttonGap is the distance between two buttons or keys, in points.
const buttonGap = 4

// Draw draws the dialog. It reserves space for seven servers and an explanation, so that cells don't move as the user
// types.
func (e *Editor) Draw(c widget.Surface, d *widget.Dialog) {
	const dialogWidth, dialogHeight, narrowBelow = 920, 680, 600
	const minServers = 7
	const helpHeight = 40
	width := d.Width(c.Size(dialogWidth))
	narrow := width < narrowBelow
	keyRows := 0
	if c.Touch {
		keyRows = 1
	}
	if narrow {
		keyRows *= 2
	}

	body := c.Dialog(d.Window, "dialog", "Edit the logs", width, c.Size(dialogHeight))
	c.On("dialog/backdrop", nil) // a click that just misses a cell must not close the editor
	footer := widget.CutBottom(&body, c.ControlHeight())
	keys := widget.CutBottom(&body, float32(keyRows)*(c.ControlHeight()+buttonGap)+buttonGap)
	status := e.status(c.Theme)
	status.detail = names.ForScreen(status.detail)
	banner := widget.CutTop(&body, bannerHeight(c, body, narrow))
	rows := float32(max(len(e.Logs), minServers) + 1) // with the new-server row
	rowHeight := draw.Clamp((body.H-c.Size(minRowHeight+helpHeight))/rows, c.Size(minRowHeight), c.Size(maxRowHeight))

	// The banner never grows, so a detail that doesn't fit there replaces the help. So does text that the grid can't show.
	var notes []string
	notice, button := e.notice(c)
	for _, note := range []string{e.faultsNote(), notice, e.typing.note()} {
		if note != "" {
			notes = append(notes, note)
		}
	}
	if detailFits := status.draw(c, banner); !detailFits {
		notes = append(notes, status.detail)
	}
	note, ink := help(c.Touch), c.Theme.Dim
	if len(notes) > 0 {
		note, ink = strings.Join(notes, " "), c.Theme.Text
	}
	var buttonRoom, minHeight float32
	if button.ID != "" {
		buttonRoom = c.ButtonWidth(button) + buttonGap
		minHeight = c.ControlHeight()
	}
	below := widget.CutBottom(&body, max(c.ParagraphHeight(body.W-buttonRoom, note, draw.Sans, ui.SizeBody), minHeight)+4)
	e.drawGrid(c, d, body, rowHeight)
	if button.ID != "" {
		c.Button(widget.MiddleRow(widget.CutRight(&below, c.ButtonWidth(button)), c.ControlHeight(), 0), button)
		widget.CutRight(&below, buttonGap)
	}
	c.Paragraph(below, note, draw.Sans, ui.SizeBody, ink)
	c.Add(ui.Node{ID: "editor/help", Role: ui.RoleText, Label: note, Rect: below})

	if keyRows > 0 {
		drawKeypad(c, keys, keyRows)
	}
	e.drawButtons(c, d, footer)
}

// notice returns the text that stays below the logs until the user deals with it, and the button for that. Without a
// notice, both are zero.
func (e *Editor) notice(c widget.Surface) (text string, button ui.Button) {
	if e.typing.err != nil {
		return "", ui.Button{}
	}
	if shown := e.shownUnread(); len(shown) > 0 {
		var lines []string
		for _, u := range shown {
			lines = append(lines, "“"+script.Caption(words.Head(u.Text, 60))+"”")
		}
		if more := len(e.premises.Unread) - len(shown); more > 0 {
			lines = append(lines, fmt.Sprint(more, " more"))
		}
		return "Not read: " + words.List(lines) + ".", ui.Button{ID: c.On("editor/dismiss", e.dismissUnread), Label: "Dismiss", Centered: true}
	}
	if removed := e.removedRows(); removed != nil {
		text = "The new rows replaced the table, which removed " + words.Names(removed) + "."
		return text, ui.Button{ID: c.On("editor/keep", e.keepRemovedRows), Label: "Put back", Centered: true}
	}
	return "", ui.Button{}
}

// faultsNote states the premises that no row shows, or returns "".
func (e *Editor) faultsNote() string {
	var groups, sentences []string
	for _, group := range e.premises.Partition {
		groups = append(groups, words.Names(group))
	}
	if groups != nil {
		sentences = append(sentences, "Partition: "+strings.Join(groups, " | ")+".")
	}
	if e.premises.Lasting && hasPremises(e.premises) {
		sentences = append(sentences, "The faults last.")
	}
	return strings.Join(sentences, " ")
}

func help(touch bool) string {
	if touch {
		return "Enter each entry's term. “+ Server” adds an empty log. Tap an index to mark it as committed, or a name to mark a crash or the leader."
	}
	return "Type or paste a row of terms for each server, with “-” for an empty log. Click an index to mark the entries up to it as committed, or a name to mark a crash or the leader."
}

func (e *Editor) drawButtons(c widget.Surface, d *widget.Dialog, footer draw.Rect) {
	empty := func() {
		e.Empty()
		d.ScrollY = 0
	}
	unread := e.typing.err != nil
	for _, b := range []ui.Button{
		{ID: c.On("editor/clear", empty), Label: "Clear"},
		{ID: c.On("editor/fewer", func() { e.resize(len(e.Logs) - 1) }), Label: "− Server", Disabled: unread || len(e.Logs) == 1},
		{ID: c.On("editor/more", Key("+")), Label: "+ Server", Disabled: unread || len(e.Logs) == script.MaxServers},
	} {
		c.Button(widget.CutLeft(&footer, c.ButtonWidth(b)), b)
		widget.CutLeft(&footer, buttonGap)
	}
	widget.CutLeft(&footer, max(footer.W-c.Size(buttonWidth), 0))
	c.Button(footer, ui.Button{ID: c.On("dialog/ok", Start{}), Label: "Start", Kind: ui.Primary, Centered: true, Disabled: !e.Valid()})
}

// status says whether Raft can produce the logs.
func (e *Editor) status(th *ui.Theme) status {
	// The answer combines two checks. origin says whether Raft can reach the draft from empty logs, and may be
	// undecided. contradiction is set if a run can't start from the draft with its current terms.
	o := &e.origin
	var s status
	switch {
	case e.errorText != "":
		return status{heading: "That didn't work.", detail: e.errorText, color: th.Warning}
	case e.typing.err != nil:
		return status{heading: "Not a set of logs yet.", detail: words.Capitalize(e.typing.err.Error()) + ".", color: th.Text}
	case len(e.premises.Unread) > 0:
		const advice = " If the line says who leads, who is down or what is committed, mark that in the logs. Then dismiss it."
		return status{heading: "Some text wasn't read.", detail: names.Sentence(e.premises.Unread[0].Message) + advice, color: th.Warning}
	case o.Impossible:
		s = status{heading: "Impossible.", detail: o.Reason, color: th.Danger}
	case e.contradiction != nil:
		s = status{heading: "Impossible with these current terms.", detail: e.contradiction.String(), color: th.Danger}
	case o.Possible:
		s = status{heading: "Raft can produce these logs.", color: th.OK}
		if e.inferred != 0 {
			s.detail = fmt.Sprintf("This assumes current term %d, as shown on the left.", e.inferred)
		}
	default:
		s = status{heading: "Not decided.", detail: o.Reason, color: th.Text}
	}
	s.detail = strings.TrimSpace(s.detail + " " + e.remark)
	s.hasRun = o.Possible && len(o.Run) > 0
	return s
}

// drawKeypad draws a keypad for touch screens, where the system keyboard would cover the logs.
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

// Grid dimensions, in points before scaling.
const (
	minRowHeight, maxRowHeight = 28, 56

	namesWidth = 36 // server name column
	termsWidth = 58 // current term column

	minCellWidth, maxCellWidth = 20, 58
	termsGap                   = 6 // after the term column; not scaled
)

// grid is the layout of the editor's columns.
type grid struct {
	names, terms float32 // the widths of the first two columns
	pitch        float32 // the width of an entry's cell
	textSize     float32 // unscaled; it grows with the cells
	first, end   int     // half-open range of visible entry columns
}

// cell returns the bounds of the given column within row.
func (g grid) cell(row draw.Rect, column int) draw.Rect {
	if column == termColumn {
		return draw.Rect{X: row.X + g.names, Y: row.Y, W: g.terms - termsGap, H: row.H}
	}
	return draw.Rect{X: row.X + g.names + g.terms + g.pitch*float32(column-g.first), Y: row.Y, W: g.pitch, H: row.H}
}

// drawGrid draws the indexes and logs, scrolling to the cursor if needed.
//
// Each row shows a server's name, its current term and a cell per entry. Clicking an index in the header marks the
// entries up to it as committed. Rows and columns are 0-based, so column 0 holds log index 1. An empty cell after each
// log and an empty row at the bottom let the user add more.
func (e *Editor) drawGrid(c widget.Surface, d *widget.Dialog, r draw.Rect, height float32) {
	head := widget.CutTop(&r, c.Size(minRowHeight))
	longest := 0
	for _, log := range e.Logs {
		longest = max(longest, len(log))
	}

	// Shrink the cells to fit the longest log plus its empty cell. Once they reach their minimum width, the grid
	// scrolls.
	g := grid{names: c.Size(namesWidth), terms: c.Size(termsWidth)}
	g.names += e.statesWidth(c)
	available := r.W - g.names - g.terms - termsGap
	g.pitch = float32(int(min(max(available/float32(longest+1), c.Size(minCellWidth)), c.Size(maxCellWidth))))
	g.textSize = draw.Clamp(float32(int(0.42*min(g.pitch, height)/c.Size(1))), ui.SizeBody, 19)
	columns := max(int(available/g.pitch), 3) // at least the cursor and its two neighbours

	// e.firstColumn scrolls horizontally, in columns. d.ScrollY scrolls vertically, in points, and d.List clamps it.
	if e.revealCursor { // scroll so that the cursor and its neighbours are visible
		e.firstColumn = min(max(e.firstColumn, e.column+2-columns), e.column-1)
		d.ScrollY = min(max(d.ScrollY, float32(e.row+2)*height-r.H), float32(e.row-1)*height)
	}
	e.firstColumn = max(min(e.firstColumn, longest+1-columns), 0) // don't scroll past the longest log's empty cell
	e.revealCursor = false
	g.first = e.firstColumn
	g.end = e.firstColumn + columns

	e.drawIndexes(c, g, head, longest)
	committed := e.CommittedLog()
	heights := slices.Repeat([]float32{height}, min(len(e.Logs)+1, script.MaxServers))
	d.List(c, r, "editor/logs", "Logs", heights, func(row int, r draw.Rect) { e.drawRow(c, g, row, r, committed) })
}

// statesWidth returns the room that the longest state, such as "crashed", needs after a server's name.
func (e *Editor) statesWidth(c widget.Surface) (width float32) {
	for _, id := range script.FirstServers(len(e.Logs)) {
		if state := stateOf(e.premises, id); state != "" {
			width = max(width, c.Width(draw.SansBold, ui.SizeSmall, state)+termsGap)
		}
	}
	return width
}

// drawName draws a server's name and its state. A click changes the state.
func (e *Editor) drawName(c widget.Surface, g grid, r draw.Rect, id raft.ID) {
	name, state := words.Name(id), stateOf(e.premises, id)
	r.W = g.names
	c.List.Text(draw.Point{X: r.X, Y: r.Center().Y}, name, draw.SansBold, c.Size(g.textSize), draw.Left, c.Theme.Text)
	if state != "" {
		at := draw.Point{X: r.X + c.Size(namesWidth), Y: r.Center().Y}
		c.List.Text(at, state, draw.SansBold, c.Size(ui.SizeSmall), draw.Left, c.Theme.Warning)
	}
	node := c.On(fmt.Sprint("editor/state/", int(id)), func() { e.cycleState(id) })
	c.Add(ui.Node{ID: node, Role: ui.RoleImage, Label: "State of " + name, Value: cmp.Or(state, "follower"), Rect: r})
}

// drawIndexes draws the row above the logs, and underlines the committed indexes. longest is the length of
// the longest log.
func (e *Editor) drawIndexes(c widget.Surface, g grid, head draw.Rect, longest int) {
	c.List.Text(g.cell(head, termColumn).Center(), "index", draw.Sans, c.Size(ui.SizeSmall), draw.Center, c.Theme.Dim)
	// A deletion can leave the commit index past the end of every log. Keep it visible so that the user can clear it.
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

// drawRow draws one server's log. committed lists the terms of the committed entries.
func (e *Editor) drawRow(c widget.Surface, g grid, row int, r draw.Rect, committed []raft.Term) {
	th, id := c.Theme, raft.ID(row+1)
	log, name := e.Log(id), words.Name(id)
	// addCell makes a cell clickable, and draws the cursor if it's on that cell.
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
			hint := "Type a term to add " + name + ", or Enter to start."
			switch {
			case e.typing.err != nil:
				return
			case c.Touch || !e.Valid():
				hint = "Enter a term to add " + name + "."
			}
			widget.DrawSentence(c.Context, at, hint, draw.Sans, ui.SizeSmall, draw.Left, r.X+r.W-at.X, th.Dim)
		}
		return
	}

	e.drawName(c, g, r, id)

	// Current terms are bold if the user entered them, and dim if inferred.
	current := fmt.Sprint(e.Complete().Term(id))
	font, ink := draw.Sans, th.Dim
	if _, set := e.Terms[id]; set {
		font, ink = draw.SansBold, th.Text
	}
	termCell := g.cell(r, termColumn)
	label := "term " + current
	if len(current) > 2 { // there's only room for the number
		label = current
	}
	c.List.Text(termCell.Center(), label, font, c.Size(ui.SizeSmall), draw.Center, ink)
	addCell(termColumn, termCell, "Current term", current)

	// As in a run's logs, committed entries are solid and the rest are dashed.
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
		c.Text(cell.Center(), term, draw.SansBold, g.textSize, draw.Center, cell.W, ink)
		addCell(column, cell, "Entry "+strconv.Itoa(column+1), value)
	}

	// Clicking anywhere past the end of the log selects its empty cell.
	if len(log) < g.end {
		rest := g.cell(r, max(len(log), g.first))
		c.List.Box(rest.Inset(2.5), 4, 0, th.Line, 1)
		rest.W = r.X + r.W - rest.X
		addCell(len(log), rest, "End of the log", "")
	}
}
