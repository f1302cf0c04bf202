package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plane"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// islandColors returns the colours of the heading and of the ground of a side. ok means that it can commit.
func (st *stage) islandColors(ok bool) (heading, tint draw.Color) {
	switch th := st.Theme; {
	case st.in.Asking || st.in.Hidden.Roles():
		return th.Dim, th.Dim
	case ok:
		return th.OK, th.OK.Mix(draw.RGB(0x3fb68b), 0.7)
	default:
		return th.Warning, th.Warning.Mix(draw.RGB(0xf2b84b), 0.7)
	}
}

// island draws the ground of a side and returns the colour of its heading.
func (st *stage) island(d *side, ok bool, opacity float32) draw.Color {
	color, tint := st.islandColors(ok)
	st.List.Box(d.rect, st.islandRadius(d), tint.Fade(0.09*opacity), tint.Fade(0.45*opacity), 1.25)
	return color
}

func (st *stage) islandRadius(d *side) float32 { return min(st.Pt(18), d.rect.H/5) }

// islands draws the sides of a partition, and the cut between the first one and the others. While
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
		color := st.island(&d, m.commits, opacity)
		if gl := st.in.Glide; gl != nil && gl.held.Kind != thing.Nothing && d.rect.Contains(gl.at) {
			st.List.Box(d.rect, radius, 0, st.Theme.Accent, 2)
		}
		if !st.in.Asking {
			st.islandHeading(g, &d, m, color)
		}
	}
	st.cutBetween(g, g.sides[0].rect, g.sides[1].rect, st.Theme.Danger.Fade(opacity))
}

func (st *stage) islandHeading(g *Geometry, d *side, m majority, color draw.Color) {
	const largest = 14
	if st.in.Hidden.Roles() {
		m.heading = "cut off from the other servers"
	}
	size := plane.Clamp(d.head.H/st.Pt(1.55), canvas.Small, largest)
	line := st.TextRect(draw.Point{X: d.head.X, Y: d.head.Center().Y}, st.Width(m.heading, draw.SansBold, size), size, draw.Left)
	if !d.head.Empty() && !g.passesOver(line.Intersect(d.head)) && st.hasItsServers(g, d) {
		st.caption(d.head, draw.SansBold, size, color, m.heading, m.count)
	}
	st.sideNode(g, d, m.heading, d.rect)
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

// cutBetween draws the line between two islands. A horizontal one has a hint in its middle, if that has room.
func (st *stage) cutBetween(g *Geometry, first, next draw.Rect, red draw.Color) {
	const (
		hint          = "Drag a server or a client to the other side"
		hintHeight    = 20
		maxHintShare  = 0.8
		shorterByEach = 6 // than the islands, at each end
	)
	line := func(from, to draw.Point) { st.List.DashedLine(red, st.Pt(2), st.Pt(5), st.Pt(6), from, to) }
	if next.X > first.X {
		x := (first.X + first.W + next.X) / 2
		line(draw.Point{X: x, Y: first.Y + shorterByEach}, draw.Point{X: x, Y: first.Y + first.H - shorterByEach})
		return
	}

	mid := draw.Point{X: first.Center().X, Y: (first.Y + first.H + next.Y) / 2}
	w := st.Width(hint, draw.Sans, canvas.Small)
	hintFits := next.Y-first.Y-first.H >= st.Pt(hintHeight) && w < first.W*maxHintShare
	var halfGap float32
	place := st.TextRect(mid, w, canvas.Small, draw.Center)
	if st.in.Live && hintFits && !g.passesOver(place) && st.hasItsServers(g, &g.sides[0]) {
		halfGap = w/2 + st.Pt(14)
		st.Text(mid, hint, draw.Sans, canvas.Small, draw.Center, st.Theme.Dim)
		st.Take(place)
	}
	for _, way := range [...]float32{-1, 1} {
		line(draw.Point{X: mid.X + way*(first.W/2-shorterByEach), Y: mid.Y}, draw.Point{X: mid.X + way*halfGap, Y: mid.Y})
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
