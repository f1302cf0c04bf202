package stage

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// islandColors returns the colours of the heading and of the ground of a side. ok means that it can commit.
func (st *stage) islandColors(ok bool) (heading, tint draw.Color) {
	switch th := st.Theme; {
	case !st.showsMajorities():
		return th.Dim, th.Dim
	case ok:
		return th.OK, th.OK.Mix(draw.RGB(0x3fb68b), 0.7)
	default:
		return th.Warning, th.Warning.Mix(draw.RGB(0xf2b84b), 0.7)
	}
}

// groundOpacity is the opacity of the tint of a side.
const groundOpacity = 0.1

// island draws the ground of a side.
func (st *stage) island(d *side, ok bool, opacity float32) {
	_, tint := st.islandColors(ok)
	st.List.Box(d.rect, st.islandRadius(d), tint.Fade(groundOpacity*opacity), tint.Fade(0.45*opacity), 1.25)
}

func (st *stage) islandRadius(d *side) float32 { return min(st.Pt(18), d.rect.H/5) }

// islands draws the sides of a partition, and the lines between them. While
// a server is held above another island, the headings count the servers after the drop.
func (st *stage) islands(g *Geometry, opacity float32) {
	if !g.partitioned() {
		return
	}
	for i := range g.sides {
		d, preview := st.afterDrop(g, i)
		radius := st.islandRadius(&d)
		if d.set == 0 { // its last server leaves
			st.List.DashedBox(d.rect, radius, 0, st.Theme.Dim, 1.25, 6, 5)
			continue
		}
		m := st.majorityOf(&d, preview)
		st.island(&d, m.commits, opacity)
		if gl := st.in.Glide; gl != nil && gl.held.Kind != thing.Nothing && d.rect.Contains(gl.at) {
			st.List.Box(d.rect, radius, 0, st.Theme.Accent, 2)
		}
		if !st.in.Asking {
			st.headIsland(g, &d, m, opacity)
		}
	}
	st.cutLines(g, opacity)
	st.dragHint(g)
}

// headIsland gives an island its heading, or only its count if that has no room.
func (st *stage) headIsland(g *Geometry, d *side, m majority, opacity float32) {
	const largest = 14
	st.sideNode(g, d, st.spokenHeading(m), d.rect)

	color, tint := st.islandColors(m.commits)
	h := heading{color: color, ground: st.Theme.Background.Mix(tint, groundOpacity*opacity)}
	h.size = plane.Clamp(d.head.H/st.Pt(1.55), canvas.Small, largest)
	h.lines[0] = st.Fitting(d.head.W, draw.SansBold, h.size, m.heading, m.count)
	h.rect = st.headingSize(&h)
	h.rect.X = d.head.X - headingPadding
	h.rect.Y = d.head.Center().Y - h.rect.H/2
	if h.lines[0] != "" && !g.passesOver(h.rect) && st.hasItsServers(g, d) {
		st.addHeading(g, h)
	}
}

// hasItsServers reports whether an island has its own servers and no others, apart from one that the user holds.
// Early in a glide, its heading would stand above the servers of another side.
func (st *stage) hasItsServers(g *Geometry, d *side) bool {
	held := st.heldServer(g)
	for i := range g.servers {
		if s := &g.servers[i]; s != held && d.rect.Contains(s.at) != d.set.has(s.id) {
			return false
		}
	}
	return true
}

// cutLine draws the line of a partition.
func (st *stage) cutLine(opacity float32, points ...draw.Point) {
	st.List.DashedLine(st.Theme.Danger.Fade(opacity), st.Pt(2), st.Pt(5), st.Pt(6), points...)
}

// cutLines draws a line at the left of each island, and one above it, if another island is there.
func (st *stage) cutLines(g *Geometry, opacity float32) {
	const shorter = 6 // than the island, at each end
	first, second := g.sides[0].rect, g.sides[1].rect
	for i := 1; i < len(g.sides); i++ {
		r := g.sides[i].rect
		left, top := r.X-g.gap/2, r.Y-g.gap/2
		if r.X > second.X {
			left += g.gap / 4
		}
		if r.Y > second.Y {
			top += g.gap / 4
		}
		if r.X > first.X {
			st.cutLine(opacity, draw.Point{X: left, Y: r.Y + shorter}, draw.Point{X: left, Y: r.Y + r.H - shorter})
		}
		if r.Y > first.Y {
			st.cutLine(opacity, draw.Point{X: r.X + shorter, Y: top}, draw.Point{X: r.X + r.W - shorter, Y: top})
		}
	}
}

// dragHint writes a hint after the heading of the second island, if that has room.
func (st *stage) dragHint(g *Geometry) {
	const hint = "Drag a server or a client to the other side"
	d := &g.sides[1]
	at := draw.Point{X: d.head.X + d.head.W, Y: d.head.Center().Y}
	r := st.TextRect(at, st.Width(hint, draw.Sans, canvas.Small), canvas.Small, draw.Right)
	hasRoom := r.W < d.head.W && st.Free(r.Inset(-st.Pt(8))) && !g.covers(r.Inset(-2), raft.None)
	if st.in.Live && hasRoom && !g.moving {
		st.Text(at, hint, draw.Sans, canvas.Small, draw.Right, st.Theme.Dim)
		st.Take(r)
	}
}

// sideNode adds the node of a side, with a label such as "Side of S4 S5 C1".
func (st *stage) sideNode(g *Geometry, d *side, heading string, r draw.Rect) {
	t := st.Texts.Begin().Str("Side of")
	for _, s := range g.servers {
		if d.set.has(s.id) {
			t.Str(" ").Server(s.id)
		}
	}
	for _, c := range g.clients {
		if c.side != noSide && g.sides[c.side].rect == d.rect {
			t.Str(" ").Client(c.id)
		}
	}
	label := t.End()
	id := t.Begin().Str("stage/side/").Num(uint64(d.set.first())).End()
	st.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: label, Value: heading, Rect: r})
}
