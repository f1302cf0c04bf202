package scene

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// The radii, at scale 1, from which a disc has room for the role and for the term.
const (
	roomForRole = 37
	roomForTerm = 18
)

func starred(s *cluster.ServerView) bool { return s.Up && s.Raft.Role == raft.Leader }

// discRadius returns the radius of a server's disc.
func discRadius(g *Geometry, s *cluster.ServerView) float32 {
	if !hasVote(s) && !promoted(s) && s.Raft.Role != raft.Leader {
		return g.Radius * smaller
	}
	return g.Radius
}

// disc draws the shape of a server's role. It returns the colours of its name and of other texts.
func (st *stage) disc(s *cluster.ServerView, c draw.Point, r float32) (name, dim draw.Color) {
	th, ring := st.theme, max(r*0.11, 2)
	color := st.ink(th.Term(s.Raft.Term))
	switch in := r - ring/2; {
	case s.Up && st.Options.hidesRoles():
		return st.plainDisc(c, r)
	case !s.Up || s.Standing == cluster.Outside && s.Raft.Role == raft.Follower:
		st.List.DashedCircle(c, in, th.Background, th.Down, ring*0.6, max(r*0.15, 3), max(r*0.12, 2))
		return th.Dim, th.Dim
	case s.Raft.Role == raft.Leader:
		st.List.Circle(c, r, th.Term(s.Raft.Term), 0, 0)
		return th.OnTerm, th.OnTerm
	case asking(s):
		st.List.DashedCircle(c, in, th.Panel, color.Fade(0.4), ring*0.5, r*0.09, r*0.09)
		st.timer(s, c, in, ring*0.5, color, r*0.09, r*0.09)
	case s.Raft.Role == raft.Candidate:
		st.List.DashedCircle(c, in, th.Panel, color.Fade(0.4), ring, max(r*0.17, 3), max(r*0.13, 2))
		st.timer(s, c, in, ring, color, max(r*0.17, 3), max(r*0.13, 2))
	case !s.Election.Running: // a learner, or a recording without timers
		st.List.Circle(c, in, th.Panel, color, ring*0.5)
	default:
		st.List.Circle(c, in, th.Panel, th.Line, ring)
		st.timer(s, c, in, ring, color, 0, 0)
	}
	return th.Text, th.Dim
}

func (st *stage) server(g *Geometry, s *cluster.ServerView, c draw.Point) {
	th, r := st.theme, discRadius(g, s)
	name, dim := st.disc(s, c, r)
	if st.Options.simplified() {
		st.inSimpleDisc(s, c, r, name, dim)
	} else {
		st.inDisc(s, c, r, name, dim)
	}

	me, out := ThingServer(s.ID), r+max(r*0.1, 3)
	if st.Options.Selected == me {
		st.List.Circle(c, out, 0, th.Text, 2) // the accent colour resembles the colour of a term
	} else if st.Options.Hover == me {
		st.List.Circle(c, out, 0, th.Text.Fade(0.35), 2)
	}
	switch v := st.View.Verdict.Violations; {
	case st.Options.hidesRoles() || st.Options.InTurns:
	case len(v) > 0 && v[0].Server == s.ID:
		st.List.Circle(c, out, 0, th.Danger, 3)
	case !st.isCause(me):
		st.subjectRing(g, s.ID, c, r)
	}
	st.causeRing(me, c, out)
	st.addThing(me, ui.Node{
		ID: st.texts.begin().str("server/").num(uint64(s.ID)).end(), Role: ui.RoleImage,
		Label: st.texts.begin().str("Server ").server(s.ID).end(), Value: st.serverWords(s),
		Rect: around(c, max(2*r, st.Options.hit()), g.Area), Focusable: true, Selected: st.Options.Selected == me,
	})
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
}

// roleWord returns the word in the disc of a server.
func roleWord(s *cluster.ServerView) string {
	if s.Up && !s.Paused && s.Raft.Role == raft.Follower && s.Standing == cluster.Learner && !promoted(s) {
		return "learner"
	}
	return role(s)
}

// showsRole reports whether a disc of radius r has room for the role.
func (st *stage) showsRole(s *cluster.ServerView, r float32) bool {
	least := float32(roomForRole)
	if st.Options.hidesTerms() { // the role takes the line of the term
		least = roomForTerm
	}
	return r >= st.pt(least) && st.width(roleWord(s), draw.Sans, st.discText(r)) <= 1.7*r
}

// discText returns the font size of the role and the term in a disc of radius r, at scale 1.
func (st *stage) discText(r float32) float32 { return max(r*0.265/st.pt(1), sizeNote) }

