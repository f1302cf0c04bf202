package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
)

// The area of the cluster depends on the task and the window, but not on the moves, so that the servers
// keep their places. The other areas give way to each other.

// Areas has the parts of the screen.
type Areas struct {
	Heading, Stage, Logs, List, Bar draw.Rect
	// ButtonRoom is the value for scene.Options. If it is 0, the moves are in the tray.
	ButtonRoom float32

	tray   draw.Rect
	notice draw.Rect // the part of the heading that has no room there, on a phone
}

// Divide divides the window below its top bar.
func (in *In) Divide(c widget.Surface, r draw.Rect) (a Areas) {
	defer in.scaled(c)()
	a.Bar = widget.CutBottom(&r, in.barHeight(c))
	a.Heading = widget.CutTop(&r, min(in.headingHeight(c, r.W), r.H/2))
	if r.W < r.H || (in.Narrow && r.W < 1.5*r.H) {
		in.divideUpright(c, r, &a)
	} else {
		in.divideWide(c, r, &a)
	}
	return a
}

// divideUpright stacks the cluster, the logs, the list and the tray.
func (in *In) divideUpright(c widget.Surface, r draw.Rect, a *Areas) {
	width := r.W - 2*in.margin()
	listLines := float32(3.3)
	if in.Task.IsPuzzle() { // with the room that the logs can spare, a move and its dead end fit
		listLines = 5
	}
	usualList := max((r.H-in.usualTrayHeight(c, width))*0.17, listLines*lineHeight(c))
	usualRest := r.H - in.usualTrayHeight(c, width) - usualList
	usualLogs := min(in.logsHeight(26, 28), usualRest*0.48)

	a.tray = widget.CutBottom(&r, in.trayHeight(c, width))
	a.notice = widget.CutBottom(&r, in.noticeHeight(c, r.W))
	wholeList, leastList := in.newestHeight(c, width)
	leastLogs := min(in.logsHeight(22, 15), usualLogs)
	a.Stage = widget.CutTop(&r, min(usualRest-usualLogs, r.H-leastList-leastLogs))
	a.Logs = widget.CutTop(&r, min(usualLogs, max(r.H-wholeList, leastLogs)))
	a.List = r
	for _, area := range []*draw.Rect{&a.Stage, &a.tray, &a.notice, &a.List} {
		*area = widget.MiddleRow(*area, area.H, in.margin())
	}
}

// divideWide puts the cluster at the left of the logs and the list.
func (in *In) divideWide(c widget.Surface, r draw.Rect, a *Areas) {
	stage := in.stageWidth(c, r)
	a.ButtonRoom = in.roomBelowServers(c, draw.Point{X: stage, Y: r.H})
	if a.ButtonRoom == 0 {
		width := r.W - 2*in.margin()
		a.notice = widget.CutBottom(&r, max(in.usualTrayHeight(c, width), in.trayHeight(c, width)+in.noticeHeight(c, r.W)))
		a.notice = widget.MiddleRow(a.notice, a.notice.H, in.margin())
		a.tray = a.notice
		widget.CutTop(&a.tray, in.noticeHeight(c, r.W))
	}
	a.Stage = widget.CutLeft(&r, float32(int(stage)))
	widget.CutLeft(&a.Stage, 8)
	widget.CutLeft(&r, 8)
	widget.CutRight(&r, 8)

	const sideMargin, topMargin = 10, 2 // of the list
	const lowArea = 420                 // at scale 1, as in the frame of a puzzle in the book
	leastLogs := in.logsHeight(40, 34)
	switch {
	case !in.Task.IsPuzzle():
	case r.H < lowArea*in.Scale:
		leastLogs = in.logsHeight(40, 46)
	default: // its cells are as high as those of free play
		leastLogs = in.logsHeight(40, 62)
	}
	leastLogs = min(leastLogs, r.H*0.65)
	aboveList := r.H - in.wideListHeight(c, r.W-2*sideMargin) - 2*topMargin
	newest, _ := in.newestHeight(c, r.W-2*sideMargin)
	aboveNewest := r.H - newest - 2*topMargin
	a.Logs = widget.CutTop(&r, min(max(aboveList, leastLogs), in.logsHeight(70, 76), aboveNewest))
	a.List = widget.MiddleRow(r, r.H-2*topMargin, sideMargin)
}

// stageWidth returns the width of the cluster in a wide area. A small cluster gets only the room that its
// buttons need, because the logs decide a task.
func (in *In) stageWidth(c widget.Surface, r draw.Rect) float32 {
	const leastLogsWidth, serverWidth = 480, 215 // at scale 1
	usual := r.W * min(max(1-leastLogsWidth*in.Scale/r.W, 0.5), 0.58)
	if in.LogsFirst {
		usual = r.W / 2
	}
	tight := in.Scale * (clientsWidth + serverWidth*float32(in.Grid.Columns))
	if tight < usual && in.roomBelowServers(c, draw.Point{X: tight, Y: r.H}) > 0 {
		return tight
	}
	return usual
}

// logsHeight returns the height of logs with a heading and rows of these heights, at scale 1.
func (in *In) logsHeight(heading, row float32) float32 {
	return in.Scale * (heading + row*float32(len(in.View.Servers)))
}
