package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
)

// The heading is at the top of the screen and the bar is at the bottom. Between them are the cluster view
// (Areas.Stage), the logs, the move list and, if needed, the tray.
//
// The cluster view is sized from the task and the window rather than the moves played, so that the servers stay put.
// The other areas share what's left.
//
// Lengths are in points. Those "at scale 1" are multiplied by c.scale, and margins aren't scaled.

// layout divides the space between the heading and the bar.
type layout struct {
	// These parts are built once, so that measuring and drawing agree.
	notice notice
	table  *table // nil if the scene draws the logs
	list   *list
	tray   *tray // nil if the moves are below the servers; never nil in portrait
	bar    *bar

	width         float32 // window width, excluding margins
	isPuzzle      bool
	servers       int
	overwriteRows int // rows needed below the logs for overwritten entries
}

// isPortrait reports whether r gets the single-column layout.
func isPortrait(c *canvas, r draw.Rect) bool {
	// A phone needs an aspect ratio of at least 3:2 for two columns.
	tooNarrowForColumns := c.narrow && r.W < 1.5*r.H
	return r.W < r.H || tooNarrowForColumns
}

// Log heights for the two layouts. The logs get their usual or maximum height if the move list leaves enough space.
var (
	portraitUsualLogs = logsSize{heading: 26, row: 28}
	portraitMinLogs   = logsSize{heading: 22, row: 15}

	landscapeMaxLogs = logsSize{heading: 70, row: 76}
	landscapeMinLogs = logsSize{heading: 40, row: 34}
	// Puzzles hinge on the logs, so their rows stay as tall as in free play, unless the window is short.
	puzzleMinLogs      = logsSize{heading: 40, row: 62}
	shortPuzzleMinLogs = logsSize{heading: 40, row: 46}
)

// logsSize holds the logs' heading and row heights, in points at scale 1.
type logsSize struct{ heading, row float32 }

// dividePortrait stacks the cluster, the logs, the list and the tray.
func (l *layout) dividePortrait(c *canvas, r draw.Rect, a *Areas) {
	const listShare = 0.17 // the list usually gets at least this share of the height above the tray
	const logsShare = 0.48 // the logs' maximum share of the rest; the cluster gets the remainder

	// The usual heights apply while the player is choosing moves, and don't depend on the moves played.
	listLines := float32(3.3) // minimum for usualList, in lines of text
	if l.isPuzzle {           // enough for a move and its dead end, with what the logs can spare
		listLines = 5
	}
	usualList := max((r.H-l.tray.usualHeight)*listShare, listLines*lineHeight(c))
	usualRest := r.H - l.tray.usualHeight - usualList
	usualLogs := min(l.logsHeight(c, portraitUsualLogs), usualRest*logsShare)

	// If the list's newest entries need more space, shrink the logs. Shrink the cluster only if the last entry wouldn't
	// fit otherwise.
	a.trayArea = widget.CutBottom(&r, l.tray.height(c))
	a.noticeArea = widget.CutBottom(&r, l.notice.reservedHeight(c, l.width))
	wholeList, minList := l.list.reservedHeight(c, l.width)
	minLogs := min(l.logsHeight(c, portraitMinLogs), usualLogs)
	a.Stage = widget.CutTop(&r, min(usualRest-usualLogs, r.H-minList-minLogs))
	logs := min(usualLogs, max(r.H-wholeList, minLogs))
	if overwritten := l.overwrittenHeight(c, portraitMinLogs); overwritten > 0 {
		const legend = 25 // not included in the minimum size
		needed := minLogs + overwritten + c.scale*legend
		logs = max(logs, min(needed, r.H-minList))
	}
	a.Logs = widget.CutTop(&r, logs)
	a.List = r

	for _, area := range []*draw.Rect{&a.Stage, &a.trayArea, &a.noticeArea, &a.List} {
		*area = widget.MiddleRow(*area, area.H, c.margin())
	}
}

// divideLandscape puts the cluster to the left of the logs and the list.
func (l *layout) divideLandscape(c *canvas, r draw.Rect, stageWidth float32, a *Areas) {
	if l.tray != nil {
		// The notice and the tray below it span the full width. Reserve at least the tray's usual height, so that the
		// servers don't shift when the moves disappear.
		noticeHeight := l.notice.reservedHeight(c, l.width)
		strip := widget.CutBottom(&r, max(l.tray.usualHeight, l.tray.height(c)+noticeHeight))
		strip = widget.MiddleRow(strip, strip.H, c.margin())
		a.noticeArea = strip
		widget.CutTop(&strip, noticeHeight)
		a.trayArea = strip
	}

	// Round down to whole points, because an edge between two pixels looks blurry.
	a.Stage = widget.CutLeft(&r, float32(int(stageWidth)))
	const columnMargin = 8
	widget.CutLeft(&a.Stage, columnMargin)
	widget.CutLeft(&r, columnMargin)
	widget.CutRight(&r, columnMargin)

	// Always leave space for the list's newest entries, and for the whole list if the logs can keep their minimum
	// height.
	const sideMargin, topMargin = 10, 2 // around the list
	const minLogsCap = 0.65             // caps that minimum, as a fraction of the area
	minLogs := min(l.logsHeight(c, l.minLandscapeSize(c, r.H)), r.H*minLogsCap)
	if l.isPuzzle { // keep the cells large by taking part of the extra rows' height from the list
		minLogs += l.overwrittenHeight(c, logsSize{row: 26})
	}
	maxLogs := l.logsHeight(c, landscapeMaxLogs) + l.overwrittenHeight(c, landscapeMaxLogs)
	aboveList := r.H - l.list.preferredHeight(c.inEnglish(), r.W-2*sideMargin) - 2*topMargin
	newest, _ := l.list.reservedHeight(c, r.W-2*sideMargin)
	aboveNewest := r.H - newest - 2*topMargin
	a.Logs = widget.CutTop(&r, min(max(aboveList, minLogs), maxLogs, aboveNewest))
	a.List = widget.MiddleRow(r, r.H-2*topMargin, sideMargin)
}

// minLandscapeSize returns the minimum size for logs beside the cluster, given the available height.
func (l *layout) minLandscapeSize(c *canvas, height float32) logsSize {
	const shortArea = 420 // at scale 1; puzzles embedded in the book are shorter than this
	switch {
	case !l.isPuzzle:
		return landscapeMinLogs
	case height < shortArea*c.scale:
		return shortPuzzleMinLogs
	}
	return puzzleMinLogs
}

// logsHeight returns the total height of the logs at the given size.
func (l *layout) logsHeight(c *canvas, size logsSize) float32 {
	return c.scale * (size.heading + size.row*float32(l.servers))
}

// overwrittenHeight returns the extra height needed for overwritten entries.
func (l *layout) overwrittenHeight(c *canvas, size logsSize) float32 {
	return c.scale * size.row * float32(l.overwriteRows)
}
