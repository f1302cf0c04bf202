package scene

import (
	"bytes"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// service draws the values and the session tables.
type service struct {
	*canvas
	View *cluster.View
	*serviceMemory
	size, small float32   // font sizes
	subject     operation // of a duplicate; if set, only its pieces name their client
	clip        draw.Rect // the visible part of the table
}

type serviceMemory struct {
	writes []*cluster.Execution // to the key that is being drawn
	pieces []piece
	bands  []band
}

// band is a part of the table with a row for each server. Its columns are some keys, and then the
// sessions of some clients. Further bands continue the table below.
type band struct{ firstKey, keys, firstClient, clients int }

// Lengths in the table of the service.
const (
	keyLeast     = 130 // width of a key's column
	sessionLeast = 59  // width of a client's column
	sessionMost  = 96
	titleHeight  = 20
	clientHeight = 35
	rowLeast     = 19
	bandGap      = 4
)

// Service draws the state of the service on each server: the applied index, the values, and the session
// table. It adds the logs if they have room. top is the scroll position in points. Service returns the
// largest useful one.
func (f *Frame) Service(area draw.Rect, top float32) (hidden float32) {
	own := *f
	own.Options.Sessions = false // the table has them
	f = &own

	v, o, logs := f.View, &f.Options, area
	n, clients := float32(len(v.Servers)), float32(len(v.Clients))
	spare, least := area.H-o.pt(titleHeight+clientHeight+32+22*n), o.pt(22+17*n)
	if area.W < o.pt(500) && clients > 1 { // the sessions are below the values
		spare -= o.pt(clientHeight + 6 + 22*n)
	}
	switch w := min(area.W*0.42, area.W-o.pt(160+max(sessionLeast*clients/0.59, 260))); {
	case v.Playback.Lab() || loaded(v):
	case w >= o.pt(310):
		area = cutLeft(&logs, area.W-w)
		hidden, firstRow := f.serviceTable(area, top)
		f.logsBeside(logs, firstRow)
		return hidden
	case spare >= least:
		logs.H = min(max(least, spare*0.7), o.pt(60+44*n))
		area.H -= logs.H
		logs.Y += area.H
		f.Logs(logs, LogScroll{Follow: true})
	}
	hidden, _ = f.serviceTable(area, top)
	return hidden
}

// logsBeside draws the logs with each server at the height of its row in a table.
func (f *Frame) logsBeside(area, firstRow draw.Rect) {
	lt := f.logTable()
	lt.beside = firstRow
	aboveHeading := max(firstRow.Y-lt.pt(titleHeight+4)-area.Y, 0)
	area.Y += aboveHeading
	area.H -= aboveHeading
	lt.draw(area, LogScroll{Follow: true})
}

// serviceTable draws the values and the sessions. It returns the largest useful scroll position, and
// the first server's row before any scrolling.
func (f *Frame) serviceTable(area draw.Rect, top float32) (hidden float32, firstRow draw.Rect) {
	v, o := f.View, &f.Options
	n, clients := float32(len(v.Servers)), float32(len(v.Clients))
	sv := f.service(area)
	sv.Tree.Add(ui.Node{ID: "keys", Role: ui.RoleGroup, Label: "Values and sessions", Rect: area, Focusable: true})
	if v.Playback.Lab() {
		f.plotter().plotHeading(&area, "keys/unobserved", "The recording does not have your values and sessions",
			"Histories shows the results that your clerks got. A log entry shows your command.", sv.theme.Dim)
		return 0, draw.Rect{}
	}
	latest := mostApplied(v)
	if latest == nil || area.Empty() {
		return 0, draw.Rect{}
	}
	if len(latest.KV.Keys) <= 1 { // a small table grows
		sv.Options.Type = max(min(area.W/(160+max(sessionLeast*clients/0.59, 300)), area.H/(90+40*n), o.pt(1.3)), o.pt(1))
	}
	sv.List.Clip(area)
	defer sv.List.Clip(draw.Rect{})
	table := draw.Rect{X: area.X + 12, Y: area.Y, W: max(area.W-24, 0), H: max(area.H-sv.pt(28), 0)}
	foot := draw.Rect{X: table.X, Y: table.Y + table.H + sv.pt(2), W: table.W, H: sv.pt(24)}
	names := sv.pt(132)
	if table.W < sv.pt(520) {
		names = sv.pt(68)
	}
	heads := sv.arrange(latest, table.W-names, table.H)
	rows := n * float32(len(sv.bands))
	row := float32(int(min((table.H-heads)/rows, sv.pt(76))))
	if row < sv.pt(rowLeast) { // the table scrolls
		row = float32(int(min(max((table.H-sv.pt(titleHeight+clientHeight+28))/n, sv.pt(rowLeast)), sv.pt(24))))
	}
	hidden = max(heads+row*rows-table.H, 0)
	top = min(max(top, 0), hidden)
	if d := recentDuplicate(v, &sv.Options); d != nil {
		sv.duplicate(d, foot)
	} else {
		sv.legend(foot, latest, hidden > 0)
	}
	sv.clip.H = table.H
	sv.List.Clip(sv.clip)
	r := draw.Rect{X: table.X, Y: table.Y - top, W: table.W}
	for i, b := range sv.bands {
		r.H = sv.headHeight(b) + row*n
		if !r.Intersect(table).Empty() {
			sv.band(i, latest, r, names, row)
		}
		r.Y += r.H + sv.pt(bandGap)
	}
	sv.thumb(sv.clip, top, table.H+hidden)
	return hidden, draw.Rect{X: table.X, Y: table.Y + sv.headHeight(sv.bands[0]), W: table.W, H: row}
}

// arrange distributes keys and clients over bands of width w. It returns their height without the rows.
func (sv *service) arrange(latest *cluster.ServerView, w, h float32) (heads float32) {
	keys, clients := max(len(latest.KV.Keys), 1), 0
	if n := len(sv.View.Clients); n > 0 {
		clients = int(sv.View.Clients[n-1].ID)
	}
	for i := range latest.KV.Sessions { // clients that have left keep their sessions
		if id := latest.KV.Sessions[i].Client; id <= script.MaxClients {
			clients = max(clients, int(id))
		}
	}
	// Keys get more width if the height has room for several bands.
	visible := max(int(h/sv.pt(titleHeight+clientHeight+22*float32(len(sv.View.Servers)))), 1)
	fit := func(w, each float32) int { return max(int(w/sv.pt(each)), 1) }
	beside := w >= sv.pt(400) || clients == 1
	sv.bands = sv.bands[:0]
	for b := (band{}); b.firstKey < keys || b.firstClient < clients; {
		room := w
		switch left := clients - b.firstClient; {
		case b.firstKey == keys || !beside && len(sv.bands) == 1 && left > 0:
			b.clients, room = min(left, fit(w, sessionLeast)), 0
		case beside:
			b.clients = min(left, fit(w*0.6, sessionLeast))
			room -= sv.pt(sessionLeast) * float32(b.clients)
		}
		if room > 0 || b.clients == 0 {
			b.keys = min(keys-b.firstKey, fit(room, keyLeast), (keys+visible-1)/visible)
		}
		sv.bands, heads = append(sv.bands, b), heads+sv.headHeight(b)+sv.pt(bandGap)
		b = band{firstKey: b.firstKey + b.keys, firstClient: b.firstClient + b.clients}
	}
	return heads - sv.pt(bandGap)
}

func (sv *service) headHeight(b band) float32 {
	switch {
	case b.clients == 0:
		return sv.pt(titleHeight)
	case b.keys == 0:
		return sv.pt(clientHeight + 2)
	}
	return sv.pt(titleHeight + clientHeight + 2)
}

// band draws the i-th band into r. latest is the server with which the others are compared.
func (sv *service) band(i int, latest *cluster.ServerView, r draw.Rect, names, row float32) {
	b := sv.bands[i]
	r.Y, r.H = r.Y+sv.headHeight(b), row // the first row
	for k := range sv.View.Servers {
		line := rowAt(r, k)
		sv.List.Rect(draw.Rect{X: line.X, Y: line.Y, W: line.W, H: 1}, 0, sv.theme.Line)
		sv.server(&sv.View.Servers[k], latest, cutLeft(&line, names), i)
	}
	title, at := "Sessions", draw.Point{X: r.X, Y: r.Y - sv.pt(titleHeight/2)}
	cutLeft(&r, names)
	each := min(max((r.W-sv.pt(3*keyLeast)*float32(b.keys))/float32(max(b.clients, 1)), sv.pt(sessionLeast)), sv.pt(sessionMost))
	if b.clients == 1 {
		each = min(sv.pt(sessionMost), r.W/2)
	}
	if b.keys > 0 {
		sv.text(draw.Point{X: r.X - sv.pt(10), Y: at.Y}, "applied", draw.Sans, sv.small, draw.Right, sv.theme.Dim)
		w := (r.W - each*float32(b.clients)) / float32(b.keys)
		for k := range b.keys {
			column := cutLeft(&r, w)
			column.W = max(column.W-sv.pt(10), 0)
			sv.key(latest, b.firstKey+k, column)
		}
		title, at = "Session table", draw.Point{X: r.X + 2, Y: at.Y - sv.pt(clientHeight+2)}
	}
	if b.clients > 0 {
		sv.text(at, title, draw.SansBold, sizeNote, draw.Left, sv.theme.Dim)
	}
	for k := range b.clients {
		sv.sessions(latest, kv.ClientID(b.firstClient+k+1), cutLeft(&r, each))
	}
}

// server draws the name and the applied index of a server in a band.
func (sv *service) server(s, latest *cluster.ServerView, r draw.Rect, band int) {
	th, t, y := sv.theme, &sv.texts, r.Center().Y
	name, applied := t.begin().server(s.ID).end(), t.begin().num(uint64(s.KV.Applied)).end()
	state, ink, color := "", th.Text, th.Text
	switch {
	case !s.Up:
		applied, ink, color = "–", th.Dim, th.Dim
	case s.Paused:
		state = role(s)
	case !s.Quorum && !sv.Options.Asking:
		state = "no quorum"
	}
	if s.Up && s.KV.Applied < latest.KV.Applied {
		color = th.Warning
	}
	r.W -= sv.pt(6)
	if sv.picked(ThingServer(s.ID)) {
		sv.List.Box(draw.Rect{X: r.X - 4, Y: r.Y + 1, W: r.W + 4, H: r.H - 1}, 4, th.Raised, th.Accent, 1)
	}
	sv.text(draw.Point{X: r.X, Y: y}, name, draw.SansBold, sv.size, draw.Left, ink)
	x, right := r.X+sv.width(name, draw.SansBold, sv.size)+sv.pt(3), r.X+r.W-sv.pt(4)
	if starred(s) {
		draw.Star(sv.List, draw.Point{X: x + sv.pt(5), Y: y}, sv.pt(5), sv.ink(th.Term(s.Raft.Term)))
	}
	if x += sv.pt(13); x+sv.width(state, draw.Sans, sv.small)+sv.width(applied, draw.Sans, sizeNote)+sv.pt(4) < right {
		sv.text(draw.Point{X: x, Y: y}, state, draw.Sans, sv.small, draw.Left, th.Warning)
	}
	sv.text(draw.Point{X: right, Y: y}, applied, draw.Sans, sizeNote, draw.Right, color)
	if t.begin().str("server/").num(uint64(s.ID)); band > 0 {
		t.str("/").num(uint64(band))
	}
	sv.node(ThingServer(s.ID), ui.Node{
		ID: t.end(), Label: t.begin().str("Server ").str(name).end(), Value: t.begin().str(role(s)).str(", applied ").str(applied).end(), Rect: r,
	})
}

// key draws the column of the k-th key. r is its first row.
func (sv *service) key(latest *cluster.ServerView, k int, r draw.Rect) {
	th, t := sv.theme, &sv.texts
	head := draw.Rect{X: r.X, Y: r.Y - sv.pt(titleHeight), W: r.W, H: sv.pt(titleHeight)}
	note := func(r draw.Rect, s string) {
		sv.text(draw.Point{X: r.X, Y: r.Center().Y}, sv.fit(s, draw.Sans, sizeNote, r.W), draw.Sans, sizeNote, draw.Left, th.Dim)
	}
	for i := range sv.View.Servers {
		if s := &sv.View.Servers[i]; !s.Up {
			note(rowAt(r, i), role(s))
		}
	}
	if len(latest.KV.Keys) == 0 {
		note(head, "no keys")
		return
	}
	want, differs := keyInColumn(latest, k), 0
	sv.collectWrites(want.Key)
	for i := range sv.View.Servers {
		s, cell := &sv.View.Servers[i], rowAt(r, i)
		value, ok := valueAt(s, want.Key)
		cell.Y, cell.H = cell.Y+2, cell.H-3
		if !s.Up {
			continue
		}
		if !ok || !bytes.Equal(value, want.Value) {
			differs++
			if s.KV.Applied == latest.KV.Applied { // equal logs must give equal values
				sv.List.Box(cell.Inset(-1), 4, th.Danger.Fade(0.14), th.Danger, 1.5)
			} else if len(upTo(sv.writes, s.KV.Applied)) == len(sv.writes) { // no missing piece shows the lag
				sv.List.DashedBox(cell.Inset(-1), 4, 0, th.Warning, 1, 3, 3)
			}
		}
		if sv.value("piece/", s, value, latest.KV.Applied, cell); len(value)+len(sv.pieces) == 0 {
			note(cell, `""`)
		}
	}
	t.begin().plural(len(want.Value), "byte", "bytes").str(", ends in ").bytes(want.Value[max(len(want.Value)-24, 0):])
	if differs > 0 {
		t.str(", differs on ").plural(differs, "server", "servers")
	}
	sv.node(Thing{}, ui.Node{Value: t.end(), ID: t.begin().str("key/").str(want.Key).end(), Label: want.Key, Rect: head})
	name := sv.fitEnds(want.Key, draw.SansBold, sv.size, r.W*0.6)
	sv.text(draw.Point{X: r.X, Y: head.Center().Y}, name, draw.SansBold, sv.size, draw.Left, th.Text)
	cutLeft(&head, sv.width(name, draw.SansBold, sv.size)+sv.pt(5))
	const longest = 100 // bytes; pieces show longer values better
	whole := t.begin().str(`= "`).bytes(want.Value[:min(len(want.Value), longest)]).str(`"`).end()
	if len(want.Value) > longest || sv.width(whole, draw.Sans, sizeNote) > head.W {
		whole = t.begin().str("· ").plural(len(want.Value), "byte", "bytes").end()
	}
	note(head, whole)
}

// legend explains the table in one line.
func (sv *service) legend(r draw.Rect, latest *cluster.ServerView, scrolls bool) {
	t := sv.texts.begin()
	if scrolls {
		t.plural(len(latest.KV.Keys), "key", "keys").str(", ").plural(len(latest.KV.Sessions), "session", "sessions").str(": scroll for more")
	} else {
		t.str("session: a client's last applied request → the saved reply")
	}
	line := t.end()
	for _, more := range [...]string{"dashed: not applied yet", "select a piece to explain it"} {
		if longer := t.str("  ·  ").str(more).end(); sv.width(longer, draw.Sans, sizeNote) <= r.W {
			line = longer
		}
	}
	if !sv.Options.Asking {
		sv.text(draw.Point{X: r.X, Y: r.Center().Y}, sv.fit(line, draw.Sans, sizeNote, r.W), draw.Sans, sizeNote, draw.Left, sv.theme.Dim)
	}
}

// node adds the visible part of a thing, or of a text, to the tree.
func (sv *service) node(t Thing, n ui.Node) {
	switch n.Rect, n.Role = n.Rect.Intersect(sv.clip), ui.RoleText; {
	case n.Rect.Empty():
	case t.Kind == Nothing:
		sv.Tree.Add(n)
	default:
		n.Role, n.Focusable, n.Selected = ui.RoleImage, true, sv.Options.Selected == t
		sv.addThing(t, n)
	}
}

// rowAt returns the i-th row of a column with the first row r.
func rowAt(r draw.Rect, i int) draw.Rect {
	r.Y += r.H * float32(i)
	return r
}

// cutLeft cuts a strip of width w from the left of r and returns it.
func cutLeft(r *draw.Rect, w float32) draw.Rect {
	left := draw.Rect{X: r.X, Y: r.Y, W: min(w, r.W), H: r.H}
	r.X, r.W = r.X+left.W, r.W-left.W
	return left
}