// inDisc draws the name of a server, its role, its term and its votes, as far as they have room.
func (st *stage) inDisc(s *cluster.ServerView, c draw.Point, r float32, ink, dim draw.Color) {
	t, small := &st.texts, st.discText(r)
	name, size, y := t.begin().server(s.ID).end(), max(r*0.45/st.pt(1), min(r*0.6/st.pt(1), 15), sizeNote), c.Y
	if r >= st.pt(roomForTerm) {
		termY, room := c.Y+st.pt(small*0.62), 1.5*r
		y -= st.pt(size * 0.5)
		if st.showsRole(s, r) {
			font := draw.Sans
			if starred(s) {
				font = draw.SansBold
			}
			y, termY, room = c.Y-st.pt(size*0.5+small*0.3), c.Y+st.pt(small*1.72), 1.35*r
			st.text(draw.Point{X: c.X, Y: c.Y + st.pt(small*0.5)}, roleWord(s), font, small, draw.Center, ink)
		}
		if !st.View.Playback.Lacks("currentTerm") {
			term := t.begin().str("term ").num(uint64(s.Raft.Term)).end()
			term = st.fitting(room, draw.Sans, small, term, t.begin().str("t").num(uint64(s.Raft.Term)).end())
			st.text(draw.Point{X: c.X, Y: termY}, term, draw.Sans, small, draw.Center, dim)
		}
		if stands(s) && r >= st.pt(26) {
			st.stand(draw.Point{X: c.X, Y: c.Y - r*0.66}, r, s)
		}
	}
	name = st.fitting(1.8*r, draw.SansBold, size, name, name[1:])
	if w, star := st.width(name, draw.SansBold, size), st.pt(size*0.36); starred(s) && w+2.6*star < 1.45*r {
		draw.Star(st.List, draw.Point{X: c.X - w/2 - 0.3*star, Y: y}, star, ink)
		c.X += 1.3 * star
	}
	st.text(draw.Point{X: c.X, Y: y}, name, draw.SansBold, size, draw.Center, ink)
}

// tag is a remark or the button Restart on the lower rim of a disc. It has no text if there is no room.
type tag struct {
	text      string
	color     draw.Color
	rect, hit draw.Rect
	button    bool
}

// remark returns the most important fact about a server that its disc does not show, or "".
func (st *stage) remark(g *Geometry, s *cluster.ServerView) (string, draw.Color) {
	th, t, shown := st.theme, st.texts.begin(), st.showsRole(s, discRadius(g, s))
	switch {
	case st.Options.hidesRoles():
		return "", 0
	case s.Failed != "":
		return "panic", th.Danger
	case s.Up && s.Paused && shown:
		return s.Raft.Role.String(), th.Dim
	case (!s.Up || s.Paused) && !shown:
		return role(s), th.Dim
	case !s.Up:
		return "", 0
	case starred(s) && !s.Quorum && !st.Options.Asking:
		if st.Options.hidesTools() { // the word of the introduction
			return "no majority", th.Warning
		}
		return "no quorum", th.Warning
	case len(g.servers) > bentMost && g.Radius < st.pt(roomForTerm) && (asking(s) || stands(s)):
		return "", 0 // a count would be wider than several discs
	case standsJointly(s):
		return t.jointVotes(s).end(), th.Text
	case asking(s):
		return t.plural(len(s.Raft.PreVotes), "pre-vote", "pre-votes").end(), th.Text
	case stands(s) && len(s.Raft.Votes) > 0:
		return t.plural(len(s.Raft.Votes), "vote", "votes").end(), th.Text
	case handingOver(s) != raft.None:
		return t.str("hands over to ").server(s.Raft.Transferee).end(), th.Text
	case st.voteIsNews(s) && g.Radius >= st.pt(roomForTerm) && len(g.servers) <= bentMost:
		return t.str("voted for ").server(s.Raft.Vote).end(), th.Dim
	}
	if label := st.standingLabel(s); label != "" && (!shown || label != roleWord(s)) {
		return label, th.Dim
	}
	if !shown && s.Raft.Role != raft.Follower {
		return role(s), th.Text
	}
	return "", 0
}

