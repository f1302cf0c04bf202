package models

import (
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/raft"
)

const (
	cellHeight  = 48
	frameHeight = cellHeight + 12 // for the outline around a cell
)

type logRow struct {
	id int // used in element keys; the server's ID if the row has a server
	y  float64
}

// logTable draws logs. Each row has a server on the left, one column per index, and a note on the right.
type logTable struct {
	grid
	picture *picture
	entries int // the number of columns
}

// newLogTable returns a table that leaves the fraction notesShare of the width free for notes.
func newLogTable(p *picture, entries int, notesShare float64) logTable {
	left := 2.2*p.em + p.width/30
	step := (p.width*(1-notesShare) - left - 2) / float64(entries)
	return logTable{grid: grid{left, step}, picture: p, entries: entries}
}

// rowStart returns where a row's server or title goes.
func (t logTable) rowStart(y float64) point { return point{1.4 * t.picture.em, y} }

func (t logTable) drawServer(row logRow, s sim.Server) {
	drawServer(t.picture, s, t.rowStart(row.y), 1.2*t.picture.em)
}

// drawNote draws note to the right of the logs and their grips.
func (t logTable) drawNote(row logRow, note label) {
	p := t.picture
	x := t.column(t.entries).to + p.gripRadius() + p.width/24
	p.text(key("note", row.id), "start "+note.style, point{x, row.y}, note.text)
}

// deletedStyle is the style of a cell that is struck out.
const deletedStyle = "deleted"

// drawCell draws an entry with its term, and with its command if it has one.
func (t logTable) drawCell(row logRow, e raft.Entry, style string) {
	p := t.picture
	text := fmt.Sprintf("term %d", e.Term)
	if len(e.Data) > 0 {
		text = string(e.Data) + "\n" + text
	} else if p.screen == phone {
		text = fmt.Sprintf("%d", e.Term)
	}

	index := int(e.Index)
	x := t.column(index).grown(-p.em/2 + 4)
	outline := rectangle(x.length(), cellHeight)
	shapes := outline + outline // the first rectangle masks the background
	if style == deletedStyle {
		shapes += strikeThrough(x.length())
	}
	p.add(key("cell", row.id, index), fmt.Sprintf("cell term%d %s", e.Term, style), point{x.middle(), row.y}, shapes+textShape(text))
}

// strikeThrough returns a diagonal line across a cell, from bottom left to top right.
func strikeThrough(width float64) string {
	const inset = 3
	start := fmt.Sprintf("%.0f %d", inset-width/2, cellHeight/2-inset)
	return fmt.Sprintf(`<path d="M%sl%.0f %d"/>`, start, width-2*inset, 2*inset-cellHeight)
}

// drawEmptySlots draws a dot in each column past the end of log, to show how far it can be dragged.
func (t logTable) drawEmptySlots(row logRow, log sim.Log) {
	for index := len(log) + 1; index <= t.entries; index++ {
		t.picture.add(key("room", row.id, index), "dot dim", point{t.column(index).middle(), row.y}, circle("", 2.5))
	}
}

// endSlider returns the slider at the end of a server's log. The first row is always S1, which has no slider.
func (t logTable) endSlider(row logRow, log sim.Log, shortest int, to func(length int) sim.Position) slider {
	length := len(log)
	return slider{
		id:        row.id - 1,
		value:     length,
		minValue:  shortest,
		maxValue:  t.entries,
		to:        to,
		grid:      t.grid,
		lane:      around(row.y, frameHeight),
		grip:      point{t.column(length).to + t.picture.gripRadius()/2, row.y},
		name:      "End of " + serverName(row.id) + "'s log",
		valueText: entriesText(length, length),
	}
}

// drawCommitted draws a titled green background behind the committed columns, from the top edge down to bottom.
func (t logTable) drawCommitted(committed int, bottom float64) {
	const titleY = 17
	x := t.columns(1, committed)
	t.picture.box("ground", "ground good", x, span{0, bottom}, "")
	t.picture.text("committed", "small good", point{x.middle(), titleY}, "committed")
}

func (t logTable) drawHeading(index int, y float64, heading label) {
	t.picture.text(key("index", index), heading.style, point{t.column(index).middle(), y}, heading.text)
}

// indexLabel returns a column heading, with a tick if the index is committed.
func indexLabel(index, committed int) label {
	if index <= committed {
		return label{"small good", fmt.Sprint(index, " ✓")}
	}
	return label{"small dim", fmt.Sprint(index)}
}

// conflictStyle returns the style of an entry that conflicts with a committed one.
func conflictStyle(canOverwrite bool) string {
	if canOverwrite {
		return "harmed"
	}
	return "conflicting"
}
