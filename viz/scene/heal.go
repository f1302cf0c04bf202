package scene

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// HealID is the ID of the button on a partition.
const HealID = "stage/heal"

// healPlace has the places of a partition's age and of its button. Both are empty without a
// partition.
type healPlace struct {
	age, button draw.Rect
	inFoot      bool // they take the right end of the foot
}

func (st *stage) healSize() float32 {
	if st.Options.Narrow {
		return sizeLabel
	}
	return sizeBody
}

// placeHeal finds room for the age and the button: at an end of a band, near it, or in the
// foot. The place depends only on the geometry, so that the button stays under the pointer while
// time passes.
func (st *stage) placeHeal(g *Geometry) healPlace {
	if len(st.mem.bands) == 0 {
		return healPlace{}
	}
	ageW, buttonW, high := st.width("cut for 000 ms", draw.SansBold, st.healSize())+st.pt(4), st.pt(50), st.pt(2*st.healSize())
	row := draw.Rect{W: ageW + st.pt(6) + buttonW, H: high}
	stack := draw.Rect{W: ageW, H: high + st.pt(18)}
	split := func(r draw.Rect) healPlace {
		if r.H > high {
			return healPlace{age: draw.Rect{X: r.X, Y: r.Y, W: r.W, H: st.pt(16)}, button: draw.Rect{X: r.X + (r.W-buttonW)/2, Y: r.Y + r.H - high, W: buttonW, H: high}}
		}
		return healPlace{age: draw.Rect{X: r.X, Y: r.Y, W: ageW, H: high}, button: draw.Rect{X: r.X + r.W - buttonW, Y: r.Y, W: buttonW, H: high}}
	}
	traffic, room := st.traffic(g, g.clients), g.ring.Inset(6)
	// Try the ends of the bands, then places around them at growing distances.
	for away := range 7 {
		for _, band := range st.mem.bands[:min(len(st.mem.bands), 3)] {
			for _, end := range [2]draw.Point{band[0], band[len(band)-1]} {
				for turn := range min(1+7*away, 8) {
					at := polar(end, st.pt(float32(away*(10+4*away))), float64(turn)/8)
					for _, r := range [2]draw.Rect{row, stack} {
						if r = centred(r, at, room); inside(r, g.ring) && st.quiet(g, r, traffic) {
							return split(r)
						}
					}
				}
			}
		}
	}
	p := split(centred(row, draw.Point{X: g.Area.X + g.Area.W - row.W/2 - 8, Y: g.Foot}, g.Area))
	p.inFoot = true
	return p
}

// traffic returns the closed outline of the paths between the servers and the given clients.
func (st *stage) traffic(g *Geometry, clients []clientPlace) []draw.Point {
	st.mem.points = st.mem.points[:0]
	for i := range g.servers {
		st.mem.points = append(st.mem.points, g.servers[i].at)
	}
	for i := range clients {
		p, _ := g.middle(script.Endpoint{Client: clients[i].id})
		st.mem.points = append(st.mem.points, p)
	}
	st.mem.more = hull(st.mem.more[:0], st.mem.points)
	st.mem.more = append(st.mem.more, st.mem.more[0])
	return st.mem.more
}

// quiet reports whether r is away from the traffic, the servers and their longest labels.
func (st *stage) quiet(g *Geometry, r draw.Rect, traffic []draw.Point) bool {
	if !outside(r.Inset(-g.lane-8*st.unit(g)), traffic) {
		return false
	}
	size := st.roleSize(g)
	longest := st.pt(size) * 11.5
	if g.Radius < st.pt(roomForRole) {
		longest = st.pt(48)
	}
	for i := range g.servers {
		p := g.servers[i].at
		disc, label := around(p, 2.5*g.Radius, g.Area), st.textRect(st.rolePlace(g, p), longest, size, draw.Center)
		if !r.Intersect(disc).Empty() || !r.Intersect(label).Empty() {
			return false
		}
	}
	return true
}

// heal draws the age of the partition and the button that ends it.
func (st *stage) heal(g *Geometry, cuts *cutTable, p healPlace) {
	if p.button.Empty() {
		return
	}
	age := st.texts.begin().str("cut for ").lasts(st.View.Now.Sub(st.partitionStart(g, cuts))).end()
	st.text(p.age.Center(), age, draw.SansBold, st.healSize(), draw.Center, st.theme.Danger.Mix(st.theme.Text, ageInk))
	if st.View.Playback != nil {
		return
	}
	fill := st.theme.Panel
	if st.Options.HoverID == HealID {
		fill = fill.Mix(st.theme.Danger, 0.25)
	}
	st.List.Box(p.button, st.pt(6), fill, st.theme.Danger, 1.25)
	st.text(p.button.Center(), "Heal", draw.SansBold, st.healSize(), draw.Center, st.theme.Text)
	hit := draw.Rect{W: p.button.W, H: max(p.button.H, st.Options.hit())}
	st.Tree.Add(ui.Node{ID: HealID, Role: ui.RoleButton, Label: "Heal", Value: age, Rect: centred(hit, p.button.Center(), g.Area), Focusable: true})
}

// ageInk is the share of the text colour in the red of the age, for a contrast of 4.5 on the band.
const ageInk = 0.3

// partitionStart returns the time of the last cut between two sides.
func (st *stage) partitionStart(g *Geometry, cuts *cutTable) (start netsim.Time) {
	for i, a := range g.servers {
		for _, b := range g.servers[:i] {
			if at, ok := cutSince(st.View, cuts, a.id, b.id); ok && a.side != b.side {
				start = max(start, at)
			}
		}
	}
	return start
}
