package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// snapshotBlocks draws a server's snapshot as one block from an index on, and an incoming snapshot
// after its log.
func (lt *logTable) snapshotBlocks(s *cluster.ServerView, from raft.Index, y float32) {
	th, t := lt.theme, &lt.texts
	if first := s.Raft.FirstIndex(); first > from {
		r, fill, ink := lt.span(from, min(first-1, lt.to), y), th.Line, th.Text
		if !s.Up {
			fill, ink = 0, th.Dim
		}
		lt.List.Box(r.Inset(0.5), lt.radius(), fill, th.Down, 1)
		lt.firstFit(r, draw.Sans, ink, t.begin().str("snapshot ≤ ").num(uint64(first-1)).end(), "snapshot", t.begin().str("≤").num(uint64(first-1)).end())
		lt.Tree.Add(ui.Node{
			ID: t.begin().str("snapshot/").num(uint64(s.ID)).end(), Role: ui.RoleImage, Rect: r,
			Label: t.begin().str("Snapshot of ").server(s.ID).end(),
			Value: t.begin().str("stands for entries 1 to ").num(uint64(first - 1)).str(", ").num(uint64(s.Raft.Snapshot.Size)).str(" bytes").end(),
		})
	}
	in, from := &s.Raft.Incoming, max(s.Raft.Last()+1, from)
	if in.Index < from || from > lt.to {
		return
	}
	r := lt.span(from, min(in.Index, lt.to), y)
	done := r
	done.W *= float32(s.Raft.Have) / float32(max(in.Size, 1))
	lt.List.Rect(done, lt.radius(), th.Dim.Fade(0.3))
	lt.List.DashedBox(r.Inset(0.75), lt.radius(), 0, th.Dim, 1.25, 4, 3)
	lt.firstFit(r, draw.Sans, th.Text, t.begin().str("snapshot ≤ ").num(uint64(in.Index)).str(" · ").share(s.Raft.Have, in.Size).end(), t.begin().share(s.Raft.Have, in.Size).end())
}

// share writes a ratio as a percentage.
func (t *texts) share(done, all int) *texts {
	return t.num(uint64(100 * min(done, all) / max(all, 1))).str(" %")
}

// snapshotRows adds the inspector's rows about the snapshots of a server.
func (ins *inspector) snapshotRows(s *cluster.ServerView) {
	if snap := &s.Raft.Snapshot; snap.Index > 0 {
		ins.add("snapshot", ins.texts.begin().str("through ").num(uint64(snap.Index)).str(" (term ").num(uint64(snap.Term)).str("), ").
			num(uint64(snap.Size)).str(" bytes").end())
	}
	if in := &s.Raft.Incoming; in.Index > 0 {
		ins.addIn("incoming", ins.texts.begin().str("snapshot through ").num(uint64(in.Index)).str(": ").num(uint64(s.Raft.Have)).str(" of ").
			num(uint64(in.Size)).str(" bytes").end(), ins.theme.Warning)
	}
	if limit := s.KV.LogLimit; limit > 0 && s.Up {
		ins.add("log size", ins.texts.begin().num(uint64(s.KV.LogBytes)).str(" of ").num(uint64(limit)).str(" bytes").end())
	}
}

// sendingRow adds the inspector's row about a snapshot in transfer to a follower.
func (ins *inspector) sendingRow(p *raft.PeerStatus) {
	ins.addIn("sending", ins.texts.begin().str("snapshot ≤ ").num(uint64(p.Snapshot.Index)).str(" · ").share(p.Sent, p.Snapshot.Size).end(), ins.theme.Warning)
}

// chunk draws a message with a part of a snapshot. The filled part of the block is the progress
// after this message.
func (st *stage) chunk(p draw.Point, u float32, m *raft.InstallSnapshot, c draw.Color) {
	r := draw.Rect{X: p.X - 9*u, Y: p.Y - 6*u, W: 18 * u, H: 12 * u}
	st.List.Box(r, 2*u, st.theme.Background, c, 1.6*u)
	r = r.Inset(3 * u)
	r.W *= float32(min(m.Offset+uint64(len(m.Data)), m.Size)) / float32(max(m.Size, 1))
	st.List.Rect(r, u, c)
}

func chunkLabel(t *texts, m *raft.InstallSnapshot) string {
	return t.begin().str("snapshot ≤ ").num(uint64(m.LastIndex)).str(" · ").share(int(m.Offset)+len(m.Data), int(m.Size)).end()
}

func chunkWords(t *texts, m *raft.InstallSnapshot) {
	t.str("term ").num(uint64(m.Term)).str(", snapshot up to ").num(uint64(m.LastIndex)).str(" of term ").num(uint64(m.LastTerm)).
		str(", bytes ").num(m.Offset).str(" to ").num(m.Offset + uint64(len(m.Data))).str(" of ").num(m.Size)
}

func (ins *inspector) describeChunk(m *raft.InstallSnapshot) {
	ins.add("type", "InstallSnapshot")
	ins.add("term", ins.texts.begin().num(uint64(m.Term)).end())
	ins.add("stands for", ins.texts.begin().str("entries 1 to ").num(uint64(m.LastIndex)).str(", term ").num(uint64(m.LastTerm)).end())
	ins.add("bytes", ins.texts.begin().num(m.Offset).str(" to ").num(m.Offset+uint64(len(m.Data))).str(" of ").num(m.Size).end())
}

func (ins *inspector) describeChunkReply(m *raft.InstallSnapshotReply) {
	ins.add("type", "InstallSnapshot reply")
	ins.add("term", ins.texts.begin().num(uint64(m.Term)).end())
	if m.RefusesTerm() {
		ins.add("refused", "the request is of an earlier term")
		return
	}
	ins.add("snapshot", ins.texts.begin().str("through ").num(uint64(m.LastIndex)).end())
	ins.add("has", ins.texts.begin().num(m.Have).str(" bytes").end())
}
