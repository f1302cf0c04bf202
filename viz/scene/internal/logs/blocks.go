package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/ui"
)

// Some blocks in a row stand for several entries: the entries that two compared futures have in common, a snapshot,
// a snapshot that is still arriving, and neighbouring entries whose cells would be too narrow. In each method, y is
// the upper edge of the server's row.
//
// When two futures are compared, lt.lastShared is the last index up to which they agree. A snapshot begins no earlier
// than from, the first visible index after that shared cell. lt.lastShown is the last visible index.

// drawSharedBlock draws the entries that two futures have in common as one cell. The cell is dashed, and reads
// "behind", unless the server has the last of them in its snapshot or has the committed entry at that index.
func (lt *table) drawSharedBlock(s *cluster.ServerView, y float32) {
	r := lt.cellsRect(lt.lastShared, lt.lastShared, y)
	if lt.lastShared < s.Raft.FirstIndex() || facts.IsCommitted(lt.View, s, lt.lastShared) {
		lt.List.Rect(r, lt.cornerRadius(), lt.Theme.Line)
		lt.DrawFirstFitting(r, draw.Sans, lt.Theme.Text, "shared", "…")
	} else {
		lt.List.DashedBox(r.Inset(0.5), lt.cornerRadius(), 0, lt.Theme.Down, 1, 3, 3)
		lt.DrawFirstFitting(r, draw.Sans, lt.Theme.Dim, "behind", "…")
	}
}

// drawSnapshot draws a server's snapshot as one block from an index on.
func (lt *table) drawSnapshot(s *cluster.ServerView, from raft.Index, y float32) {
	th, t := lt.Theme, &lt.Texts
	last := s.Raft.FirstIndex() - 1
	if last < from { // there is no snapshot, or it ends before the visible cells
		return
	}

	r := lt.cellsRect(from, min(last, lt.lastShown), y)
	fill, ink := th.Line, th.Text
	if !s.Up {
		fill, ink = 0, th.Dim
	}
	lt.List.Box(r.Inset(0.5), lt.cornerRadius(), fill, th.Down, 1)

	long := t.Begin().Str("snapshot ≤ ").Num(uint64(last)).End()
	short := t.Begin().Str("≤").Num(uint64(last)).End()
	lt.DrawFirstFitting(r, draw.Sans, ink, long, "snapshot", short)
	lt.Tree.Add(ui.Node{
		ID:    t.Begin().Str("snapshot/").Num(uint64(s.ID)).End(),
		Label: t.Begin().Str("Snapshot of ").Server(s.ID).End(),
		Value: t.Begin().Str("stands for entries 1 to ").Num(uint64(last)).
			Str(", ").Num(uint64(s.Raft.Snapshot.Size)).Str(" bytes").End(),
		Role: ui.RoleImage, Rect: r,
	})
}

// drawIncomingSnapshot draws the snapshot that a server is receiving, after its log and from an index on. The filled
// part of the block shows how many of its bytes have arrived.
func (lt *table) drawIncomingSnapshot(s *cluster.ServerView, from raft.Index, y float32) {
	th, t := lt.Theme, &lt.Texts
	incoming := &s.Raft.Incoming
	from = max(s.Raft.Last()+1, from)
	// No snapshot is arriving (its index is then 0), or it adds nothing to the visible part of the log.
	if incoming.Index < from || from > lt.lastShown {
		return
	}

	r := lt.cellsRect(from, min(incoming.Index, lt.lastShown), y)
	received := r
	received.W *= float32(s.Raft.Have) / float32(max(incoming.Size, 1))
	lt.List.Rect(received, lt.cornerRadius(), th.Dim.Fade(0.3))
	lt.List.DashedBox(r.Inset(0.75), lt.cornerRadius(), 0, th.Dim, 1.25, 4, 3)

	short := t.Begin().Percent(s.Raft.Have, incoming.Size).End()
	long := t.Begin().Str("snapshot ≤ ").Num(uint64(incoming.Index)).Str(" · ").Str(short).End()
	lt.DrawFirstFitting(r, draw.Sans, th.Text, long, short)
}

// drawMergedCells draws a range of entries as one block for each run of entries that would look alike. A block ends
// with its term, at the commit index, at the last entry on disk, and before conflict, which is the first index that
// differs from the committed entries, or 0.
func (lt *table) drawMergedCells(s *cluster.ServerView, from, to, conflict raft.Index, y float32) {
	for i := from; i <= to; i++ {
		term := s.Raft.Entry(i).Term
		stateChanges := i == s.Raft.Commit || i == s.Durable || i+1 == conflict
		if i < to && s.Raft.Entry(i+1).Term == term && !stateChanges {
			continue
		}

		// The block ends at i, and from is its start. All its entries look alike, so the last one gives the shape.
		r := lt.cellsRect(from, i, y)
		ink := lt.drawCellShape(s, i, conflict > 0 && i >= conflict, r)
		if !lt.in.Hidden.Terms() {
			lt.DrawFirstFitting(r.Inset(max(lt.Pt(1), lt.strokeWidth())), draw.Sans, ink, lt.termNumber(term))
		}
		from = i + 1
	}
}
