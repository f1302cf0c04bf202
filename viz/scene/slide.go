package scene

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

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
func (f *Frame) em(x float32) float32 { return f.pt(sizeSlide) * x }

// Slide draws the cluster and the logs for a lecture hall, on the theme's background. No text is
// smaller than size: a slide omits details instead. The Geometry is valid until the next call of
// Slide or Stage.
func (f *Frame) Slide(area draw.Rect, size float32) *Geometry {
	view := f.slideView()
	slide := *f
	slide.View, slide.Options.Type = view, size/sizeSlide
	stage, logs := slide.divideSlide(area)
	g := slide.slideStage(stage, logs.Y > stage.Y)
	slide.slideLogs(logs)
	return g
}

// slideView returns the view without the details that would mislead an audience.
func (f *Frame) slideView() *cluster.View {
	v := &f.scratch().slideView
	lost := append(v.Lost[:0], f.View.Lost...)
	*v = *f.View
	v.Lost = slices.DeleteFunc(lost, f.outdated)
	return v
}

// outdated reports whether the reason for a loss is gone, or is on the card of a client.
func (f *Frame) outdated(m cluster.MessageView) bool {
	to := f.View.Server(m.To.Server)
	switch {
	case to == nil || f.isCause(ThingMessage(m.ID)):
		return false
	case m.Why == "cut":
		return m.From.Server == raft.None || cutOf(f.View, m.From, m.To) == nil
	}
	return m.Why == "down" && to.Up
}

// divideSlide puts the logs beside the cluster, or below it in an upright or narrow area.
func (f *Frame) divideSlide(area draw.Rect) (stage, logs draw.Rect) {
	stage, logs = area, area
	if n := float32(len(f.View.Servers)); area.W < area.H*1.2 || area.W < f.em(42) {
		needed := min(f.em(1.6+1.35*n), area.H*0.6) // the logs matter more than the ring
		logs.H = max(min(f.em(4+2.4*n), area.H*0.43), needed)
		logs.Y += area.H - logs.H
		stage.H = max(area.H-logs.H-f.em(0.4), 0)
		return stage, logs
	}
	if stage.W = area.W * 0.46; len(f.View.Clients) > 0 {
		stage.W = area.W * 0.53
	}
	stage.W = min(stage.W, area.W-f.em(22.2)) // room for the twelve entries of Figure 7
	logs.X += stage.W + f.em(1)
	logs.W = max(area.W-stage.W-f.em(1), 0)
	return stage, logs
}

