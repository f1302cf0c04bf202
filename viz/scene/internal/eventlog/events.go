package eventlog

import (
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// The event log has a line for each note (a notable event), and highlights the line at the playhead. Related notes,
// such as retries of one request, are folded into a single line that the user can expand.

// Line is a line of the event log.
type Line struct {
	cluster.Note
	// Folds is the number of notes folded into this line, or 0 for a single note. In a folded line, Note is the oldest
	// note, but with Try, Op and Text taken from the newest request.
	Folds int
	Until netsim.Time // time of the newest folded note
	Title string      // summary of folded notes that are neither identical nor retries, or ""
	Open  bool        // the fold is expanded, so its notes have their own lines
	Inner bool        // this note is inside an expanded fold
	Ahead bool        // the event is after the playhead
}

// HeadingHeight returns the height of the event log's heading.
func HeadingHeight(style canvas.Style) float32 {
	const usual = 31
	return max(style.Pt(usual), style.MinHitSize())
}

// MaxSkip returns the largest skip for which [DrawEvents] still fills area.
func MaxSkip(cv *canvas.Canvas, v *cluster.View, area draw.Rect, lines []Line) int {
	ld := listDrawer{Canvas: cv, View: v}
	remaining := area.H - HeadingHeight(cv.Style)
	// Fill the area with the oldest lines; the rest can be skipped. Always keep one line, even if it's too tall.
	for i := range lines {
		remaining -= ld.layOut(area, &lines[i]).height
		if remaining < 0 {
			return len(lines) - max(i, 1)
		}
	}
	return 0
}

// DrawEvents draws the event log, newest first. lines must be in chronological order, and skip scrolls by omitting that
// many of the newest. It returns the number of visible lines, whose nodes are the last in the tree.
func DrawEvents(cv *canvas.Canvas, v *cluster.View, area draw.Rect, lines []Line, skip int) (shown int) {
	ld := listDrawer{Canvas: cv, View: v}
	ld.List.Clip(area)
	ld.Tree.Add(ui.Node{ID: "narration", Role: ui.RoleGroup, Label: "What just happened", Rect: area})
	x := area.X + ld.Pt(sidePadding)
	y := area.Y + HeadingHeight(cv.Style)
	ld.Text(draw.Point{X: x, Y: (area.Y + y) / 2}, "What happened", draw.SansBold, canvas.Body, draw.Left, ld.Theme.Dim)
	if len(lines) == 0 {
		ld.Text(draw.Point{X: x, Y: y + ld.Pt(9)}, "nothing yet", draw.Sans, canvas.Body, draw.Left, ld.Theme.Dim)
	}

	if skip > 0 {
		skip = min(skip, MaxSkip(cv, v, area, lines))
	}
	for i := len(lines) - 1 - max(skip, 0); i >= 0; i-- {
		l := ld.layOut(area, &lines[i])
		if excess := y + l.height - area.Y - area.H; excess > 0 {
			// Only the first visible line is truncated to fit, so that the list isn't left empty.
			if shown > 0 || !ld.truncate(&l, excess) {
				break
			}
		}

		// The line at the playhead is the newest one that is not ahead of it.
		isNewestPast := i == len(lines)-1 || lines[i+1].Ahead
		atPlayhead := isNewestPast && !lines[i].Ahead
		ld.drawLine(&lines[i], i, &l, draw.Rect{X: area.X, Y: y, W: area.W, H: l.height}, atPlayhead)
		y += l.height
		shown++
	}
	ld.List.Clip(draw.Rect{})
	return shown
}

// lineLayout is a measured event log line. Its wrapped rows are in Canvas.Lines.
type lineLayout struct {
	clock, text string
	until       string  // a folded line's end time, shown below clock, or ""
	left, width float32 // horizontal extent of the text
	height      float32
}

// layOut measures a line and leaves its wrapped rows in Canvas.Lines for drawLine, so draw each line before measuring
// the next.
func (ld *listDrawer) layOut(area draw.Rect, n *Line) lineLayout {
	l := lineLayout{clock: ld.Texts.Begin().Clock(n.At).End(), text: lineText(&ld.Texts, ld.View, n)}
	l.left = area.X + textIndent(ld.Canvas, l.clock)
	l.width = area.X + area.W - ld.Pt(sidePadding) - l.left
	ld.Lines = text.AppendWrap(ld.Lines[:0], draw.Sans, ld.Pt(canvas.Body), ld.Translations.Lookup(l.text), l.width)
	rows := max(len(ld.Lines), 1)
	if n.Until > n.At { // show a fold's end time on a second row
		l.until = ld.Texts.Begin().Str("to ").Clock(n.Until).End()
		rows = max(rows, 2)
	}
	l.height = max(float32(rows)*ld.Pt(rowHeight)+ld.Pt(linePadding), ld.MinHitSize())
	return l
}

// truncate drops trailing rows to make l at least excess points shorter. It returns false if no rows would remain.
func (ld *listDrawer) truncate(l *lineLayout, excess float32) bool {
	// Round the number of rows up. The tolerance keeps an excess of exactly one row from costing two.
	const rounding = 0.01
	row := ld.Pt(rowHeight)
	dropped := int((excess + row - rounding) / row)
	kept := len(ld.Lines) - dropped
	if kept < 1 {
		return false
	}

	// Put all the remaining text on the last row, so that Fit adds an ellipsis.
	rest := ld.Translations.Lookup(l.text)
	for _, whole := range ld.Lines[:kept-1] { // each row is a substring of the text
		rest = strings.TrimLeft(rest[len(whole):], " ")
	}
	ld.Lines = append(ld.Lines[:kept-1], ld.Fit(rest, draw.Sans, canvas.Body, l.width))
	l.height -= float32(dropped) * row
	return true
}

// drawLine draws the i-th line into r, and adds its node.
func (ld *listDrawer) drawLine(n *Line, i int, l *lineLayout, r draw.Rect, atPlayhead bool) {
	th := ld.Theme
	if atPlayhead {
		ld.List.Rect(r, 0, th.Raised)
		ld.List.Rect(draw.Rect{X: r.X + 1, Y: r.Y, W: 3, H: r.H}, 0, th.Text)
	}
	row := ld.Pt(rowHeight)
	y := r.Y + ld.Pt(topPadding) + row/2
	ld.Text(draw.Point{X: r.X + ld.Pt(sidePadding), Y: y}, l.clock, draw.Sans, canvas.Small, draw.Left, th.Accent)
	ld.Text(draw.Point{X: r.X + ld.Pt(sidePadding), Y: y + row}, l.until, draw.Sans, canvas.Small, draw.Left, th.Accent)
	drawLineMark(ld.Canvas, n, draw.Point{X: l.left - ld.Pt(markOffset), Y: y}, r)

	color := th.Text
	switch {
	case n.Ahead || n.Inner:
		color = th.Dim
	case n.Kind == cluster.NoteViolation:
		color = th.Danger
	}
	ld.Translations.Show(l.text)
	for k, s := range ld.Lines {
		ld.Text(draw.Point{X: l.left, Y: y + float32(k)*row}, s, draw.Sans, canvas.Body, draw.Left, color)
	}

	node := ui.Node{ID: ld.Texts.Begin().Str("note/").Num(uint64(i)).End(), Role: ui.RoleButton, Focusable: true, Rect: r}
	if n.Folds > 0 { // screen readers only get the label of an expandable button
		node.Label = l.text
		node.Value = strings.TrimSpace(l.clock + " " + l.until)
		node.Fold = true
		node.Selected = n.Open
	} else {
		node.Label, node.Value = l.clock, l.text
		node.Selected = n.Open || atPlayhead
	}
	ld.Tree.Add(node)
}

// listDrawer draws the lines of the event log.
type listDrawer struct {
	*canvas.Canvas
	View *cluster.View
}
