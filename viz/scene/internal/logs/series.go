package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// Omitted names the parts of the logs that a text has not introduced yet.
type Omitted struct {
	Commit   bool // the bar and the column of the commit index
	Values   bool // the column with the value of the key
	Ticks    bool // the marks of the indexes that are committed in the cluster
	Remarks  bool // the notes on conflicts, and on entries that wait for their commit
	Refusals bool // the reasons of refusals
	Accepted bool // has no effect; released programs can reach it, so it must stay
	Disks    bool // the marks of entries that are not on disk yet
}

// Series has the room that all frames of a film need, so that rows, columns, cells and the legend keep their
// places while it plays. Add each frame with [Series.Add], and then draw them with In.Series. The zero Series
// has no frames.
type Series struct {
	servers    []raft.ID // one for each row, in order
	last, base raft.Index
	key        string
	label      float32 // see demand.label
	voters     float32 // the width of the column of voters, or 0
	reasons    bool    // a row has a refusal, or another reply
	badge      bool    // a column has the count of its copies
	marks      marks
}

// Add adds the room that a frame needs. It draws the frame on cv to find that out.
func (s *Series) Add(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in In) {
	in.Series = nil
	lt := table{Canvas: cv, View: v, in: in}
	lt.draw(area)

	if len(s.servers) == 0 {
		s.base = lt.base()
	}
	s.base = min(s.base, lt.base())
	s.last = max(s.last, lt.Last)
	s.label = max(s.label, lt.label)
	s.badge = s.badge || !lt.badge.Empty()
	s.marks |= lt.marks
	if lt.Key != "" {
		s.key = lt.Key
	}
	if lt.members {
		usual, _ := lt.columnSizes(lt.right - lt.Cells.X)
		s.voters = max(s.voters, lt.stateWidth(lt.right-lt.Cells.X, usual))
	}

	lt.in.Series = s
	s.reasons = s.reasons || lt.hasReasons()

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
	if s := lt.in.Series; s != nil && s.badge {
		return lt.Pt(height)
	}
	return 0
}

// seriesRows draws each server in its own row of the series. The row of an absent server stays empty.
func (lt *table) seriesRows() {
	for _, id := range lt.in.Series.servers[:lt.Rows] {
		if s := lt.View.Server(id); s != nil {
			lt.serverRow(s, lt.rowOf(id))
		}
	}
}

// rowOf returns the upper edge of a server's row in the series.
func (lt *table) rowOf(id raft.ID) float32 {
	return lt.Cells.Y + lt.row*float32(slices.Index(lt.in.Series.servers, id))
}

// seriesColumns returns the number of columns for a number of entries. Short logs get more columns than entries, so
// that their cells do not become wider than their labels need.
func (lt *table) seriesColumns(entries int) int {
	const maxAspect, usualColumns = 1.6, 7
	if lt.below > 0 { // nextIndex is often the one after the leader's log
		entries++
	}
	pitch := max(lt.height*maxAspect, lt.Pt(pitchLow), lt.in.Series.label+lt.padding(), lt.Cells.W/usualColumns)
	return max(int(lt.Cells.W/pitch), entries)
}
