package stage

import (
	"cmp"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// bead is a disc with the letter of an Append. A message has one for each operation that it carries.
type bead struct {
	at                draw.Point
	letter            string
	fill, ink, stroke draw.Color
	halo              bool // it is the letter of the subject
}

// maxBeads is the maximum number of beads of a message.
const maxBeads = 6

// beadPitch is the distance between the beads of a message, in their radii.
const beadPitch = 1.7

// letterOf returns the value of an Append if it is short enough for a bead, or "". op may be nil.
func letterOf(op *kv.Op) string {
	if op == nil || op.Kind != kv.Append {
		return ""
	}
	const maxBytes = 2
	if value := strings.TrimRight(op.Value, " "); len(value) <= maxBytes {
		return value
	}
	return ""
}

// beadRadius returns the radius of a bead with a letter.
func (st *stage) beadRadius(g *Geometry) float32 { return max(g.Radius*0.24, st.Pt(9.5)) }

func (st *stage) drawBead(b *bead, r float32) {
	if b.halo {
		st.List.Circle(b.at, r+st.Pt(2.5), st.Theme.Background, st.Theme.Accent, st.Pt(2))
	}
	st.List.Circle(b.at, r, b.fill, b.stroke, st.Pt(1.5))
	st.Text(b.at, b.letter, draw.SansBold, st.letterSize(b, r), draw.Center, b.ink)
}

// letterSize returns the font size in a bead of radius r, at scale 1.
func (st *stage) letterSize(b *bead, r float32) float32 {
	if len(b.letter) > 1 {
		r *= 0.8
	}
	return max(r*1.15/st.Pt(1), canvas.Small)
}

// train appends the beads of a message to list. A request is
// dark, a result is green, and a refusal is hollow. An entry has the colour of its term.
func (st *stage) train(list []bead, m *cluster.MessageView) []bead {
	th := st.Theme
	switch q := m.Payload.(type) {
	case *kv.Request:
		return append(list, bead{letter: letterOf(&q.Op), fill: th.Text, ink: th.Background})
	case *kv.Reply:
		b := bead{fill: th.Panel, ink: th.Text, stroke: th.Dim}
		if q.Status == kv.OK {
			b = bead{fill: th.OK, ink: th.Background}
		}
		if c := st.View.Client(q.Client); c != nil {
			if id, op := facts.OperationOf(c); id.Seq == q.Seq {
				b.letter = letterOf(op)
			}
		}
		return append(list, b)
	case *raft.AppendEntries:
		for i := range q.Entries[:min(len(q.Entries), maxBeads)] {
			command := st.Entries.Decode(&q.Entries[i]).Op
			list = append(list, bead{letter: letterOf(&command), fill: th.Term(q.Entries[i].Term), ink: th.OnTerm})
		}
		if len(q.Entries) > maxBeads && list[maxBeads-1].letter != "" {
			list[maxBeads-1].letter = "…"
		}
	}
	return list
}

// beads places the beads of a message behind its tip. A bead that would cover a text has no letter.
func (st *stage) beads(g *Geometry, w *path, at *spot, beads []bead, r float32) {
	ops := st.mem.carried[:0]
	if at.lettered && (st.Highlights() || st.subjectOperation().Kind == thing.Operation) {
		ops = st.Entries.AppendCarried(ops, at.m)
		st.mem.carried = ops
	}
	for i := range min(len(beads), len(ops)) {
		beads[i].halo = st.isSubject(ops[i])
	}

	if at.head >= 0 {
		tip := cmp.Or(beads[0].stroke, beads[0].fill)
		st.Triangle(plane.Shifted(at.p, at.d, r*1.2, 0), at.d, r*1.3, r*1.5, tip)
	}
	for i, b := range beads {
		along := at.head - r*beadPitch*float32(i)
		if along < -r { // it has not left the sender yet
			return
		}
		b.at = w.at(along)
		if i == 0 && along >= 0 {
			b.at = at.p
		}
		if i < len(ops) && st.Highlighted(ops[i]) {
			st.List.Circle(b.at, r+3.5, 0, st.Theme.Text, 2)
		}
		if at.lettered && st.takeLetterRoom(g, &b, r) {
			st.mem.beads = append(st.mem.beads, b)
		} else {
			st.List.Circle(b.at, r, b.fill, b.stroke, st.Pt(1.5))
		}
	}
}

// takeLetterRoom occupies the room of a bead's letter. It returns false if that would cover a server or a text.
func (st *stage) takeLetterRoom(g *Geometry, b *bead, r float32) bool {
	room := draw.Rect{W: max(st.Width(b.letter, draw.SansBold, st.letterSize(b, r)), r*1.15), H: max(st.Pt(canvas.Small), r*1.15)}
	room.X = b.at.X - room.W/2
	room.Y = b.at.Y - room.H/2
	if !plane.Inside(room, g.Area) || g.covers(room, raft.None) || !st.Free(room) {
		return false
	}
	st.Take(room)
	return true
}

// isSubject reports whether an operation has the frame of the subject. While the user points at an operation, none has.
func (st *stage) isSubject(op facts.OpID) bool {
	return st.subjectOperation() == thing.OfOperation(op.Client, op.Seq) && !st.Highlights()
}
