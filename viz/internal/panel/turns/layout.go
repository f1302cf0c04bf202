package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
)

// The screen has the heading at the top and the bar of controls at the bottom. Between them are the
// cluster, the logs, the list of played moves, and the tray, which has the buttons of the moves if they do
// not fit below the servers.
//
// The area of the cluster depends on the task and the window, but not on the played moves, so that the
// servers keep their places. The other areas give way to each other. The area of the cluster is called the stage.
//
// Lengths are in points. A length "at scale 1" is multiplied by in.Scale, and the margins are not scaled. Each
// widget.Cut function removes a strip from its rectangle, so the order of the cuts determines the layout.

// Areas has the parts of the screen.
type Areas struct {
	Heading, Stage, Logs, List, Bar draw.Rect
	// ButtonRoom is the height that the scene leaves below each server for its moves: see scene.Options. If it
	// is 0, the moves are in the tray.
	ButtonRoom float32

	tray   draw.Rect
	notice draw.Rect // on a phone, it has the texts that do not fit into the heading
}

// Divide divides the window below its top bar.
func (in *In) Divide(c widget.Surface, r draw.Rect) (a Areas) {
	defer in.scaleText(c)()
	a.Bar = widget.CutBottom(&r, in.barHeight(c))
	a.Heading = widget.CutTop(&r, min(in.headingHeight(c, r.W), r.H/2))

	// A phone gets two columns only if the area is at least half again as wide as it is high.
	tooNarrowForColumns := in.Narrow && r.W < 1.5*r.H
	if r.W < r.H || tooNarrowForColumns {
		in.dividePortrait(c, r, &a)
	} else {
		in.divideLandscape(c, r, &a)
	}
	return a
}

// The heights of the logs in the two layouts. The logs get their usual or largest height if the list of moves
// leaves the room.
var (
	portraitUsualLogs = logsSize{heading: 26, row: 28}
	portraitLeastLogs = logsSize{heading: 22, row: 15}

	landscapeLargestLogs = logsSize{heading: 70, row: 76}
	landscapeLeastLogs   = logsSize{heading: 40, row: 34}
	// The logs decide a puzzle, so their rows stay as high as in free play, unless the window is low.
	puzzleLeastLogs    = logsSize{heading: 40, row: 62}
	lowPuzzleLeastLogs = logsSize{heading: 40, row: 46}
)

// logsSize has the height of the heading of the logs and that of each server's row, in points at scale 1.
type logsSize struct{ heading, row float32 }

// dividePortrait stacks the cluster, the logs, the list and the tray.
func (in *In) dividePortrait(c widget.Surface, r draw.Rect, a *Areas) {
	const listShare = 0.17 // the list usually gets at least this share of the height above the tray
	const logsShare = 0.48 // the logs get at most this share of the rest, and the cluster has the remainder

	// The usual heights are those while the player chooses moves. They do not depend on the played moves.
	width := r.W - 2*in.margin()
	listLines := float32(3.3) // the least usual height of the list, in lines of text
	if in.Task.IsPuzzle() {   // with the room that the logs can spare, a move and its dead end fit
		listLines = 5
	}
	usualList := max((r.H-in.usualTrayHeight(c, width))*listShare, listLines*lineHeight(c))
	usualRest := r.H - in.usualTrayHeight(c, width) - usualList
	usualLogs := min(in.logsHeight(portraitUsualLogs), usualRest*logsShare)

	// If the newest entries of the list need more room, the logs shrink. The cluster shrinks only if the last
	// entry would not fit otherwise.
	a.tray = widget.CutBottom(&r, in.trayHeight(c, width))
	a.notice = widget.CutBottom(&r, in.noticeHeight(c, r.W))
	wholeList, leastList := in.newestHeight(c, width)
	leastLogs := min(in.logsHeight(portraitLeastLogs), usualLogs)
	a.Stage = widget.CutTop(&r, min(usualRest-usualLogs, r.H-leastList-leastLogs))
	logs := min(usualLogs, max(r.H-wholeList, leastLogs))
	if overwritten := in.overwrittenHeight(portraitLeastLogs); overwritten > 0 {
		const legend = 25 // the least size has no room for it
		needed := leastLogs + overwritten + in.Scale*legend
		logs = max(logs, min(needed, r.H-leastList))
	}
	a.Logs = widget.CutTop(&r, logs)
	a.List = r

	for _, area := range []*draw.Rect{&a.Stage, &a.tray, &a.notice, &a.List} {
		*area = widget.MiddleRow(*area, area.H, in.margin())
	}
}

