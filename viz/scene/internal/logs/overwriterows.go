package logs

import (
	"cmp"
	"slices"

	"raftarium/viz/scene/internal/thing"
)

// overwriteRows is the layout of the rows of overwritten entries below the logs.
type overwriteRows struct {
	// groups maps each row to an index in overwrites.list. The oldest is on top, so new rows don't move existing ones.
	groups [maxGroups]uint8
	count  int
	framed int     // the result of framedRows
	top    float32 // top of the first row
	pitch  float32 // the distance from one row to the next
	height float32 // animated height currently taken from the legend
}

// dividerHeight is the unscaled space for the line above these rows.
const dividerHeight = 4

// placeOverwriteRows assigns the available rows to the most important groups that have a cell in view.
func placeOverwriteRows(geo *geometry, o *overwrites, in *In) overwriteRows {
	divider := geo.style.Pt(dividerHeight)
	rows := overwriteRows{top: geo.cells.Y + geo.cells.H + divider, pitch: geo.rowPitch - geo.progressHeight}
	for k := range o.groups() {
		from, to := geo.visibleRange(o.list[k].from(), o.list[k].to())
		if hasCell := geo.cellFrom(from) <= to; hasCell && rows.count < geo.maxOverwriteRows {
			rows.groups[rows.count] = uint8(k)
			rows.count++
		}
	}
	slices.SortFunc(rows.groups[:rows.count], func(a, b uint8) int {
		g, h := &o.list[a], &o.list[b]
		return cmp.Or(cmp.Compare(g.event, h.event), cmp.Compare(g.servers, h.servers), cmp.Compare(g.from(), h.from()))
	})

	used := min(in.Motion.usedRows(rows.count), geo.overwriteSpace)
	if in.Series != nil { // keep the legend from moving
		used = geo.overwriteSpace
	}
	rows.height = used*rows.pitch + min(used, 1)*divider
	rows.framed = rows.framedRows(o, &in.Subject)
	return rows
}

// y returns the top of a row.
func (r *overwriteRows) y(row int) float32 { return r.top + r.pitch*float32(row) }

// framedRows returns how many of these rows the subject's frame extends over. It covers an overwrite that starts in the
// subject's column, because that's what the caption is about. With a badge it covers every row, since the badge must
// hang below them.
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

// hasRow reports whether overwrites.list[k] was given a row.
func (r *overwriteRows) hasRow(k int) bool { return slices.Contains(r.groups[:r.count], uint8(k)) }
