package rows

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// foot is the layout of the lines below the rows: the words of the arrows on a phone, the cut links, and the legend.
type foot struct {
	x, width                            float32 // the start of each line, and the width of the figure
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
func explain(o *Options, t *Table, s shape) string {
	hasCommits := o.showsCommits()
	switch {
	case s == solidCell && hasCommits:
		return "server knows it is committed"
	case s == dashedCell && hasCommits:
		return "not known to be committed"
	case s == plainCell && o.Logs && o.Plain:
		return "entry with its term"
	case s == stub && o.omitsEntries():
		return "other entries"
	case s == tick && o.Ticks:
		return "a leader has committed it"
	case s == redCorner && len(t.groups) > 0:
		return "an entry was removed here"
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

func arrangeFoot(st *style, tables []*Table, nameX, width float32) foot {
	const itemGap = 14
	f := foot{x: footX(st, nameX), width: width}
	var widths [shapeCount]float32
	for _, t := range tables {
		if bundles := len(bundlesOf(t)); st.narrow && bundles > 0 {
			if t.moving { // nobody reads more than a line while the film plays
				bundles = 1
			}
			f.messageLines = max(f.messageLines, bundles)
		}
		if t.cuts != "" {
			f.cutLines = 1
			f.right = max(f.right, f.x+regularWidth(t.cuts))
		}
		for s := range shapeCount {
			widths[s] = max(widths[s], regularWidth(explain(&st.options, t, s)))
		}
	}

	x := width // so that the first item begins a line
	for s := range shapeCount {
		if widths[s] == 0 {
			continue
		}
		if x+legendIcon+widths[s] > width {
			x = f.x
			f.legendLines++
		}
		f.legend = append(f.legend, legendItem{shape: s, x: x, line: f.legendLines - 1})
		f.right = max(f.right, x+legendIcon+widths[s])
		x += legendIcon + widths[s] + itemGap
	}
	return f
}

func footX(st *style, nameX float32) float32 {
	if st.narrow {
		return 6
	}
	if st.options.besideRing() {
		return min(nameX, 30)
	}
	return nameX + 2
}

// draw writes the lines of a table from top on.
func (f *foot) draw(p cellPainter, t *Table, top float32) {
	x := f.x
	y := top + footLine/2
	for i, b := range bundlesOf(t) {
		if i < f.messageLines {
			p.writeBold(x, y+footLine*float32(i), b.words(t.rows, f.width-x), smallText, draw.Left, p.colour(b.arrows[0].tone))
		}
	}
	y += footLine * float32(f.messageLines)

	p.write(x, y, t.cuts, draw.Left, p.theme.Danger)
	y += footLine * float32(f.cutLines)

	for _, item := range f.legend {
		if words := explain(&p.style.options, t, item.shape); words != "" {
			at := draw.Point{X: item.x + 6, Y: y + footLine*float32(item.line)}
			drawShape(p, item.shape, at)
			p.write(item.x+legendIcon, at.Y, words, draw.Left, p.theme.Dim)
		}
	}
}

func drawShape(p cellPainter, s shape, at draw.Point) {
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
	case p.style.options.Match && p.style.options.Next:
		p.list.Circle(draw.Point{X: at.X - 4, Y: at.Y}, 3, th.Text, 0, 0)
		draw.ArrowHead(p.list, draw.Point{X: at.X + 4, Y: at.Y}, draw.Point{Y: -1}, 7, th.Text)
	case p.style.options.Match:
		p.list.Circle(at, 4, th.Text, 0, 0)
	default:
		draw.ArrowHead(p.list, at, draw.Point{Y: -1}, 9, th.Text)
	}
}
