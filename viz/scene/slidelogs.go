package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// slideGrid is the layout of the logs on a slide.
type slideGrid struct {
	from, to   raft.Index // the visible indices
	left       float32    // of the first cell
	pitch, gap float32    // of the columns
}

// span returns the rectangle of a range of indices in a row.
func (l *slideGrid) span(from, to raft.Index, row draw.Rect) draw.Rect {
	row.X, row.W = l.left+float32(from-l.from)*l.pitch, float32(to-from+1)*l.pitch-l.gap
	return row
}

// logRange returns the last indices of the logs, at most n. Of the entries that are in all
// snapshots it keeps two.
func logRange(v *cluster.View, n int) (from, to raft.Index) {
	for i := range v.Servers {
		r := &v.Servers[i].Raft
		if to = max(to, r.Last(), r.Incoming.Index); i == 0 || r.FirstIndex() < from {
			from = r.FirstIndex()
		}
	}
	return max(max(from, 3)-2, to+1-min(to, raft.Index(max(n, 1)))), to
}

// snapshotBefore reports whether a server has a snapshot that ends before an index.
func snapshotBefore(s *cluster.ServerView, i raft.Index) bool {
	return s.Raft.FirstIndex() > 1 && s.Raft.FirstIndex() <= i
}

func (sl *slide) slideLogs(area draw.Rect, _ bool) {
	o := sl.Options
	sl.Options.Type, sl.Options.Whole = sl.em(1)/sizeNote, true
	(&logTable{canvas: sl.canvas, View: sl.View}).draw(area, LogScroll{Follow: true})
	sl.Options = o
}

func (cv *canvas) valueTail(value []byte, w float32) string { return cv.valueEnd(value, draw.Sans, w) }
