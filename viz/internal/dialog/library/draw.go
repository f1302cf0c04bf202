package library

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/internal/teach/scenarios"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Draw fills the window with the learning path, followed by tiles for the other scenarios.
func (l *Library) Draw(c widget.Surface, d *widget.Dialog, in In) {
	const barHeight, leftMargin, rightMargin = 56, 16, 20
	p := &page{In: in, c: c, library: l, window: d.Window}
	p.planner = planner{c: c, library: l, progress: in.Progress, open: in.Open}
	r := d.Window
	c.Add(ui.Node{ID: "dialog", Role: ui.RoleDialog, Label: "Library", Rect: r})
	p.drawTopBar(widget.CutTop(&r, barHeight))
	widget.CutLeft(&r, leftMargin)
	width := r.W - rightMargin

	topics := l.Search(in.Field.Text)
	var rows []widget.Row
	if strings.TrimSpace(in.Field.Text) == "" {
		rows = p.pathRows(width)
	}
	for i := range topics {
		rows = append(rows, p.topicRows(i, &topics[i], width)...)
	}

	heights, _ := widget.Heights(rows)

	// Rebuild the thumbnail queue on every pass. d.List draws only the visible rows, so they are queued first.
	l.thumbnails.queue = nil
	d.List(c, r, "scenarios", "Scenarios", heights, func(i int, r draw.Rect) {
		r.W = width
		rows[i].Draw(r)
	})

	// Prefetch the remaining thumbnails, so that they're ready when the user scrolls.
	for _, t := range topics {
		for i := range t.Scenarios {
			l.thumbnails.view(&t.Scenarios[i])
		}
	}
}

// dotPitch is the spacing between puzzle dots, in points.
const dotPitch = 24

// DotsWidth returns the width that DrawDots needs.
func (l *Library) DotsWidth() float32 { return dotPitch * float32(len(l.Puzzles)) }

// DrawDots draws a progress indicator with one dot per puzzle. Solved puzzles are filled in, and the open one is
// circled. Clicking a dot opens its puzzle.
func (l *Library) DrawDots(c widget.Surface, r draw.Rect, p *Progress, open string) {
	c.Add(ui.Node{ID: "puzzles/progress", Role: ui.RoleText, Label: "Puzzles: " + l.solvedText(p), Rect: r})
	for i := range l.Puzzles {
		puzzle := &l.Puzzles[i]
		solved := p.Lessons[puzzle.Name].Done
		dot := ui.Node{
			ID: c.On("puzzles/open/"+strconv.Itoa(i+1), Open{puzzle}), Label: fmt.Sprintf("Puzzle %d: %s", i+1, puzzle.Heading()),
			Role: ui.RoleButton, Rect: widget.CutLeft(&r, dotPitch), Focusable: true, Selected: puzzle.Name == open,
		}
		if solved {
			dot.Value = "solved"
		}
		c.Add(dot)
		c.SetTooltip(dot.ID, dot.Label)

		at := dot.Rect.Center()
		if c.Hover == dot.ID {
			c.List.Circle(at, dotPitch/2, c.Theme.Line, 0, 0)
		}
		drawDot(c, at, solved)
		if dot.Selected {
			// An unfilled ring with radius 9 and a 2-point stroke.
			c.List.Circle(at, 9, 0, c.Theme.Accent, 2)
		}
	}
}

func drawDot(c widget.Surface, at draw.Point, solved bool) {
	if solved {
		c.List.Circle(at, 6, c.Theme.OK, 0, 0)
	} else {
		c.List.Circle(at, 5.5, 0, c.Theme.Dim, 1.25)
	}
}

// DrawPuzzleRules draws the recap dialog that follows the last puzzle, listing each rule and the harm it prevents. The
// library must have at least one lesson, because a button opens the first.
func (l *Library) DrawPuzzleRules(c widget.Surface, d *widget.Dialog, p *Progress) {
	const maxWidth = 1060
	const padding, chrome = 46, 110 // width and height used by the title and margins
	width := d.Width(maxWidth)
	var rows []widget.Row
	for i := range l.Puzzles {
		rows = append(rows, ruleRow(c, i+1, &l.Puzzles[i], p, width-padding))
	}
	heights, total := widget.Heights(rows)
	title := "The rules of Raft: " + l.solvedText(p)
	r := c.Dialog(d.Window, "dialog", title, width, min(total+c.ControlHeight()+chrome, d.Window.H-16))

	footer := widget.CutBottom(&r, c.ControlHeight())
	widget.CutBottom(&r, 10)
	d.List(c, r, "puzzles/rules", "Rules", heights, func(i int, r draw.Rect) { rows[i].Draw(r) })
	for _, b := range []ui.Button{
		{ID: c.On("puzzles/course", Continue{&l.Lessons[0]}), Label: "Take the course", Kind: ui.Primary},
		{ID: c.On("puzzles/exercises", widget.OpenManual{Page: "exercises.html"}), Label: "Write your own Raft"},
	} {
		c.ButtonInRow(&footer, b)
	}
}

// ruleRow returns a row showing a puzzle's rule and what goes wrong without it. The two appear side by side, or stacked
// if the row is narrow.
func ruleRow(c widget.Surface, number int, puzzle *scenarios.Scenario, p *Progress, width float32) widget.Row {
	const size, spacing = 14, 14 // font size and gap below the row
	const minColumnWidth = 400
	rule := strconv.Itoa(number) + ". " + puzzle.Teaches()
	harm := "Without it: " + puzzle.Summary()
	width -= dotPitch
	beside := width >= 2*minColumnWidth
	if beside {
		width /= 2
	}
	ruleHeight := c.ParagraphHeight(width, rule, draw.SansBold, size)
	harmHeight := c.ParagraphHeight(width, harm, draw.Sans, size)
	height := ruleHeight + harmHeight
	if beside {
		height = max(ruleHeight, harmHeight)
	}

	return widget.Row{Height: height + spacing, Draw: func(r draw.Rect) {
		c.Add(ui.Node{ID: "puzzles/rule/" + strconv.Itoa(number), Role: ui.RoleText, Label: rule, Value: harm, Rect: r})
		// The dot gets its own column, aligned with the rule's first line.
		drawDot(c, draw.Point{X: widget.CutLeft(&r, dotPitch).X + 7, Y: r.Y + size*0.7}, p.Lessons[puzzle.Name].Done)
		r.W = width
		c.Paragraph(r, rule, draw.SansBold, size, c.Theme.Text)
		if beside {
			r.X += width + widget.Gap
		} else {
			r.Y += ruleHeight
		}
		c.Paragraph(r, harm, draw.Sans, size, c.Theme.Dim)
	}}
}
