package rows

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// foot is the layout of the lines below the rows: the words of the arrows on a phone, the cut links, and the legend.
type foot struct {
	messageLines, cutLines, legendLines int
	legend                              []legendItem
	right                               float32 // the end of the longest line of cut links or of the legend
}

func (f *foot) height() float32 { return footLine * float32(f.messageLines+f.cutLines+f.legendLines) }

// legendItem explains a shape. It has its place in all frames, but shows only in those that have the shape.
type legendItem struct {
	shape shape
	x     float32
	line  int
}

type shape int

const (
	solidCell shape = iota
	dashedCell
	plainCell
	tick
	stub
	belief
	// These are last, because they come and go.
	redCorner
	skippedCell
	shapeCount
)

const legendIcon = 17 // the room of the shape before its words

// explain returns the words of the legend for a shape, or "" if the table does not have it.
func (l *Layout) explain(t *Table, s shape) string {
	o := &l.options
	hasCommits := o.showsCommits()
	switch {
	case s == solidCell && hasCommits:
		return "server knows it is committed"
	case s == dashedCell && hasCommits:
		return "does not know"
	case s == plainCell && o.Logs && o.Plain:
		return "entry with its term"
	case s == stub && o.omitsEntries():
		return "other entries"
	case s == tick && o.Ticks:
		return "a leader has committed it"
	case s == redCorner && len(t.groups) > 0:
		return "an entry was overwritten here"
	case s == skippedCell && hasCommits && slices.ContainsFunc(t.rows, hasSkippedCell):
		return "committed, but skipped as a duplicate"
	case s == belief:
		for i := range t.rows {
			if leader := t.rows[i].progress.leader; leader != raft.None {
				return "what " + words.Name(leader) + " believes about the follower"
			}
		}
	}
	return ""
}

func hasSkippedCell(r row) bool {
	return slices.ContainsFunc(r.cells, func(c cell) bool { return c.skipped })
}

func (l *Layout) arrangeFoot(tables []*Table) (f foot) {
	const itemGap = 14
	var widths [shapeCount]float32
	for _, t := range tables {
		if bundles := len(t.bundles()); l.narrow && bundles > 0 {
			if t.moving { // nobody reads more than a line while the film plays
				bundles = 1
			}
			f.messageLines = max(f.messageLines, bundles)
		}
		if t.cuts != "" {
			f.cutLines = 1
			f.right = max(f.right, l.footX()+regularWidth(t.cuts))
		}
		for s := range shapeCount {
			widths[s] = max(widths[s], regularWidth(l.explain(t, s)))
		}
	}

	left := l.footX()
	x := l.Width // so that the first item begins a line
	for s := range shapeCount {
		if widths[s] == 0 {
			continue
		}
		if x+legendIcon+widths[s] > l.Width {
			x = left
			f.legendLines++
		}
		f.legend = append(f.legend, legendItem{shape: s, x: x, line: f.legendLines - 1})
		f.right = max(f.right, x+legendIcon+widths[s])
		x += legendIcon + widths[s] + itemGap
	}
	return f
}

func (l *Layout) footX() float32 {
	if l.narrow {
		return 6
	}
	if l.options.besideRing() {
		return min(l.nameX, 30)
	}
	return l.nameX + 2
}

func (p *painter) drawFoot() {
	x := p.footX()
	y := p.footY + footLine/2
	for i, b := range p.table.bundles() {
		if i < p.foot.messageLines {
			p.writeBold(x, y+footLine*float32(i), p.table.words(&b, p.Width-x), smallText, draw.Left, p.colour(b.arrows[0].tone))
		}
	}
	y += footLine * float32(p.foot.messageLines)

	p.write(x, y, p.table.cuts, draw.Left, p.theme.Danger)
	y += footLine * float32(p.foot.cutLines)

	for _, item := range p.foot.legend {
		if words := p.explain(p.table, item.shape); words != "" {
			at := draw.Point{X: item.x + 6, Y: y + footLine*float32(item.line)}
			p.shape(item.shape, at)
			p.write(item.x+legendIcon, at.Y, words, draw.Left, p.theme.Dim)
		}
	}
}

func (p *painter) shape(s shape, at draw.Point) {
	th := p.theme
	box := draw.Rect{X: at.X - 6, Y: at.Y - 6, W: 12, H: 12}
	switch {
	case s == solidCell:
		p.list.Rect(box, 3, th.Dim)
	case s == dashedCell:
		p.list.DashedBox(box.Inset(0.5), 3, 0, th.Dim, 1.25, 3, 2)
	case s == plainCell:
		p.list.Rect(box.Inset(-1), 3, th.Panel.Mix(p.termColour(1), 0.34))
		p.writeBold(at.X, at.Y, "1", smallText, draw.Center, th.Text)
	case s == skippedCell:
		p.list.Box(box.Inset(0.5), 3, th.Panel.Mix(th.Dim, 0.3), th.Dim, 1.25)
	case s == stub:
		p.stubBox(box)
	case s == tick:
		draw.Check(p.list, at, 5, th.OK)
	case s == redCorner:
		p.list.Rect(box, 3, th.Line)
		p.corner(box)
	case p.options.Match && p.options.Next:
		p.list.Circle(draw.Point{X: at.X - 4, Y: at.Y}, 3, th.Text, 0, 0)
		draw.ArrowHead(p.list, draw.Point{X: at.X + 4, Y: at.Y}, draw.Point{Y: -1}, 7, th.Text)
	case p.options.Match:
		p.list.Circle(at, 4, th.Text, 0, 0)
	default:
		draw.ArrowHead(p.list, at, draw.Point{Y: -1}, 9, th.Text)
	}
}
