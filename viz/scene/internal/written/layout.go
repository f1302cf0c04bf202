package written

import (
	"slices"

	"raftarium/internal/teach/history"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// A written history's times only say which event comes first, so the axis isn't linear. Consecutive times are always
// one slot apart: 1, 2 and 100, for example, are evenly spaced.

// Unscaled heights.
const (
	axisHeight = 24
	rowHeight  = 46
)

// writtenPlot is the layout of a WrittenHistory.
type writtenPlot struct {
	*canvas.Canvas
	WrittenHistory
	area       draw.Rect
	times      []history.Time // distinct start and end times, sorted; pending operations end at history.Never
	left, slot float32        // the first time's x coordinate, and the distance between times
	bars       []writtenBar   // parallel to Ops
	rowClients []string       // indexed by row
}

// writtenBar is one operation's layout.
type writtenBar struct {
	row       int
	from, to  float32 // the bar's left and right edges
	label     string
	labelX    float32 // the left edge of the label
	extentEnd float32 // right edge of the bar or label, whichever is farther, plus a gap
}

// overlaps reports whether two bars, with their labels, need different rows.
func (b *writtenBar) overlaps(c *writtenBar) bool {
	return min(b.from, b.labelX) < c.extentEnd && min(c.from, c.labelX) < b.extentEnd
}

// layOut positions the bars within area.
func layOut(cv *canvas.Canvas, area draw.Rect, in WrittenHistory) *writtenPlot {
	p := &writtenPlot{Canvas: cv, WrittenHistory: in, area: area, bars: make([]writtenBar, len(in.Ops))}
	var namesWidth float32
	for _, o := range in.Ops {
		p.times = append(p.times, o.Start, o.End)
		namesWidth = max(namesWidth, min(p.Width(o.Client, draw.SansBold, canvas.Body), p.maxNameWidth()))
	}
	slices.Sort(p.times)
	p.times = slices.Compact(p.times)

	p.left = area.X + namesWidth + p.Pt(18)
	right := area.X + area.W - p.Pt(12)
	p.slot = (right - p.left) / float32(max(len(p.times)-1, 1))
	for i := range in.Ops {
		p.placeBar(i, right)
	}
	for _, client := range in.Clients {
		p.assignRows(client) // needs the extents from placeBar
	}
	return p
}

// maxNameWidth returns the maximum width of the client name column.
func (p *writtenPlot) maxNameWidth() float32 { return p.area.W / 5 }

// placeBar positions operation i's bar and label horizontally. The label doesn't extend past right.
func (p *writtenPlot) placeBar(i int, right float32) {
	o, b := &p.Ops[i], &p.bars[i]
	b.from = p.x(o.Start)
	b.to = p.x(o.End)
	b.label = p.Fit(o.String(), draw.Sans, canvas.Body, right-p.left)
	w := p.Width(b.label, draw.Sans, canvas.Body)
	b.labelX = draw.Clamp((b.from+b.to-w)/2, p.left, right-w)
	b.extentEnd = max(b.to, b.labelX+w) + p.Pt(4)
}

// assignRows gives a client as many rows as it needs to keep its bars and labels from overlapping.
func (p *writtenPlot) assignRows(client string) {
	var rows [][]*writtenBar
	for i := range p.Ops {
		if p.Ops[i].Client != client {
			continue
		}
		b := &p.bars[i]
		row := slices.IndexFunc(rows, func(row []*writtenBar) bool { return !slices.ContainsFunc(row, b.overlaps) })
		if row < 0 {
			row = len(rows)
			rows = append(rows, nil)
		}
		rows[row] = append(rows[row], b)
		b.row = len(p.rowClients) + row
	}
	for range rows {
		p.rowClients = append(p.rowClients, client)
	}
}

// x converts t, which must lie between the first start and the last end, to an x coordinate. It interpolates between
// known times, and puts anything after the last finite time half a slot beyond it.
func (p *writtenPlot) x(t history.Time) float32 {
	i, exact := slices.BinarySearch(p.times, t)
	switch {
	case exact:
		return p.left + p.slot*float32(i)
	case i == len(p.times) || p.times[i] == history.Never:
		return p.left + p.slot*(float32(i)-0.5)
	}
	return p.left + p.slot*(float32(i)-float32(p.times[i]-t)/float32(p.times[i]-p.times[i-1]))
}

// y returns the vertical centre of a row's bars. They sit 14 unscaled points above the row's bottom, leaving space for
// labels above them.
func (p *writtenPlot) y(row int) float32 {
	return p.area.Y + p.Pt(axisHeight+rowHeight*float32(row+1)-14)
}

// height returns the height of the whole diagram.
func (p *writtenPlot) height() float32 {
	return p.Pt(axisHeight + rowHeight*float32(len(p.rowClients)))
}
