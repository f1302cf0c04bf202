package written

import (
	"slices"

	"raftarium/netsim/cluster/history"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// The times of a written history only say which event comes first. So the axis is not linear: it gives each pair
// of consecutive times the same distance, a slot. For example, the times 1, 2 and 100 are evenly spaced.

// The heights of the axis and of a row, at scale 1.
const (
	axisHeight = 24
	rowHeight  = 46
)

// writtenPlot is the layout of a WrittenHistory.
type writtenPlot struct {
	*canvas.Canvas
	WrittenHistory
	area       draw.Rect
	times      []history.Time // the distinct starts and ends, in order; history.Never ends an operation without a reply
	left, slot float32        // the place of the first time, and the distance to the next
	bars       []writtenBar   // of each operation
	rowClients []string       // the client of each row
}

// writtenBar is the place of one operation.
type writtenBar struct {
	row      int
	from, to float32 // the left and the right edge of the bar
	label    string
	labelX   float32 // the left edge of the label
	until    float32 // the right edge of the bar or of the label, whichever is farther, with a gap
}

// overlaps reports whether two bars, with their labels, need different rows.
func (b *writtenBar) overlaps(c *writtenBar) bool {
	return min(b.from, b.labelX) < c.until && min(c.from, c.labelX) < b.until
}

// layOut places all bars in an area.
func layOut(cv *canvas.Canvas, area draw.Rect, in WrittenHistory) *writtenPlot {
	p := &writtenPlot{Canvas: cv, WrittenHistory: in, area: area, bars: make([]writtenBar, len(in.Ops))}
	var names float32 // the width of the column with the clients' names
	for _, o := range in.Ops {
		p.times = append(p.times, o.Start, o.End)
		names = max(names, min(p.Width(o.Client, draw.SansBold, canvas.Body), p.maxNameWidth()))
	}
	slices.Sort(p.times)
	p.times = slices.Compact(p.times)

	p.left = area.X + names + p.Pt(18)
	right := area.X + area.W - p.Pt(12)
	p.slot = (right - p.left) / float32(max(len(p.times)-1, 1))
	for i := range in.Ops {
		p.placeBar(i, right)
	}
	for _, client := range in.Clients {
		p.assignRows(client) // it needs the extents that placeBar has set
	}
	return p
}

// maxNameWidth returns the width limit of the column with the clients' names.
func (p *writtenPlot) maxNameWidth() float32 { return p.area.W / 5 }

// placeBar sets the horizontal place of an operation and of its label, which ends before right.
func (p *writtenPlot) placeBar(i int, right float32) {
	o, b := &p.Ops[i], &p.bars[i]
	b.from = p.x(o.Start)
	b.to = p.x(o.End)
	b.label = p.Fit(o.String(), draw.Sans, canvas.Body, right-p.left)
	w := p.Width(b.label, draw.Sans, canvas.Body)
	b.labelX = plane.Clamp((b.from+b.to-w)/2, p.left, right-w)
	b.until = max(b.to, b.labelX+w) + p.Pt(4)
}

// assignRows adds the rows of a client. It gets a further row where its bars or their labels would overlap.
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

// x returns the position of a time between the first start and the last end. A time between two known ones is
// interpolated. A time after the last finite one is half a slot after that.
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

// y returns the middle of the bars in a row. They are 14 above the bottom of the row, at scale 1, which leaves room for
// their labels above them.
func (p *writtenPlot) y(row int) float32 {
	return p.area.Y + p.Pt(axisHeight+rowHeight*float32(row+1)-14)
}

// height returns the height of the whole diagram.
func (p *writtenPlot) height() float32 {
	return p.Pt(axisHeight + rowHeight*float32(len(p.rowClients)))
}
