package stage

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// In a partition, each side of the network is drawn as an island: a tinted rectangle with its servers and clients.
// It is green if the side can commit, and otherwise has the colour of a warning. Red dashed lines run between the
// islands. arrangeislands.go chooses the rectangles, and this file draws them.

// islandColors returns the colour of a side's heading, and the tint with which its area is filled.
func (st *stage) islandColors(canCommit bool) (heading, tint draw.Color) {
	const green, amber = 0x3fb68b, 0xf2b84b
	th := st.Theme
	switch {
	case !st.showsMajorities():
		return th.Dim, th.Dim
	case canCommit:
		return th.OK, th.OK.Mix(draw.RGB(green), 0.7)
	default:
		return th.Warning, th.Warning.Mix(draw.RGB(amber), 0.7)
	}
}

// groundOpacity is the opacity of the tint that fills an island or an enclosure.
const groundOpacity = 0.1

// drawIsland draws the tinted rectangle of a side, without its heading.
func (st *stage) drawIsland(island *side, canCommit bool, opacity float32) {
	_, tint := st.islandColors(canCommit)
	st.List.Box(island.rect, st.islandRadius(island), tint.Fade(groundOpacity*opacity), tint.Fade(0.45*opacity), 1.25)
}

// islandRadius returns the radius of the corners of an island.
func (st *stage) islandRadius(island *side) float32 { return min(st.Pt(18), island.rect.H/5) }

// drawIslands draws the sides of a partition, and the lines between them. They fade in with opacity while the servers
// move there. While the user drags a server above another island, the headings count the servers as they would be
// after the drop.
func (st *stage) drawIslands(g *Geometry, opacity float32) {
	if !g.partitioned() {
		return
	}
	for i := range g.sides {
		island, preview := st.afterDrop(g, i)
		radius := st.islandRadius(&island)
		if island.set == 0 { // its last server leaves
			st.List.DashedBox(island.rect, radius, 0, st.Theme.Dim, 1.25, 6, 5)
			continue
		}

		verdict := st.majorityOf(&island, preview)
		st.drawIsland(&island, verdict.canCommit, opacity)
		if gl := st.in.Glide; gl != nil && gl.held.Kind != thing.Nothing && island.rect.Contains(gl.heldAt) {
			st.List.Box(island.rect, radius, 0, st.Theme.Accent, 2) // the dragged server or client is above this island
		}
		if st.in.Asking {
			verdict = cutOff
			verdict.heading = "cut off from the others"
		}
		st.addIslandHeading(g, &island, verdict, opacity)
	}
	st.drawPartitionLines(g, opacity)
	st.drawDragHint(g)
}

// addIslandHeading gives an island its heading, or only its count if that has no room.
func (st *stage) addIslandHeading(g *Geometry, island *side, verdict majority, opacity float32) {
	const largest = 14 // the font size, at scale 1
	st.addSideNode(g, island, st.spokenHeading(verdict), island.rect)

	color, tint := st.islandColors(verdict.canCommit)
	h := heading{color: color, patchColor: st.Theme.Background.Mix(tint, groundOpacity*opacity)}
	h.size = plane.Clamp(island.headingRect.H/st.Pt(1.55), canvas.Small, largest)
	h.lines[0] = st.FirstFitting(island.headingRect.W, draw.SansBold, h.size, verdict.heading, verdict.count)
	h.rect = st.headingSize(&h)
	h.rect.X = island.headingRect.X - headingPadding
	h.rect.Y = island.headingRect.Center().Y - h.rect.H/2
	// The heading is left out if not even its count fits, if a moving server or client covers it, or if the servers
	// have not arrived yet.
	if h.lines[0] != "" && !g.passesOver(h.rect) && st.hasItsServers(g, island) {
		st.addHeading(g, h)
	}
}

// hasItsServers reports whether an island has its own servers and no others, apart from one that the user holds.
// While the servers are still moving, its heading would stand above the servers of another side.
func (st *stage) hasItsServers(g *Geometry, island *side) bool {
	held := st.heldServer(g)
	for i := range g.servers {
		if s := &g.servers[i]; s != held && island.rect.Contains(s.at) != island.set.has(s.id) {
			return false
		}
	}
	return true
}

func (st *stage) drawPartitionLine(opacity float32, points ...draw.Point) {
	st.List.DashedLine(st.Theme.Danger.Fade(opacity), st.Pt(2), st.Pt(5), st.Pt(6), points...)
}

// drawPartitionLines draws a line at the left of each island, and one above it, if another island is there. The first
// island is at the top left, and the others form a grid to its right or below it (arranger.divide). Messages stop at
// the same lines, so Geometry.linesAround must change with this function.
func (st *stage) drawPartitionLines(g *Geometry, opacity float32) {
	const inset = 6 // a line is this much shorter than its island, at each end
	first, second := g.sides[0].rect, g.sides[1].rect
	for i := 1; i < len(g.sides); i++ {
		r := g.sides[i].rect

		// A line runs in the middle of a gap. The gaps among the later islands are half as wide as that after the first.
		left := r.X - g.islandGap/2
		top := r.Y - g.islandGap/2
		if r.X > second.X {
			left += g.islandGap / 4
		}
		if r.Y > second.Y {
			top += g.islandGap / 4
		}

		if r.X > first.X {
			st.drawPartitionLine(opacity, draw.Point{X: left, Y: r.Y + inset}, draw.Point{X: left, Y: r.Y + r.H - inset})
		}
		if r.Y > first.Y {
			st.drawPartitionLine(opacity, draw.Point{X: r.X + inset, Y: top}, draw.Point{X: r.X + r.W - inset, Y: top})
		}
	}
}

// drawDragHint writes a hint after the heading of the second island, if that has room.
func (st *stage) drawDragHint(g *Geometry) {
	const hint = "Drag a server or a client to the other side"
	island := &g.sides[1]
	at := draw.Point{X: island.headingRect.X + island.headingRect.W, Y: island.headingRect.Center().Y}
	r := st.TextRect(at, st.Width(hint, draw.Sans, canvas.Small), canvas.Small, draw.Right)

	hasRoom := r.W < island.headingRect.W && st.IsFree(r.Inset(-st.Pt(8))) && !g.coversServer(r.Inset(-2), raft.None)
	// Live means that the user can act on the run, and so can follow the hint.
	if st.in.Live && hasRoom && !g.moving {
		st.Text(at, hint, draw.Sans, canvas.Small, draw.Right, st.Theme.Dim)
		st.Reserve(r)
	}
}

// addSideNode describes a side to a screen reader, with a label such as "Side of S4 S5 C1".
func (st *stage) addSideNode(g *Geometry, island *side, heading string, r draw.Rect) {
	t := st.Texts.Begin().Str("Side of")
	for _, s := range g.servers {
		if island.set.has(s.id) {
			t.Str(" ").Server(s.id)
		}
	}
	for _, c := range g.clients {
		// island may be a copy, so its rectangle identifies it. An enclosure has no clients.
		if c.side != noSide && g.sides[c.side].rect == island.rect {
			t.Str(" ").Client(c.id)
		}
	}

	label := t.End()
	id := t.Begin().Str("stage/side/").Num(uint64(island.set.first())).End()
	st.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: label, Value: heading, Rect: r})
}
