package scene

import (
	"slices"
	"sort"
	"strings"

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
func (lt *logTable) noteOf(l *logLayout, s *cluster.ServerView) logNote {
	t, last := lt.texts.begin(), s.Raft.Last()
	mine := s.Raft.Entry(last)
	readable := lt.Options.Labels || !s.InQuorum
	conflict := firstConflict(s, l.leader)
	switch {
	case lt.Options.Asking:
		return logNote{}
	case s.Failed != "":
		return logNote{text: role(s)}
	case !s.Up && lt.View.Playback.Real():
		return logNote{text: role(s), tail: ": the last known log on its disk"}
	case !s.Up && lt.View.Playback != nil:
		return logNote{text: role(s), tail: ": this log was in its memory"}
	case !s.Up:
		return logNote{text: role(s), tail: ": this log is on its disk"}
	case starred(s) && mine != nil && !isCommitted(lt.View, s, last) && readable && !inJoint(lt.View):
		return lt.replicationNote(s, mine)
	case conflict > 0:
		return logNote{t.str("differs from ").server(l.leader.ID).end(), t.begin().str(" at entry ").num(uint64(conflict)).end(), true}
	case s.Raft.Commit == 0 && isCommitted(lt.View, s, 1):
		return logNote{text: "knows of no commit yet"}
	case last < lt.View.Stats.Committed && readable && s.Standing != cluster.Outside && isCommitted(lt.View, s, last):
		return logNote{text: t.str("lacks ").plural(int(lt.View.Stats.Committed-last), "committed entry", "committed entries").end()}
	}
	for i := min(l.to, rowEnd(s)); i >= l.from; i-- {
		if x := repeatAt(lt.View, s, i); x != nil {
			text, tail, _ := strings.Cut(t.num(uint64(i)).str(" is ").repeat(x).end(), ":")
			return logNote{text, t.begin().str(":").str(tail).end(), x.Doubled()}
		}
		if old := overwritten(s, i); old != nil {
			return logNote{text: t.str("discarded ").str(lt.cell(old)).end(), tail: t.begin().str(" of term ").num(uint64(old.Term)).end()}
		}
	}
	if starred(s) && !loaded(lt.View) && len(s.KV.Keys) == 1 { // the notes of a scenario refer to this value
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
func (lt *logTable) replicationNote(s *cluster.ServerView, e *raft.Entry) logNote {
	stored, known, voters := 0, 0, 0
	for i := range lt.View.Servers {
		o := &lt.View.Servers[i]
		if !votesFor(s, o) {
			continue
		}
		voters++
		if has := o.Raft.Entry(e.Index); has != nil && has.Term == e.Term && e.Index <= o.Durable {
			stored++
			if o.ID == s.ID || slices.ContainsFunc(s.Raft.Peers, func(p raft.PeerStatus) bool { return p.ID == o.ID && p.Match >= e.Index }) {
				known++
			}
		}
	}
	t := lt.texts.begin().num(uint64(stored)).str(" of ").num(uint64(voters)).str(" store entry ").num(uint64(e.Index))
	switch {
	case stored < raft.Quorum(voters):
		return logNote{t.end(), ": no majority", !s.Quorum}
	case e.Term < s.Raft.Term: // section 5.4.2
		return logNote{t.end(), ", but its term is old", true}
	case known < raft.Quorum(voters) && len(s.Raft.Peers) > 0:
		return logNote{t.end(), lt.texts.begin().str(", but ").server(s.ID).str(" knows of ").num(uint64(known)).end(), false}
	}
	return logNote{text: t.end()}
}

// rowNote writes a note into the free space at the end of a row.
func (lt *logTable) rowNote(l *logLayout, s *cluster.ServerView, n logNote, y float32) {
	if n.text == "" || l.grid.Last == 0 || l.high < lt.pt(textLeast) {
		return
	}
	cells, end := l.grid.Cells, max(rowEnd(s), s.Raft.Incoming.Index)
	x := max(l.x(end+1), cells.X) + lt.pt(8)
	if end < l.from && end > 0 {
		x = cells.X + lt.pt(96) // after "‹ ends at"
	}
	size, color := min(lt.cellSize(l), sizeNote), lt.theme.Dim
	if n.warns {
		color = lt.theme.Warning
	}
	for _, line := range [2]string{lt.texts.begin().str(n.text).str(n.tail).end(), n.text} {
		if x+lt.width(line, draw.Sans, size) <= cells.X+cells.W {
			lt.text(draw.Point{X: x, Y: y + l.high/2}, line, draw.Sans, size, draw.Left, color)
			return
		}
	}
}
