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
// Lengths are in points. A length "at scale 1" is multiplied by c.scale, and the margins are not scaled. Each
// widget.Cut function removes a strip from its rectangle, so the order of the cuts determines the layout.

// layout divides the room between the heading and the bar.
type layout struct {
	// These parts are built once, so that measuring and drawing agree.
	notice notice
	table  *table // nil if the scene draws the logs
	list   *list
	tray   *tray // nil if the moves stand below the servers, which they never do in the portrait layout
	bar    *bar

	width         float32 // of the window, without its margins
	isPuzzle      bool
	servers       int
	overwriteRows int // the number of rows that the overwritten entries need below the logs
}

// isPortrait reports whether the parts in r stand in one column.
func isPortrait(c *canvas, r draw.Rect) bool {
	// A phone gets two columns only if the area is at least half again as wide as it is high.
	tooNarrowForColumns := c.narrow && r.W < 1.5*r.H
	return r.W < r.H || tooNarrowForColumns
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
func (l *layout) dividePortrait(c *canvas, r draw.Rect, a *Areas) {
	const listShare = 0.17 // the list usually gets at least this share of the height above the tray
	const logsShare = 0.48 // the logs get at most this share of the rest, and the cluster has the remainder

	// The usual heights are those while the player chooses moves. They do not depend on the played moves.
	listLines := float32(3.3) // the least usual height of the list, in lines of text
	if l.isPuzzle {           // with the room that the logs can spare, a move and its dead end fit
		listLines = 5
	}
	usualList := max((r.H-l.tray.usualHeight)*listShare, listLines*lineHeight(c))
	usualRest := r.H - l.tray.usualHeight - usualList
	usualLogs := min(l.logsHeight(c, portraitUsualLogs), usualRest*logsShare)

	// If the newest entries of the list need more room, the logs shrink. The cluster shrinks only if the last
	// entry would not fit otherwise.
	a.trayArea = widget.CutBottom(&r, l.tray.height(c))
	a.noticeArea = widget.CutBottom(&r, l.notice.height(c, l.width))
	wholeList, leastList := l.list.newestHeight(c, l.width)
	leastLogs := min(l.logsHeight(c, portraitLeastLogs), usualLogs)
	a.Stage = widget.CutTop(&r, min(usualRest-usualLogs, r.H-leastList-leastLogs))
	logs := min(usualLogs, max(r.H-wholeList, leastLogs))
	if overwritten := l.overwrittenHeight(c, portraitLeastLogs); overwritten > 0 {
		const legend = 25 // the least size has no room for it
		needed := leastLogs + overwritten + c.scale*legend
		logs = max(logs, min(needed, r.H-leastList))
	}
	a.Logs = widget.CutTop(&r, logs)
	a.List = r

	for _, area := range []*draw.Rect{&a.Stage, &a.trayArea, &a.noticeArea, &a.List} {
		*area = widget.MiddleRow(*area, area.H, c.margin())
	}
}

// divideLandscape puts the cluster at the left of the logs and the list.
func (l *layout) divideLandscape(c *canvas, r draw.Rect, stageWidth float32, a *Areas) {
	if l.tray != nil {
		// The notice and the tray below it take the whole width. Their strip keeps at least the usual height of the tray,
		// so that the servers do not move when the moves disappear.
		noticeHeight := l.notice.height(c, l.width)
		strip := widget.CutBottom(&r, max(l.tray.usualHeight, l.tray.height(c)+noticeHeight))
		strip = widget.MiddleRow(strip, strip.H, c.margin())
		a.noticeArea = strip
		widget.CutTop(&strip, noticeHeight)
		a.trayArea = strip
	}

	// The width is in whole points, because an edge between two pixels is blurred.
	a.Stage = widget.CutLeft(&r, float32(int(stageWidth)))
	const columnMargin = 8
	widget.CutLeft(&a.Stage, columnMargin)
	widget.CutLeft(&r, columnMargin)
	widget.CutRight(&r, columnMargin)

	// The logs leave room for the whole list if they can keep their least height, and always for its newest entries.
	const sideMargin, topMargin = 10, 2 // of the list
	const leastLogsLimit = 0.65         // the limit of that least height, as a share of the area
	leastLogs := min(l.logsHeight(c, l.leastLandscapeSize(c, r.H)), r.H*leastLogsLimit)
	if l.isPuzzle { // its cells stay large, so the list gives up a part of the further rows
		leastLogs += l.overwrittenHeight(c, logsSize{row: 26})
	}
	largestLogs := l.logsHeight(c, landscapeLargestLogs) + l.overwrittenHeight(c, landscapeLargestLogs)
	aboveList := r.H - l.list.preferredHeight(c, r.W-2*sideMargin) - 2*topMargin
	newest, _ := l.list.newestHeight(c, r.W-2*sideMargin)
	aboveNewest := r.H - newest - 2*topMargin
	a.Logs = widget.CutTop(&r, min(max(aboveList, leastLogs), largestLogs, aboveNewest))
	a.List = widget.MiddleRow(r, r.H-2*topMargin, sideMargin)
}

// leastLandscapeSize returns the least size of the logs beside the cluster, in an area of a height.
func (l *layout) leastLandscapeSize(c *canvas, height float32) logsSize {
	const lowArea = 420 // at scale 1; the frame of a puzzle in the book is lower than this
	switch {
	case !l.isPuzzle:
		return landscapeLeastLogs
	case height < lowArea*c.scale:
		return lowPuzzleLeastLogs
	}
	return puzzleLeastLogs
}

// logsHeight returns the height of the logs of all servers in a size.
func (l *layout) logsHeight(c *canvas, size logsSize) float32 {
	return c.scale * (size.heading + size.row*float32(l.servers))
}

// overwrittenHeight returns the height of the rows of overwritten entries in a size.
func (l *layout) overwrittenHeight(c *canvas, size logsSize) float32 {
	return c.scale * size.row * float32(l.overwriteRows)
}
