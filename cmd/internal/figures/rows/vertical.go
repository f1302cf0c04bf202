package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/raft"
)

// vertical has the places of a layout from top to bottom. Clients can stand above the headings, and below the tallies.
type vertical struct {
	headingY float32 // the bottom of the headings, which stand above the first server
	rows     []rowPlace
	talliesY float32 // the top of the counts of votes or copies, below the last server
	footY    float32
}

// rowPlace has the y at which each part of a row begins, in their order.
type rowPlace struct {
	top   float32 // the heading of a minority, if one begins here
	state float32 // only in a stacked layout
	cells float32
	note  float32 // the words of a mark
	wall  float32 // the line of a partition, if any frame has one here
	end   float32
}

// rowMargin is the room above a table, below its headings, and above the words of a mark.
const rowMargin = 4

// rowDemand has the extras that a row needs in some frame.
type rowDemand struct{ sideHeading, progress, note, wall bool }

func rowDemands(tables []*Table) []rowDemand {
	demands := make([]rowDemand, len(tables[0].rows))
	for _, t := range tables {
		for i := range t.rows {
			r, d := &t.rows[i], &demands[i]
			d.progress = d.progress || r.progress.leader != raft.None
			d.wall = d.wall || r.wall
		}
		for _, side := range t.minorities {
			demands[side.first].sideHeading = true
		}
		for _, m := range t.marks {
			demands[m.row].note = demands[m.row].note || m.words != ""
		}
	}
	return demands
}

// withEvenGaps returns demands in which all gaps between servers have the room for words, if one of them needs it.
func withEvenGaps(demands []rowDemand, t *Table) []rowDemand {
	even := slices.Clone(demands)
	first, last := t.serverRows()
	needsWords := slices.ContainsFunc(demands[first:last], func(d rowDemand) bool { return d.note })
	for i := first; i < last; i++ {
		even[i].note = needsWords
	}
	return even
}

// arrangeRows returns the places of the rows. The layout must have its horizontal places already.
func (l *Layout) arrangeRows(tables []*Table, demands []rowDemand) (v vertical) {
	firstServer, lastServer := tables[0].serverRows()
	tallies := 0
	for _, t := range tables {
		tallies = max(tallies, len(t.tallies))
	}

	y := float32(rowMargin)
	for i, d := range demands {
		if i == firstServer {
			y += l.headingHeight(tables[0].columns)
			v.headingY = y - rowMargin
		}
		v.rows = append(v.rows, l.placeRow(&tables[0].rows[i], d, y))
		y = v.rows[i].end
		if i == lastServer {
			v.talliesY = y
			y += tallyHeight * float32(tallies)
		}
	}
	v.footY = y
	return v
}

func (l *Layout) placeRow(r *row, d rowDemand, top float32) rowPlace {
	place := rowPlace{top: top}
	y := top
	if d.sideHeading {
		y += l.sideRoom
	}
	if l.stacked && !r.isClient() {
		place.state = y
		y += lineHeight + 1
	}

	var inset float32 // of the cells in the box of their disk
	if l.options.Disk && l.log.w > 0 && !r.isClient() {
		inset = storePadding
	}
	place.cells = y + inset
	y += l.heightOf(r) + 2*inset
	if d.progress {
		y += progressRoom
	}

	place.note = y + rowMargin
	if d.note { // it may use half of the gap below it
		y += rowMargin + noteHeight + 2 - l.rowGap/2
	}
	y += l.rowGap
	if d.wall { // it lies in the middle of the gap, which it widens
		place.wall = y + (l.wallRoom-l.rowGap)/2
		y += l.wallRoom
	}
	place.end = y
	return place
}

func (l *Layout) heightOf(r *row) float32 {
	const clientHeight = 30
	if r.isClient() {
		return clientHeight
	}
	return l.cellHeight
}

// headingHeight returns the room above the first server: for the names of the stores, and those of the columns.
func (l *Layout) headingHeight(columns []column) (h float32) {
	const storeLine, gap = 20, 6
	lines := 0
	if len(l.slots) > 0 {
		lines = 1
	}
	if slices.ContainsFunc(columns, func(c column) bool { return c.part != article.PartDisk && c.part != article.PartMemory }) {
		lines = 2
	}
	if l.options.Disk {
		h = storeLine
	}
	return h + float32(lines*lineHeight) + l.indexRise() + gap
}
