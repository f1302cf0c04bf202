package questioneditor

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

// logsPicture draws a table of logs, with a line of indexes above a row for each server. Logs that are too long for the
// width continue in further blocks below.
type logsPicture struct {
	config        *script.Config
	premises      script.Premises
	contradicting []script.Cell
	isImpossible  bool
	// The functions that a click calls. They're nil while the picture shows less than the text.
	onIndex func(raft.Index)
	onName  func(raft.ID)
}

// Dimensions in points, before scaling.
const (
	minRowHeight, maxRowHeight = 26, 44
	minCellWidth, maxCellWidth = 22, 52
	indexesHeight              = 26
	numberWidth                = 34 // for a name like "S12"
)

// block is the layout of the entries from first to last, in all logs.
type block struct {
	first, last raft.Index
	names       float32 // the width before the first cell
	cell        draw.Point
	textSize    float32 // unscaled
}

func (b block) cellAt(row draw.Rect, index raft.Index) draw.Rect {
	return draw.Rect{X: row.X + b.names + b.cell.X*float32(index-b.first), Y: row.Y, W: b.cell.X, H: row.H}
}

// row lays the picture out for the given room. It's taller than that only if the smallest cells need it.
func (p *logsPicture) row(c widget.Surface, room draw.Rect) widget.Row {
	const maxNamesShare = 0.45
	servers := script.FirstServers(p.config.Servers)
	longest := max(int(min(p.config.Given.Committed, script.MaxGivenEntries)), 1) // a mistaken mark must stay clickable
	var b block
	for _, id := range servers {
		longest = max(longest, len(p.config.Given.Log(id)))
		b.names = max(b.names, c.Size(numberWidth)+c.Width(draw.Sans, ui.SizeSmall, p.noteOn(id))+padding)
	}
	b.names = min(b.names, room.W*maxNamesShare)
	b.cell.X = float32(int(draw.Clamp((room.W-b.names)/float32(longest), c.Size(minCellWidth), c.Size(maxCellWidth))))
	b.cell.Y = float32(int(draw.Clamp((room.H-c.Size(indexesHeight))/float32(len(servers)), c.Size(minRowHeight), c.Size(maxRowHeight))))
	b.textSize = draw.Clamp(float32(int(0.42*min(b.cell.X, b.cell.Y)/c.Size(1))), ui.SizeSmall, 19)

	columns := int((room.W - b.names) / b.cell.X)
	if columns < longest {
		columns = max(columns-1, 1) // leaves room to show that a log continues
	}
	blocks := (longest + columns - 1) / columns
	blockHeight := c.Size(indexesHeight) + b.cell.Y*float32(len(servers))
	return widget.Row{Height: blockHeight * float32(blocks), Draw: func(r draw.Rect) {
		for first := 1; first <= longest; first += columns {
			b.first = raft.Index(first)
			b.last = raft.Index(min(first+columns-1, longest))
			p.drawBlock(c, b, widget.CutTop(&r, blockHeight), room)
		}
	}}
}

// noteOn returns what the table says about a server besides its log, as in "Ann, leader, term 2", or "".
func (p *logsPicture) noteOn(id raft.ID) string {
	var parts []string
	name := p.premises.Names[id]
	if name != "" && !strings.EqualFold(name, words.Name(id)) {
		parts = append(parts, name)
	}
	if state := stateOf(p.premises, id); state != "" && !strings.EqualFold(state, name) {
		parts = append(parts, state)
	}
	if term, isStated := p.config.Given.Terms[id]; isStated {
		parts = append(parts, fmt.Sprint("term ", term))
	}
	return strings.Join(parts, ", ")
}

// drawBlock draws those of a block's rows that are within visible.
func (p *logsPicture) drawBlock(c widget.Surface, b block, r, visible draw.Rect) {
	if head := widget.CutTop(&r, c.Size(indexesHeight)); !head.Intersect(visible).Empty() {
		p.drawIndexes(c, b, head)
	}
	committed := p.config.Given.CommittedLog()
	for _, id := range script.FirstServers(p.config.Servers) {
		if row := widget.CutTop(&r, b.cell.Y); !row.Intersect(visible).Empty() {
			p.drawName(c, b, row, id)
			p.drawEntries(c, b, row, id, committed)
		}
	}
}

