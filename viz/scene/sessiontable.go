package scene

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/rule"
	"raftarium/viz/ui"
)

// sessionAt returns a client's newest session on a server, or nil.
func sessionAt(s *cluster.ServerView, client kv.ClientID) *kv.Session {
	for i := len(s.KV.Sessions) - 1; i >= 0; i-- {
		if s.KV.Sessions[i].Client == client {
			return &s.KV.Sessions[i]
		}
	}
	return nil
}

// tableOff reports whether servers ignore their session tables.
func (sv *service) tableOff() bool { return rule.IsOff(sv.View, rule.SessionTable) }

// sessionText returns the last request of a session and the saved reply: "#2 → ok". The result of a Get
// is not saved, because its retry reads again.
func (sv *service) sessionText(row *kv.Session) string {
	switch {
	case row == nil:
		return "–"
	case row.Seq == 0:
		return "new"
	}
	return sv.replyText(operation{row.Client, row.Seq})
}

// replyText returns the number of an applied request, and its saved reply if the request is known.
func (sv *service) replyText(id operation) string {
	t := sv.texts.begin().str("#").num(id.seq)
	switch op := sv.request(id); {
	case op == nil:
	case op.Kind == kv.Get:
		t.str(" get")
	case op.Kind == kv.CompareAndSwap:
		if x := sv.View.Service.Find(id.client, id.seq); x != nil && !sv.View.ComparesAgain(op) {
			t.str(" → ").str(cluster.SwapResult(x.Swapped))
		}
	case id.seq < 100:
		t.str(" → ok")
	default:
		t.str(" ok")
	}
	return t.end()
}

// request returns an applied operation, or nil if it is forgotten. Its client remembers it longer than
// the list of executions does, if the client is idle.
func (sv *service) request(id operation) *kv.Op {
	switch c := sv.View.Client(id.client); {
	case c == nil:
	case c.Busy && c.Seq == id.seq:
		return &c.Op
	case c.Completed > 0 && c.Last.Seq == id.seq:
		return &c.LastOp
	}
	if x := sv.View.Service.Find(id.client, id.seq); x != nil {
		return &x.Op
	}
	return nil
}

// sessions draws the column of a client: its request, and its session on each server. r is the first row.
func (sv *service) sessions(latest *cluster.ServerView, id kv.ClientID, r draw.Rect) {
	th, t := sv.theme, &sv.texts
	r.X, r.W = r.X+1.5, r.W-3
	sv.client(id, draw.Rect{X: r.X, Y: r.Y - sv.pt(clientHeight+2), W: r.W, H: sv.pt(clientHeight)})
	want, d := sessionAt(latest, id), recentDuplicate(sv.View, &sv.Options)
	usual := sv.sessionText(want)
	for i := range sv.View.Servers {
		s, cell := &sv.View.Servers[i], rowAt(r, i)
		cell = centred(draw.Rect{W: cell.W, H: min(cell.H-3, sv.pt(pieceFlat+2))}, cell.Center(), cell)
		cell.Y += 0.5
		row, text, ink := sessionAt(s, id), usual, th.Text
		lags := (row == nil) != (want == nil) || row != nil && row.Seq != want.Seq
		if lags {
			text = sv.sessionText(row)
		}
		switch {
		case !s.Up:
			continue
		case sv.tableOff():
			row, text, ink = nil, "off", th.Dim
		case d != nil && d.Server == s.ID && d.Of.Client == id && !d.Of.Doubled():
			ink = th.OnAccent
			sv.List.Rect(cell, 4, th.OK)
		case lags:
			ink = th.Dim
			sv.List.DashedBox(cell, 4, 0, th.Warning, 1, 3, 3)
		case row == nil:
			ink = th.Dim
		default:
			sv.List.Box(cell, 4, th.Raised, th.Line, 1)
		}
		sv.text(cell.Center(), sv.fit(text, draw.Sans, sizeNote, cell.W-2), draw.Sans, sizeNote, draw.Center, ink)
		if row != nil && row.Seq != 0 {
			sv.highlight(operation{id, row.Seq}, cell, 4)
			sv.node(ThingOperation(id, row.Seq), ui.Node{
				ID:    t.begin().str("session/").num(uint64(s.ID)).str("/").num(uint64(id)).end(),
				Label: t.begin().str("Session of ").client(id).str(" on ").server(s.ID).end(), Value: text, Rect: cell,
			})
		}
	}
}

// client draws the heading of a client's column, with the request to compare with the sessions.
func (sv *service) client(id kv.ClientID, r draw.Rect) {
	th, t, c := sv.theme, &sv.texts, sv.View.Client(id)
	name := t.begin().client(id).end()
	title, state, color, stroke := name, "has left", th.Dim, th.Line
	var current operation
	if c != nil {
		var op *kv.Op
		if current, op = operationOf(c); op != nil {
			title = t.str(" ").shortOp(op).end()
		}
		switch t.begin().str("#").num(current.seq); {
		case op == nil:
			state = "idle"
		case c.Busy && sv.replyLost(current):
			state, color, stroke = "reply lost", th.Danger, th.Danger
		case c.Busy && c.Try > 1:
			state, color = t.str(" try ").num(uint64(c.Try)).end(), th.Text
		case c.Busy:
			state, color = t.str(" waits").end(), th.Text
		case c.GaveUp || c.Last.Expired:
			state, color = "no result", th.Warning
		default:
			state = t.str(" done").end()
		}
		if visible := r.Intersect(sv.clip); !visible.Empty() {
			sv.clientNode(c, visible)
		}
	}
	if sv.width(title, draw.SansBold, sizeNote) > r.W-4 {
		title = name
	}
	sv.List.Box(r, 5, th.Panel, stroke, 1)
	sv.text(draw.Point{X: r.Center().X, Y: r.Y + r.H*0.29}, title, draw.SansBold, sizeNote, draw.Center, th.Text)
	sv.text(draw.Point{X: r.Center().X, Y: r.Y + r.H*0.73}, sv.fit(state, draw.Sans, sv.small, r.W-2), draw.Sans, sv.small, draw.Center, color)
	sv.highlight(current, r, 5)
}

// replyLost reports whether the result of an operation was lost, and no retry is under way.
func (sv *service) replyLost(op operation) bool {
	return slices.ContainsFunc(sv.View.Lost, func(m cluster.MessageView) bool {
		r, ok := m.Payload.(*kv.Reply)
		return ok && r.Status == kv.OK && op == operation{r.Client, r.Seq}
	}) && !slices.ContainsFunc(sv.View.InFlight, func(m cluster.MessageView) bool {
		return m.From.Client == op.client || m.To.Client == op.client
	})
}
