package scene

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// slide is a stage with logs and large text.
type slide struct {
	stage
	*slideMemory
}

type slideMemory struct {
	latest  []*cluster.ClientView
	trimmed cluster.View
}

// SlideText returns the smallest font size of a slide in a window of w by h points. It is 20 at
// 1280 by 720.
func SlideText(w, h float32) float32 {
	size := min(w/64, h/36)
	if h > w {
		size = min(w/27, h/52)
	}
	return max(float32(int(size)), 12)
}

// sizeSlide is the smallest font size of a slide, at the scale that Slide sets.
const sizeSlide = 8

// em returns a multiple of the smallest font size of a slide, in points.
func (cv *canvas) em(x float32) float32 { return cv.pt(sizeSlide) * x }

// Slide draws the cluster and the logs for a lecture hall, on the theme's background. No text is
// smaller than size: a slide omits details instead. The Geometry is valid until the next call of
// Slide or Stage.
func (f *Frame) Slide(area draw.Rect, size float32) *Geometry {
	sl := f.slide()
	sl.View, sl.Options.Type = sl.slideView(), size/sizeSlide
	stage, logs := sl.divideSlide(area)
	g := sl.slideStage(stage, logs.Y > stage.Y)
	sl.slideLogs(logs, true)
	return g
}

// slideView returns the view without the details that would mislead an audience.
func (sl *slide) slideView() *cluster.View {
	v := &sl.trimmed
	lost := append(v.Lost[:0], sl.View.Lost...)
	*v = *sl.View
	v.Lost = slices.DeleteFunc(lost, sl.outdated)
	return v
}

// outdated reports whether the reason for a loss is gone, or is on the card of a client.
func (sl *slide) outdated(m cluster.MessageView) bool {
	to := sl.View.Server(m.To.Server)
	switch {
	case to == nil || sl.isCause(ThingMessage(m.ID)):
		return false
	case m.Why == "cut":
		return m.From.Server == raft.None || cutOf(sl.View, m.From, m.To) == nil
	}
	return m.Why == "down" && to.Up
}

// divideSlide puts the logs beside the cluster, or below it in an upright or narrow area.
func (sl *slide) divideSlide(area draw.Rect) (stage, logs draw.Rect) {
	stage, logs = area, area
	if n := float32(len(sl.View.Servers)); area.W < area.H*1.2 || area.W < sl.em(42) {
		needed := min(sl.em(1.6+1.35*n), area.H*0.6) // the logs matter more than the ring
		logs.H = max(min(sl.em(4+2.4*n), area.H*0.43), needed)
		logs.Y += area.H - logs.H
		stage.H = max(area.H-logs.H-sl.em(0.4), 0)
		return stage, logs
	}
	if stage.W = area.W * 0.46; len(sl.View.Clients) > 0 {
		stage.W = area.W * 0.53
	}
	stage.W = min(stage.W, area.W-sl.em(22.2)) // room for the twelve entries of Figure 7
	logs.X += stage.W + sl.em(1)
	logs.W = max(area.W-stage.W-sl.em(1), 0)
	return stage, logs
}

func (sl *slide) slideStage(area draw.Rect, upright bool) *Geometry {
	g := &sl.mem.geometry
	*g = Geometry{Area: area, ring: area, servers: g.servers[:0], clients: g.clients[:0], slide: true}
	sl.taken, sl.ways, sl.mem.labels = sl.taken[:0], sl.ways[:0], sl.mem.labels[:0]
	sl.arrangeSlideClients(g, upright)
	g.fillRing(sl.View, &sl.Options, sl.em(2.9), min(max(g.ring.H-sl.em(10), 0), sl.em(1.3)))

	sl.List.Clip(area.Inset(-sl.em(0.5))) // room for the rings around a server
	sl.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Cluster", Rect: area})
	cuts := sl.cutTable(sl.View)
	sl.arrangeBands(g, cuts)
	sl.bands(g)
	first := len(sl.List.Cmds)
	sl.clientLinks(g)
	sl.links(g, cuts)
	for i := first; i < len(sl.List.Cmds); i++ { // a projector loses hairlines
		if c, k := &sl.List.Cmds[i], sl.em(1)/12; c.Width < 2 {
			c.Width, c.Dash, c.Gap = c.Width*k, c.Dash*k, c.Gap*k
		}
	}
	var tags [raft.MaxServers]tag
	for i := range g.servers {
		tags[i] = sl.placeTag(g, i)
	}
	for _, p := range g.servers {
		sl.take(around(p.at, 2.1*g.Radius, area))
	}
	sl.messages(g)
	sl.messageNodes(g, true)
	sl.servers(g)
	for _, t := range tags {
		if t.text != "" {
			sl.List.Rect(t.rect, sl.em(0.3), sl.theme.Background.Fade(0.85))
			sl.text(t.rect.Center(), t.text, draw.SansBold, sizeSlide, draw.Center, t.color)
		}
	}
	sl.slideClients(g)
	sl.messageNodes(g, false)
	sl.placeLabels(g)
	sl.List.Clip(draw.Rect{})
	return g
}

