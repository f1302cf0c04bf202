package scene

import (
	"math"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Stage draws the cluster: servers on a ring, links, messages and clients. The returned Geometry is
// part of the Scratch and is valid until the next call of Stage.
func (f *Frame) Stage(area draw.Rect) *Geometry {
	s := f.scratch()
	g := &s.geometry
	g.arrange(f.View, area, &f.Options)
	s.taken, s.ways, s.labels = s.taken[:0], s.ways[:0], s.labels[:0]

	f.List.Clip(area)
	f.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Cluster", Rect: area})
	cuts := f.cutTable()
	f.arrangeBands(g, cuts)
	f.bands(g)
	heal := f.placeHeal(g)
	s.take(heal.age)
	s.take(heal.button)
	f.foot(g, heal)
	f.takeServers(g)
	for i := range g.clients {
		s.take(g.clients[i].rect)
	}
	won := f.placeAnnouncement(g)
	s.take(won.rect)
	f.clientLinks(g)
	f.links(g, cuts)
	f.halo(g)
	f.glow(g)
	f.roles(g, false)
	f.announce(won)
	f.messages(g) // below the servers that they pass and below their labels
	f.heal(g, cuts, heal)
	f.roles(g, true)
	f.messageNodes(g, true)
	f.servers(g)
	f.clients(g)
	f.messageNodes(g, false)
	f.placeLabels(g)
	f.List.Clip(draw.Rect{})
	return g
}

// role returns the role of a server as one word: "leader", "follower", "candidate", "crashed",
// "paused" or "stopped". A server is stopped if its machine broke its contract.
func role(s *cluster.ServerView) string {
	switch {
	case s.Failed != "":
		return "stopped"
	case !s.Up:
		return "crashed"
	case s.Paused:
		return "paused"
	}
	return s.Raft.Role.String()
}

// foot draws the counts of the sides of a partition, or else the quorum line, and the hint.
func (f *Frame) foot(g *Geometry, heal healPlace) {
	s := f.scratch()
	if len(f.View.Servers) == 0 || f.Options.Asking {
		return
	}
	pad := f.pt(20)
	if f.Options.Narrow {
		pad = 12
	}
	row := f.textRect(draw.Point{X: g.Area.X + pad, Y: g.Foot}, max(g.Area.W-2*pad, 0), sizeLabel, draw.Left)
	if heal.inFoot {
		row.W = max(heal.age.X-f.pt(10)-row.X, 0)
	}
	line, used := f.QuorumLine(), row
	at, align := row.Center(), draw.Center // of the hint
	if len(s.sides) < 2 || !f.sideCounts(row) {
		used = f.quorum(line, row)
		at.X, align = row.X+row.W, draw.Right
	}
	f.Tree.Add(ui.Node{ID: "stage/quorum", Role: ui.RoleStatus, Label: "Quorum", Value: line, Rect: used})
	hint := f.Options.Hint
	if r := f.textRect(at, f.width(hint, draw.Sans, sizeLabel), sizeLabel, align); r.X > row.X && s.freeAround(r, f.pt(16)) {
		f.text(at, hint, draw.Sans, sizeLabel, align, f.theme().Dim)
		s.take(r)
	}
}

// quorum draws the quorum line at the left of row and returns its rectangle.
func (f *Frame) quorum(line string, row draw.Rect) draw.Rect {
	th := f.theme()
	fill, stroke, ink := draw.Color(0), th.Warning, th.Warning
	for i := range f.View.Servers {
		if f.View.Servers[i].InQuorum && hasVote(&f.View.Servers[i]) {
			fill, stroke, ink = th.OK.Fade(0.2), th.OK, th.Dim
		}
	}
	r, indent, y := f.pt(4.5), f.pt(16), row.Center().Y
	f.List.Circle(draw.Point{X: row.X + r, Y: y}, r, fill, stroke, 1.5)
	line = f.fit(line, draw.Sans, sizeLabel, row.W-indent)
	f.text(draw.Point{X: row.X + indent, Y: y}, line, draw.Sans, sizeLabel, draw.Left, ink)
	row.W = indent + f.width(line, draw.Sans, sizeLabel)
	f.scratch().take(row)
	return row
}

// QuorumLine lists the servers that can form a quorum now: "quorum: S1 S2 S3 · 3 of 5".
func (f *Frame) QuorumLine() string {
	if f.inJoint() {
		return f.jointLine()
	}
	v := f.View
	n, can, up, learners := 0, 0, 0, 0
	for i := range v.Servers {
		s := &v.Servers[i]
		if !hasVote(s) {
			if s.Standing == cluster.Learner {
				learners++
			}
			continue
		}
		n++
		if s.InQuorum {
			can++
		}
		if s.Up && !s.Paused {
			up++
		}
	}
	t := f.scratch().texts.begin()
	switch {
	case can == 0 && up < raft.Quorum(n):
		return t.str("no quorum: ").num(uint64(up)).str(" of ").num(uint64(n)).str(" up, ").num(uint64(raft.Quorum(n))).str(" needed").end()
	case can == 0:
		return t.str("no quorum: no server reaches ").num(uint64(raft.Quorum(n))).str(" of ").num(uint64(n)).end()
	case can == n && n > 5:
		t.str("quorum: all ").num(uint64(n))
	default:
		t.str("quorum:")
		for i := range v.Servers {
			if v.Servers[i].InQuorum && hasVote(&v.Servers[i]) {
				t.str(" ").server(v.Servers[i].ID)
			}
		}
		t.str(" · ").num(uint64(can)).str(" of ").num(uint64(n))
	}
	if learners > 0 {
		t.str(" · ").plural(learners, "learner", "learners")
	}
	return t.end()
}

// The faintest lines have these opacities. They keep a contrast of 3 to 1 to the background in both
// themes.
const (
	faintOK     = 0.68
	faintDim    = 0.76
	faintDanger = 0.68
)

// halo draws a background behind the servers that can form a quorum now. It draws none if these
// are all servers, or if a band already shows the sides.
func (f *Frame) halo(g *Geometry) {
	if f.Options.Asking {
		return
	}
	if f.inJoint() {
		f.jointHalos(g)
		return
	}
	th, s := f.theme(), f.scratch()
	s.points = s.points[:0]
	for i := range f.View.Servers {
		if f.View.Servers[i].InQuorum && hasVote(&f.View.Servers[i]) {
			p, _ := g.ServerPos(f.View.Servers[i].ID)
			s.points = append(s.points, p)
		}
	}
	if len(s.points) == 0 || len(s.points) == len(g.servers) || len(s.bands) > 0 {
		return
	}
	s.more = hull(s.more[:0], s.points)
	s.points = round(s.points[:0], s.more, g.Radius+max(g.Radius*0.34, 6))
	f.List.Polygon(th.OK.Fade(0.05), s.points...)
	s.points = append(s.points, s.points[0])
	f.List.Line(th.OK.Fade(faintOK), 1.25, s.points...)
}

// round appends the outline of a convex polygon to dst, clockwise. The outline has the distance d
// from the polygon and round corners.
func round(dst, polygon []draw.Point, d float32) []draw.Point {
	n := len(polygon)
	for i, p := range polygon {
		prev, next := polygon[(i+n-1)%n], polygon[(i+1)%n]
		// The edges of a clockwise polygon have their outer normal to the left: (y, -x).
		from, sweep := 0.0, 2*math.Pi
		if n > 1 {
			in, out := direction(prev, p), direction(p, next)
			from = math.Atan2(float64(-in.X), float64(in.Y))
			to := math.Atan2(float64(-out.X), float64(out.Y))
			sweep = math.Mod(to-from+4*math.Pi, 2*math.Pi)
		}
		steps := max(int(sweep/0.2), 1)
		for k := 0; k <= steps; k++ {
			sin, cos := math.Sincos(from + sweep*float64(k)/float64(steps))
			dst = append(dst, draw.Point{X: p.X + d*float32(cos), Y: p.Y + d*float32(sin)})
		}
	}
	return dst
}

// cutTable contains a number for each directed link between servers: 0 if it is not cut, or 1 plus
// its position in NetworkView.Cuts.
type cutTable [raft.MaxServers + 1][raft.MaxServers + 1]int32

func (f *Frame) cutTable() *cutTable {
	t := &f.scratch().cuts
	*t = cutTable{}
	for i := range f.View.Network.Cuts {
		c := &f.View.Network.Cuts[i]
		if a, b := c.From.Server, c.To.Server; a != raft.None && b != raft.None && a <= raft.MaxServers && b <= raft.MaxServers {
			t[a][b] = int32(i + 1)
		}
	}
	return t
}

// since returns the time of the later cut between a and b. ok is false unless both directions are
// cut.
func (f *Frame) since(t *cutTable, a, b raft.ID) (at netsim.Time, ok bool) {
	i, j := t[a][b], t[b][a]
	if i == 0 || j == 0 {
		return 0, false
	}
	cuts := f.View.Network.Cuts
	return max(cuts[i-1].Since, cuts[j-1].Since), true
}
