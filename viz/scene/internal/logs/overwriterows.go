package logs

import (
	"cmp"
	"slices"

	"raftarium/viz/scene/internal/thing"
)

// overwriteRows is the layout of the rows below the logs.
type overwriteRows struct {
	// groups has the position in overwrites.list for each row. The oldest is at the top, so a new row moves no other.
	groups [maxGroups]uint8
	count  int
	framed int     // the result of framedRows
	top    float32 // the upper edge of the first row
	pitch  float32 // the distance from one row to the next
	height float32 // the room that the rows take from the legend now; it grows smoothly
}

// dividerRoom is the height that the line above the rows adds, at scale 1.
const dividerRoom = 4

// placeOverwriteRows gives the rows that have room to the most important groups in view.
func placeOverwriteRows(geo *geometry, o *overwrites, in *In) overwriteRows {
	divider := geo.style.Pt(dividerRoom)
	rows := overwriteRows{top: geo.cells.Y + geo.cells.H + divider, pitch: geo.rowPitch - geo.progressHeight}
	for k := range o.groups() {
		if from, to := geo.ownColumns(o.list[k].from(), o.list[k].to()); from <= to && rows.count < geo.maxOverwriteRows {
			rows.groups[rows.count] = uint8(k)
			rows.count++
		}
	}
	slices.SortFunc(rows.groups[:rows.count], func(a, b uint8) int {
		g, h := &o.list[a], &o.list[b]
		return cmp.Or(cmp.Compare(g.event, h.event), cmp.Compare(g.servers, h.servers), cmp.Compare(g.from(), h.from()))
	})

	used := min(in.Motion.usedRows(rows.count), geo.overwriteRoom)
	if in.Series != nil { // its legend keeps its place
		used = geo.overwriteRoom
	}
	rows.height = used*rows.pitch + min(used, 1)*divider
	rows.framed = rows.framedRows(o, &in.Subject)
	return rows
}

// y returns the upper edge of a row.
func (r *overwriteRows) y(row int) float32 { return r.top + r.pitch*float32(row) }

// framedRows returns the number of rows through which the frame of the subject's column runs. It includes an overwrite
// that begins in this column, because the caption is then about that. A badge must hang below all rows.
func (r *overwriteRows) framedRows(o *overwrites, subject *thing.Subject) int {
	if subject.Voters != 0 {
		return r.count
	}
	for row, k := range slices.Backward(r.groups[:r.count]) {
		if g := &o.list[k]; g.from() == subject.Index && g.hasSubject(subject) {
			return row + 1
		}
	}
	return 0
}

// hasRow reports whether the group at a position of overwrites.list has a row.
func (r *overwriteRows) hasRow(k int) bool { return slices.Contains(r.groups[:r.count], uint8(k)) }
