package pair

import (
	"strconv"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// tablePlot draws the panel that lists how the futures differ.
type tablePlot struct{ *surface }

// drawTable draws three parts in r: each future's first diverging event, the actions that differ, and the differences
// table. It returns the bottom of the content. d.in.First[side].Event is 0 if that future has no such event.
//
// The methods below that take a *draw.Rect use it as a cursor: they draw at its top, then move it down.
func (d tablePlot) drawTable(r draw.Rect) (bottom float32) {
	const (
		padding    = 14
		gap        = 24  // between the two columns
		wideTable  = 640 // wide enough for the parts to go side by side
		firstShare = 0.3 // the first column's fraction of the width
	)
	background := draw.Rect{X: r.X, Y: r.Y, W: r.W + 1, H: max(d.clip.Y+d.clip.H-r.Y, 0) + 1}
	d.List.Box(background, 0, d.Theme.Panel, d.Theme.Line, 1)
	r.X += padding
	r.Y += 12
	r.W -= 2 * padding

	if r.W < d.Pt(wideTable) {
		d.drawFirstEvents(&r)
		listed := d.actionsBeforeTable()
		d.drawActions(&r, listed)
		d.drawDifferences(&r)
		d.drawRemainingActions(&r, listed)
		return r.Y
	}

	first := r
	first.W = r.W * firstShare
	r.X = r.X + first.W + gap
	r.W = r.W - first.W - gap
	d.drawFirstEvents(&first)
	d.drawActions(&first, len(d.in.actions))
	d.drawDifferences(&r)
	return max(r.Y, first.Y)
}

// drawParagraph draws wrapped text at the top of r, and advances r.
func (d tablePlot) drawParagraph(r *draw.Rect, id, s string, font draw.Font, c draw.Color) {
	r.H = d.DrawSentence(*r, s, font, canvas.Body, 3, c) + 6
	d.addText(id, s, *r)
	r.Y += r.H
}

// drawFirstEvents describes each future's first event after the fork, and advances r.
func (d tablePlot) drawFirstEvents(r *draw.Rect) {
	d.drawParagraph(r, "pair/first", "First event that differs", draw.SansBold, d.Theme.Text)
	if d.in.First == [2]chart.DescribedEvent{} {
		status := "None so far."
		if d.in.Searching {
			status = "Searching…"
		}
		d.drawParagraph(r, "pair/same", status, draw.Sans, d.Theme.Dim)
	}

	order := [2]int{0, 1} // the side with the earlier event goes first
	if d.isLater(0) {
		order = [2]int{1, 0}
	}
	for _, side := range order {
		if d.in.First[side].Event != 0 {
			d.drawFirstEvent(r, side)
		}
	}
	r.Y += 10
}

// actionsBeforeTable returns how many actions to list above the table. A long list would push the table out of view.
func (d tablePlot) actionsBeforeTable() int {
	const longestList, startOfLongList = 5, 3
	if len(d.in.actions) > longestList {
		return startOfLongList
	}
	return len(d.in.actions)
}

// drawActions lists the first count actions in which the futures differ, and advances r. A title gives only the first of
// them, which need not be the cause of a different outcome. A single action needs no list, because it's the first event
// that differs.
func (d tablePlot) drawActions(r *draw.Rect, count int) {
	if len(d.in.actions) < 2 {
		return
	}
	d.drawParagraph(r, "pair/actions", "How B's actions differ from A's", draw.SansBold, d.Theme.Text)
	for i := range count {
		d.drawAction(r, i)
	}
	if remaining := len(d.in.actions) - count; remaining > 0 {
		d.drawParagraph(r, "pair/actions/count", strconv.Itoa(remaining)+" more are listed below the table.", draw.Sans, d.Theme.Dim)
	}
	r.Y += 10
}

// drawRemainingActions lists the actions from index first on, and advances r.
func (d tablePlot) drawRemainingActions(r *draw.Rect, first int) {
	if first == len(d.in.actions) {
		return
	}
	r.Y += 10
	d.drawParagraph(r, "pair/actions/more", "More actions that differ", draw.SansBold, d.Theme.Text)
	for i := first; i < len(d.in.actions); i++ {
		d.drawAction(r, i)
	}
}

func (d tablePlot) drawAction(r *draw.Rect, i int) {
	const maxLines = 4
	line := words.Capitalize(d.in.actions[i])
	r.H = d.DrawSentence(*r, line, draw.Sans, canvas.Small, maxLines, d.Theme.Text) + 4
	d.addText("pair/action/"+strconv.Itoa(i+1), line, *r)
	r.Y += r.H
}

// isLater reports whether side's first event comes after the other side's. If their times are equal, an action comes
// before any other event.
func (d tablePlot) isLater(side int) bool {
	own, other := d.in.First[side], d.in.First[1-side]
	switch {
	case other.Event == 0:
		return false
	case other.At == own.At:
		return other.Action && !own.Action
	}
	return other.At < own.At
}

// drawFirstEvent describes one side's first event, and advances r. The later of the two events may also happen in the
// other future, so it isn't presented as the difference.
func (d tablePlot) drawFirstEvent(r *draw.Rect, side int) {
	event := d.in.First[side]
	t := d.Texts.Begin()
	color := d.Theme.Text
	if d.isLater(side) {
		t.Str(pairLetters[side]).Str(" doesn't have that event. Its next event is at ")
		color = d.Theme.Dim
	}
	line := t.Clock(event.At).Str(" · ").Str(event.Text).End()

	maxLines := max(int(4/d.Pt(1)), 2) // 4 by default, and fewer for larger text
	d.drawBadge(side, draw.Point{X: r.X, Y: r.Y + d.Pt(8)})
	afterBadge := draw.Rect{X: r.X + d.Pt(badgeIndent), Y: r.Y, W: r.W - d.Pt(badgeIndent)}
	r.H = d.DrawSentence(afterBadge, line, draw.Sans, canvas.Small, maxLines, color) + 8
	node := ui.Node{ID: "first", Label: "Future " + pairLetters[side], Value: line, Rect: *r}
	d.addNode(side, story.Subject{Event: event.Event}, node)
	r.Y += r.H
}

// namesWidth is the unscaled width of the table's first column.
const namesWidth = 70

// drawDifferences draws a row for each fact on which the futures currently differ, such as the leader or a key's value.
// The columns are the fact's name and its values in futures A and B. Each row sets r.H to its own height, then advances
// r.Y.
func (d tablePlot) drawDifferences(r *draw.Rect) {
	if d.in.Compared.Events == 0 { // the first comparison is not finished
		d.drawParagraph(r, "pair/now", "Comparing…", draw.SansBold, d.Theme.Dim)
		return
	}
	title := d.Texts.Begin().Str("Differences at ").Clock(d.in.Compared.At).Str(" s").End()
	d.drawParagraph(r, "pair/now", title, draw.SansBold, d.Theme.Text)
	if len(d.in.Differences) == 0 {
		d.drawParagraph(r, "pair/equal", "The leader, terms, commits, values and operations are the same.", draw.Sans, d.Theme.Dim)
		return
	}

	// The row heights aren't known yet, so size the table's node to the view plus the scroll offset.
	d.addVisible("pair/table", ui.RoleTable, title, draw.Rect{X: r.X, Y: r.Y, W: r.W, H: d.clip.H + d.in.Top})
	r.H = d.Pt(22)
	d.addVisible("pair/head", ui.RoleRow, "Futures", *r)
	d.addVisible("pair/head/fact", ui.RoleColumnHeader, "Fact", d.nameCell(*r))
	for side, letter := range pairLetters {
		cell := d.valueCell(*r, side)
		d.drawBadge(side, draw.Point{X: cell.X, Y: r.Y + d.Pt(9)})
		d.addVisible("pair/head/"+letter, ui.RoleColumnHeader, d.in.titles[side], cell)
	}
	r.Y += r.H

	for i := range d.in.Differences {
		diff := &d.in.Differences[i]
		r.H = d.drawDifference(diff, *r)
		d.addDifferenceNodes(diff, "fact/"+strconv.Itoa(i+1), *r)
		r.Y += r.H
	}
}

// nameCell returns row's first column.
func (d tablePlot) nameCell(row draw.Rect) draw.Rect {
	row.W = d.Pt(namesWidth)
	return row
}

// valueCell returns row's column for the given future.
func (d tablePlot) valueCell(row draw.Rect, side int) draw.Rect {
	names := d.Pt(namesWidth)
	each := (row.W - names) / 2
	return draw.Rect{X: row.X + names + each*float32(side), Y: row.Y, W: each - 6, H: row.H}
}

// drawDifference draws one fact at the top of row, and returns the height that it needs.
func (d tablePlot) drawDifference(diff *chart.Difference, row draw.Rect) (height float32) {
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
		case v.About.Violation != 0:
			color = th.Danger
		case v.Term != 0:
			color = th.Readable(th.Term(v.Term), th.Panel)
		}
		height = max(height, d.DrawWrapped(d.valueCell(row, side), v.Text, draw.Sans, canvas.Small, valueLines, color))
	}
	return height + 2*padding
}

func (d tablePlot) addDifferenceNodes(diff *chart.Difference, id string, row draw.Rect) {
	// A row that is scrolled out of view gets a tiny node in a corner, so that a screen reader still reads it.
	if !draw.Overlap(row, d.clip) {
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
