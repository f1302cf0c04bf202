package stage

import (
	"math"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/scene/internal/words"
)

// label is a text that needs a place beside a message.
type label struct {
	at, dir  draw.Point
	text     string
	color    draw.Color
	priority words.Priority
	m        *cluster.MessageView
	placed   bool
}

// maxLabels is the maximum number of message labels. More would be illegible.
const maxLabels = 10

// labelsMessages reports whether messages have labels that the user has not asked for.
func (st *stage) labelsMessages() bool { return st.in.Labels && len(st.View.InFlight) <= maxLabelled }

func (st *stage) wantsLabel(g *Geometry, at *spot) bool {
	behindServer := at.near < g.Radius
	if !st.labelsMessages() || behindServer || st.selfEvident(at) {
		return false
	}
	return !st.underResting(plane.Square(at.p, 1))
}

// selfEvident reports whether a message needs no label: its letters say enough, or it is one of the
// many operations of a load.
func (st *stage) selfEvident(at *spot) bool {
	switch q := at.m.Payload.(type) {
	case *kv.Reply:
		plainSuccess := at.lettered && q.Status == kv.OK && !q.Duplicate
		return plainSuccess || facts.UnderLoad(st.View)
	case *kv.Request, *raft.AppendEntries:
		return at.lettered || facts.UnderLoad(st.View)
	}
	return false
}

// addLabel asks for the label of a message in flight, if it has one. That of a picked message comes first.
func (st *stage) addLabel(at *spot, picked bool) {
	l := label{at: at.p, dir: at.d, color: st.Theme.Text, m: at.m}
	l.text, l.priority = st.shownLabel(at.m)
	if st.IsMarked(thing.OfMessage(at.m.ID)) {
		l.text = st.markedLabel(at.m, l.text)
	}
	if l.text == "" {
		return
	}
	if picked {
		l.priority = words.Urgent
	}
	if !at.lettered {
		l.text = st.withOperation(at.m, l.text)
	}
	st.mem.labels = append(st.mem.labels, l)
}

// markedLabel returns the label of a message that a figure marks, given its usual one. A heartbeat gets a name. If
// its term or that of its refusal differs from the receiver's, the label says so, because that is the news.
func (st *stage) markedLabel(m *cluster.MessageView, usual string) string {
	_, isReply := m.Payload.(*raft.AppendEntriesReply)
	if isHeartbeat(m) {
		usual = "heartbeat"
	} else if !isReply {
		return usual
	}
	term := m.Payload.(raft.Message).MessageTerm()
	if to := st.View.Server(m.To.Server); to == nil || to.Raft.Term == term {
		return usual
	}
	return st.Texts.Begin().Str(usual).Str(", term ").Num(uint64(term)).End()
}

// shownLabel is like words.MessageLabel, without hidden terms and indexes.
func (st *stage) shownLabel(m *cluster.MessageView) (text string, priority words.Priority) {
	text, priority = words.MessageLabel(&st.Texts, &st.Entries, st.View, m.Payload)
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		if st.in.Hidden.Terms() {
			text = "vote for me?"
		}
	case *raft.PreVote:
		if st.in.Hidden.Terms() {
			text = "pre-vote?"
		}
	case *raft.AppendEntries:
		if !st.in.simplified() && !st.isMentionedHeartbeat(m) {
			break
		}
		switch e := st.firstOperation(q); {
		case e != nil:
			text = st.Texts.Begin().Str("copy of ").Str(st.Entries.Text(e)).End()
		case len(q.Entries) == 0:
			text, priority = "heartbeat", words.Minor
		case st.in.Hidden.Logs():
			text = ""
		}
	case *raft.AppendEntriesReply:
		if st.in.simplified() && q.Success && !st.routine(m) {
			text, priority = "stored", words.Notable
		}
	}
	return text, priority
}

// firstOperation returns the first entry of a request that has a client's operation, or nil.
func (st *stage) firstOperation(q *raft.AppendEntries) *raft.Entry {
	for i := range q.Entries {
		if e := &q.Entries[i]; st.Entries.Decode(e).ID.Client != 0 {
			return e
		}
	}
	return nil
}

// withOperation adds the operation to the label of a reply: "x+=A: ok".
func (st *stage) withOperation(m *cluster.MessageView, label string) string {
	if r, ok := m.Payload.(*kv.Reply); ok && st.View.Client(r.Client) != nil {
		if id, op := facts.OperationOf(st.View.Client(r.Client)); op != nil && id.Seq == r.Seq {
			return st.Texts.Begin().ShortOp(op).Str(": ").Str(label).End()
		}
	}
	return label
}

// placeLabels draws labels beside their messages, in order of priority. A label that would cover
// something or touch a line is omitted. On a phone, the equal messages of one sender share a label.
func (st *stage) placeLabels(g *Geometry) {
	placed := 0
	for priority := words.Urgent; priority <= words.Minor; priority++ {
		for i := range st.mem.labels {
			l := &st.mem.labels[i]
			if l.priority != priority {
				continue
			}
			repeats := func(o label) bool { return o.placed && o.m.From == l.m.From && o.text == l.text }
			if st.Narrow && slices.ContainsFunc(st.mem.labels, repeats) {
				continue
			}
			l.placed = st.placeLabel(g, l)
			if l.placed {
				placed++
			}
			if placed == maxLabels {
				return
			}
		}
	}
}

// placeLabel draws a label at the first free place. It tries the sides of the path first: the right side, which
// has the message's own lane, and then the left. Then it tries above and below, and the corners.
func (st *stage) placeLabel(g *Geometry, l *label) bool {
	const slanted = 0.3 // a way with less of a horizontal part has a centred text
	size := max(st.discText(g.Radius)*0.9, canvas.Small)
	w := st.Width(l.text, draw.Sans, size)
	beside := max(11*st.unit(g), st.beadRadius(g)+4)
	above := beside + st.Pt(size*0.5)

	ways := [...]draw.Point{
		{X: -l.dir.Y, Y: l.dir.X}, {X: l.dir.Y, Y: -l.dir.X},
		{Y: -1}, {Y: 1},
		{X: -slanted, Y: -1.7}, {X: slanted, Y: -1.7}, {X: -slanted, Y: 1.7}, {X: slanted, Y: 1.7},
	}
	for _, way := range ways {
		at := draw.Point{X: l.at.X + way.X*beside, Y: l.at.Y + way.Y*beside}
		align := draw.Left
		switch {
		case math.Abs(float64(way.X)) < slanted:
			align = draw.Center
			at.Y = l.at.Y + float32(math.Copysign(float64(above), float64(way.Y)))
		case way.X < 0:
			align = draw.Right
		}

		r := st.TextRect(at, w, size, align)
		withGaps := draw.Rect{X: r.X - 5, Y: r.Y - 1, W: r.W + 10, H: r.H + 2} // two adjacent labels would read as one
		free := plane.Inside(r, g.Area.Inset(3)) && !g.covers(r, raft.None) && st.Free(withGaps)
		if free && !st.struckThrough(r) {
			st.Text(at, l.text, draw.Sans, size, align, l.color)
			st.Take(r)
			st.AddPart(thing.OfMessage(l.m.ID), r)
			return true
		}
	}
	return false
}
