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

func (f *Frame) healSize() float32 {
	if f.Options.Narrow {
		return sizeLabel
	}
	return sizeBody
}

// placeHeal finds room for the age and the button: at an end of a band, near it, or in the
// foot. The place depends only on the geometry, so that the button stays under the pointer while
// time passes.
func (f *Frame) placeHeal(g *Geometry) healPlace {
	s := f.scratch()
	if len(s.bands) == 0 {
		return healPlace{}
	}
	ageW, buttonW, high := f.width("cut for 000 ms", draw.SansBold, f.healSize())+f.pt(4), f.pt(50), f.pt(2*f.healSize())
	row := draw.Rect{W: ageW + f.pt(6) + buttonW, H: high}
	stack := draw.Rect{W: ageW, H: high + f.pt(18)}
	split := func(r draw.Rect) healPlace {
		if r.H > high {
			return healPlace{age: draw.Rect{X: r.X, Y: r.Y, W: r.W, H: f.pt(16)}, button: draw.Rect{X: r.X + (r.W-buttonW)/2, Y: r.Y + r.H - high, W: buttonW, H: high}}
		}
		return healPlace{age: draw.Rect{X: r.X, Y: r.Y, W: ageW, H: high}, button: draw.Rect{X: r.X + r.W - buttonW, Y: r.Y, W: buttonW, H: high}}
	}
	traffic, room := f.traffic(g, g.clients), g.ring.Inset(6)
	// Try the ends of the bands, then places around them at growing distances.
	for away := range 7 {
		for _, band := range s.bands[:min(len(s.bands), 3)] {
			for _, end := range [2]draw.Point{band[0], band[len(band)-1]} {
				for turn := range min(1+7*away, 8) {
					at := polar(end, f.pt(float32(away*(10+4*away))), float64(turn)/8)
					for _, r := range [2]draw.Rect{row, stack} {
						if r = centred(r, at, room); inside(r, g.ring) && f.quiet(g, r, traffic) {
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
func (f *Frame) traffic(g *Geometry, clients []clientPlace) []draw.Point {
	s := f.scratch()
	s.points = s.points[:0]
	for i := range g.servers {
		s.points = append(s.points, g.servers[i].at)
	}
	for i := range clients {
		p, _ := g.middle(script.Endpoint{Client: clients[i].id})
		s.points = append(s.points, p)
	}
	s.more = hull(s.more[:0], s.points)
	s.more = append(s.more, s.more[0])
	return s.more
}

// quiet reports whether r is away from the traffic, the servers and their longest labels.
func (f *Frame) quiet(g *Geometry, r draw.Rect, traffic []draw.Point) bool {
	if !outside(inset(r, -g.lane-8*f.unit(g)), traffic) {
		return false
	}
	size := f.roleSize(g)
	longest := f.pt(size) * 11.5
	if g.Radius < f.pt(roomForRole) {
		longest = f.pt(48)
	}
	for i := range g.servers {
		p := g.servers[i].at
		disc, label := around(p, 2.5*g.Radius, g.Area), f.textRect(f.rolePlace(g, p), longest, size, draw.Center)
		if !r.Intersect(disc).Empty() || !r.Intersect(label).Empty() {
			return false
		}
	}
	return true
}

// heal draws the age of the partition and the button that ends it.
func (f *Frame) heal(g *Geometry, cuts *cutTable, p healPlace) {
	if p.button.Empty() {
		return
	}
	th := f.theme()
	age := f.scratch().texts.begin().str("cut for ").lasts(f.View.Now.Sub(f.partitionStart(g, cuts))).end()
	f.text(p.age.Center(), age, draw.SansBold, f.healSize(), draw.Center, th.Danger.Mix(th.Text, ageInk))
	if f.View.Playback != nil {
		return
	}
	fill := th.Panel
	if f.Options.HoverID == HealID {
		fill = fill.Mix(th.Danger, 0.25)
	}
	f.List.Box(p.button, f.pt(6), fill, th.Danger, 1.25)
	f.text(p.button.Center(), "Heal", draw.SansBold, f.healSize(), draw.Center, th.Text)
	hit := draw.Rect{W: p.button.W, H: max(p.button.H, f.Options.hit())}
	f.Tree.Add(ui.Node{ID: HealID, Role: ui.RoleButton, Label: "Heal", Value: age, Rect: centred(hit, p.button.Center(), g.Area), Focusable: true})
}

// ageInk is the share of the text colour in the red of the age, for a contrast of 4.5 on the band.
const ageInk = 0.3

// partitionStart returns the time of the last cut between two sides.
func (f *Frame) partitionStart(g *Geometry, cuts *cutTable) (start netsim.Time) {
	for i, a := range g.servers {
		for _, b := range g.servers[:i] {
			if at, ok := f.since(cuts, a.id, b.id); ok && a.side != b.side {
				start = max(start, at)
			}
		}
	}
	return start
}
