package scene

import (
	"cmp"
	"math/bits"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// side is a set of servers that are connected by links that are open in at least one direction. In a
// partition, each side is an island.
type side struct {
	set              uint32 // of the IDs of its servers
	servers, clients int
	former           float32 // the mean side of its servers in the last frame

	rect, head, ring draw.Rect // the island, its heading and the area of its servers
	formation        int
	deck             deck
	mirrored         bool // its clients are at the right of its servers
}

// findSides lists the sides, the servers and the clients. The largest side is first, but sides keep
// their order while a partition lasts. It returns the number of clients that belong to no island.
func (g *Geometry) findSides(v *cluster.View, cuts *cutTable, gl *Glide) (shared int) {
	g.servers, g.clients, g.sides = g.servers[:0], g.clients[:0], g.sides[:0]
	for i := range v.Servers {
		g.servers = append(g.servers, serverPlace{id: v.Servers[i].ID})
	}
	var all uint32
	for i := range g.servers {
		if all>>g.servers[i].id&1 == 0 {
			var d side
			g.join(cuts, &g.servers[i], &d, gl)
			d.former /= float32(d.servers)
			g.sides, all = append(g.sides, d), all|d.set
		}
	}
	slices.SortStableFunc(g.sides, func(a, b side) int { return cmp.Or(cmp.Compare(a.former, b.former), b.servers-a.servers) })
	sideOf := func(set uint32) int { return slices.IndexFunc(g.sides, func(d side) bool { return set&^d.set == 0 }) }
	for i := range g.servers {
		g.servers[i].side = sideOf(1 << g.servers[i].id)
	}
	for i := range v.Clients {
		g.clients = append(g.clients, clientPlace{id: v.Clients[i].ID, side: noSide})
	}
	for _, cut := range v.Network.Cuts {
		if cut.From.Server != raft.None && cut.To.Server != raft.None {
			continue
		}
		if c := g.client(max(cut.From.Client, cut.To.Client)); c != nil {
			c.to, c.from = c.to|1<<cut.To.Server, c.from|1<<cut.From.Server
		}
	}
	for i := range g.clients {
		c := &g.clients[i]
		reached := all &^ (c.to & c.from)
		if c.cutOff = reached == 0; !c.cutOff && len(g.sides) > 1 {
			c.side = sideOf(reached)
		}
		if c.side == noSide {
			shared++
		} else {
			g.sides[c.side].clients++
		}
	}
	return shared
}

// join adds a server and all servers that are connected to it to a side.
func (g *Geometry) join(cuts *cutTable, p *serverPlace, d *side, gl *Glide) {
	d.set, d.servers, d.former = d.set|1<<p.id, d.servers+1, d.former+float32(gl.formerSide(p))
	for i := range g.servers {
		if q := &g.servers[i]; d.set>>q.id&1 == 0 && (cuts[p.id][q.id] == 0 || cuts[q.id][p.id] == 0) {
			g.join(cuts, q, d, gl)
		}
	}
}

func lastTerm(r *raft.Status) raft.Term {
	if e := r.Entry(r.Last()); e != nil {
		return e.Term
	}
	return r.Snapshot.Term
}

// tally counts the voters of a configuration: all, those on a side, and those of them that run.
type tally struct{ all, here, up int }

func (c tally) majority() bool { return c.up >= raft.Quorum(c.all) }

// tally counts voters on a side. Without a list of voters, it counts all servers with a vote.
func (st *stage) tally(d *side, voters []raft.ID) (c tally) {
	for i := range st.View.Servers {
		s := &st.View.Servers[i]
		if len(voters) == 0 && !hasVote(s) || len(voters) > 0 && !contains(voters, s.ID) {
			continue
		}
		c.all++
		if d.set>>s.ID&1 != 0 {
			c.here++
			if s.Up && !s.Paused {
				c.up++
			}
		}
	}
	c.all = max(c.all, len(voters)) // a voter may have left the stage
	return c
}

// tally writes "2 of 5", or "2 of 5 up" if the side has voters that do not run.
func (t *texts) tally(c tally) *texts {
	if t.num(uint64(c.up)).str(" of ").num(uint64(c.all)); c.up < c.here {
		t.str(" up")
	}
	return t
}

// sideWords returns the heading of an island, "Minority: 2 of 5", its count alone, and whether the
// side can commit. A side counts by the configuration in its most up-to-date log: during a membership
// change, the sides may know different ones (section 6). The view knows nothing about the links of
// a side in a preview, so only its count decides.
func (st *stage) sideWords(d *side, preview bool) (heading, count string, ok bool) {
	ok = preview
	var newest *raft.Status
	for i := range st.View.Servers {
		if s := &st.View.Servers[i]; d.set>>s.ID&1 != 0 {
			ok = ok || s.Quorum
			if r := &s.Raft; newest == nil || cmp.Or(cmp.Compare(lastTerm(r), lastTerm(newest)), cmp.Compare(r.Last(), newest.Last())) > 0 {
				newest = r
			}
		}
	}
	config := &newest.Config
	if len(config.Voters) == 0 {
		config = &st.View.Config
	}
	c, t, verdict := st.tally(d, config.Voters), st.texts.begin(), "No majority: "
	switch ok = ok && c.majority(); {
	case len(config.Outgoing) > 0:
		old := st.tally(d, config.Outgoing)
		t.str("C-old ").tally(old).str(", C-new ")
		if ok, verdict = ok && old.majority(), "No quorum: "; ok {
			verdict = "Both majorities: "
		}
	case ok:
		verdict = "Majority: "
	case c.majority(): // cuts within the side
		verdict = "No quorum: "
	case 2*c.here < c.all:
		verdict = "Minority: "
	}
	count = t.tally(c).end()
	return t.begin().str(verdict).str(count).end(), count, ok
}

// islandColors returns the colours of the heading and of the ground of a side. ok means that it can commit.
func (st *stage) islandColors(ok bool) (heading, tint draw.Color) {
	switch th := st.theme; {
	case st.Options.Asking || st.Options.hidesRoles():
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

func (st *stage) islandRadius(d *side) float32 { return min(st.pt(18), d.rect.H/5) }

// islands draws the sides of a partition, and the cut between the first one and the others. While
// a server is held above another island, the headings count the servers after the drop.
func (st *stage) islands(g *Geometry, opacity float32) {
	if len(g.sides) < 2 {
		return
	}
	for i := range g.sides {
		d, preview := st.afterDrop(g, i)
		radius := st.islandRadius(&d)
		if d.set == 0 { // its last server leaves
			st.List.DashedBox(d.rect, radius, 0, st.theme.Dim, 1.25, 6, 5)
			continue
		}
		heading, count, ok := st.sideWords(&d, preview)
		color := st.island(&d, ok, opacity)
		if gl := st.Options.Glide; gl != nil && gl.held.Kind != Nothing && d.rect.Contains(gl.at) {
			st.List.Box(d.rect, radius, 0, st.theme.Accent, 2)
		}
		if st.Options.Asking {
			continue
		}
		if st.Options.hidesRoles() {
			heading = "cut off from the other servers"
		}
		size := min(14, max(d.head.H/st.pt(1.55), sizeNote))
		if !d.head.Empty() {
			st.caption(d.head, draw.SansBold, size, color, heading, count)
		}
		st.sideNode(g, &d, heading, d.rect)
	}
	first, next, red := g.sides[0].rect, g.sides[1].rect, st.theme.Danger.Fade(opacity)
	if x := (first.X + first.W + next.X) / 2; next.X > first.X {
		st.List.DashedLine(red, st.pt(2), st.pt(5), st.pt(6), draw.Point{X: x, Y: first.Y + 6}, draw.Point{X: x, Y: first.Y + first.H - 6})
		return
	}
	const hint = "Drag a server or a client to the other side"
	mid, half := draw.Point{X: first.Center().X, Y: (first.Y + first.H + next.Y) / 2}, float32(0)
	if w := st.width(hint, draw.Sans, sizeNote); st.Options.Live && next.Y-first.Y-first.H >= st.pt(15) && w < first.W*0.8 {
		half = w/2 + st.pt(14)
		st.text(mid, hint, draw.Sans, sizeNote, draw.Center, st.theme.Dim)
		st.take(st.textRect(mid, w, sizeNote, draw.Center))
	}
	for _, way := range [...]float32{-1, 1} {
		st.List.DashedLine(red, st.pt(2), st.pt(5), st.pt(6), draw.Point{X: mid.X + way*(first.W/2-6), Y: mid.Y}, draw.Point{X: mid.X + way*half, Y: mid.Y})
	}
}

// sideNode adds the node of a side, with a label such as "Side of S4 S5 C1".
func (st *stage) sideNode(g *Geometry, d *side, heading string, r draw.Rect) {
	t := st.texts.begin().str("Side of")
	for _, s := range g.servers {
		if d.set>>s.id&1 != 0 {
			t.str(" ").server(s.id)
		}
	}
	for _, c := range g.clients {
		if c.side != noSide && g.sides[c.side].rect == d.rect {
			t.str(" ").client(c.id)
		}
	}
	label := t.end()
	id := t.begin().str("stage/side/").num(uint64(bits.TrailingZeros32(d.set))).end()
	st.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: label, Value: heading, Rect: r})
}