func (f *Frame) slideStage(area draw.Rect, upright bool) *Geometry {
	s := f.scratch()
	g := &s.geometry
	*g = Geometry{Area: area, ring: area, servers: g.servers[:0], clients: g.clients[:0], slide: true}
	s.taken, s.ways, s.labels = s.taken[:0], s.ways[:0], s.labels[:0]
	f.arrangeSlideClients(g, upright)
	g.fillRing(f.View, &f.Options, f.em(2.9), min(max(g.ring.H-f.em(10), 0), f.em(1.3)))

	f.List.Clip(inset(area, -f.em(0.5))) // room for the rings around a server
	f.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Cluster", Rect: area})
	cuts := f.cutTable()
	f.arrangeBands(g, cuts)
	f.bands(g)
	first := len(f.List.Cmds)
	f.clientLinks(g)
	f.links(g, cuts)
	for i := first; i < len(f.List.Cmds); i++ { // a projector loses hairlines
		if c, k := &f.List.Cmds[i], f.em(1)/12; c.Width < 2 {
			c.Width, c.Dash, c.Gap = c.Width*k, c.Dash*k, c.Gap*k
		}
	}
	var tags [raft.MaxServers]tag
	for i := range g.servers {
		tags[i] = f.placeTag(g, i)
	}
	for _, p := range g.servers {
		s.take(around(p.at, 2.1*g.Radius, area))
	}
	f.messages(g)
	f.messageNodes(g, true)
	f.servers(g)
	for _, t := range tags {
		if t.text != "" {
			f.List.Rect(t.rect, f.em(0.3), f.theme().Background.Fade(0.85))
			f.text(t.rect.Center(), t.text, draw.SansBold, sizeSlide, draw.Center, t.color)
		}
	}
	f.slideClients(g)
	f.messageNodes(g, false)
	f.placeLabels(g)
	f.List.Clip(draw.Rect{})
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
func (f *Frame) inSlideDisc(s *cluster.ServerView, c draw.Point, r float32, ink draw.Color) {
	t := &f.scratch().texts
	name, term := t.begin().server(s.ID).end(), t.begin().str("term ").num(uint64(s.Raft.Term)).end()
	if r < f.em(1.3) {
		if f.width(name, draw.SansBold, sizeSlide) > 1.7*r {
			name = name[1:]
		}
		if f.width(name, draw.SansBold, sizeSlide) < 2*r {
			f.text(c, name, draw.SansBold, sizeSlide, draw.Center, ink)
		}
		return
	}
	if f.width(term, draw.Sans, sizeSlide) > 1.47*r {
		term = f.termText(s.Raft.Term)
	}
	size := max(r*0.54, f.em(1))
	nameY, top := c.Y-f.em(0.52), draw.Point{X: c.X, Y: c.Y - r*0.58}
	switch roomy := r >= f.em(2.2); {
	case starred(s) && roomy:
		nameY = c.Y - r*0.1
		draw.Star(f.List, top, r*0.22, ink)
	case starred(s):
		draw.Star(f.List, draw.Point{X: c.X, Y: c.Y - r*0.74}, r*0.17, ink)
		nameY = c.Y - r*0.22
	case roomy && (asking(s) || s.Up && s.Raft.Role == raft.Candidate):
		nameY = c.Y - r*0.12
		f.stand(top, r, s)
	}
	f.List.Text(draw.Point{X: c.X, Y: nameY}, name, draw.SansBold, size, draw.Center, ink)
	f.text(draw.Point{X: c.X, Y: nameY + (size+f.em(1))/2}, term, draw.Sans, sizeSlide, draw.Center, ink)
}

// tag is a remark beside a server on a slide.
type tag struct {
	text  string
	color draw.Color
	rect  draw.Rect
}

// tagOf returns the most important fact about a server that its disc does not show, or "".
func (f *Frame) tagOf(s *cluster.ServerView) (string, draw.Color) {
	th, t := f.theme(), f.scratch().texts.begin()
	switch {
	case !s.Up || s.Paused:
		return role(s), th.Dim
	case f.stranded(s):
		return "no quorum", th.Warning
	case standsJointly(s):
		return t.jointVotes(s).end(), th.Text
	case asking(s):
		return t.plural(len(s.Raft.PreVotes), "pre-vote", "pre-votes").end(), th.Text
	case s.Raft.Role == raft.Candidate:
		return t.plural(len(s.Raft.Votes), "vote", "votes").end(), th.Text
	case f.voteIsNews(s):
		return t.str("voted ").server(s.Raft.Vote).end(), th.Dim
	case handingOver(s) != raft.None:
		return "hands over", th.Text
	}
	return f.standingLabel(s), th.Dim
}

// placeTag finds a place for the tag of the i-th server, outside the ring if possible. The place
// does not depend on messages, so that the tag stands still.
func (f *Frame) placeTag(g *Geometry, i int) (t tag) {
	if t.text, t.color = f.tagOf(&f.View.Servers[i]); t.text == "" {
		return t
	}
	c, far := g.servers[i].at, g.Radius*1.17
	t.rect = draw.Rect{W: f.width(t.text, draw.SansBold, sizeSlide) + f.em(0.4), H: f.em(1.25)}
	out := draw.Point{X: 1, Y: 1}
	if c.X < g.Center.X-1 {
		out.X = -1
	}
	if c.Y < g.Center.Y {
		out.Y = -1
	}
	for _, d := range [...]draw.Point{{Y: 1}, {X: 0.4, Y: 1}, {X: 1, Y: 0.4}, {X: 1}, {Y: -1}, {X: -1}, {X: -1, Y: -0.4}, {X: -0.5, Y: -1}} {
		at := draw.Point{X: c.X + d.X*out.X*(far+t.rect.W/2), Y: c.Y + d.Y*out.Y*(far+t.rect.H/2)}
		if t.rect = centred(t.rect, at, g.Area); g.belongsTo(t.rect, i) && f.scratch().free(t.rect) {
			f.scratch().take(t.rect)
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
