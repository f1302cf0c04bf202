package scene

import (
	"math"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// stage draws the servers, links, messages and clients.
type stage struct {
	*canvas
	View *cluster.View
	mem  *stageMemory
}

type stageMemory struct {
	service      serviceMemory
	geometry     Geometry
	points, more []draw.Point
	sides        []side
	bands        [][]draw.Point // the middle lines of the bands, cut from bandPoints
	bandPoints   []draw.Point
	labels       []label
	spots        []spot
}

// service returns the view of the service in an area, with two font sizes.
func (st *stage) service(area draw.Rect, size, small float32) *service {
	return &service{st.canvas, st.View, &st.mem.service, size, small, operation{}, area}
}

// Stage draws the cluster: servers on a ring, links, messages and clients. The returned Geometry is
// part of the Scratch and is valid until the next call of Stage.
func (f *Frame) Stage(area draw.Rect) *Geometry {
	st := f.stage()
	g := &st.mem.geometry
	g.arrange(st.View, area, &st.Options)
	st.taken, st.ways, st.mem.labels = st.taken[:0], st.ways[:0], st.mem.labels[:0]

	st.List.Clip(area)
	st.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Cluster", Rect: area})
	cuts := st.cutTable(st.View)
	st.arrangeBands(g, cuts)
	st.bands(g)
	heal := st.placeHeal(g)
	st.take(heal.age)
	st.take(heal.button)
	st.foot(g, heal)
	st.takeServers(g)
	for i := range g.clients {
		st.take(g.clients[i].rect)
	}
	won := st.placeAnnouncement(g)
	st.take(won.rect)
	st.clientLinks(g)
	st.links(g, cuts)
	st.halo(g)
	st.glow(g)
	st.roles(g, false)
	st.announce(won)
	st.messages(g) // below the servers that they pass and below their labels
	st.heal(g, cuts, heal)
	st.roles(g, true)
	st.messageNodes(g, true)
	st.servers(g)
	st.clients(g)
	st.messageNodes(g, false)
	st.placeLabels(g)
	st.List.Clip(draw.Rect{})
	return g
}

// role returns the role of a server as one word: "leader", "follower", "candidate", "crashed",
// "paused" or "stopped". A server is stopped if its machine broke its contract.
func role(s *cluster.ServerView) string {
	switch {
	case s.Failed != "":
		return "stopped"
	case !s.Up:
		if s.Absence != "" {
			return s.Absence
		}
		return "crashed"
	case s.Paused:
		return "paused"
	}
	return s.Raft.Role.String()
}

// foot draws a recent duplicate, or else the counts of the sides of a partition or the quorum line, and
// the hint.
func (st *stage) foot(g *Geometry, heal healPlace) {
	if len(st.View.Servers) == 0 || st.Options.Asking {
		return
	}
	pad := st.pt(20)
	if st.Options.Narrow {
		pad = 12
	}
	row := st.textRect(draw.Point{X: g.Area.X + pad, Y: g.Foot}, max(g.Area.W-2*pad, 0), sizeLabel, draw.Left)
	if heal.inFoot {
		row.W = max(heal.age.X-st.pt(10)-row.X, 0)
	}
	if d := recentDuplicate(st.View, &st.Options); d != nil && row.W >= st.pt(220) {
		row.Y, row.H = g.Foot-st.pt(14), st.pt(24)
		st.Tree.Add(ui.Node{ID: "stage/quorum", Role: ui.RoleStatus, Label: "Quorum", Value: st.quorumLine(), Rect: row})
		st.service(row, sizeBody, sizeSmall).duplicate(d, row)
		st.take(row)
		return
	}
	line, used := st.quorumLine(), row
	at, align := row.Center(), draw.Center // of the hint
	if len(st.mem.sides) < 2 || !st.sideCounts(row) {
		used = st.quorum(line, row)
		at.X, align = row.X+row.W, draw.Right
	}
	st.Tree.Add(ui.Node{ID: "stage/quorum", Role: ui.RoleStatus, Label: "Quorum", Value: line, Rect: used})
	hint := st.Options.Hint
	if r := st.textRect(at, st.width(hint, draw.Sans, sizeLabel), sizeLabel, align); r.X > row.X && st.freeAround(r, st.pt(16)) {
		st.text(at, hint, draw.Sans, sizeLabel, align, st.theme.Dim)
		st.take(r)
	}
}

// quorum draws the quorum line at the left of row and returns its rectangle.
func (st *stage) quorum(line string, row draw.Rect) draw.Rect {
	fill, stroke, ink := draw.Color(0), st.theme.Warning, st.theme.Warning
	for i := range st.View.Servers {
		if st.View.Servers[i].InQuorum && hasVote(&st.View.Servers[i]) {
			fill, stroke, ink = st.theme.OK.Fade(0.2), st.theme.OK, st.theme.Dim
		}
	}
	r, indent, y := st.pt(4.5), st.pt(16), row.Center().Y
	st.List.Circle(draw.Point{X: row.X + r, Y: y}, r, fill, stroke, 1.5)
	line = st.fit(line, draw.Sans, sizeLabel, row.W-indent)
	st.text(draw.Point{X: row.X + indent, Y: y}, line, draw.Sans, sizeLabel, draw.Left, ink)
	row.W = indent + st.width(line, draw.Sans, sizeLabel)
	st.take(row)
	return row
}

// quorumLine lists the servers that can form a quorum now: "quorum: S1 S2 S3 · 3 of 5".
func (st *stage) quorumLine() string {
	if inJoint(st.View) {
		return st.jointLine()
	}
	v := st.View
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
	t := st.texts.begin()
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
func (st *stage) halo(g *Geometry) {
	if st.Options.Asking {
		return
	}
	if inJoint(st.View) {
		st.jointHalos(g)
		return
	}
	st.mem.points = st.mem.points[:0]
	for i := range st.View.Servers {
		if st.View.Servers[i].InQuorum && hasVote(&st.View.Servers[i]) {
			p, _ := g.ServerPos(st.View.Servers[i].ID)
			st.mem.points = append(st.mem.points, p)
		}
	}
	if len(st.mem.points) == 0 || len(st.mem.points) == len(g.servers) || len(st.mem.bands) > 0 {
		return
	}
	st.mem.more = hull(st.mem.more[:0], st.mem.points)
	st.mem.points = round(st.mem.points[:0], st.mem.more, g.Radius+max(g.Radius*0.34, 6))
	st.List.Polygon(st.theme.OK.Fade(0.05), st.mem.points...)
	st.mem.points = append(st.mem.points, st.mem.points[0])
	st.List.Line(st.theme.OK.Fade(faintOK), 1.25, st.mem.points...)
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

func (cv *canvas) cutTable(v *cluster.View) *cutTable {
	t := &cv.cuts
	*t = cutTable{}
	for i := range v.Network.Cuts {
		c := &v.Network.Cuts[i]
		if a, b := c.From.Server, c.To.Server; a != raft.None && b != raft.None && a <= raft.MaxServers && b <= raft.MaxServers {
			t[a][b] = int32(i + 1)
		}
	}
	return t
}

// cutSince returns the time of the later cut between a and b. ok is false unless both directions are
// cut.
func cutSince(v *cluster.View, t *cutTable, a, b raft.ID) (at netsim.Time, ok bool) {
	i, j := t[a][b], t[b][a]
	if i == 0 || j == 0 {
		return 0, false
	}
	cuts := v.Network.Cuts
	return max(cuts[i-1].Since, cuts[j-1].Since), true
}
