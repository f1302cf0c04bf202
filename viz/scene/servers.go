package scene

import (
	"math"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// A disc with a radius below roomForTerm has no room for the term. Below roomForRole, the label
// contains only the term.
const (
	roomForTerm = 27
	roomForRole = 18
)

// leastName is the smallest font size at which the name of a server is legible on a phone.
const leastName = 13

// takeServers keeps texts away from servers and their labels.
func (st *stage) takeServers(g *Geometry) {
	for i := range st.View.Servers {
		sv := &st.View.Servers[i]
		p, _ := g.ServerPos(sv.ID)
		r := g.Radius + 4
		st.take(draw.Rect{X: p.X - r, Y: p.Y - r, W: 2 * r, H: 2 * r})
		label, at := st.roleLabel(g, sv, p)
		w := st.width(label, draw.Sans, st.roleSize(g))
		if starred(sv) {
			w += st.starRoom(g)
		}
		st.take(st.textRect(at, w, st.roleSize(g), draw.Center))
	}
}

func starred(s *cluster.ServerView) bool { return s.Up && s.Raft.Role == raft.Leader }

func (st *stage) roleSize(g *Geometry) float32 {
	if g.Radius < st.pt(roomForTerm) {
		return sizeSmall
	}
	if st.Options.Narrow {
		return sizeNote
	}
	return sizeBody * st.Options.grown(g.Radius)
}

// starRoom returns the width of the star before a leader's label.
func (st *stage) starRoom(g *Geometry) float32 { return st.pt(16) * st.Options.grown(g.Radius) }

// rolePlace returns the middle of the label of the server at p. The label is above or below the
// server, on the side without links and messages. If there are clients above the ring, the label of
// the top server is below it, because the messages of the clients pass above it.
func (st *stage) rolePlace(g *Geometry, p draw.Point) draw.Point {
	if g.Radius < st.pt(roomForRole) { // outside the ring, where there are no neighbours
		out := direction(g.Center, p)
		return draw.Point{X: p.X + out.X*(g.Radius+st.pt(9)), Y: p.Y + out.Y*(g.Radius+st.pt(9))}
	}
	off := g.Radius + max(g.Radius*0.32, 5) + st.pt(10)*st.Options.grown(g.Radius)
	under := st.Options.Narrow && len(g.clients) > 0 && p.Y < g.Center.Y-0.95*g.RY
	if p.Y < g.Center.Y+1 && !under && len(g.servers) > 1 {
		off = -off
	}
	return draw.Point{X: p.X, Y: p.Y + off}
}

// roleLabel returns the label of a server and the place of its middle.
func (st *stage) roleLabel(g *Geometry, s *cluster.ServerView, p draw.Point) (string, draw.Point) {
	at, t := st.rolePlace(g, p), st.texts.begin()
	if g.Radius < st.pt(roomForRole) {
		if starred(s) {
			at.X += direction(g.Center, p).X * st.pt(8)
		}
		return t.num(uint64(s.Raft.Term)).end(), at
	}
	small := g.Radius < st.pt(roomForTerm)
	switch {
	case s.Failed != "":
		t.str("stopped by a panic")
	case !s.Up:
		if small {
			t.str(role(s))
		} else if st.View.Playback != nil {
			t.str("was in term ").num(uint64(s.Raft.Term))
		} else {
			t.str("term ").num(uint64(s.Raft.Term)).str(" on disk")
		}
	case st.stranded(s) && small:
		t.num(uint64(s.Raft.Term)).str(" · no quorum")
	case st.stranded(s) && st.Options.Narrow:
		t.str("no quorum")
	case st.stranded(s):
		t.str("leader, no quorum")
	case standsJointly(s) && !small:
		if !st.Options.Narrow {
			t.str(voteKind(s)).str(": ")
		}
		t.jointVotes(s)
	case st.standingLabel(s) != "":
		label := st.standingLabel(s)
		if t.begin().str(label); s.Paused && !small {
			t.str(", paused")
		} else if s.Raft.Role != raft.Follower && !small {
			t.str(" · ").str(s.Raft.Role.String())
		}
	case small:
		t.str("term ").num(uint64(s.Raft.Term))
	case s.Paused:
		t.str("paused ").str(s.Raft.Role.String())
	case asking(s):
		t.str("pre-vote · ").num(uint64(len(s.Raft.PreVotes))).str(" of ").num(uint64(s.Raft.Quorum))
	case handingOver(s) != raft.None:
		t.str("hands over to ").server(s.Raft.Transferee)
	case s.Raft.Role == raft.Candidate:
		t.str("candidate · ").plural(len(s.Raft.Votes), "vote", "votes")
	default:
		t.str(s.Raft.Role.String())
	}
	return t.end(), at
}

// roles draws the labels above and below the servers. The first call, before the messages are
// drawn, only clears the background. The second call, with drawn set, draws the texts over the
// messages, which stay visible.
func (st *stage) roles(g *Geometry, drawn bool) {
	for i := range st.View.Servers {
		c, _ := g.ServerPos(st.View.Servers[i].ID)
		st.roleBeside(g, &st.View.Servers[i], c, drawn)
	}
}

func (st *stage) servers(g *Geometry) {
	for i := range st.View.Servers {
		st.server(g, &st.View.Servers[i])
	}
}

func (st *stage) server(g *Geometry, s *cluster.ServerView) {
	th := st.theme
	c, _ := g.ServerPos(s.ID)
	r, color := g.Radius, th.Term(s.Raft.Term)
	in := g
	if !hasVote(s) && !promoted(s) && s.Raft.Role != raft.Leader {
		small := *g
		small.Radius *= smaller
		r, in = small.Radius, &small
	}
	ring := ringWidth(r)
	name, dim := th.Text, th.Dim

	// Clear a margin around the server, so that halos and links do not touch it.
	st.List.Circle(c, r+ring, th.Background, 0, 0)
	switch {
	case !s.Up:
		st.List.DashedCircle(c, r-ring/2, th.Background, th.Down, ring*0.6, r*0.14, r*0.12)
		name = dim
	case in != g && s.Raft.Role == raft.Follower && !asking(s):
		st.withoutVote(g, s, c, r)
	case s.Raft.Role == raft.Leader:
		st.segments(s, c, r+ring*0.8, ring*1.1)
		st.List.Circle(c, r-ring*0.4, color, 0, 0)
		if r >= st.pt(roomForRole) && !g.slide { // in a smaller disc, the name needs all room
			st.heartbeat(s, c, r-ring*0.4)
		}
		name, dim = th.OnTerm, th.OnTerm
	case asking(s):
		st.List.DashedCircle(c, r-ring/2, th.Panel, st.ink(color).Fade(0.4), ring*0.45, r*0.09, r*0.09)
		st.timer(s, c, r-ring/2, ring*0.45, st.ink(color), r*0.09, r*0.09)
	case s.Raft.Role == raft.Candidate:
		st.List.DashedCircle(c, r-ring/2, th.Panel, st.ink(color).Fade(0.4), ring, r*0.17, r*0.13)
		st.timer(s, c, r-ring/2, ring, st.ink(color), r*0.17, r*0.13)
	default:
		st.List.Circle(c, r-ring/2, th.Panel, th.Line, ring)
		st.timer(s, c, r-ring/2, ring, st.ink(color), 0, 0)
	}
	if g.slide {
		st.inSlideDisc(s, c, r, name)
	} else {
		st.inDisc(in, s, c, name, dim)
	}

	me := ThingServer(s.ID)
	selected, hover := st.Options.Selected == me, st.Options.Hover == me
	if selected || hover {
		a := th.Text // the accent colour resembles the colour of a term
		if !selected {
			a = a.Fade(0.6)
		}
		st.List.DashedCircle(c, r+max(r*0.29, 6), 0, a, 2, 3, 3.5)
	}
	if v := st.View.Verdict.Violations; len(v) > 0 && v[0].Server == s.ID {
		st.List.Circle(c, r+max(r*0.38, 8), th.Danger.Fade(0.08), th.Danger, 2)
	}
	st.causeRing(me, c, r+max(r*0.29, 6))
	side := max(2*(r+ring), st.Options.hit())
	st.addThing(me, ui.Node{
		ID: st.texts.begin().str("server/").num(uint64(s.ID)).end(), Role: ui.RoleImage,
		Label: st.texts.begin().str("Server ").server(s.ID).end(), Value: st.serverWords(s),
		Rect: around(c, side, g.Area), Focusable: true, Selected: selected,
	})
}

// ringWidth returns the width of a server's ring.
func ringWidth(radius float32) float32 { return max(radius*0.11, 2) }

// timer draws the election timer of a server as an arc that shrinks towards 12 o'clock.
func (st *stage) timer(s *cluster.ServerView, c draw.Point, r, w float32, color draw.Color, dash, gap float32) {
	if !s.Election.Running || s.Election.Total <= 0 {
		return
	}
	left := float32(min(max(float64(s.Election.Left)/float64(s.Election.Total), 0), 1))
	if left == 0 {
		return
	}
	if s.Paused {
		color = color.Fade(0.5)
	}
	st.List.DashedArc(c, r, 0, left, color, w, dash, gap)
}

// inDisc draws the name and the term, the votes of a candidate and the bars of a paused server.
func (st *stage) inDisc(g *Geometry, s *cluster.ServerView, c draw.Point, name, dim draw.Color) {
	t, r := &st.texts, g.Radius
	roomy := r >= st.pt(roomForTerm)
	nameY, size := c.Y, r*0.62
	votes := asking(s) || s.Up && !s.Paused && s.Raft.Role == raft.Candidate
	bars := s.Up && s.Paused
	crowned := roomy && starred(s) && !bars
	switch {
	case roomy && (votes || bars):
		nameY, size = c.Y-r*0.36, r*0.42
	case crowned:
		nameY, size = c.Y-r*0.02, max(r*0.52, st.pt(16))
		draw.Star(st.List, draw.Point{X: c.X, Y: c.Y - r*0.54}, r*0.22, name)
	case roomy:
		nameY, size = c.Y-r*0.17, max(r*0.52, st.pt(16))
	case votes || bars:
		nameY, size = c.Y-r*0.24, r*0.5
	}
	id := t.begin().server(s.ID).end()
	if least := st.pt(leastName); size < least { // as large as the disc allows
		inner := 2 * (r - ringWidth(r))
		size = max(size, min(least, size*inner/text.Width(draw.SansBold, size, id)))
	}
	st.List.Text(draw.Point{X: c.X, Y: nameY}, id, draw.SansBold, size, draw.Center, name)
	if roomy {
		y := c.Y + r*0.34
		if votes || bars {
			y = c.Y + r*0.08
		} else if crowned {
			y = c.Y + r*0.46
		}
		line := ""
		if s.Up {
			line = t.begin().str("term ").num(uint64(s.Raft.Term)).end()
		} else {
			line = role(s)
		}
		st.List.Text(draw.Point{X: c.X, Y: y}, line, draw.Sans, max(r*0.3, st.pt(9)), draw.Center, dim)
	}
	at := draw.Point{X: c.X, Y: c.Y + r*0.5}
	if votes {
		st.stand(at, r, s)
	}
	if bars {
		w, h := r*0.1, r*0.3
		st.List.Rect(draw.Rect{X: at.X - w*1.7, Y: at.Y - h/2, W: w, H: h}, w*0.3, name)
		st.List.Rect(draw.Rect{X: at.X + w*0.7, Y: at.Y - h/2, W: w, H: h}, w*0.3, name)
	}
}

// roleBeside draws the role above or below a server, with a star for a leader.
func (st *stage) roleBeside(g *Geometry, s *cluster.ServerView, c draw.Point, drawn bool) {
	label, at := st.roleLabel(g, s, c)
	size := st.roleSize(g)
	w := st.width(label, draw.Sans, size)
	color := st.theme.Dim
	if s.Failed != "" {
		color = st.theme.Danger
	}
	wide := w
	if starred(s) {
		wide += st.starRoom(g)
	}
	room := st.textRect(at, wide+6, size, draw.Center)
	if !drawn {
		st.List.Rect(room, 3, st.theme.Background.Fade(0.85))
		return
	}
	st.List.Rect(room, 3, st.theme.Background.Fade(0.5))
	if starred(s) {
		k := st.Options.grown(g.Radius)
		if color = st.theme.Text; st.stranded(s) {
			color = st.theme.Warning
		}
		draw.Star(st.List, draw.Point{X: at.X - wide/2 + st.pt(5)*k, Y: at.Y}, st.pt(6)*k, color)
		at.X += st.starRoom(g) / 2
	}
	st.text(at, label, draw.Sans, size, draw.Center, color)
}

// polar returns the point at the distance r from p. turn is a fraction of a circle, clockwise from
// 12 o'clock.
func polar(p draw.Point, r float32, turn float64) draw.Point {
	sin, cos := math.Sincos(2 * math.Pi * turn)
	return draw.Point{X: p.X + r*float32(sin), Y: p.Y - r*float32(cos)}
}

// serverWords describes the state of a server: "leader, term 7, commit 17, last 19".
func (st *stage) serverWords(s *cluster.ServerView) string {
	t := st.texts.begin()
	if t.str(role(s)); s.Up && s.Paused {
		t.str(" ").str(s.Raft.Role.String())
	}
	if label := st.standingLabel(s); label != "" {
		t = st.texts.begin().str(label).str(", ").str(role(s))
	}
	t.str(", term ").num(uint64(s.Raft.Term))
	if standsJointly(s) {
		t.str(", ").str(voteKind(s)).str(": ").jointVotes(s)
	} else if asking(s) {
		t.str(", in a pre-vote, ").num(uint64(len(s.Raft.PreVotes))).str(" of ").num(uint64(s.Raft.Quorum)).str(" would vote for it")
	} else if s.Up && s.Raft.Role == raft.Candidate {
		t.str(", ").num(uint64(len(s.Raft.Votes))).str(" of ").num(uint64(s.Raft.Quorum)).str(" votes")
	}
	if to := handingOver(s); to != raft.None {
		t.str(", hands over to ").server(to)
	}
	t.str(", commit ").num(uint64(s.Raft.Commit)).str(", last ").num(uint64(s.Raft.Last()))
	if s.Up && !s.Quorum && hasVote(s) && !st.Options.Asking {
		t.str(", without a quorum")
	}
	return t.end()
}

// ServerWords describes the state of a server in words.
func (f *Frame) ServerWords(s *cluster.ServerView) string { return f.stage().serverWords(s) }
