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

// A server is a disc in the colour of its term, and its shape shows its role. A leader is filled. A follower has a
// solid ring, which is its election timer and shrinks as the timer runs. A candidate has a dashed ring, and a
// server in a pre-vote a thinner one. A crashed server has a grey dashed outline. Further rings outside the disc
// mark the selection, a violation, and the server that the caption is about (the subject).

// The radii, at scale 1, from which a disc has room for its role, for the dots of its votes, and for its term.
const (
	roomForRole  = 37
	roomForVotes = 26
	roomForTerm  = 18
)

// discRadius returns the radius of a server's disc. A server without a vote is smaller, unless it is the leader. A
// promoted learner already votes by its own log, so it has the full size.
func discRadius(g *Geometry, s *cluster.ServerView) float32 {
	if !facts.HasVote(s) && !facts.Promoted(s) && s.Raft.Role != raft.Leader {
		return g.Radius * nonVoterScale
	}
	return g.Radius
}

// drawServer draws a server with its middle at center, and adds its node.
func (st *stage) drawServer(g *Geometry, s *cluster.ServerView, center draw.Point) {
	r := discRadius(g, s)
	ink, dim := st.drawDisc(s, center, r)
	st.drawDiscTexts(s, center, r, ink, dim)
	st.drawRings(g, s, center, r)

	me := thing.OfServer(s.ID)
	st.AddThing(me, ui.Node{
		ID:    st.Texts.Begin().Str("server/").Num(uint64(s.ID)).End(),
		Label: st.Texts.Begin().Str("Server ").Server(s.ID).End(),
		Value: st.serverWords(s),
		Rect:  plane.SquareWithin(center, max(2*r, st.MinHitSize()), g.Area),
		Role:  ui.RoleImage, Focusable: true, Selected: st.Selected == me,
	})
}

// drawRings draws the rings around a disc of radius r. While a lesson hides the roles, and in a task in turns, the ring
// of the violating server and that of the caption's subject are left out.
func (st *stage) drawRings(g *Geometry, s *cluster.ServerView, center draw.Point, r float32) {
	th := st.Theme
	me := thing.OfServer(s.ID)
	outside := r + max(r*0.1, 3)

	switch me {
	case st.Selected:
		st.List.Circle(center, outside, 0, th.Text, 2) // the accent colour resembles the colour of a term
	case st.Hover:
		st.List.Circle(center, outside, 0, th.Text.Fade(0.35), 2)
	}

	// The violator is the server of the first violation. A cause is a thing that led to a violation. It gets a red ring
	// with a badge from DrawCauseRing, and so no subject ring. A server is marked if a figure or an open info card is
	// about it, and then it has the subject ring even while the roles are hidden.
	violations := st.View.Verdict.Violations
	isViolator := len(violations) > 0 && violations[0].Server == s.ID
	showsRaftMarks := !st.in.Hidden.Roles() && !st.in.InTurns
	switch {
	case st.IsMarked(me) && !st.IsCause(me):
		st.drawSubjectRing(g, s.ID, center, r)
	case showsRaftMarks && isViolator:
		st.List.Circle(center, outside, 0, th.Danger, 3)
	case showsRaftMarks && !st.IsCause(me):
		st.drawSubjectRing(g, s.ID, center, r)
	}
	st.DrawCauseRing(me, center, outside)
}

// drawSubjectRing draws a ring around a server that is marked, or that the caption is about. It does nothing if the
// server is selected or under the pointer, because it has a ring then.
func (st *stage) drawSubjectRing(g *Geometry, id raft.ID, center draw.Point, r float32) {
	isNamed := st.in.Subject.Server == id && !st.HasMarked() // marked things replace the subject of the caption
	isSubject := isNamed || st.IsMarked(thing.OfServer(id))
	if !isSubject || st.IsSelectedOrHovered(thing.OfServer(id)) {
		return
	}
	st.List.Clip(draw.Rect{}) // the highest server has no room for the ring
	st.List.Circle(center, r+st.subjectGap(r), 0, st.Theme.Accent, max(r*0.05, 2))
	st.List.Clip(g.Area)
}

