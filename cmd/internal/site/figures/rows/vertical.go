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
	groupsY  float32 // the line between the logs and the overwritten entries
	footY    float32
}

// rowPlace has the y at which each part of a row begins, in their order.
type rowPlace struct {
	top    float32 // the heading of a minority, if one begins here
	state  float32 // only in a stacked layout
	cells  float32
	height float32 // of the cells, or of the card of a client
	note   float32 // the words of a mark
	wall   float32 // the line of a partition, if any frame has one here
	end    float32
}

const (
	rowMargin = 4                          // above a table, below its headings, and above the words of a mark
	stateRoom = lineHeight + 1             // a stacked state, and a pixel between it and the cells
	noteRoom  = rowMargin + noteHeight + 2 // the words of a mark, with their margins above and below
)

// rowDemand has the extras that a row needs in some frame.
type rowDemand struct{ sideHeading, progress, note, wall bool }

func rowDemands(tables []*Table) []rowDemand {
	demands := make([]rowDemand, len(tables[0].rows))
	hasGroups := slices.ContainsFunc(tables, func(t *Table) bool { return len(t.groups) > 0 })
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
			isLast := m.row == len(t.rows)-1 && !t.rows[m.row].isClient() && len(t.tallies) == 0
			usesRoomOfGroups := isLast && hasGroups && len(t.groups) == 0
			if m.words != "" && !usesRoomOfGroups {
				demands[m.row].note = true
			}
		}
	}
	return demands
}

// withEvenGaps returns demands in which all gaps between servers have the room for words, if one of them needs it.
func withEvenGaps(demands []rowDemand, t *Table) []rowDemand {
	even := slices.Clone(demands)
	first, last := t.serverRows()
	aboveAServer := even[first:last] // words stand below their row, so those of the last server are in no gap
	needsWords := slices.ContainsFunc(aboveAServer, func(d rowDemand) bool { return d.note })
	for i := range aboveAServer {
		aboveAServer[i].note = needsWords
	}
	return even
}

// arrangeRows returns the places of the rows, for the columns of h.
func arrangeRows(st *style, h *horizontal, tables []*Table, demands []rowDemand) (v vertical) {
	firstServer, lastServer := tables[0].serverRows()
	tallies, groups := 0, 0
	for _, t := range tables {
		tallies = max(tallies, len(t.tallies))
		groups = max(groups, len(t.groups))
	}

	y := float32(rowMargin)
	for i, d := range demands {
		if i == firstServer {
			y += headingHeight(st, h, tables[0].columns)
			v.headingY = y - rowMargin
		}
		v.rows = append(v.rows, placeRow(st, h, &tables[0].rows[i], d, y))
		y = v.rows[i].end
		if i == lastServer {
			v.talliesY = y
			y += tallyHeight * float32(tallies)
			v.groupsY = y
			y += (st.rowGap + st.cellHeight) * float32(groups)
			if groups > 0 {
				y += rowMargin
			}
		}
	}
	v.footY = y
	return v
}

// placeRow places the parts of a row from top on. With a cellHeight of 36 and a rowGap of 8, a plain row at 100 ends
// at 144. With a note, the words take 140 to 158, and the row ends at 164.
func placeRow(st *style, h *horizontal, r *row, d rowDemand, top float32) rowPlace {
	place := rowPlace{top: top, height: st.heightOf(r)}
	y := top
	if d.sideHeading {
		y += st.sideRoom
	}
	if h.stacked && !r.isClient() {
		place.state = y
		y += stateRoom
	}

	var inset float32 // of the cells in the box of their disk
	if st.options.Disk && h.log.w > 0 && !r.isClient() {
		inset = storePadding
	}
	place.cells = y + inset
	y += place.height + 2*inset
	if d.progress {
		y += progressRoom
	}

	place.note = y + rowMargin
	if d.note { // it may use half of the gap below it
		y += noteRoom - st.rowGap/2
	}
	y += st.rowGap
	if d.wall { // it lies in the middle of the gap, which it widens
		place.wall = y + (st.wallRoom-st.rowGap)/2
		y += st.wallRoom
	}
	place.end = y
	return place
}

// headingHeight returns the room above the first server: for the names of the stores, and those of the columns.
func headingHeight(st *style, h *horizontal, columns []column) (height float32) {
	const storeLine, gap = 20, 6
	lines := 0
	if len(h.slots) > 0 {
		lines = 1
	}
	if slices.ContainsFunc(columns, func(c column) bool { return c.part != article.PartDisk && c.part != article.PartMemory }) {
		lines = 2
	}
	if st.options.Disk {
		height = storeLine
	}
	return height + float32(lines*lineHeight) + h.indexRise() + gap
}
