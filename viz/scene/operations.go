package scene

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// operation identifies an operation on its client, in messages, in log cells and in values. The zero
// value is no operation.
type operation struct {
	client kv.ClientID
	seq    uint64
}

// operationOf returns the outstanding operation of a client, or else its last one. The kv.Op is nil
// if it has had none.
func operationOf(c *cluster.ClientView) (operation, *kv.Op) {
	switch {
	case c.Busy || c.GaveUp:
		return operation{c.ID, c.Seq}, &c.Op
	case c.Completed > 0:
		return operation{c.ID, c.Last.Seq}, &c.LastOp
	}
	return operation{}, nil
}

// carried appends the operations in a message to list.
func (cv *canvas) carried(list []operation, m *cluster.MessageView) []operation {
	switch q := m.Payload.(type) {
	case *kv.Request:
		return append(list, operation{q.Client, q.Seq})
	case *kv.Reply:
		return append(list, operation{q.Client, q.Seq})
	case *raft.AppendEntries:
		for i := range q.Entries {
			list = append(list, cv.decoded(&q.Entries[i]).op)
		}
	}
	return list
}

// pointAt finds the operations to highlight: those under the pointer, or else those of the selection.
func (cv *canvas) pointAt(v *cluster.View) *canvas {
	cv.pointed = cv.pointed[:0]
	for _, t := range [...]Thing{cv.Options.Hover, cv.Options.Selected} {
		switch {
		case len(cv.pointed) > 0:
		case t.Kind == Operation:
			cv.pointed = append(cv.pointed, operation{t.Client, t.Seq})
		case t.Kind == Client && v.Client(t.Client) != nil:
			op, _ := operationOf(v.Client(t.Client))
			cv.pointed = append(cv.pointed, op)
		case t.Kind == Message && v.Message(t.Message) != nil:
			cv.pointed = cv.carried(cv.pointed, v.Message(t.Message))
		case t.Kind == Cell && v.Server(t.Server) != nil:
			if e := v.Server(t.Server).Raft.Entry(t.Index); e != nil {
				cv.pointed = append(cv.pointed, cv.decoded(e).op)
			}
		}
	}
	return cv
}

func (cv *canvas) highlighted(op operation) bool {
	// Given entries of different terms share the number of their index.
	return op.client != 0 && op.client != cluster.GivenClient && slices.Contains(cv.pointed, op)
}

// highlights reports whether a message carries a highlighted operation.
func (cv *canvas) highlights(m *cluster.MessageView) bool {
	if len(cv.pointed) == 0 {
		return false
	}
	cv.inMessage = cv.carried(cv.inMessage[:0], m)
	return slices.ContainsFunc(cv.inMessage, cv.highlighted)
}

// highlight outlines r if it shows a highlighted operation. The outline has the colour of text,
// because the accent resembles the colour of a term.
func (cv *canvas) highlight(op operation, r draw.Rect, radius float32) {
	if cv.highlighted(op) {
		cv.List.Box(r.Inset(-1), radius+1, 0, cv.theme.Text, 2)
	}
}

// entriesLabel returns the label of a message with entries: "x+=A x+=B at 3–4", or "entries 3–9".
func (cv *canvas) entriesLabel(q *raft.AppendEntries) string {
	const most = 3
	t := cv.texts.begin()
	if len(q.Entries) > most {
		t.str("entries ")
	} else {
		for i := range q.Entries {
			t.str(cv.cell(&q.Entries[i])).str(" ")
		}
		t.str("at ")
	}
	return t.span(q.PrevIndex+1, q.PrevIndex+raft.Index(len(q.Entries))).end()
}

// withOperation adds the operation to the label of a reply: "x+=A: ok".
func (st *stage) withOperation(m *cluster.MessageView, label string) string {
	if r, ok := m.Payload.(*kv.Reply); ok && st.View.Client(r.Client) != nil {
		if id, op := operationOf(st.View.Client(r.Client)); op != nil && id.seq == r.Seq {
			return st.texts.begin().shortOp(op).str(": ").str(label).end()
		}
	}
	return label
}
