package figures

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene"
)

// logsLayout has the sizes of the logs in a figure of the book.
type logsLayout struct {
	plain bool

	// Some frame has an overwritten entry, or a comparison.
	hasOverwrites, hasComparisons bool

	wideHeight, narrowHeight float32
}

func (l *logsLayout) makeRoomFor(contents *frame) {
	l.hasComparisons = l.hasComparisons || len(contents.comparisons) > 0
	for i := range contents.view.Servers {
		l.hasOverwrites = l.hasOverwrites || len(contents.view.Servers[i].Overwritten) > 0
	}
}

// sceneFigure returns the choices for one frame of a figure of the book.
func (f *figure) sceneFigure(contents *frame, narrow bool) *scene.Figure {
	const (
		lowCell, usualCell, cellWithRemnant = 22, 36, 54
		usualGap, gapWithSign               = 8, 30
		fewRows, manyRows                   = 3, 7
	)
	chosen := &scene.Figure{Marked: contents.marked}
	logs := &chosen.Logs
	logs.Plain = f.logs.plain
	logs.States = !f.view.Cluster && !f.view.Service
	logs.Harm = contents.isHarm
	logs.Comparisons = contents.comparisons

	logs.CellHeight = usualCell
	logs.RowGap = usualGap
	switch {
	case f.isLow(narrow) && len(f.rows) > fewRows:
		logs.CellHeight = lowCell
		logs.RowGap = usualGap * 3 / 4
	case f.logs.hasOverwrites && len(f.rows) < manyRows:
		logs.CellHeight = cellWithRemnant
	}
	if f.logs.hasComparisons && len(f.rows) < fewRows {
		logs.RowGap = gapWithSign
	}
	return chosen
}

// measureLogsHeight finds the heights of the logs, once the series has all frames.
func (f *figure) measureLogsHeight(contents frame) {
	if !f.view.Logs {
		return
	}
	for narrow, height := range map[bool]*float32{false: &f.logs.wideHeight, true: &f.logs.narrowHeight} {
		measure := func(frame scene.Frame, area draw.Rect) {
			area = fitLogs(&frame, area)
			*height = scene.FigureLogsHeight(&frame, area.W)
		}
		f.visitLogs(contents, narrow, measure)
	}
}

func (l *logsLayout) height(narrow bool) float32 {
	if narrow {
		return l.narrowHeight
	}
	return l.wideHeight
}
