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
func (f *Frame) stranded(s *cluster.ServerView) bool {
	return starred(s) && !s.Paused && !s.Quorum && !f.Options.Asking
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
func (f *Frame) segments(s *cluster.ServerView, c draw.Point, r, width float32) {
	th, servers := f.theme(), f.View.Servers
	var voters, done float32
	for i := range servers {
		if votesFor(s, &servers[i]) {
			voters++
		}
	}
	lit := th.Text
	if !s.Quorum && !f.Options.Asking {
		lit = th.Warning
	}
	gap := min(width*0.6/(2*math.Pi*r), 0.2/voters)
	for i := range servers {
		if !votesFor(s, &servers[i]) {
			continue
		}
		color, w := th.Line.Mix(th.Dim, 0.25), width*0.55
		if hears(s, &servers[i], &f.scratch().cuts) {
			color, w = lit, width
		}
		f.List.Arc(c, r, (done-0.5)/voters+gap, (done+0.5)/voters-gap, color, w)
		done++
	}
}

// heartbeat draws ticks in the rim of a leader's disc. They disappear one after another until the
// next heartbeat.
func (f *Frame) heartbeat(s *cluster.ServerView, c draw.Point, r float32) {
	const ticks = 12
	if !s.Heartbeat.Running || s.Heartbeat.Total <= 0 || s.Paused {
		return
	}
	for i := range min(int(math.Ceil(float64(s.Heartbeat.Left)/float64(s.Heartbeat.Total)*ticks)), ticks) {
		turn := (float64(i) + 0.5) / ticks
		f.List.Line(f.theme().OnTerm.Fade(0.45), 1.5, polar(c, r*0.9, turn), polar(c, r, turn))
	}
}

// winner returns the server of Options.Won while it leads the term that it won, or nil.
func (f *Frame) winner() *cluster.ServerView {
	won := &f.Options.Won
	if won.Server == raft.None {
		return nil
	}
	if s := f.View.Server(won.Server); s != nil && starred(s) && s.Raft.Term == won.Term {
		return s
	}
	return nil
}

// glowRadius returns the radius of the glow around a new leader.
func (g *Geometry) glowRadius() float32 { return max(g.Radius*1.75, g.Radius+14) }

// glow draws a wide disc in the colour of the term behind a new leader.
func (f *Frame) glow(g *Geometry) {
	s := f.winner()
	if s == nil {
		return
	}
	c, _ := g.ServerPos(s.ID)
	color := f.ink(f.theme().Term(s.Raft.Term))
	f.List.Circle(c, g.glowRadius(), color.Fade(0.14), color.Fade(0.8), 2)
	f.List.Circle(c, g.glowRadius()*0.82, color.Fade(0.2), 0, 0)
}

// announcement is the sign beside a new leader: a title and a smaller line, which may be "".
type announcement struct {
	title, line    string
	size, lineSize float32
	rect           draw.Rect
}

// placeAnnouncement chooses the longest sign that has room beside the winner, outside the ring.
func (f *Frame) placeAnnouncement(g *Geometry) (a announcement) {
	won, s := f.winner(), f.scratch()
	if won == nil {
		return a
	}
	who := s.texts.begin().server(won.ID).str(" won").end()
	term := s.texts.begin().str("term ").num(uint64(won.Raft.Term)).end()
	title := s.texts.begin().str(who).str(" ").str(term).end()
	size, votes := 19*f.Options.grown(g.Radius), ""
	if f.Options.Narrow {
		size = sizeBody
	} else if i := strings.Index(f.Options.Won.Text, "with "); i >= 0 {
		votes = f.Options.Won.Text[i:]
	}
	c, _ := g.ServerPos(won.ID)
	for _, a = range [...]announcement{{title: title, line: votes, lineSize: sizeNote}, {title: title}, {title: who, line: term, lineSize: size * 0.85}} {
		a.size = size
		a.rect.W = max(f.width(a.title, draw.SansBold, size), f.width(a.line, draw.Sans, a.lineSize)) + f.pt(size)
		if a.rect.H = f.pt(size * 1.7); a.line != "" {
			a.rect.H += f.pt(a.lineSize * 1.2)
		}
		if r, ok := f.besideGlow(g, c, a.rect); ok {
			a.rect = r
			return a
		}
	}
	// Take the nearest free corner, or else the middle.
	sign, least := a.rect, float32(math.MaxFloat32)
	a.rect = centred(sign, g.Center, g.Area)
	for i := range 4 {
		r := centred(sign, draw.Point{X: g.ring.X + g.ring.W*float32(i%2), Y: g.ring.Y + g.ring.H*float32(i/2)}, g.ring.Inset(6))
		if d := distance(c, r.Center()); d < least && inside(r, g.ring) && s.free(r) {
			a.rect, least = r, d
		}
	}
	if !s.free(a.rect) { // the glow alone marks the winner
		return announcement{}
	}
	return a
}

// besideGlow moves r to a free place beside the glow around c, away from the links between servers.
func (f *Frame) besideGlow(g *Geometry, c draw.Point, r draw.Rect) (_ draw.Rect, ok bool) {
	ring, far := f.traffic(g, nil), g.glowRadius()+f.pt(8)
	outward := math.Atan2(float64(c.X-g.Center.X), float64(g.Center.Y-c.Y)) / (2 * math.Pi)
	for _, turn := range [...]float64{0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5} {
		d := polar(draw.Point{}, 1, outward+turn/16)
		r = centred(r, draw.Point{X: c.X + d.X*(far+r.W/2), Y: c.Y + d.Y*(far+r.H/2)}, g.ring.Inset(4))
		nearest := draw.Point{X: min(max(c.X, r.X), r.X+r.W), Y: min(max(c.Y, r.Y), r.Y+r.H)}
		if inside(r, g.ring) && distance(c, nearest) >= 0.9*g.glowRadius() && outside(inset(r, -g.lane), ring) && f.scratch().freeAround(r, 2) {
			return r, true
		}
	}
	return r, false
}

// announce draws the sign of a won election.
func (f *Frame) announce(a announcement) {
	if a.title == "" {
		return
	}
	th, x := f.theme(), a.rect.Center().X
	f.List.Rect(a.rect, f.pt(8), th.Term(f.Options.Won.Term))
	f.text(draw.Point{X: x, Y: a.rect.Y + f.pt(a.size*0.85)}, a.title, draw.SansBold, a.size, draw.Center, th.OnTerm)
	f.text(draw.Point{X: x, Y: a.rect.Y + f.pt(a.size*1.45+a.lineSize*0.55)}, a.line, draw.Sans, a.lineSize, draw.Center, th.OnTerm)
	f.Tree.Add(ui.Node{ID: "stage/won", Role: ui.RoleText, Label: "Election", Value: f.Options.Won.Text, Rect: a.rect})
}
