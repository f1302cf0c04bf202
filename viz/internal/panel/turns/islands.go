package turns

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// In free play, servers glide to the islands of a partition. Here their buttons would move with them, so the
// scene gets a view without the partition, and this file draws each island where its servers stand.

// sides returns the groups of servers that no open link connects, each by increasing ID.
func sides(v *cluster.View) (list [][]raft.ID) {
	for i := range v.Servers {
		id := v.Servers[i].ID
		linked := func(other raft.ID) bool {
			a, b := script.Endpoint{Server: id}, script.Endpoint{Server: other}
			return !v.IsCut(a, b) || !v.IsCut(b, a)
		}
		own := []raft.ID{id}
		list = slices.DeleteFunc(list, func(side []raft.ID) bool {
			joins := slices.ContainsFunc(side, linked)
			if joins {
				own = append(own, side...)
			}
			return joins
		})
		slices.Sort(own)
		list = append(list, own)
	}
	return list
}

// ClusterView returns the view from which the scene draws the cluster. It is valid until the next call.
func (p *Panel) ClusterView(in *In) *cluster.View {
	all := sides(in.View)
	sideOf := func(e script.Endpoint) int {
		return slices.IndexFunc(all, func(side []raft.ID) bool { return slices.Contains(side, e.Server) })
	}
	crossesShore := func(cut cluster.CutView) bool {
		betweenServers := cut.From.Server != raft.None && cut.To.Server != raft.None
		return betweenServers && sideOf(cut.From) != sideOf(cut.To)
	}
	p.cluster = *in.View
	p.cluster.Network.Cuts = slices.DeleteFunc(slices.Clone(in.View.Network.Cuts), crossesShore)
	if in.AtMoment { // other messages would distract from the decision
		p.cluster.InFlight = nil
		p.cluster.Lost = nil
	}
	return &p.cluster
}

// drawIslands marks each side of a partition, except one that is larger than all others.
func (in *In) drawIslands(c widget.Surface, g *scene.Geometry) {
	all := sides(in.View)
	for _, side := range all {
		isMainland := !slices.ContainsFunc(all, func(other []raft.ID) bool { return other[0] != side[0] && len(other) >= len(side) })
		if !isMainland {
			in.drawIsland(c, g, side)
		}
	}
}

// shoreRadius returns the distance of an island's shore from the middle of its server.
func shoreRadius(g *scene.Geometry) float32 { return g.Radius + max(g.Radius*0.2, 5) }

func (in *In) drawIsland(c widget.Surface, g *scene.Geometry, side []raft.ID) {
	var places []draw.Point
	for _, id := range side {
		at, _ := g.ServerPos(id)
		places = append(places, at)
	}
	radius := shoreRadius(g)
	shore := square(places[0], radius)

	label := "cut off"
	near := draw.Point{X: shore.X + shore.W, Y: shore.Y}
	if len(side) == 1 {
		c.List.DashedBox(shore, radius*0.6, c.Theme.Warning.Fade(0.07), c.Theme.Danger, 2, 5, 5)
	} else {
		label = fmt.Sprintf("%d of %d", len(side), len(in.View.Servers))
		near = between(places[0], places[1], 0.5)
		c.List.RoundLine(c.Theme.Background.Mix(c.Theme.Warning, 0.14), 2*radius, places...)
	}
	c.Add(ui.Node{ID: fmt.Sprint("stage/side/", int(side[0])), Role: ui.RoleText, Label: "Side of " + names.Servers(side), Value: label, Rect: shore})

	// Labels of messages would cross it, and among small servers it could seem to belong to another one.
	const size, leastRadius = 12, 30
	if (in.InTurn && !in.AtMoment) || g.Radius < leastRadius {
		return
	}
	room := draw.Point{X: c.Width(draw.SansBold, size, label) + 4, Y: c.Size(size + 2)}
	if r, ok := in.freePlace(c, g, room, near); ok && distance(r.Center(), near) < room.X*0.7 {
		c.Text(r.Center(), label, draw.SansBold, size, draw.Center, 0, c.Theme.Warning)
	}
}
