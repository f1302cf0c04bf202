package picture

import (
	"context"
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// The "logs" view is an exam figure like the paper's Figure 7. It has a row for each server's log, followed by the
// server's current term if the question states it.

// Dimensions of the current-term column, in points.
const (
	termsGap      = 24 // gap after the cells
	termsFontSize = 22 // reduced if the cells are shorter than this
)

// drawLogs draws the logs as an exam figure, without remarks that could give away the answer.
func drawLogs(_ context.Context, s *Subject) (*Picture, error) {
	var v cluster.View
	s.Run.Session().View(&v)
	// An empty Answer selects the exam layout, which shows only the logs.
	o := scene.Options{Theme: s.Theme, Asking: true, Lesson: true, Answer: &cluster.Answer{}}
	terms, termsWidth := currentTerms(&v, s.Scenario.Config.Given.Terms)

	drawAtWidth := func(width float32) (*Picture, scene.LogGrid) {
		p, f, r := captionedPage(&v, o, s.Caption, width, Height, slideFontSize)
		r.W -= termsWidth
		grid := f.Logs(r, scene.LogScroll{Follow: true})
		drawTerms(&p.List, grid, terms, s.Theme)
		return p, grid
	}

	// Draw once to measure the logs. If they're short and there's no caption, redraw them narrower so that the image
	// isn't mostly empty. grid.Pitch is the cell spacing, and grid.Last is the longest log's last index.
	p, grid := drawAtWidth(Width)
	needed := grid.Cells.X + grid.Pitch*float32(grid.Last+2) + termsWidth // with two cells to spare
	if s.Caption == "" && needed < Width {
		p, _ = drawAtWidth(max(float32(int(needed)), Width/2))
	}
	return p, nil
}

// currentTerms returns each row's term label and the column's width. Only terms stated in the file are labelled,
// because those that raftarium chose aren't part of the question.
func currentTerms(v *cluster.View, stated map[raft.ID]raft.Term) (terms []string, width float32) {
	terms = make([]string, len(v.Servers))
	for i := range v.Servers {
		s := &v.Servers[i]
		if _, ok := stated[s.ID]; ok {
			terms[i] = fmt.Sprintf("current term %d", s.Raft.Term)
			width = max(width, termsGap+text.Width(draw.Sans, termsFontSize, terms[i]))
		}
	}
	return terms, width
}

// drawTerms writes the current terms to the right of the logs.
func drawTerms(list *draw.List, grid scene.LogGrid, terms []string, theme *ui.Theme) {
	size := min(termsFontSize, grid.CellHeight)
	for i, term := range terms[:grid.Rows] {
		if term == "" {
			continue
		}
		top := grid.Cells.Y + grid.Cells.H*float32(i)/float32(grid.Rows)
		at := draw.Point{X: grid.Cells.X + grid.Cells.W + termsGap, Y: top + grid.CellHeight/2}
		list.Text(at, term, draw.Sans, size, draw.Left, theme.Text)
	}
}