// drawDisc draws the shape of a server's role. It returns the colours of its name and of other texts.
func (st *stage) drawDisc(s *cluster.ServerView, center draw.Point, r float32) (ink, dim draw.Color) {
	th := st.Theme
	color := st.StrokeColor(th.Term(s.Raft.Term))
	ringWidth := max(r*0.11, 2)
	inner := r - ringWidth/2
	// A follower that is no member looks like a crashed server. A removed server that still campaigns or leads keeps
	// the shape of that role.
	idleOutsider := s.Standing == cluster.Outside && s.Raft.Role == raft.Follower
	switch {
	case s.Up && st.in.Hidden.Roles():
		rim := max(r*0.03, 2)
		st.List.Circle(center, r-rim/2, th.Panel, th.Text, rim)
	case !s.Up || idleOutsider:
		st.List.DashedCircle(center, inner, th.Background, th.Down, ringWidth*0.6, max(r*0.15, 3), max(r*0.12, 2))
		return th.Dim, th.Dim
	case s.Raft.Role == raft.Leader:
		st.List.Circle(center, r, th.Term(s.Raft.Term), 0, 0)
		return th.OnTerm, th.OnTerm
	case facts.InPreVote(s): // before the next case, because a candidate whose election timed out can be in a pre-vote
		dash := r * 0.09
		st.List.DashedCircle(center, inner, th.Panel, color.Fade(0.4), ringWidth*0.5, dash, dash)
		st.drawTimer(s, center, inner, ringWidth*0.5, color, dash, dash)
	case s.Raft.Role == raft.Candidate:
		dash := max(r*0.17, 3)
		gap := max(r*0.13, 2)
		st.List.DashedCircle(center, inner, th.Panel, color.Fade(0.4), ringWidth, dash, gap)
		st.drawTimer(s, center, inner, ringWidth, color, dash, gap)
	case !s.Election.Running: // a learner, or a recording without timers
		st.List.Circle(center, inner, th.Panel, color, ringWidth*0.5)
	default:
		st.List.Circle(center, inner, th.Panel, th.Line, ringWidth)
		const noDash, noGap = 0, 0
		st.drawTimer(s, center, inner, ringWidth, color, noDash, noGap)
	}
	return th.Text, th.Dim
}

// drawTimer draws the election timer of a server as an arc of radius r and width w, which shrinks towards 12 o'clock.
// dash and gap are the lengths of its dashes and their gaps.
func (st *stage) drawTimer(s *cluster.ServerView, center draw.Point, r, w float32, color draw.Color, dash, gap float32) {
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
	st.List.DashedArc(center, r, 0, left, color, w, dash, gap)
	if !st.in.InTurns { // in a task in turns, only a move ends a timer, so it has no tooltip
		st.AddSymbol(canvas.Symbol{Kind: canvas.TimerArc, Rect: plane.Square(center, r+w/2), Ring: w})
	}
}

// showsRole reports whether a disc of radius r has room for the role.
func (st *stage) showsRole(s *cluster.ServerView, r float32) bool {
	least := float32(roomForRole)
	if st.in.Hidden.Terms() { // the role takes the line of the term
		least = roomForTerm
	}
	return r >= st.Pt(least) && st.Width(facts.RoleOrLearner(s), draw.Sans, st.discFontSize(r)) <= 1.7*r
}

// discFontSize returns the font size of the role and the term in a disc of radius r, at scale 1.
func (st *stage) discFontSize(r float32) float32 { return max(r*0.265/st.Pt(1), canvas.Small) }

// drawStarBefore draws a leader's star before a name of width w, if both fit into a disc. It returns
// the new middle of the name.
func (st *stage) drawStarBefore(at draw.Point, w, size float32, disc draw.Rect, ink draw.Color) draw.Point {
	const maxLine = 1.45 // in radii
	// star is the radius of the star. With its gap, it takes 2.6 radii, so the name moves right by half of that.
	star := st.Pt(size * 0.36)
	if w+2.6*star < maxLine*disc.W/2 {
		st.DrawStar(draw.Point{X: at.X - w/2 - 0.3*star, Y: at.Y}, star, ink, disc)
		at.X += 1.3 * star
	}
	return at
}
