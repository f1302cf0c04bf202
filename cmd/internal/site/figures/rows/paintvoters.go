package rows

import (
	"slices"

	"raftarium/viz/draw"
)

// unusedList stands in a tally below a list by which the server does not count.
const unusedList = "unused"

// listPainter draws the lists of voters, and the counts of votes or copies below them.
type listPainter struct {
	pen
	layout *Layout
}

// lists draws a box around the members of each list of voters, and a smaller one around those that a tally counts.
func (p *listPainter) lists(rows []row, tallies []tally) {
	th := p.theme
	for k, c := range p.layout.columns {
		var members []int
		for i, r := range rows {
			if c.isList() && !r.isClient() && r.fields[k].title != "" {
				members = append(members, i)
			}
		}
		for _, box := range p.boxesAround(members, k) {
			box.Y -= 2
			box.H += 4
			p.list.Box(box, 2*cornerRadius, th.Raised, th.Dim, 1.25)
		}

		for _, line := range tallies {
			colour := p.countColour(&line.counts[k])
			for _, box := range p.boxesAround(line.counts[k].rows, k) {
				box.X += 2.5
				box.W -= 5
				p.list.Box(box, 1.5*cornerRadius, th.Panel.Mix(colour, 0.16), colour, 1.5)
			}
		}
	}
}

// boxesAround returns the rectangles around some rows in a column. Neighbouring rows share one.
func (p *listPainter) boxesAround(rows []int, column int) (boxes []draw.Rect) {
	for _, first := range rows {
		if slices.Contains(rows, first-1) {
			continue
		}
		last := first
		for slices.Contains(rows, last+1) {
			last++
		}
		box := p.layout.rect(first, p.layout.fields[column])
		box.H += p.layout.rows[last].cells - box.Y
		boxes = append(boxes, box)
	}
	return boxes
}

func (p *listPainter) countColour(c *count) draw.Color {
	if c.isMajority() {
		return p.theme.OK
	}
	return p.theme.Warning
}

func (p *listPainter) tallies(tallies []tally) {
	first := slices.IndexFunc(p.layout.columns, func(c column) bool { return c.isList() })
	for i, line := range tallies {
		y := p.layout.talliesY + tallyHeight*(float32(i)+0.4)
		p.writeBold(p.layout.fields[first].x-p.layout.columnGap, y, line.title, p.layout.text, draw.Right, p.theme.Text)
		for k := first; k < len(line.counts); k++ {
			p.count(&line.counts[k], draw.Point{X: p.layout.fields[k].x + p.layout.fields[k].w/2, Y: y})
		}
	}
}

// count writes a number of votes or copies, with a tick if it is a majority and a cross if not.
func (p *listPainter) count(c *count, at draw.Point) {
	if c.of == 0 {
		p.write(at.X, at.Y, unusedList, draw.Center, p.theme.Dim)
		return
	}
	words := number(c.have) + " of " + number(c.of)
	sign := draw.Point{X: at.X + boldWidth(words, p.layout.text)/2 + 2, Y: at.Y}
	ink := p.countColour(c)
	if c.isMajority() {
		draw.Check(p.list, sign, 5, ink)
	} else {
		draw.Cross(p.list, sign, 3.5, 2, ink)
	}
	p.writeBold(at.X-7, at.Y, words, p.layout.text, draw.Center, ink)
}