// divideLandscape puts the cluster at the left of the logs and the list.
func (in *In) divideLandscape(c widget.Surface, r draw.Rect, a *Areas) {
	stage := in.stageWidth(c, r)
	a.ButtonRoom = in.roomBelowServers(c, draw.Point{X: stage, Y: r.H})
	if a.ButtonRoom == 0 { // the notice and the tray below it take the whole width
		width := r.W - 2*in.margin()
		// This strip first holds both the notice and the tray. It keeps at least the usual height of the tray, so that
		// the servers do not move when the moves disappear.
		a.notice = widget.CutBottom(&r, max(in.usualTrayHeight(c, width), in.trayHeight(c, width)+in.noticeHeight(c, r.W)))
		a.notice = widget.MiddleRow(a.notice, a.notice.H, in.margin())
		a.tray = a.notice
		widget.CutTop(&a.tray, in.noticeHeight(c, r.W))
	}

	// The width is in whole points, because an edge between two pixels is blurred.
	a.Stage = widget.CutLeft(&r, float32(int(stage)))
	const columnMargin = 8
	widget.CutLeft(&a.Stage, columnMargin)
	widget.CutLeft(&r, columnMargin)
	widget.CutRight(&r, columnMargin)

	// The logs leave room for the whole list if they can keep their least height, and always for its newest entries.
	const sideMargin, topMargin = 10, 2 // of the list
	const leastLogsLimit = 0.65         // the limit of that least height, as a share of the area
	leastLogs := min(in.logsHeight(in.leastLandscapeSize(r.H)), r.H*leastLogsLimit)
	if in.Task.IsPuzzle() { // its cells stay large, so the list gives up a part of the further rows
		leastLogs += in.overwrittenHeight(logsSize{row: 26})
	}
	largestLogs := in.logsHeight(landscapeLargestLogs) + in.overwrittenHeight(landscapeLargestLogs)
	aboveList := r.H - in.wideListHeight(c, r.W-2*sideMargin) - 2*topMargin
	newest, _ := in.newestHeight(c, r.W-2*sideMargin)
	aboveNewest := r.H - newest - 2*topMargin
	a.Logs = widget.CutTop(&r, min(max(aboveList, leastLogs), largestLogs, aboveNewest))
	a.List = widget.MiddleRow(r, r.H-2*topMargin, sideMargin)
}

// leastLandscapeSize returns the least size of the logs beside the cluster, in an area of a height.
func (in *In) leastLandscapeSize(height float32) logsSize {
	const lowArea = 420 // at scale 1; the frame of a puzzle in the book is lower than this
	switch {
	case !in.Task.IsPuzzle():
		return landscapeLeastLogs
	case height < lowArea*in.Scale:
		return lowPuzzleLeastLogs
	}
	return puzzleLeastLogs
}

// stageWidth returns the width of the cluster in a wide area. A small cluster gets only the room that its
// buttons need, because the logs decide a task.
func (in *In) stageWidth(c widget.Surface, r draw.Rect) float32 {
	const leastLogsWidth, serverWidth = 480, 215 // at scale 1
	const leastShare, mostShare = 0.5, 0.58      // of the width, for the cluster
	usual := r.W * min(max(1-leastLogsWidth*in.Scale/r.W, leastShare), mostShare)
	if in.LogsFirst {
		usual = r.W / 2
	}

	// tight is just enough for the clients and the columns of servers. It applies only if the moves still fit below the
	// servers.
	tight := in.Scale * (clientsWidth + serverWidth*float32(in.Grid.Columns))
	if tight < usual && in.roomBelowServers(c, draw.Point{X: tight, Y: r.H}) > 0 {
		return tight
	}
	return usual
}

// logsHeight returns the height of the logs of all servers in a size.
func (in *In) logsHeight(size logsSize) float32 {
	return in.Scale * (size.heading + size.row*float32(len(in.View.Servers)))
}

// overwrittenHeight returns the height of the rows of overwritten entries in a size.
func (in *In) overwrittenHeight(size logsSize) float32 {
	if !in.ShowsLogs() {
		return 0
	}
	return in.Scale * size.row * float32(in.OverwriteRows)
}
