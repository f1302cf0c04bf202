package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// The radii, at scale 1, from which a disc has room for a part.
const (
	roomForRole  = 37
	roomForVotes = 26
	roomForTerm  = 18
)

// discRadius returns the radius of a server's disc.
func discRadius(g *Geometry, s *cluster.ServerView) float32 {
	if !facts.HasVote(s) && !facts.Promoted(s) && s.Raft.Role != raft.Leader {
		return g.Radius * nonVoterScale
	}
	return g.Radius
}

// server draws a server with its middle at c, and adds its node.
func (st *stage) server(g *Geometry, s *cluster.ServerView, c draw.Point) {
	r := discRadius(g, s)
	name, dim := st.disc(s, c, r)
	st.discTexts(s, c, r, name, dim)
	st.rings(g, s, c, r)

	me := thing.OfServer(s.ID)
	st.AddThing(me, ui.Node{
		ID:    st.Texts.Begin().Str("server/").Num(uint64(s.ID)).End(),
		Label: st.Texts.Begin().Str("Server ").Server(s.ID).End(),
		Value: st.serverWords(s),
		Rect:  plane.Around(c, max(2*r, st.Hit()), g.Area),
		Role:  ui.RoleImage, Focusable: true, Selected: st.Selected == me,
	})
}

// rings draws the marks around a disc of radius r: of the user, of a violation, and of the subject.
func (st *stage) rings(g *Geometry, s *cluster.ServerView, c draw.Point, r float32) {
	th := st.Theme
	me := thing.OfServer(s.ID)
	outside := r + max(r*0.1, 3)
	switch me {
	case st.Selected:
		st.List.Circle(c, outside, 0, th.Text, 2) // the accent colour resembles the colour of a term
	case st.Hover:
		st.List.Circle(c, outside, 0, th.Text.Fade(0.35), 2)
	}
	switch violations := st.View.Verdict.Violations; {
	case st.IsMarked(me) && !st.IsCause(me):
		st.subjectRing(g, s.ID, c, r)
	case st.in.Hidden.Roles() || st.in.InTurns:
	case len(violations) > 0 && violations[0].Server == s.ID:
		st.List.Circle(c, outside, 0, th.Danger, 3)
	case !st.IsCause(me):
		st.subjectRing(g, s.ID, c, r)
	}
	st.CauseRing(me, c, outside)
}

// subjectRing draws the ring of the subject around a server, unless it has the ring of the user.
func (st *stage) subjectRing(g *Geometry, id raft.ID, c draw.Point, r float32) {
	isNamed := st.in.Subject.Server == id && !st.HasMarked()
	isSubject := isNamed || st.IsMarked(thing.OfServer(id))
	if !isSubject || st.Picked(thing.OfServer(id)) {
		return
	}
	st.List.Clip(draw.Rect{}) // the highest server has no room for the ring
	st.List.Circle(c, r+st.subjectGap(r), 0, st.Theme.Accent, max(r*0.05, 2))
	st.List.Clip(g.Area)
}

// disc draws the shape of a server's role. It returns the colours of its name and of other texts.
func (st *stage) disc(s *cluster.ServerView, c draw.Point, r float32) (name, dim draw.Color) {
	th := st.Theme
	color := st.Ink(th.Term(s.Raft.Term))
	ring := max(r*0.11, 2)
	inner := r - ring/2
	idleOutsider := s.Standing == cluster.Outside && s.Raft.Role == raft.Follower
	switch {
	case s.Up && st.in.Hidden.Roles():
		rim := max(r*0.03, 2)
		st.List.Circle(c, r-rim/2, th.Panel, th.Text, rim)
	case !s.Up || idleOutsider:
		st.List.DashedCircle(c, inner, th.Background, th.Down, ring*0.6, max(r*0.15, 3), max(r*0.12, 2))
		return th.Dim, th.Dim
	case s.Raft.Role == raft.Leader:
		st.List.Circle(c, r, th.Term(s.Raft.Term), 0, 0)
		return th.OnTerm, th.OnTerm
	case facts.InPreVote(s):
		dash := r * 0.09
		st.List.DashedCircle(c, inner, th.Panel, color.Fade(0.4), ring*0.5, dash, dash)
		st.timer(s, c, inner, ring*0.5, color, dash, dash)
	case s.Raft.Role == raft.Candidate:
		dash := max(r*0.17, 3)
		gap := max(r*0.13, 2)
		st.List.DashedCircle(c, inner, th.Panel, color.Fade(0.4), ring, dash, gap)
		st.timer(s, c, inner, ring, color, dash, gap)
	case !s.Election.Running: // a learner, or a recording without timers
		st.List.Circle(c, inner, th.Panel, color, ring*0.5)
	default:
		st.List.Circle(c, inner, th.Panel, th.Line, ring)
		st.timer(s, c, inner, ring, color, 0, 0)
	}
	return th.Text, th.Dim
}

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
	if !st.in.InTurns { // there, only a move ends a timer
		st.AddSymbol(canvas.Symbol{Kind: canvas.TimerArc, Rect: plane.Square(c, r+w/2), Ring: w})
	}
}

// showsRole reports whether a disc of radius r has room for the role.
func (st *stage) showsRole(s *cluster.ServerView, r float32) bool {
	least := float32(roomForRole)
	if st.in.Hidden.Terms() { // the role takes the line of the term
		least = roomForTerm
	}
	return r >= st.Pt(least) && st.Width(facts.RoleOrLearner(s), draw.Sans, st.discText(r)) <= 1.7*r
}

// discText returns the font size of the role and the term in a disc of radius r, at scale 1.
func (st *stage) discText(r float32) float32 { return max(r*0.265/st.Pt(1), canvas.Small) }

// starBefore draws a leader's star before a name of width w, if both fit into a disc. It returns
// the new middle of the name.
func (st *stage) starBefore(at draw.Point, w, size float32, disc draw.Rect, ink draw.Color) draw.Point {
	const maxLine = 1.45 // in radii
	star := st.Pt(size * 0.36)
	if w+2.6*star < maxLine*disc.W/2 {
		st.AddStar(draw.Point{X: at.X - w/2 - 0.3*star, Y: at.Y}, star, ink, disc)
		at.X += 1.3 * star
	}
	return at
}