// placeTag finds the place of the tag of the i-th server. It does not depend on messages, so that
// the tag stands still.
func (st *stage) placeTag(g *Geometry, i int) (t tag) {
	s, c := &st.View.Servers[i], g.servers[i].at
	r, font, pad, high := discRadius(g, s), draw.Sans, st.pt(12), st.pt(17)
	t.text, t.color = st.remark(g, s)
	if t.button = !s.Up && s.Failed == "" && st.Options.Live; t.button {
		t.text, font, pad, high = "Restart", draw.SansBold, r*0.5, max(r*0.5, high)
	}
	if t.text == "" {
		return t
	}
	// The tag stays clear of the lowest text in the disc.
	below := max(r*0.62, min(r, st.pt(16)), st.pt(7)) + high/2 + st.pt(1)
	if st.showsRole(s, r) && !st.Options.simplified() {
		below = st.pt(st.discText(r)*2.35) + high/2
	}
	t.rect = draw.Rect{W: st.width(t.text, font, st.discText(r)) + pad, H: high}
	for _, y := range [...]float32{max(below, r), below, -max(below, r+high/4)} {
		if t.rect = centred(t.rect, draw.Point{X: c.X, Y: c.Y + y}, g.Area); max(t.rect.Center().Y-c.Y, c.Y-t.rect.Center().Y) >= below-0.5 &&
			inside(t.rect, g.Area) && !g.covers(t.rect, s.ID) && st.free(t.rect) {
			st.take(t.rect)
			return t
		}
	}
	return tag{button: t.button, rect: around(polar(c, r*1.15, 0.375), min(max(r, 10), high), g.Area)}
}

// RestartID returns the ID of the button that restarts a crashed server.
func RestartID(id raft.ID) string { return "restart/" + id.String()[1:] }

// restartArea returns the hit area of the button Restart of the i-th server. It grows away from the disc,
// so that a click on a server still opens its card. Without room for that, a mouse gets the button itself,
// and a finger nothing.
func (st *stage) restartArea(g *Geometry, i int, button draw.Rect) (_ draw.Rect, ok bool) {
	spareW, spareH := max(st.Options.hit()-button.W, 0), max(st.Options.hit()-button.H, 0)
	hit := draw.Rect{Y: button.Y, W: button.W + spareW, H: button.H + spareH}
	if button.Y < g.servers[i].at.Y {
		hit.Y -= spareH
	}
	for _, left := range [...]float32{spareW / 2, spareW, 0} {
		hit.X = button.X - left
		if inArea := centred(hit, hit.Center(), g.Area); !g.coversAMiddle(inArea.Inset(-g.Radius / 3)) {
			return inArea, true
		}
	}
	return button, !st.Options.Touch && !g.coversAMiddle(button)
}

// coversAMiddle reports whether a rectangle contains the middle of a server.
func (g *Geometry) coversAMiddle(r draw.Rect) bool {
	for i := range g.servers {
		if r.Contains(g.servers[i].at) {
			return true
		}
	}
	return false
}

// drawTag draws the tag of the i-th server. It omits a button whose hit area has no room, or would
// overlap that of an earlier button; the server's card still restarts it.
func (st *stage) drawTag(g *Geometry, i int, tags []tag) {
	th, s, t := st.theme, &st.View.Servers[i], &tags[i]
	size := st.discText(discRadius(g, s))
	if !t.button {
		if t.text != "" {
			st.List.Box(t.rect, t.rect.H/2, th.Panel, th.Line, 1)
			st.text(t.rect.Center(), t.text, draw.Sans, size, draw.Center, t.color)
		}
		return
	}
	hit, ok := st.restartArea(g, i, t.rect)
	if !ok || slices.ContainsFunc(tags[:i], func(o tag) bool { return !hit.Intersect(o.hit).Empty() }) {
		return
	}
	t.hit = hit
	id, fill := RestartID(s.ID), th.Panel // a filled button would compete with the highlighted control
	if st.Options.HoverID == id {
		fill = th.Raised
	}
	st.List.Box(t.rect, t.rect.H/2, fill, th.Accent, 1.5)
	st.text(t.rect.Center(), t.text, draw.SansBold, size, draw.Center, th.Accent)
	if t.text == "" {
		draw.IconPower.Draw(st.List, t.rect.Center(), t.rect.H*0.7, th.Accent)
	}
	st.Tree.Add(ui.Node{ID: id, Role: ui.RoleButton, Label: st.texts.begin().str("Restart ").server(s.ID).end(), Rect: t.hit, Focusable: true})
}

// serverWords describes the state of a server: "leader, currentTerm 7, commitIndex 17, last index 19".
func (st *stage) serverWords(s *cluster.ServerView) string {
	if st.Options.simplified() {
		return st.simpleServerWords(s)
	}
	t := st.texts.begin()
	if t.str(role(s)); s.Up && s.Paused {
		t.str(" ").str(s.Raft.Role.String())
	}
	if label := st.standingLabel(s); label != "" {
		t = st.texts.begin().str(label).str(", ").str(role(s))
	}
	t.str(", currentTerm ").num(uint64(s.Raft.Term))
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
	t.str(", commitIndex ").num(uint64(s.Raft.Commit)).str(", last index ").num(uint64(s.Raft.Last()))
	if s.Up && !s.Quorum && hasVote(s) && !st.Options.Asking {
		t.str(", without a quorum")
	}
	return t.end()
}

// ServerWords describes the state of a server in words.
func (f *Frame) ServerWords(s *cluster.ServerView) string { return f.stage().serverWords(s) }
