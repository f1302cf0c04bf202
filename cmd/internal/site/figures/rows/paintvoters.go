package rows

import (
	"slices"

	"raftarium/viz/draw"
)

// unusedList replaces the count below a voter list that the server doesn't use.
const unusedList = "unused"

// voterPainter draws the voter lists and the tallies below them.
type voterPainter struct {
	pen
	layout *Layout
}

// lists draws a box around each list's voters, and a smaller box around those counted in a tally.
func (p *voterPainter) lists(rows []row, tallies []tally) {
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

// boxesAround returns boxes around the given rows of a column, merging adjacent rows.
func (p *voterPainter) boxesAround(rows []int, column int) (boxes []draw.Rect) {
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

func (p *voterPainter) countColour(c *count) draw.Color {
	if c.isMajority() {
		return p.theme.OK
	}
	return p.theme.Warning
}

func (p *voterPainter) tallies(tallies []tally) {
	first := slices.IndexFunc(p.layout.columns, func(c column) bool { return c.isList() })
	for i, line := range tallies {
		y := p.layout.talliesY + tallyHeight*(float32(i)+0.4)
		p.writeBold(p.layout.fields[first].x-p.layout.columnGap, y, line.title, p.layout.text, draw.Right, p.theme.Text)
		for k := first; k < len(line.counts); k++ {
			p.count(&line.counts[k], draw.Point{X: p.layout.fields[k].x + p.layout.fields[k].w/2, Y: y})
		}
	}
}

// count draws a vote or copy count, with a tick for a majority and a cross otherwise.
func (p *voterPainter) count(c *count, at draw.Point) {
	if c.total == 0 {
		p.write(at.X, at.Y, unusedList, draw.Center, p.theme.Dim)
		return
	}
	words := number(c.have) + " of " + number(c.total)
	sign := draw.Point{X: at.X + boldWidth(words, p.layout.text)/2 + 2, Y: at.Y}
	ink := p.countColour(c)
	if c.isMajority() {
		draw.Check(p.list, sign, 5, ink)
	} else {
		draw.Cross(p.list, sign, 3.5, 2, ink)
	}
	p.writeBold(at.X-7, at.Y, words, p.layout.text, draw.Center, ink)
}
