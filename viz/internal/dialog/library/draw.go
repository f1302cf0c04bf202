package library

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Draw fills the window with the path through the lessons, and the tiles of the other scenarios.
func (l *Library) Draw(c widget.Surface, d *widget.Dialog, in In) {
	const barHeight, leftMargin, rightMargin = 56, 16, 20
	p := &page{In: in, c: c, library: l, window: d.Window}
	p.planner = planner{c: c, library: l, progress: in.Progress, open: in.Open}
	r := d.Window
	c.Add(ui.Node{ID: "dialog", Role: ui.RoleDialog, Label: "Library", Rect: r})
	p.drawTop(widget.CutTop(&r, barHeight))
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

	// Each layout requests the missing pictures anew. d.List draws only the visible rows, so theirs come first.
	l.pictures.wanted = nil
	d.List(c, r, "scenarios", "Scenarios", heights, func(i int, r draw.Rect) {
		r.W = width
		rows[i].Draw(r)
	})

	// The visible tiles have just requested their pictures. Request the others after them, so that they are
	// ready when the user scrolls.
	for _, t := range topics {
		for i := range t.Scenarios {
			l.pictures.view(&t.Scenarios[i])
		}
	}
}

// dotPitch is the distance of the dots of two puzzles, in points.
const dotPitch = 24

// DotsWidth returns the width that DrawDots needs.
func (l *Library) DotsWidth() float32 { return dotPitch * float32(len(l.Puzzles)) }

// DrawDots shows the progress while the user plays, as a dot for each puzzle. Those of solved puzzles are filled, and the
// open one has a ring. Each dot opens its puzzle.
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
		c.Explain(dot.ID, dot.Label)

		at := dot.Rect.Center()
		if c.Hover == dot.ID {
			c.List.Circle(at, dotPitch/2, c.Theme.Line, 0, 0)
		}
		drawDot(c, at, solved)
		if dot.Selected {
			// The arguments are the centre, the radius, the fill, the colour of the rim and its width. 0 is no
			// colour.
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

// DrawPuzzleRules draws the dialog after the last puzzle: each rule, with the damage that it prevents.
// The library must have a lesson, because a button opens the first one.
func (l *Library) DrawPuzzleRules(c widget.Surface, d *widget.Dialog, p *Progress) {
	const widest = 1060
	const padding, chrome = 46, 110 // the width and the height that the title and the margins take
	width := d.Width(widest)
	var rows []widget.Row
	for i := range l.Puzzles {
		rows = append(rows, ruleRow(c, i+1, &l.Puzzles[i], p, width-padding))
	}
	heights, total := widget.Heights(rows)
	title := "The rules of Raft: " + l.solvedText(p)
	r := c.Dialog(d.Window, "dialog", title, width, min(total+c.ControlHeight()+chrome, d.Window.H-16))

	foot := widget.CutBottom(&r, c.ControlHeight())
	widget.CutBottom(&r, 10)
	d.List(c, r, "puzzles/rules", "Rules", heights, func(i int, r draw.Rect) { rows[i].Draw(r) })
	for _, b := range []ui.Button{
		{ID: c.On("puzzles/course", Continue{&l.Lessons[0]}), Label: "Take the course", Kind: ui.Primary},
		{ID: c.On("puzzles/exercises", widget.OpenManual{Page: "exercises.html"}), Label: "Write your own Raft"},
	} {
		c.ButtonInRow(&foot, b)
	}
}

// ruleRow returns a row with the rule of a puzzle, and the damage that happens without it. The two texts
// stand side by side, or one above the other in a narrow row.
func ruleRow(c widget.Surface, number int, puzzle *scenarios.Scenario, p *Progress, width float32) widget.Row {
	const size, spacing = 14, 14 // of the font, and below the row
	const leastColumn = 400      // the width that each text needs to stand beside the other
	rule := strconv.Itoa(number) + ". " + puzzle.Teaches()
	damage := "Without it: " + puzzle.Summary()
	width -= dotPitch
	beside := width >= 2*leastColumn
	if beside {
		width /= 2
	}
	ruleHeight := c.ParagraphHeight(width, rule, draw.SansBold, size)
	damageHeight := c.ParagraphHeight(width, damage, draw.Sans, size)
	height := ruleHeight + damageHeight
	if beside {
		height = max(ruleHeight, damageHeight)
	}

	return widget.Row{Height: height + spacing, Draw: func(r draw.Rect) {
		c.Add(ui.Node{ID: "puzzles/rule/" + strconv.Itoa(number), Role: ui.RoleText, Label: rule, Value: damage, Rect: r})
		// The dot stands in a column of its own, level with the first line of the rule.
		drawDot(c, draw.Point{X: widget.CutLeft(&r, dotPitch).X + 7, Y: r.Y + size*0.7}, p.Lessons[puzzle.Name].Done)
		r.W = width
		c.Paragraph(r, rule, draw.SansBold, size, c.Theme.Text)
		if beside {
			r.X += width + widget.Gap
		} else {
			r.Y += ruleHeight
		}
		c.Paragraph(r, damage, draw.Sans, size, c.Theme.Dim)
	}}
}
