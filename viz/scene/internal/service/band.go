package service

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// A band is one section of the service's table, with a row for each server. From left to right, it has the
// servers' names with their applied indexes, the columns of some keys, and the session columns of some clients.

// drawBand draws the i-th band into r. latest is the server with the highest applied index, with which the others
// are compared.
func (sv *service) drawBand(i int, latest *cluster.ServerView, r draw.Rect, namesWidth, rowHeight float32) {
	b := sv.mem.bands[i]
	r.Y += sv.headHeight(b)
	r.H = rowHeight // from here on, r is a part of the first row
	for k := range sv.View.Servers {
		line := rowAt(r, k)
		sv.List.Rect(draw.Rect{X: line.X, Y: line.Y, W: line.W, H: 1}, 0, sv.Theme.Line)
		sv.drawServer(&sv.View.Servers[k], latest, plane.CutLeft(&line, namesWidth), i)
	}

	// Without keys, a short title of the sessions stands above the names. With keys, a longer one is above the clients.
	title := "Sessions"
	titleAt := draw.Point{X: r.X, Y: r.Y - sv.Pt(titleHeight/2)}
	plane.CutLeft(&r, namesWidth) // each CutLeft takes a column from the left of r, and returns it
	sessionWidth := sv.sessionWidth(b, r.W)
	if b.keys > 0 {
		sv.Text(draw.Point{X: r.X - sv.Pt(10), Y: titleAt.Y}, "applied", draw.Sans, canvas.Small, draw.Right, sv.Theme.Dim)
		w := (r.W - sessionWidth*float32(b.clients)) / float32(b.keys)
		for k := range b.keys {
			column := plane.CutLeft(&r, w)
			column.W = max(column.W-sv.Pt(10), 0) // leave a gap before the next column
			sv.drawKeyColumn(latest, b.firstKey+k, column)
		}
		title = "Session table"
		titleAt = draw.Point{X: r.X + 2, Y: titleAt.Y - sv.Pt(clientHeight+2)}
	}

	if b.clients > 0 {
		sv.Text(titleAt, title, draw.SansBold, canvas.Small, draw.Left, sv.Theme.Dim)
	}
	for k := range b.clients {
		sv.drawSessionColumn(latest, kv.ClientID(b.firstClient+k+1), plane.CutLeft(&r, sessionWidth))
	}
}

// drawServer draws the name, the state and the applied index of a server in a band.
func (sv *service) drawServer(s, latest *cluster.ServerView, r draw.Rect, band int) {
	th, t := sv.Theme, &sv.Texts
	name := t.Begin().Server(s.ID).End()
	applied := t.Begin().Num(uint64(s.KV.Applied)).End()
	nameInk, appliedInk := th.Text, th.Text
	switch {
	case !s.Up:
		applied = "–"
		nameInk, appliedInk = th.Dim, th.Dim
	case s.KV.Applied < latest.KV.Applied:
		appliedInk = th.Warning
	}

	me := thing.OfServer(s.ID)
	r.W -= sv.Pt(6)
	if sv.IsSelectedOrHovered(me) {
		sv.List.Box(draw.Rect{X: r.X - 4, Y: r.Y + 1, W: r.W + 4, H: r.H - 1}, 4, th.Raised, th.Accent, 1)
	}

	y := r.Center().Y
	sv.Text(draw.Point{X: r.X, Y: y}, name, draw.SansBold, canvas.Body, draw.Left, nameInk)
	x := r.X + sv.Width(name, draw.SansBold, canvas.Body) + sv.Pt(3)
	if facts.Leads(s) {
		draw.Star(sv.List, draw.Point{X: x + sv.Pt(5), Y: y}, sv.Pt(5), sv.StrokeColor(th.Term(s.Raft.Term)))
	}

	x += sv.Pt(13) // the room of the star, even without one
	right := r.X + r.W - sv.Pt(4)
	state := sv.serverState(s)
	stateFits := x+sv.Width(state, draw.Sans, canvas.Small)+sv.Width(applied, draw.Sans, canvas.Small)+sv.Pt(4) < right
	if stateFits {
		sv.Text(draw.Point{X: x, Y: y}, state, draw.Sans, canvas.Small, draw.Left, th.Warning)
	}
	sv.Text(draw.Point{X: right, Y: y}, applied, draw.Sans, canvas.Small, draw.Right, appliedInk)

	// The ID must be the first field below: its End finishes this text before the other fields begin theirs.
	t.Begin().Str("server/").Num(uint64(s.ID))
	if band > 0 { // a server has a node in each band, and their IDs must differ
		t.Str("/").Num(uint64(band))
	}
	sv.addNode(me, ui.Node{
		ID:    t.End(),
		Label: t.Begin().Str("Server ").Str(name).End(),
		Value: t.Begin().Str(facts.Role(s)).Str(", applied ").Str(applied).End(),
		Rect:  r,
	})
}

// serverState returns the reason why a running server may lag, or "". It omits "no majority" while the user has a
// question to answer, because that could give the answer away.
func (sv *service) serverState(s *cluster.ServerView) string {
	if !s.Up {
		return ""
	}
	switch {
	case s.Paused:
		return facts.Role(s) // "paused"
	case !s.Quorum && !sv.in.Asking:
		return "no majority"
	}
	return ""
}
