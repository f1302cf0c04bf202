package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plane"
)

// This file has the layout of a figure in the book. figuremarks.go draws its marks, and states.go its last column.

// Figure has an author's choices for the logs in a figure. A figure has one column for each index that its film
// uses, all of the same width, and no remarks.
type Figure struct {
	// CellHeight and RowGap are in points. FigureHeight returns the height that they add up to.
	CellHeight, RowGap float32
	// Plain draws all cells alike and with only their terms, because commands and commits are not the subject.
	Plain bool
	// States adds a column that says what each server is and does.
	States bool
	// Harm outlines the marked cells in red, because they show the harm of a missing rule.
	Harm        bool
	Comparisons []Comparison
}

// Comparison is the check of an AppendEntries: a follower compares its entry at an index with that of the leader.
type Comparison struct {
	Index            raft.Index
	Leader, Follower raft.ID
}

const figureHeading = 28 // its height, at scale 1

// FigureHeight returns the height of the logs of in.Figure with their legend. It draws them on cv to find that out.
func FigureHeight(cv *canvas.Canvas, v *cluster.View, width float32, in In) float32 {
	const ample = 10_000
	lt := table{Canvas: cv, View: v, in: in, marks: in.Series.marks}
	lt.draw(draw.Rect{W: width, H: ample})
	return max(lt.legendEnd, lt.Cells.Y+lt.Cells.H+lt.badgeRoom())
}

// arrangeFigure computes the layout of a figure. base is the number of entries without a column.
func (lt *table) arrangeFigure(area draw.Rect, base raft.Index) {
	lt.arrangeFigureRows(area)

	columns := max(int(lt.Last-base), 1)
	if lt.below > 0 { // nextIndex is often the one after the leader's log
		columns++
	}
	lt.label = lt.measureDemand(base).label
	states := lt.measureStates()
	if s := lt.in.Series; s != nil {
		lt.label = s.label
		states = s.states
	}

	lt.right -= states
	lt.arrangeColumns(float32(columns))
	lt.statesX = lt.right
	lt.right += states

	lt.narrowCells(min(lt.Cells.W, lt.figurePitch()*float32(columns)))
	lt.setPitch(columns, 0)
	lt.First = float32(base)
	lt.from = base + 1
	lt.to = base + raft.Index(columns)
}

func (lt *table) arrangeFigureRows(area draw.Rect) {
	lt.height = lt.Pt(lt.in.Figure.CellHeight)
	if lt.chooseLeader() {
		lt.below = lt.Pt(progressLabelled)
	}
	lt.row = lt.height + max(lt.Pt(lt.in.Figure.RowGap), lt.below)
	lt.Rows = lt.rowCount()

	lt.left = area.X + lt.Pt(sideMargin)
	lt.right = area.X + area.W - lt.Pt(sideMargin)
	lt.Cells = draw.Rect{
		X: plane.Whole(lt.left + lt.namesWidth(area)),
		Y: plane.Whole(area.Y + lt.Pt(figureHeading)),
		H: lt.row * float32(lt.Rows),
	}
}

// figurePitch returns the largest pitch that suits the cells of a figure.
func (lt *table) figurePitch() float32 {
	const termAlone, labelled, aroundLabel = 52, 92, 24
	if lt.isPlain() && lt.below == 0 {
		return lt.Pt(termAlone)
	}
	return max(lt.Pt(labelled), lt.label+lt.Pt(aroundLabel))
}

// narrowCells gives the cells a smaller width, and keeps the table in the middle of its area.
func (lt *table) narrowCells(width float32) {
	shift := plane.Whole((lt.Cells.W - width) / 2)
	lt.Cells.W = width
	lt.Cells.X += shift
	lt.left += shift

	for kind := range lt.columns {
		lt.columns[kind].x -= shift
	}
	lt.statesX -= shift
}
