package models

import (
	"cmp"
	"fmt"
	"strings"

	"raftarium/raft"
)

// This file has the symbols and the phrases that several models share.

const (
	cellHeight  = 48
	frameHeight = cellHeight + 12 // of a frame around a cell
	crashed     = "crashed"       // a role, beside those of package raft
)

func serverName(id int) string { return fmt.Sprint("S", id) }

// server draws a disc in the shape of its role, and in the colour of its term.
func (p *picture) server(id int, role string, term raft.Term, at point, radius float64) {
	shapes := circle("disc", radius) + words(serverName(id))
	if sign := map[string]string{"leader": "★", crashed: "×"}[role]; sign != "" {
		corner := 0.8 * radius
		shapes += piece("badge", "badge", point{corner, -corner}, circle("", 0.4*radius)+words(sign))
	}
	shapes = fmt.Sprintf(`<g font-size="%.0f">%s</g>`, 0.75*radius, shapes)
	p.add(key("server", id), fmt.Sprintf("node %s term%d", role, term), at, shapes)
}

// logGrid returns the columns of logs with n entries. It leaves room for a server on the left, and a share of the
// width for notes on the right.
func (s screen) logGrid(n int, notesShare float64) grid {
	left := 2.2*s.em + s.width/30
	return grid{left, (s.width*(1-notesShare) - left - 2) / float64(n)}
}

// rowStart returns the place of the server in a row of logs.
func (s screen) rowStart(y float64) point { return point{1.4 * s.em, y} }

func (p *picture) rowServer(id int, role string, term raft.Term, y float64) {
	p.server(id, role, term, p.rowStart(y), 1.2*p.em)
}

// note writes a text to the right of logs with n entries, and of their grips.
func (p *picture) note(row int, style string, g grid, n int, y float64, text string) {
	p.text(key("note", row), "start "+style, point{g.column(n).to + p.gripRadius() + p.width/24, y}, text)
}

// cell draws an entry with its term, and with its command if it has one.
func (p *picture) cell(row int, style string, g grid, y float64, e raft.Entry) {
	label := fmt.Sprintf("term %d", e.Term)
	if len(e.Data) > 0 {
		label = string(e.Data) + "\n" + label
	} else if p.screen == phone {
		label = fmt.Sprintf("%d", e.Term)
	}
	x := g.column(int(e.Index)).grown(-p.em/2 + 4)
	shapes := strings.Repeat(rectangle(x.length(), cellHeight), 2) // the first one hides any ground behind the cell
	if style == "deleted" {
		shapes += fmt.Sprintf(`<path d="M%.0f %dl%.0f %d"/>`, 3-x.length()/2, cellHeight/2-3, x.length()-6, 6-cellHeight)
	}
	p.add(key("cell", row, int(e.Index)), fmt.Sprintf("cell term%d %s", e.Term, style), point{x.middle(), y}, shapes+words(label))
}

// logEnd lets the reader drag the end of a server's log, whose length is the value of a knob.
func (p *picture) logEnd(id, knob int, g grid, y float64, least, most int) {
	length := p.at[knob]
	for i := length + 1; i <= most; i++ {
		p.add(key("room", id, i), "dot dim", point{g.column(i).middle(), y}, circle("", 2.5))
	}
	p.slider(slider{
		knob: knob, least: least, most: most, grid: g, lane: around(y, frameHeight),
		grip: point{g.column(length).to + p.gripRadius()/2, y},
		name: "End of the log of " + serverName(id), value: entries(length, length),
	})
}

// committedGround lays a green ground with a title behind the committed columns, from the top of the picture.
func (p *picture) committedGround(x span, bottom float64) {
	const titleY = 17
	p.box("ground", "ground good", x, span{0, bottom}, "")
	p.text("committed", "small good", point{x.middle(), titleY}, "committed")
}

// conflictStyle returns the style of an entry that conflicts with a committed one.
func (p *picture) conflictStyle() string {
	if p.won {
		return "harmed"
	}
	return "conflicting"
}

// indexLabel returns the heading of a column, with a tick if a leader has committed that index.
func indexLabel(index, committed int) (style, label string) {
	if index <= committed {
		return "small good", fmt.Sprint(index, " ✓")
	}
	return "small dim", fmt.Sprint(index)
}

// byOrder returns one of three texts, for a < b, a == b and a > b.
func byOrder[T cmp.Ordered](a, b T, less, equal, greater string) string {
	return []string{less, equal, greater}[1+cmp.Compare(a, b)]
}

func sign[T cmp.Ordered](a, b T) string { return byOrder(a, b, "<", "=", ">") }

func entries(first, last int) string {
	switch last - first {
	case 0:
		return fmt.Sprint("entry ", first)
	case 1:
		return fmt.Sprintf("entries %d and %d", first, last)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}

func votesText(n int) string {
	if n == 1 {
		return "1 vote"
	}
	return fmt.Sprint(n, " votes")
}
