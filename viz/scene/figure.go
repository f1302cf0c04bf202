package scene

import (
	"raftarium/viz/scene/internal/logs"
)

// Figure has an author's choices for one frame of a figure in the book.
type Figure struct {
	// Marked has the servers, clients, messages and cells that the sentence of a beat is about.
	Marked []Thing
	Logs   logs.Figure
}

// Comparison is the check of an AppendEntries, which a figure draws.
type Comparison = logs.Comparison

// SetFigure makes f a frame of a figure in the book. It is not a field of Frame, because released programs can
// reach that type, and so its fields could never change again.
func SetFigure(f *Frame, figure *Figure) { f.figure = figure }

// FigureLogsHeight returns the height of a figure's logs at a width. It spoils the frame's drawing.
func FigureLogsHeight(f *Frame, width float32) float32 {
	return logs.FigureHeight(f.canvas(), f.View, width, f.logsIn(LogScroll{Follow: true}))
}
