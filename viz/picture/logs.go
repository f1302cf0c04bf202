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

// The view "logs" is a figure for an exam sheet, like Figure 7 of the paper: one row for the log of each
// server, and beside it the current term of the server if the question states it.

// The column of the current terms, in points.
const (
	termsGap      = 24 // after the cells
	termsFontSize = 22 // the largest font size; low cells reduce it
)

// drawLogs draws the logs as the figure of an exam, without remarks that could answer its question.
func drawLogs(_ context.Context, s *Subject) (*Picture, error) {
	var v cluster.View
	s.Run.Session().View(&v)
	// An empty Answer selects the layout of an exam, which has only the logs.
	o := scene.Options{Theme: s.Theme, Asking: true, Lesson: true, Answer: &cluster.Answer{}}
	terms, termsWidth := currentTerms(&v, s.Scenario.Config.Given.Terms)

	drawWithin := func(width float32) (*Picture, scene.LogGrid) {
		p, f, r := captionedPage(&v, o, s.Caption, width, Height, slideFontSize)
		r.W -= termsWidth
		grid := f.Logs(r, scene.LogScroll{Follow: true})
		drawTerms(&p.List, grid, terms, s.Theme)
		return p, grid
	}

	// Short logs get a narrower picture, which would otherwise be mostly empty. The first drawing measures them:
	// grid.Pitch is the distance from one cell to the next, and grid.Last is the last index of the longest log. A
	// picture with a caption keeps the full width.
	p, grid := drawWithin(Width)
	needed := grid.Cells.X + grid.Pitch*float32(grid.Last+2) + termsWidth // with two cells to spare
	if s.Caption == "" && needed < Width {
		p, _ = drawWithin(max(float32(int(needed)), Width/2))
	}
	return p, nil
}

// currentTerms returns a text for each row, and the width of their column. A server gets a text only if the
// file states its term, because a term that raftarium has chosen is no part of the question.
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
