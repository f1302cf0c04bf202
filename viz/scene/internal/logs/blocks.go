package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/ui"
)

// This file draws the blocks that stand for several entries.

// sharedBlock draws the entries that two futures have in common as one cell.
func (lt *table) sharedBlock(s *cluster.ServerView, y float32) {
	r := lt.span(lt.shared, lt.shared, y)
	if lt.shared < s.Raft.FirstIndex() || facts.IsCommitted(lt.View, s, lt.shared) {
		lt.List.Rect(r, lt.radius(), lt.Theme.Line)
		lt.FirstFit(r, draw.Sans, lt.Theme.Text, "shared", "…")
	} else {
		lt.List.DashedBox(r.Inset(0.5), lt.radius(), 0, lt.Theme.Down, 1, 3, 3)
		lt.FirstFit(r, draw.Sans, lt.Theme.Dim, "behind", "…")
	}
}

// snapshotBlock draws a server's snapshot as one block from an index on.
func (lt *table) snapshotBlock(s *cluster.ServerView, from raft.Index, y float32) {
	th, t := lt.Theme, &lt.Texts
	last := s.Raft.FirstIndex() - 1
	if last < from {
		return
	}
	r := lt.span(from, min(last, lt.to), y)
	fill, ink := th.Line, th.Text
	if !s.Up {
		fill, ink = 0, th.Dim
	}
	lt.List.Box(r.Inset(0.5), lt.radius(), fill, th.Down, 1)
	long := t.Begin().Str("snapshot ≤ ").Num(uint64(last)).End()
	short := t.Begin().Str("≤").Num(uint64(last)).End()
	lt.FirstFit(r, draw.Sans, ink, long, "snapshot", short)
	lt.Tree.Add(ui.Node{
		ID:    t.Begin().Str("snapshot/").Num(uint64(s.ID)).End(),
		Label: t.Begin().Str("Snapshot of ").Server(s.ID).End(),
		Value: t.Begin().Str("stands for entries 1 to ").Num(uint64(last)).Str(", ").Num(uint64(s.Raft.Snapshot.Size)).Str(" bytes").End(),
		Role:  ui.RoleImage, Rect: r,
	})
}

// incomingBlock draws the snapshot that a server is receiving, after its log and from an index on.
func (lt *table) incomingBlock(s *cluster.ServerView, from raft.Index, y float32) {
	th, t := lt.Theme, &lt.Texts
	incoming := &s.Raft.Incoming
	from = max(s.Raft.Last()+1, from)
	if incoming.Index < from || from > lt.to {
		return
	}
	r := lt.span(from, min(incoming.Index, lt.to), y)
	received := r
	received.W *= float32(s.Raft.Have) / float32(max(incoming.Size, 1))
	lt.List.Rect(received, lt.radius(), th.Dim.Fade(0.3))
	lt.List.DashedBox(r.Inset(0.75), lt.radius(), 0, th.Dim, 1.25, 4, 3)
	short := t.Begin().Percent(s.Raft.Have, incoming.Size).End()
	long := t.Begin().Str("snapshot ≤ ").Num(uint64(incoming.Index)).Str(" · ").Str(short).End()
	lt.FirstFit(r, draw.Sans, th.Text, long, short)
}

// runs draws a range of entries as one block for each run with the same term and state.
func (lt *table) runs(s *cluster.ServerView, from, to, conflict raft.Index, y float32) {
	for i := from; i <= to; i++ {
		term := s.Raft.Entry(i).Term
		stateChanges := i == s.Raft.Commit || i == s.Durable || i+1 == conflict
		if i < to && s.Raft.Entry(i+1).Term == term && !stateChanges {
			continue
		}
		r := lt.span(from, i, y)
		ink := lt.cellBox(s, i, conflict > 0 && i >= conflict, r)
		if !lt.in.Hidden.Terms() {
			lt.FirstFit(r.Inset(max(lt.Pt(1), lt.stroke())), draw.Sans, ink, lt.termNumber(term))
		}
		from = i + 1
	}
}
