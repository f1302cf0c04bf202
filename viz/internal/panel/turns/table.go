package turns

import (
	"fmt"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// table replaces the logs in a puzzle about votes or disks. It has a row for each server.
type table struct {
	title    string
	columns  []column
	servers  []cluster.ServerView
	outlined raft.ID // the deciding server during the pause, or None
}

type column struct {
	title string
	cell  func(*cluster.ServerView) []chip
	share float32 // fraction of the width
	// optional omits the "none" placeholder, and hides the title while the column is empty.
	optional bool
}

// chip is a vote, a log entry or a placeholder remark in a table cell.
type chip struct {
	text string
	kind chipKind
}

type chipKind uint8

const (
	remark   chipKind = iota // plain text without a box, such as "erased"
	ordinary                 // a normal vote or entry
	unsaved                  // a vote or an entry that is only in memory
	repeated                 // one of several votes that a server cast in the same term
	lost                     // a write that the server had earlier, and no longer has
)

// tableFontSize is unscaled.
const tableFontSize = 12.5

func (t *table) draw(c *canvas, r draw.Rect) {
	defer c.Unclip(c.Clip(r))
	c.Add(ui.Node{ID: "state", Role: ui.RoleGroup, Label: t.title, Rect: r})
	r = widget.MiddleRow(r, r.H-4, 10)
	nameWidth := c.Width(draw.SansBold, tableFontSize, "S00  term 00") // allow two digits in each number
	write := func(r draw.Rect, text string, font draw.Font, color draw.Color) {
		c.Text(draw.Point{X: r.X, Y: r.Center().Y}, text, font, tableFontSize, draw.Left, r.W, color)
	}

	// Lay out the columns, and draw their titles.
	heading := widget.CutTop(&r, min(r.H/4, 1.6*lineHeight(c)))
	height := min(r.H/float32(len(t.servers)), c.Size(62)) // row height
	write(widget.CutLeft(&heading, nameWidth), t.title, draw.SansBold, c.Theme.Dim)
	var filled []filledColumn
	for _, column := range t.columns {
		f := t.fill(c, column, draw.Point{X: column.share * (r.W - nameWidth), Y: height})
		if place := widget.CutLeft(&heading, f.width); !column.optional || len(f.chipWidths) > 0 {
			write(place, column.title, draw.SansBold, c.Theme.Dim)
		}
		filled = append(filled, f)
	}

	// Draw each server's row, outlining the deciding server during the pause.
	for i := range t.servers {
		s := &t.servers[i]
		row := widget.CutTop(&r, height)
		node := ui.Node{ID: fmt.Sprint("state/", int(s.ID)), Role: ui.RoleText, Label: words.Name(s.ID), Rect: row}
		if s.ID == t.outlined {
			c.List.Box(draw.Rect{X: row.X - 6, Y: row.Y, W: row.W + 10, H: row.H}, 6, c.Theme.Accent.Fade(0.08), c.Theme.Accent, 1.5)
		}

		name := widget.CutLeft(&row, nameWidth)
		write(widget.CutLeft(&name, c.Width(draw.SansBold, tableFontSize, "S00 ")), node.Label, draw.SansBold, c.Theme.Text)
		write(name, fmt.Sprint("term ", s.Raft.Term), draw.Sans, c.Theme.Dim)
		var spoken []string // the row in words, for screen readers
		for _, f := range filled {
			if texts := f.draw(c, widget.CutLeft(&row, f.width), f.cells[i]); texts != "" {
				spoken = append(spoken, f.title+": "+texts)
			}
		}
		node.Value = strings.Join(spoken, "; ")
		c.Add(node)
	}
}

// filledColumn is a column with its contents and its layout.
type filledColumn struct {
	column
	cells      [][]chip // by server
	width      float32
	chipHeight float32
	chipWidths []float32 // shared by all rows, so that entries line up by index
}

// chipGap is the space between two chips, in points.
const chipGap = 4

// fill collects col's cells and lays them out for the given cell size.
func (t *table) fill(c *canvas, col column, cell draw.Point) filledColumn {
	// columnGap is a cell's right margin, in points. maxChipHeight is unscaled.
	const columnGap, maxChipHeight = 8, 52
	f := filledColumn{column: col, width: cell.X, chipHeight: min(cell.Y-chipGap, c.Size(maxChipHeight))}
	var labelWidths []float32 // the width of the widest text at each position
	for i := range t.servers {
		chips := col.cell(&t.servers[i])
		if chips == nil && !col.optional {
			chips = []chip{{text: "none"}}
		}
		f.cells = append(f.cells, chips)
		for k, ch := range chips {
			if k == len(labelWidths) {
				labelWidths = append(labelWidths, 0)
			}
			labelWidths[k] = max(labelWidths[k], c.Width(draw.SansBold, tableFontSize, ch.text))
		}
	}

	f.chipWidths = chipWidths(c, labelWidths, draw.Point{X: cell.X - columnGap - chipGap*float32(len(labelWidths)), Y: f.chipHeight})
	return f
}

// draw draws one cell's chips and returns their labels, separated by commas.
func (f *filledColumn) draw(c *canvas, cell draw.Rect, chips []chip) string {
	cell = widget.MiddleRow(cell, f.chipHeight, 0)
	var texts []string
	for i, chip := range chips {
		texts = append(texts, chip.text)
		if chip.kind == remark {
			c.Text(draw.Point{X: cell.X, Y: cell.Center().Y}, chip.text, draw.Sans, tableFontSize, draw.Left, cell.W, c.Theme.Dim)
		} else {
			chip.draw(c, widget.CutLeft(&cell, f.chipWidths[i]))
		}
		widget.CutLeft(&cell, chipGap)
	}
	return strings.Join(texts, ", ")
}

// tallChip is the unscaled height at which a chip gets a larger font and a second line.
const tallChip = 40

// chipWidths divides space.X among chips with the given label widths. space.Y is the chip height. If they don't fit,
// the chips lose their padding before their labels are truncated.
func chipWidths(c *canvas, labelWidths []float32, space draw.Point) (widths []float32) {
	// Both are unscaled. Tall chips are padded to at least tallWidth, to fit their second line.
	const usualPadding, tallWidth = 14, 78
	total := sum(labelWidths)

	for _, width := range labelWidths {
		padding := c.Size(usualPadding)
		if space.Y >= c.Size(tallChip) {
			padding = max(padding, c.Size(tallWidth)-width)
		}
		maxPadding := max(space.X-total, 0) / float32(len(labelWidths))
		share := min(space.X/total, 1)
		widths = append(widths, share*width+min(padding, maxPadding))
	}
	return widths
}

// draw draws a vote or entry. Unsaved ones aren't dashed, because in the logs that means "not known to be committed".
func (ch chip) draw(c *canvas, r draw.Rect) {
	const largeFontSize, noteFontSize = 16, 11
	th := c.Theme
	ink := th.Text
	note := ""
	switch ch.kind {
	case unsaved:
		c.List.Box(r, 6, th.Warning.Fade(0.1), th.Warning, 2)
		note = "not saved"
	case lost: // like an overwritten entry in the logs
		c.List.Box(r, 6, th.Panel.Mix(th.Danger, 0.1), th.Danger, 1.5)
		c.List.Line(th.Danger.Fade(0.75), 1.5, draw.Point{X: r.X + 3, Y: r.Y + r.H - 3}, draw.Point{X: r.X + r.W - 3, Y: r.Y + 3})
	case repeated:
		c.List.Rect(r, 6, th.Danger)
		ink = th.OnAccent
	default:
		c.List.Box(r, 6, th.Raised, th.Dim, 1.25)
	}

	at := r.Center()
	size := float32(tableFontSize)
	maxWidth := r.W - 2
	tall := r.H >= c.Size(tallChip)
	if tall && c.Width(draw.SansBold, largeFontSize, ch.text) <= maxWidth {
		size = largeFontSize
	}
	if tall && note != "" && c.Width(draw.Sans, noteFontSize, note) <= maxWidth {
		// The note goes below the middle, and the text moves up to make room.
		c.Text(draw.Point{X: at.X, Y: at.Y + c.Size(11)}, note, draw.Sans, noteFontSize, draw.Center, maxWidth, th.Warning)
		at.Y -= c.Size(7)
	}
	c.Text(at, ch.text, draw.SansBold, size, draw.Center, maxWidth, ink)
}
