package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/raft"
)

// vertical holds a layout's y coordinates. Client rows can come above the headings or below the tallies.
type vertical struct {
	headingY float32 // bottom of the headings, just above the first server
	rows     []rowLayout
	talliesY float32 // top of the tallies, just below the last server
	groupsY  float32 // the line between the logs and the overwritten entries
	footerY  float32
}

// rowLayout holds the y coordinate of each part of a row, from top to bottom.
type rowLayout struct {
	top    float32 // a minority's heading, if one starts here
	state  float32 // only in a stacked layout
	cells  float32
	height float32 // height of the cells or the client's card
	note   float32
	wall   float32 // set only if some frame has a wall here
	end    float32
}

const (
	rowMargin  = 4                          // above the table, below the headings and above a note
	stateSpace = lineHeight + 1             // a stacked state, plus a one-pixel gap
	noteSpace  = rowMargin + noteHeight + 2 // a note and its vertical margins
)

// rowExtras records which optional parts a row needs in at least one frame.
type rowExtras struct{ sideHeading, progress, note, wall bool }

func findRowExtras(tables []*Table) []rowExtras {
	extras := make([]rowExtras, len(tables[0].rows))
	hasGroups := slices.ContainsFunc(tables, func(t *Table) bool { return len(t.groups) > 0 })
	for _, t := range tables {
		for i := range t.rows {
			r, extra := &t.rows[i], &extras[i]
			extra.progress = extra.progress || r.progress.leader != raft.None
			extra.wall = extra.wall || r.wall
		}
		for _, side := range t.minorities {
			extras[side.first].sideHeading = true
		}
		for _, m := range t.marks {
			isLast := m.row == len(t.rows)-1 && !t.rows[m.row].isClient() && len(t.tallies) == 0
			usesGroupSpace := isLast && hasGroups && len(t.groups) == 0
			if m.note != "" && !usesGroupSpace {
				extras[m.row].note = true
			}
		}
	}
	return extras
}

// withEvenGaps returns a copy of extras that reserves space for a note in every gap between servers, if any gap needs
// it.
func withEvenGaps(extras []rowExtras, t *Table) []rowExtras {
	even := slices.Clone(extras)
	first, last := t.serverRows()
	aboveAServer := even[first:last] // notes go below their row, so the last server's isn't in a gap
	needsNote := slices.ContainsFunc(aboveAServer, func(d rowExtras) bool { return d.note })
	for i := range aboveAServer {
		aboveAServer[i].note = needsNote
	}
	return even
}

// arrangeRows computes the vertical layout that goes with h.
func arrangeRows(st *style, h *horizontal, tables []*Table, extras []rowExtras) (v vertical) {
	firstServer, lastServer := tables[0].serverRows()
	tallies, groups := 0, 0
	for _, t := range tables {
		tallies = max(tallies, len(t.tallies))
		groups = max(groups, len(t.groups))
	}

	y := float32(rowMargin)
	for i, extra := range extras {
		if i == firstServer {
			y += headingHeight(st, h, tables[0].columns)
			v.headingY = y - rowMargin
		}
		v.rows = append(v.rows, placeRow(st, h, &tables[0].rows[i], extra, y))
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
	v.footerY = y
	return v
}

// placeRow positions a row's parts, starting at top. With a cellHeight of 36 and a rowGap of 8, a plain row at 100 ends
// at 144. A note would occupy 140 to 158, and the row would end at 164.
func placeRow(st *style, h *horizontal, r *row, extras rowExtras, top float32) rowLayout {
	place := rowLayout{top: top, height: st.heightOf(r)}
	y := top
	if extras.sideHeading {
		y += st.sideSpace
	}
	if h.stacked && !r.isClient() {
		place.state = y
		y += stateSpace
	}

	var inset float32 // padding inside the disk box
	if st.options.Disk && h.log.w > 0 && !r.isClient() {
		inset = storePadding
	}
	place.cells = y + inset
	y += place.height + 2*inset
	if extras.progress {
		y += progressSpace
	}

	place.note = y + rowMargin
	if extras.note { // a note may use half of the gap below it
		y += noteSpace - st.rowGap/2
	}
	y += st.rowGap
	if extras.wall { // widen the gap and centre the wall in it
		place.wall = y + (st.wallSpace-st.rowGap)/2
		y += st.wallSpace
	}
	place.end = y
	return place
}

// headingHeight returns the height of the disk, memory and column headings above the first server.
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
