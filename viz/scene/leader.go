package scene

import (
	"math"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// stranded reports whether a server is marked as a running leader that cannot reach a majority.
func (st *stage) stranded(s *cluster.ServerView) bool {
	return starred(s) && !s.Paused && !s.Quorum && !st.Options.Asking
}

// hears reports whether s can exchange messages with o. A running server hears itself.
func hears(s, o *cluster.ServerView, cuts *cutTable) bool {
	return !s.Paused && o.Up && !o.Paused && cuts[s.ID][o.ID] == 0 && cuts[o.ID][s.ID] == 0
}

// votesFor reports whether o is a voter in the configuration that s uses.
func votesFor(s, o *cluster.ServerView) bool {
	if c := &s.Raft.Config; len(c.Voters) > 0 {
		return contains(c.Voters, o.ID) || contains(c.Outgoing, o.ID)
	}
	return hasVote(o)
}

// segments draws the ring of a leader. It has a segment for each voter, in the order of the stage.
// The segment is thick and bright if the leader hears that voter.
func (st *stage) segments(s *cluster.ServerView, c draw.Point, r, width float32) {
	th, servers := st.theme, st.View.Servers
	var voters, done float32
	for i := range servers {
		if votesFor(s, &servers[i]) {
			voters++
		}
	}
	lit := th.Text
	if !s.Quorum && !st.Options.Asking {
		lit = th.Warning
	}
	gap := min(width*0.6/(2*math.Pi*r), 0.2/voters)
	for i := range servers {
		if !votesFor(s, &servers[i]) {
			continue
		}
		color, w := th.Line.Mix(th.Dim, 0.25), width*0.55
		if hears(s, &servers[i], &st.cuts) {
			color, w = lit, width
		}
		st.List.Arc(c, r, (done-0.5)/voters+gap, (done+0.5)/voters-gap, color, w)
		done++
	}
}

// heartbeat draws ticks in the rim of a leader's disc. They disappear one after another until the
// next heartbeat.
func (st *stage) heartbeat(s *cluster.ServerView, c draw.Point, r float32) {
	const ticks = 12
	if !s.Heartbeat.Running || s.Heartbeat.Total <= 0 || s.Paused {
		return
	}
	for i := range min(int(math.Ceil(float64(s.Heartbeat.Left)/float64(s.Heartbeat.Total)*ticks)), ticks) {
		turn := (float64(i) + 0.5) / ticks
		st.List.Line(st.theme.OnTerm.Fade(0.45), 1.5, polar(c, r*0.9, turn), polar(c, r, turn))
	}
}

// winner returns the server of Options.Won while it leads the term that it won, or nil.
func (st *stage) winner() *cluster.ServerView {
	won := &st.Options.Won
	if won.Server == raft.None {
		return nil
	}
	if s := st.View.Server(won.Server); s != nil && starred(s) && s.Raft.Term == won.Term {
		return s
	}
	return nil
}

// glowRadius returns the radius of the glow around a new leader.
func (g *Geometry) glowRadius() float32 { return max(g.Radius*1.75, g.Radius+14) }

// glow draws a wide disc in the colour of the term behind a new leader.
func (st *stage) glow(g *Geometry) {
	s := st.winner()
	if s == nil {
		return
	}
	c, _ := g.ServerPos(s.ID)
	color := st.ink(st.theme.Term(s.Raft.Term))
	st.List.Circle(c, g.glowRadius(), color.Fade(0.14), color.Fade(0.8), 2)
	st.List.Circle(c, g.glowRadius()*0.82, color.Fade(0.2), 0, 0)
}

// announcement is the sign beside a new leader: a title and a smaller line, which may be "".
type announcement struct {
	title, line    string
	size, lineSize float32
	rect           draw.Rect
}

// placeAnnouncement chooses the longest sign that has room beside the winner, outside the ring.
func (st *stage) placeAnnouncement(g *Geometry) (a announcement) {
	won := st.winner()
	if won == nil {
		return a
	}
	who := st.texts.begin().server(won.ID).str(" won").end()
	term := st.texts.begin().str("term ").num(uint64(won.Raft.Term)).end()
	title := st.texts.begin().str(who).str(" ").str(term).end()
	size, votes := 19*st.Options.grown(g.Radius), ""
	if st.Options.Narrow {
		size = sizeBody
	} else if i := strings.Index(st.Options.Won.Text, "with "); i >= 0 {
		votes = st.Options.Won.Text[i:]
	}
	c, _ := g.ServerPos(won.ID)
	for _, a = range [...]announcement{{title: title, line: votes, lineSize: sizeNote}, {title: title}, {title: who, line: term, lineSize: size * 0.85}} {
		a.size = size
		a.rect.W = max(st.width(a.title, draw.SansBold, size), st.width(a.line, draw.Sans, a.lineSize)) + st.pt(size)
		if a.rect.H = st.pt(size * 1.7); a.line != "" {
			a.rect.H += st.pt(a.lineSize * 1.2)
		}
		if r, ok := st.besideGlow(g, c, a.rect); ok {
			a.rect = r
			return a
		}
	}
	// Take the nearest free corner, or else the middle.
	sign, least := a.rect, float32(math.MaxFloat32)
	a.rect = centred(sign, g.Center, g.Area)
	for i := range 4 {
		r := centred(sign, draw.Point{X: g.ring.X + g.ring.W*float32(i%2), Y: g.ring.Y + g.ring.H*float32(i/2)}, g.ring.Inset(6))
		if d := distance(c, r.Center()); d < least && inside(r, g.ring) && st.free(r) {
			a.rect, least = r, d
		}
	}
	if !st.free(a.rect) { // the glow alone marks the winner
		return announcement{}
	}
	return a
}

// besideGlow moves r to a free place beside the glow around c, away from the links between servers.
func (st *stage) besideGlow(g *Geometry, c draw.Point, r draw.Rect) (_ draw.Rect, ok bool) {
	ring, far := st.traffic(g, nil), g.glowRadius()+st.pt(8)
	outward := math.Atan2(float64(c.X-g.Center.X), float64(g.Center.Y-c.Y)) / (2 * math.Pi)
	for _, turn := range [...]float64{0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5} {
		d := polar(draw.Point{}, 1, outward+turn/16)
		r = centred(r, draw.Point{X: c.X + d.X*(far+r.W/2), Y: c.Y + d.Y*(far+r.H/2)}, g.ring.Inset(4))
		nearest := draw.Point{X: min(max(c.X, r.X), r.X+r.W), Y: min(max(c.Y, r.Y), r.Y+r.H)}
		if inside(r, g.ring) && distance(c, nearest) >= 0.9*g.glowRadius() && outside(r.Inset(-g.lane), ring) && st.freeAround(r, 2) {
			return r, true
		}
	}
	return r, false
}

// announce draws the sign of a won election.
func (st *stage) announce(a announcement) {
	if a.title == "" {
		return
	}
	th, x := st.theme, a.rect.Center().X
	st.List.Rect(a.rect, st.pt(8), th.Term(st.Options.Won.Term))
	st.text(draw.Point{X: x, Y: a.rect.Y + st.pt(a.size*0.85)}, a.title, draw.SansBold, a.size, draw.Center, th.OnTerm)
	st.text(draw.Point{X: x, Y: a.rect.Y + st.pt(a.size*1.45+a.lineSize*0.55)}, a.line, draw.Sans, a.lineSize, draw.Center, th.OnTerm)
	st.Tree.Add(ui.Node{ID: "stage/won", Role: ui.RoleText, Label: "Election", Value: st.Options.Won.Text, Rect: a.rect})
}
