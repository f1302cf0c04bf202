package scene

import (
	"slices"
	"sort"
	"strconv"

	"raftarium/netsim/cluster/check"
	exam "raftarium/netsim/cluster/history"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// WrittenHistory is the input of the diagram of a history that a person wrote down. Such a history has no
// clock, so the diagram gives all its times equal distances.
type WrittenHistory struct {
	*exam.Answer
	// Asking hides the answer.
	Asking bool
}

// VerdictColor returns the colour of the answer.
func (in WrittenHistory) VerdictColor(th *ui.Theme) draw.Color {
	switch {
	case in.Linearizable == check.No:
		return th.Danger
	case in.Decided():
		return th.OK
	}
	return th.Warning
}

// The heights of the axis and of a row, at scale 1.
const (
	writtenAxis = 24
	writtenRow  = 46
)

// writtenPlot is the layout of a WrittenHistory.
type writtenPlot struct {
	*canvas
	WrittenHistory
	area       draw.Rect
	times      []exam.Time  // the starts and the ends, in order
	left, slot float32      // the place of the first time, and the distance to the next
	bars       []writtenBar // of each operation
	owners     []string     // of each row
}

type writtenBar struct {
	row           int
	from, to      float32
	label         string
	labelX, until float32 // until is the right edge of the bar or its label
}

// layWritten gives a client a further row where its bars or their labels would overlap.
func (f *Frame) layWritten(area draw.Rect, in WrittenHistory) *writtenPlot {
	p := &writtenPlot{canvas: f.canvas(), WrittenHistory: in, area: area, bars: make([]writtenBar, len(in.Ops))}
	for _, o := range in.Ops {
		p.times = append(p.times, o.Start, o.End)
		p.left = max(p.left, min(p.width(o.Client, draw.SansBold, sizeBody), area.W/5))
	}
	sort.SliceStable(p.times, func(i, k int) bool { return p.times[i] < p.times[k] })
	p.times, p.left = slices.Compact(p.times), area.X+p.left+p.pt(18)
	right := area.X + area.W - p.pt(12)
	p.slot = (right - p.left) / float32(max(len(p.times)-1, 1))
	for _, client := range in.Clients {
		var rows [][]*writtenBar
		for i := range in.Ops {
			o, b := &in.Ops[i], &p.bars[i]
			if o.Client != client {
				continue
			}
			b.from, b.to, b.label = p.x(o.Start), p.x(o.End), p.fit(o.String(), draw.Sans, sizeBody, right-p.left)
			w := p.width(b.label, draw.Sans, sizeBody)
			b.labelX = min(max((b.from+b.to-w)/2, p.left), right-w)
			b.until = max(b.to, b.labelX+w) + p.pt(4)
			row := slices.IndexFunc(rows, func(row []*writtenBar) bool {
				return !slices.ContainsFunc(row, func(c *writtenBar) bool { return min(b.from, b.labelX) < c.until && min(c.from, c.labelX) < b.until })
			})
			if row < 0 {
				row, rows = len(rows), append(rows, nil)
			}
			b.row, rows[row] = len(p.owners)+row, append(rows[row], b)
		}
		p.owners = append(p.owners, slices.Repeat([]string{client}, len(rows))...)
	}
	return p
}

// x returns the place of a time between the first start and the last end.
func (p *writtenPlot) x(t exam.Time) float32 {
	i, exact := slices.BinarySearch(p.times, t)
	switch {
	case exact:
		return p.left + p.slot*float32(i)
	case i == len(p.times) || p.times[i] == exam.Never:
		return p.left + p.slot*(float32(i)-0.5)
	}
	return p.left + p.slot*(float32(i)-float32(p.times[i]-t)/float32(p.times[i]-p.times[i-1]))
}

// y returns the middle of the bars in a row.
func (p *writtenPlot) y(row int) float32 {
	return p.area.Y + p.pt(writtenAxis+writtenRow*float32(row+1)-14)
}

func (p *writtenPlot) height() float32 { return p.pt(writtenAxis + writtenRow*float32(len(p.owners))) }

// WrittenHeight returns the height of [Frame.Written] at a width.
func (f *Frame) WrittenHeight(width float32, in WrittenHistory) float32 {
	return f.layWritten(draw.Rect{W: width}, in).height()
}

// Written draws the operations as bars, with the points of their order or with the results that contradict
// each other.
func (f *Frame) Written(area draw.Rect, in WrittenHistory) {
	p := f.layWritten(area, in)
	p.axis()
	for row, client := range p.owners {
		if row == 0 || client != p.owners[row-1] {
			p.text(draw.Point{X: area.X, Y: p.y(row)}, p.fit(client, draw.SansBold, sizeBody, area.W/5+1), draw.SansBold, sizeBody, draw.Left, p.theme.Text)
		}
	}
	for i := range p.bars {
		p.bar(i)
	}
	for n, s := range in.Order {
		if !in.Asking {
			at, rank := draw.Point{X: p.x(s.Point), Y: p.y(p.bars[s.Op].row)}, strconv.Itoa(n+1)
			r := p.textRect(at, p.width(rank, draw.SansBold, sizeNote)+p.pt(11), sizeNote+2, draw.Center)
			p.List.Rect(r, r.H/2, p.theme.Accent)
			p.text(at, rank, draw.SansBold, sizeNote, draw.Center, p.theme.OnAccent)
		}
	}
}

func (p *writtenPlot) axis() {
	taken := p.area.X
	for _, t := range p.times {
		if t == exam.Never {
			break
		}
		at, label := draw.Point{X: p.x(t), Y: p.area.Y + p.pt(10)}, t.String()
		p.List.Rect(draw.Rect{X: at.X - 0.5, Y: p.area.Y + p.pt(writtenAxis-4), W: 1, H: p.height() - p.pt(writtenAxis-4)}, 0, p.theme.Line)
		if half := p.width(label, draw.Sans, sizeNote)/2 + 2; at.X-half >= taken && at.X+half <= p.area.X+p.area.W {
			p.text(at, label, draw.Sans, sizeNote, draw.Center, p.theme.Dim)
			taken = at.X + half
		}
	}
}

func (p *writtenPlot) bar(i int) {
	o, b, th := &p.Ops[i], &p.bars[i], p.theme
	r := draw.Rect{X: b.from - 1, Y: p.y(b.row) - p.pt(6), W: b.to - b.from + 2, H: p.pt(12)}
	fill, line, ink := th.Raised.Mix(th.Dim, 0.18), th.Dim, th.Text
	words := "from " + o.Start.String() + " to " + o.End.String()
	switch {
	case !p.Asking && slices.Contains(p.Proof, i):
		fill, line, ink, words = th.Background.Mix(th.Danger, 0.2), th.Danger, th.Danger, words+", part of the contradiction"
	case o.Kind == exam.Get:
		fill = th.Background
	}
	if o.Pending() {
		words = "from " + o.Start.String() + ", without a reply"
		p.List.DashedBox(r, 3, fill, line, 1.25, 5, 3)
	} else {
		p.List.Box(r, min(3, r.W/2), fill, line, 1.25)
	}
	p.text(draw.Point{X: b.labelX, Y: r.Y - p.pt(13)}, b.label, draw.Sans, sizeBody, draw.Left, ink)
	p.Tree.Add(ui.Node{ID: "written/operation/" + strconv.Itoa(i+1), Role: ui.RoleImage, Label: o.Client + ": " + o.String(), Value: words, Rect: r})
}