// drawIndexes draws the line above the logs, and underlines the committed indexes.
func (p *logsPicture) drawIndexes(c widget.Surface, b block, r draw.Rect) {
	committed := p.config.Given.Committed
	c.Text(draw.Point{X: r.X, Y: r.Center().Y}, "index", draw.Sans, ui.SizeSmall, draw.Left, 0, c.Theme.Dim)
	for index := b.first; index <= b.last; index++ {
		cell, label := b.cellAt(r, index), strconv.Itoa(int(index))
		id := "editor/index/" + label
		if p.onIndex != nil {
			c.On(id, func() { p.onIndex(index) })
			highlightIfHovered(c, id, cell)
		}
		c.Text(cell.Center(), label, draw.Sans, ui.SizeSmall, draw.Center, 0, c.Theme.Dim)
		if index <= committed {
			c.List.Rect(draw.Rect{X: cell.X, Y: cell.Y + cell.H - 4, W: cell.W, H: 2}, 0, c.Theme.Text)
		}
		c.Add(ui.Node{ID: id, Role: ui.RoleImage, Label: "Committed up to index " + label, Rect: cell, Selected: index == committed})
	}
}

func highlightIfHovered(c widget.Surface, id string, r draw.Rect) {
	if c.Hover == id {
		c.List.Rect(r.Inset(1), 4, c.Theme.Raised)
	}
}

// drawName draws a server's number and its note.
func (p *logsPicture) drawName(c widget.Surface, b block, r draw.Rect, id raft.ID) {
	r.W = b.names
	name, state := words.Name(id), stateOf(p.premises, id)
	node := fmt.Sprint("editor/state/", int(id))
	if b.first > 1 {
		node += fmt.Sprint("/", b.first)
	}
	if p.onName != nil {
		c.On(node, func() { p.onName(id) })
		highlightIfHovered(c, node, r)
	}

	ink := c.Theme.Dim
	if state != "" {
		ink = c.Theme.Warning
	}
	c.Text(draw.Point{X: r.X, Y: r.Center().Y}, name, draw.SansBold, min(b.textSize, ui.SizeTitle), draw.Left, 0, c.Theme.Text)
	at := draw.Point{X: r.X + c.Size(numberWidth), Y: r.Center().Y}
	c.Text(at, p.noteOn(id), draw.Sans, ui.SizeSmall, draw.Left, max(r.W-c.Size(numberWidth), 1), ink)
	c.Add(ui.Node{ID: node, Role: ui.RoleImage, Label: "State of " + name, Value: cmp.Or(state, "follower"), Rect: r})
}

// drawEntries draws a server's entries. As in a run's logs, the committed ones are solid, and the others are dashed.
// committed lists the terms of the committed entries.
func (p *logsPicture) drawEntries(c widget.Surface, b block, r draw.Rect, id raft.ID, committed []raft.Term) {
	th, log := c.Theme, p.config.Given.Log(id)
	for index := b.first; index <= min(b.last, raft.Index(len(log))); index++ {
		cell, term := b.cellAt(r, index), log[index-1]
		color, ink := th.Term(term), th.Text
		value := fmt.Sprint("term ", term) // for screen readers
		switch {
		case slices.Contains(p.contradicting, script.Cell{Server: id, Index: index}):
			value += ", part of the contradiction"
			c.List.Box(cell.Inset(1), 4, th.Panel.Mix(th.Danger, 0.35), th.Danger, 3)
		case !p.isImpossible && int(index) <= len(committed) && committed[index-1] == term:
			value += ", committed"
			ink = th.OnTerm
			c.List.Rect(cell.Inset(2), 4, color)
		default:
			c.List.DashedBox(cell.Inset(2.5), 4, th.Panel.Mix(color, 0.2), color, 1.25, 4, 3)
		}
		c.Text(cell.Center(), fmt.Sprint(term), draw.SansBold, b.textSize, draw.Center, cell.W, ink)
		label := fmt.Sprintf("Entry %d of %s", index, words.Name(id))
		c.Add(ui.Node{ID: fmt.Sprintf("editor/%d/%d", id, index), Role: ui.RoleImage, Label: label, Value: value, Rect: cell})
	}
	if len(log) > int(b.last) {
		c.Text(b.cellAt(r, b.last+1).Center(), "…", draw.SansBold, b.textSize, draw.Center, 0, th.Dim)
	}
}