// fillRing places the servers in g.ring with the largest possible radius up to most. It keeps a
// margin of foot below them.
func (g *Geometry) fillRing(v *cluster.View, o *Options, most, foot float32) {
	n, ring := len(v.Servers), g.ring
	ring.H -= foot
	lowest := float32(0.5) // an odd ring has no server at its bottom
	for i := range n {
		lowest = max(lowest, polar(draw.Point{}, 1, float64(i)/float64(n)).Y)
	}
	apart := float32(3.5)
	if n > 5 {
		apart = 2.7
	}
	flat := float32(1.5)
	if ring.W > 2.2*ring.H {
		flat = 2.6
	}
	for g.Radius = most; ; g.Radius *= 0.97 {
		margin := g.Radius * 1.2
		g.RX, g.RY = max(ring.W/2-margin, 1), max((ring.H-2*margin)/(1+lowest), 1)
		g.RX, g.RY = min(g.RX, g.RY*flat), min(g.RY, g.RX*1.15)
		if n < 2 || g.Radius < 3 || g.chord(n) >= apart*g.Radius {
			break
		}
	}
	if n == 1 {
		g.RX, g.RY = 0, 0
	}
	g.Center = ring.Center()
	g.Center.Y += g.RY * (1 - lowest) / 2
	g.lane, g.clear = g.Radius*0.18, g.Radius*1.16
	for i := range v.Servers {
		id := v.Servers[i].ID
		g.servers = append(g.servers, serverPlace{id: id, at: g.onRing(o.turn(id, float32(i)/float32(n)), 1)})
	}
}

// inSlideDisc draws the name of a server, its term, and a star or its votes, as far as they have room.
func (st *stage) inSlideDisc(s *cluster.ServerView, c draw.Point, r float32, ink draw.Color) {
	name, term := st.texts.begin().server(s.ID).end(), st.texts.begin().str("term ").num(uint64(s.Raft.Term)).end()
	if r < st.em(1.3) {
		if st.width(name, draw.SansBold, sizeSlide) > 1.7*r {
			name = name[1:]
		}
		if st.width(name, draw.SansBold, sizeSlide) < 2*r {
			st.text(c, name, draw.SansBold, sizeSlide, draw.Center, ink)
		}
		return
	}
	if st.width(term, draw.Sans, sizeSlide) > 1.47*r {
		term = st.termText(s.Raft.Term)
	}
	size := max(r*0.54, st.em(1))
	nameY, top := c.Y-st.em(0.52), draw.Point{X: c.X, Y: c.Y - r*0.58}
	switch roomy := r >= st.em(2.2); {
	case starred(s) && roomy:
		nameY = c.Y - r*0.1
		draw.Star(st.List, top, r*0.22, ink)
	case starred(s):
		draw.Star(st.List, draw.Point{X: c.X, Y: c.Y - r*0.74}, r*0.17, ink)
		nameY = c.Y - r*0.22
	case roomy && (asking(s) || s.Up && s.Raft.Role == raft.Candidate):
		nameY = c.Y - r*0.12
		st.stand(top, r, s)
	}
	st.List.Text(draw.Point{X: c.X, Y: nameY}, name, draw.SansBold, size, draw.Center, ink)
	st.text(draw.Point{X: c.X, Y: nameY + (size+st.em(1))/2}, term, draw.Sans, sizeSlide, draw.Center, ink)
}

// tag is a remark beside a server on a slide.
type tag struct {
	text  string
	color draw.Color
	rect  draw.Rect
}

// tagOf returns the most important fact about a server that its disc does not show, or "".
func (sl *slide) tagOf(s *cluster.ServerView) (string, draw.Color) {
	th, t := sl.theme, sl.texts.begin()
	switch {
	case !s.Up || s.Paused:
		return role(s), th.Dim
	case sl.stranded(s):
		return "no quorum", th.Warning
	case standsJointly(s):
		return t.jointVotes(s).end(), th.Text
	case asking(s):
		return t.plural(len(s.Raft.PreVotes), "pre-vote", "pre-votes").end(), th.Text
	case s.Raft.Role == raft.Candidate:
		return t.plural(len(s.Raft.Votes), "vote", "votes").end(), th.Text
	case sl.voteIsNews(s):
		return t.str("voted ").server(s.Raft.Vote).end(), th.Dim
	case handingOver(s) != raft.None:
		return "hands over", th.Text
	}
	return sl.standingLabel(s), th.Dim
}

// placeTag finds a place for the tag of the i-th server, outside the ring if possible. The place
// does not depend on messages, so that the tag stands still.
func (sl *slide) placeTag(g *Geometry, i int) (t tag) {
	if t.text, t.color = sl.tagOf(&sl.View.Servers[i]); t.text == "" {
		return t
	}
	c, far := g.servers[i].at, g.Radius*1.17
	t.rect = draw.Rect{W: sl.width(t.text, draw.SansBold, sizeSlide) + sl.em(0.4), H: sl.em(1.25)}
	out := draw.Point{X: 1, Y: 1}
	if c.X < g.Center.X-1 {
		out.X = -1
	}
	if c.Y < g.Center.Y {
		out.Y = -1
	}
	for _, d := range [...]draw.Point{{Y: 1}, {X: 0.4, Y: 1}, {X: 1, Y: 0.4}, {X: 1}, {Y: -1}, {X: -1}, {X: -1, Y: -0.4}, {X: -0.5, Y: -1}} {
		at := draw.Point{X: c.X + d.X*out.X*(far+t.rect.W/2), Y: c.Y + d.Y*out.Y*(far+t.rect.H/2)}
		if t.rect = centred(t.rect, at, g.Area); g.belongsTo(t.rect, i) && sl.free(t.rect) {
			sl.take(t.rect)
			return t
		}
	}
	return tag{}
}

// belongsTo reports whether r covers no server and is clearly nearest to the i-th one.
func (g *Geometry) belongsTo(r draw.Rect, i int) bool {
	for k, p := range g.servers {
		d := distance(p.at, draw.Point{X: min(max(p.at.X, r.X), r.X+r.W), Y: min(max(p.at.Y, r.Y), r.Y+r.H)})
		if d < g.Radius*1.1 || k != i && d < g.Radius*1.4 {
			return false
		}
	}
	return true
}
