package pair

import (
	"strconv"

	"raftarium/netsim/cluster/chart"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// The table of differences has a row for each fact in which the two futures differ, such as the leader or the value of
// a key. Its three columns are the name of the fact, its value in future A (side 0), and its value in future B (side
// 1).
//
// Lengths pass through Pt, which applies the user's text size, except for the small paddings.

// namesWidth is the width of the column with the names of the facts, at scale 1.
const namesWidth = 70

// drawDifferences draws the table of the facts that differ now. r is a cursor: each row sets r.H to its own height, and
// then moves r.Y below itself.
func (d *pairPlot) drawDifferences(r *draw.Rect) {
	if d.in.Compared.Events == 0 { // the first comparison is not finished
		d.drawSentence(r, "pair/now", "Comparing…", draw.SansBold, d.Theme.Dim)
		return
	}
	title := d.Texts.Begin().Str("Differences at ").Clock(d.in.Compared.At).Str(" s").End()
	d.drawSentence(r, "pair/now", title, draw.SansBold, d.Theme.Text)
	if len(d.in.Differences) == 0 {
		d.drawSentence(r, "pair/equal", "None in leader, terms, commits, values or operations.", draw.Sans, d.Theme.Dim)
		return
	}

	// The height of the rows is not known yet, so the table's node is as high as the view and the scrolled part
	// together.
	d.addVisible("pair/table", ui.RoleTable, title, draw.Rect{X: r.X, Y: r.Y, W: r.W, H: d.clip.H + d.in.Top})
	r.H = d.Pt(22)
	d.addVisible("pair/head", ui.RoleRow, "Futures", *r)
	d.addVisible("pair/head/fact", ui.RoleColumnHeader, "Fact", d.nameCell(*r))
	for side, letter := range pairLetters {
		cell := d.valueCell(*r, side)
		d.drawBadge(side, draw.Point{X: cell.X, Y: r.Y + d.Pt(9)})
		d.addVisible("pair/head/"+letter, ui.RoleColumnHeader, d.in.Names[side], cell)
	}
	r.Y += r.H

	for i := range d.in.Differences {
		diff := &d.in.Differences[i]
		r.H = d.drawDifference(diff, *r)
		d.addDifferenceNodes(diff, "fact/"+strconv.Itoa(i+1), *r)
		r.Y += r.H
	}
}

// nameCell returns the part of a row for the name of its fact.
func (d *pairPlot) nameCell(row draw.Rect) draw.Rect {
	row.W = d.Pt(namesWidth)
	return row
}

// valueCell returns the part of a row for the value in one future.
func (d *pairPlot) valueCell(row draw.Rect, side int) draw.Rect {
	names := d.Pt(namesWidth)
	each := (row.W - names) / 2
	return draw.Rect{X: row.X + names + each*float32(side), Y: row.Y, W: each - 6, H: row.H}
}

// addVisible adds the visible part of a node to the tree.
func (d *pairPlot) addVisible(id string, role ui.Role, label string, r draw.Rect) {
	if visible := r.Intersect(d.clip); !visible.Empty() {
		d.Tree.Add(ui.Node{ID: id, Role: role, Label: label, Rect: visible})
	}
}

// drawDifference draws one fact at the top of row, and returns the height that it needs.
func (d *pairPlot) drawDifference(diff *chart.Difference, row draw.Rect) (height float32) {
	const padding, nameLines, valueLines = 6, 2, 4
	th := d.Theme
	d.List.Rect(draw.Rect{X: row.X, Y: row.Y, W: row.W, H: 1}, 0, th.Line)
	row.Y += padding
	name := d.nameCell(row)
	name.W -= 4
	height = d.DrawWrapped(name, diff.What, draw.Sans, canvas.Small, nameLines, th.Dim)
	for side, v := range diff.Values {
		color := th.Text
		switch {
		case v.About.Violation != 0: // the value names a violation
			color = th.Danger
		case v.Term != 0: // the value belongs to a term, and has its colour
			color = th.Readable(th.Term(v.Term), th.Panel)
		}
		height = max(height, d.DrawWrapped(d.valueCell(row, side), v.Text, draw.Sans, canvas.Small, valueLines, color))
	}
	return height + 2*padding
}

// addDifferenceNodes adds the nodes of one row to the tree.
func (d *pairPlot) addDifferenceNodes(diff *chart.Difference, id string, row draw.Rect) {
	// A row that is scrolled out of view gets a tiny node in a corner, so that a screen reader still reads it.
	if !plane.Overlap(row, d.clip) {
		corner := draw.Rect{X: d.clip.X, Y: d.clip.Y + d.clip.H - 1, W: 1, H: 1}
		values := "A: " + diff.Values[0].Text + ", B: " + diff.Values[1].Text
		d.Tree.Add(ui.Node{ID: "pair/" + id, Role: ui.RoleText, Label: diff.What, Value: values, Rect: corner})
	}
	d.addVisible("pair/row/"+id, ui.RoleRow, diff.What, row)
	d.addVisible("pair/"+id, ui.RoleRowHeader, diff.What, d.nameCell(row))
	for side, v := range diff.Values {
		d.addNode(side, v.About, ui.Node{ID: id, Label: diff.What, Value: v.Text, Rect: d.valueCell(row, side)})
	}
}
