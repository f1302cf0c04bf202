package rows

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// One column of a figure is wide enough for an overwritten entry beside its successor, each with its command and its
// term. In the other columns, the two share a cell:
//
//	 entry 2               3
//	[v=a   ] -> [v=b   ]  [get v]  overwritten
//	[term 2]    [term 3]  [no-op]

// wideColumn returns the index of that column, or 0 if no frame has an overwrite. It is a marked entry that has replaced
// another one, or else the beginning of the latest overwrite. The order of the tables does not matter, so all choices of
// a figure get the same column.
func wideColumn(tables []*Table) raft.Index {
	type candidate struct {
		event netsim.EventID
		index raft.Index
	}
	var subjects, beginnings []candidate
	for _, t := range tables {
		for _, r := range t.rows {
			for _, c := range r.cells {
				if r.overwrittenAt(c.index) == nil {
					continue
				}
				if t.marksEntry(c.index) {
					subjects = append(subjects, candidate{r.lastOverwrite.Event, c.index})
				}
				if c.index >= r.lastOverwrite.From { // the figure may omit the column From itself
					beginnings = append(beginnings, candidate{r.lastOverwrite.Event, c.index})
				}
			}
		}
	}

	latestThenLeftmost := func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.event, a.event), cmp.Compare(a.index, b.index))
	}
	for _, candidates := range [][]candidate{subjects, beginnings} {
		if len(candidates) > 0 {
			return slices.MinFunc(candidates, latestThenLeftmost).index
		}
	}
	return 0
}

// marksEntry reports whether a mark is about one index alone.
func (t *Table) marksEntry(i raft.Index) bool {
	return slices.ContainsFunc(t.marks, func(m mark) bool { return m.first == i && m.last == i })
}

// withTerm returns a cell that names its term, even in a figure that usually has the number of the request there.
func (o *Options) withTerm(c cell) cell {
	if !o.Plain && !c.unsaved {
		c.label.detail = termWord(c.term)
	}
	c.halves = label{}
	return c
}

// pairRects returns the places of an overwritten entry and of its successor in the wide column.
func (p *painter) pairRects(row int) (old, successor draw.Rect) {
	old = p.cellRect(row, p.wideIndex)
	old.W = (old.W - p.pairGap) / 2
	successor = old
	successor.X += old.W + p.pairGap
	return old, successor
}

// overwrite draws an overwritten entry of a row, with its successor if it has one.
func (p *painter) overwrite(row int, old cell) {
	r := &p.table.rows[row]
	switch successor := r.cellAt(old.index); {
	case old.index == p.wideIndex:
		left, right := p.pairRects(row)
		p.struckCell(p.options.withTerm(old), left)
		if successor != nil {
			p.successorArrow(span{left.X + left.W, p.pairGap}, left.Center().Y)
			p.cell(p.options.withTerm(*successor), right, r.up)
		}
	case successor != nil:
		p.sharedCell(row, old, *successor)
	default:
		p.struckCell(old, p.cellRect(row, old.index))
	}
}

func (p *painter) successorArrow(gap span, y float32) {
	const width, headSize = 1.5, 6
	head := draw.Point{X: gap.end() - headSize, Y: y}
	p.list.Line(p.theme.Text, width, draw.Point{X: gap.x + 1, Y: y}, head)
	draw.ArrowHead(p.list, head, draw.Point{X: 1}, headSize, p.theme.Text)
}

// sharedCell draws an overwritten entry above its successor. Both show a command or both a term, because a command above
// a term would read as one entry.
func (p *painter) sharedCell(row int, old, successor cell) {
	const gap = 1
	if old.label.title == "" || successor.label.title == "" {
		for _, c := range []*cell{&old, &successor} {
			c.label.title = termWord(c.term)
			c.halves = label{"term", number(c.term)}
		}
	}

	half := p.cellRect(row, old.index)
	half.H = (half.H - gap) / 2
	p.struckCell(old, half)
	half.Y += half.H + gap
	p.cell(successor, half, p.table.rows[row].up)
}

// entriesRect returns the rectangle around some entries of a row, without an overwritten one at their left.
func (p *painter) entriesRect(row int, first, last raft.Index) draw.Rect {
	place := p.cellsSpan(first, last)
	if first == p.wideIndex && p.table.rows[row].overwrittenAt(first) != nil {
		_, successor := p.pairRects(row)
		place = span{successor.X, place.end() - successor.X}
	}
	return p.rect(row, place)
}
