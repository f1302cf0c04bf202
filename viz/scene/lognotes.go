package scene

import (
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// notesLeast is the minimum width of a grid that keeps two columns free for notes.
const notesLeast = 600

// logNote is a remark about a log. The tail is omitted if it has no room.
type logNote struct {
	text, tail string
	warns      bool
}

// noteOf returns the most important remark about a server's log, or the zero logNote. Remarks that
// change with each append appear only with Options.Labels, when there is time to read them.
func (f *Frame) noteOf(l *logLayout, s *cluster.ServerView) logNote {
	t, last := f.scratch().texts.begin(), s.Raft.Last()
	mine := s.Raft.Entry(last)
	readable := f.Options.Labels || !s.InQuorum
	conflict := firstConflict(s, l.leader)
	switch {
	case f.Options.Asking:
		return logNote{}
	case s.Failed != "":
		return logNote{text: role(s)}
	case !s.Up:
		return logNote{text: role(s), tail: ": this log is on its disk"}
	case starred(s) && mine != nil && !f.committed(s, last) && readable && !f.inJoint():
		return f.replicationNote(s, mine)
	case conflict > 0:
		return logNote{t.str("differs from ").server(l.leader.ID).end(), t.begin().str(" at entry ").num(uint64(conflict)).end(), true}
	case s.Raft.Commit == 0 && f.committed(s, 1):
		return logNote{text: "knows of no commit yet"}
	case last < f.View.Stats.Committed && readable && s.Standing != cluster.Outside && f.committed(s, last):
		return logNote{text: t.str("lacks ").plural(int(f.View.Stats.Committed-last), "committed entry", "committed entries").end()}
	}
	for i := min(l.to, rowEnd(s)); i >= l.from; i-- {
		if old := overwritten(s, i); old != nil {
			return logNote{text: t.str("discarded ").str(f.scratch().cell(old)).end(), tail: t.begin().str(" of term ").num(uint64(old.Term)).end()}
		}
	}
	if starred(s) && !f.loaded() && len(s.KV.Keys) == 1 { // the notes of a scenario refer to this value
		key := s.KV.Keys[0].Key
		value, _ := valueAt(s, key)
		return logNote{text: t.str(key).str(" is ").str(tailBytes(value, 10)).end()}
	}
	return logNote{}
}

// firstConflict returns the first index at which two logs have entries of different terms, or 0.
// leader may be nil. Logs that differ at an index differ at all later ones (section 5.3).
func firstConflict(s, leader *cluster.ServerView) raft.Index {
	if leader == nil {
		return 0
	}
	a, b := &s.Raft, &leader.Raft
	first, last := max(a.FirstIndex(), b.FirstIndex()), min(a.Last(), b.Last())
	differ := func(i raft.Index) bool { return a.Entry(i).Term != b.Entry(i).Term }
	if last < first || !differ(last) {
		return 0
	}
	return first + raft.Index(sort.Search(int(last-first), func(k int) bool { return differ(first + raft.Index(k)) }))
}

// replicationNote counts the voters that have a leader's uncommitted entry on their disks.
func (f *Frame) replicationNote(s *cluster.ServerView, e *raft.Entry) logNote {
	stored, voters := 0, 0
	for i := range f.View.Servers {
		o := &f.View.Servers[i]
		if !votesFor(s, o) {
			continue
		}
		voters++
		if has := o.Raft.Entry(e.Index); has != nil && has.Term == e.Term && e.Index <= o.Durable {
			stored++
		}
	}
	t := f.scratch().texts.begin().num(uint64(stored)).str(" of ").num(uint64(voters)).str(" store entry ").num(uint64(e.Index))
	switch {
	case stored < raft.Quorum(voters):
		return logNote{t.end(), ": no majority", !s.Quorum}
	case e.Term < s.Raft.Term: // section 5.4.2
		return logNote{t.end(), ", but its term is old", true}
	}
	return logNote{text: t.end()}
}

// rowNote writes a note into the free space at the end of a row.
func (f *Frame) rowNote(l *logLayout, s *cluster.ServerView, n logNote, y float32) {
	if n.text == "" || l.grid.Last == 0 || l.high < f.pt(textLeast) {
		return
	}
	cells, end := l.grid.Cells, max(rowEnd(s), s.Raft.Incoming.Index)
	x := max(l.x(end+1), cells.X) + f.pt(8)
	if end < l.from && end > 0 {
		x = cells.X + f.pt(96) // after "‹ ends at"
	}
	size, color := min(f.cellSize(l), sizeNote), f.theme().Dim
	if n.warns {
		color = f.theme().Warning
	}
	for _, line := range [2]string{f.scratch().texts.begin().str(n.text).str(n.tail).end(), n.text} {
		if x+f.width(line, draw.Sans, size) <= cells.X+cells.W {
			f.text(draw.Point{X: x, Y: y + l.high/2}, line, draw.Sans, size, draw.Left, color)
			return
		}
	}
}
