package rows

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// footer lays out the lines below the rows: arrow labels (on phones), cut links and the legend.
type footer struct {
	x, width                            float32 // the lines' left edge, and the figure's width
	messageLines, cutLines, legendLines int
	legend                              []legendItem
	right                               float32 // right edge of the longest cut-link or legend line
}

func (f *footer) height() float32 {
	return footerLine * float32(f.messageLines+f.cutLines+f.legendLines)
}

// legendItem explains a shape. Its space is reserved in every frame, but it's drawn only when the shape is in use.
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
	progressMarker
	// These are last, because they come and go.
	redCorner
	skippedCell
	shapeCount
)

const legendIcon = 17 // width reserved for an item's icon

// legendText returns the legend entry for s, or "" if t doesn't use that shape.
func legendText(o *Options, t *Table, s shape) string {
	hasCommits := o.showsCommits()
	switch {
	case s == solidCell && hasCommits:
		return "server knows it is committed"
	case s == dashedCell && hasCommits:
		return "not known to be committed"
	case s == plainCell && o.Logs && o.Plain:
		return "entry with its term"
	case s == stub && o.omitsEntries() && !o.Logs: // before a log, the heading "entry 3" explains it
		return "other entries"
	case s == tick && o.Ticks:
		return "a leader has committed it"
	case s == redCorner && len(t.groups) > 0:
		return "entry removed here"
	case s == skippedCell && hasCommits && slices.ContainsFunc(t.rows, hasSkippedCell):
		return "committed, but skipped as a duplicate"
	case s == progressMarker:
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

func arrangeFooter(st *style, tables []*Table, nameX, width float32) footer {
	const itemGap = 14
	f := footer{x: footerX(st, nameX), width: width}
	var widths [shapeCount]float32
	for _, t := range tables {
		if bundles := len(bundleArrows(t)); st.narrow && bundles > 0 {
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
			widths[s] = max(widths[s], regularWidth(legendText(&st.options, t, s)))
		}
	}

	x := width // force a new line for the first item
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

func footerX(st *style, nameX float32) float32 {
	if st.narrow {
		return 6
	}
	if st.options.besideRing() {
		return min(nameX, 30)
	}
	return nameX + 2
}

// draw paints t's footer, starting at y = top.
func (f *footer) draw(p cellPainter, t *Table, top float32) {
	x := f.x
	y := top + footerLine/2
	for i, b := range bundleArrows(t) {
		if i < f.messageLines {
			p.writeBold(x, y+footerLine*float32(i), b.summary(t.rows, f.width-x), smallText, draw.Left, p.colour(b.arrows[0].tone))
		}
	}
	y += footerLine * float32(f.messageLines)

	p.write(x, y, t.cuts, draw.Left, p.theme.Danger)
	y += footerLine * float32(f.cutLines)

	for _, item := range f.legend {
		if words := legendText(&p.style.options, t, item.shape); words != "" {
			at := draw.Point{X: item.x + 6, Y: y + footerLine*float32(item.line)}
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
