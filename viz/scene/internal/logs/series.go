package logs

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// A series is the sequence of frames of an animated figure. If each frame chose its own layout, the rows and cells
// would jump while it plays. So the caller first adds all frames to a Series, which records the most room that any
// of them needs. Each frame is then drawn with that room.

// Omitted names the parts that a figure leaves out of the logs, because the text around it has not introduced them yet.
type Omitted struct {
	Commit   bool // the bar and the column of the commit index
	Values   bool // the column with the value of the key
	Ticks    bool // the marks of the indexes that are committed in the cluster
	Remarks  bool // the notes on conflicts, and on entries that wait for their commit
	Refusals bool // the reasons of refusals

	// Accepted has no effect.
	//
	// Deprecated: The logs no longer mark accepted requests, so leave it unset. Use Refusals to omit the
	// explanations of refused ones.
	Accepted bool

	Disks bool // the marks of entries that are not on disk yet
}

// Series has the room that all frames of an animation need, so that rows, columns, cells and the legend keep their
// places while it plays. Add each frame with [Series.Add], and then draw them with In.Series. The zero Series
// has no frames.
type Series struct {
	servers       []raft.ID  // all servers of any frame, in order; each has a row
	last          raft.Index // the last index of the longest log
	foldedEntries raft.Index // the number of entries at the start that need no column in any frame
	key           string     // the key whose value the logs show
	widestLabel   float32    // the width of the widest label of a cell
	votersWidth   float32    // the width of the column of voters, or 0
	hasReasons    bool       // some frame explains a refusal
	hasBadge      bool       // some frame has a badge such as "on 3 of 5" below a column
	overwriteRows int        // the most rows of overwritten entries
	marks         marks      // the marks of all frames, for the legend
}

// Add adds the room that a frame needs. To find that out, it draws the frame on cv as a single picture, and reads the
// fields that the drawing has set.
func (s *Series) Add(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in In) {
	in.Series = nil
	lt := table{Canvas: cv, View: v, in: in}
	lt.draw(area)

	if len(s.servers) == 0 { // the first frame starts the minimum
		s.foldedEntries = lt.foldedEntries()
	}
	s.foldedEntries = min(s.foldedEntries, lt.foldedEntries())
	s.last = max(s.last, lt.Last)
	s.widestLabel = max(s.widestLabel, lt.widestLabel)
	s.hasBadge = s.hasBadge || !lt.copiesBadge.Empty()
	s.marks |= lt.usedMarks
	s.overwriteRows = max(s.overwriteRows, lt.overwrites.count)
	s.key = cmp.Or(lt.Key, s.key)
	if lt.hasVotersColumn {
		usual, _ := lt.columnSizes(lt.right - lt.Cells.X)
		s.votersWidth = max(s.votersWidth, lt.stateColumnWidth(lt.right-lt.Cells.X, usual))
	}

	// In a series, a row that only gives the context of a refusal, such as "Voted for S3", also needs the column of
	// reasons. hasReasons counts such rows only if in.Series is set.
	lt.in.Series = s
	s.hasReasons = s.hasReasons || lt.hasReasons()

	for i := range v.Servers {
		id := v.Servers[i].ID
		if row, found := slices.BinarySearch(s.servers, id); !found {
			s.servers = slices.Insert(s.servers, row, id)
		}
	}
}

// rowCount returns the number of rows that need room.
func (lt *table) rowCount() int {
	if s := lt.in.Series; s != nil {
		return len(s.servers)
	}
	return len(lt.View.Servers)
}

// badgeRoom returns the height that a series keeps free for the badge, between the rows and the legend.
func (lt *table) badgeRoom() float32 {
	const height = 24
	if s := lt.in.Series; s != nil && s.hasBadge {
		return lt.Pt(height)
	}
	return 0
}

// drawSeriesRows draws each server in its own row of the series. The row of an absent server stays empty.
func (lt *table) drawSeriesRows() {
	for _, id := range lt.in.Series.servers[:lt.Rows] {
		if s := lt.View.Server(id); s != nil {
			lt.drawRow(s, lt.seriesRowY(id))
		}
	}
}

// seriesRowY returns the upper edge of a server's row in the series.
func (lt *table) seriesRowY(id raft.ID) float32 {
	return lt.Cells.Y + lt.rowPitch*float32(slices.Index(lt.in.Series.servers, id))
}

// seriesColumns returns the number of columns for a number of entries. Short logs get more columns than entries, so
// that their cells do not become wider than their labels need.
func (lt *table) seriesColumns(entries int) int {
	// A cell may be maxAspect times as wide as high, or wider if that would give more than usualColumns columns.
	const maxAspect, usualColumns = 1.6, 7
	if lt.progressHeight > 0 { // nextIndex is often the one after the leader's log
		entries++
	}
	pitch := max(lt.cellHeight*maxAspect, lt.Pt(pitchLow), lt.in.Series.widestLabel+lt.labelPadding(), lt.Cells.W/usualColumns)
	return max(int(lt.Cells.W/pitch), entries)
}
