package stage

import (
	"math"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// serverPlace is the place of a server.
type serverPlace struct {
	id     raft.ID
	side   serverSet // the servers that no partition separates from it, including itself
	region int       // its position in Geometry.regions

	at      draw.Point // its middle in this frame
	home    draw.Point // its resting place, which differs from at while it moves or is dragged
	buttons draw.Rect  // the room for buttons below it, or empty
}

// serverPlaces has the places of all servers.
type serverPlaces []serverPlace

// find returns the place of a server, or nil.
func (servers serverPlaces) find(id raft.ID) *serverPlace {
	// IDs usually run from 1 without a gap, so the index is usually known.
	if i := int(id) - 1; i >= 0 && i < len(servers) && servers[i].id == id {
		return &servers[i]
	}
	for i := range servers {
		if servers[i].id == id {
			return &servers[i]
		}
	}
	return nil
}

// distanceToNearest returns the distance from p to the middle of the nearest server.
func (servers serverPlaces) distanceToNearest(p draw.Point) float32 {
	least := float32(math.MaxFloat32)
	for i := range servers {
		x := servers[i].at.X - p.X
		y := servers[i].at.Y - p.Y
		least = min(least, x*x+y*y)
	}
	return float32(math.Sqrt(float64(least)))
}

// hasMiddleIn reports whether a rectangle contains the middle of a server.
func (servers serverPlaces) hasMiddleIn(r draw.Rect) bool {
	for i := range servers {
		if r.Contains(servers[i].at) {
			return true
		}
	}
	return false
}

// middle returns the mean position of the servers.
func (servers serverPlaces) middle() (p draw.Point) {
	for _, s := range servers {
		p.X += s.at.X / float32(len(servers))
		p.Y += s.at.Y / float32(len(servers))
	}
	return p
}

// outlineCorners is the number of points of an outline.
const outlineCorners = 60

// outline is a closed line around some servers. Point i lies at i/outlineCorners of a turn, clockwise from 12 o'clock.
// The last point does not repeat the first.
type outline = [outlineCorners]draw.Point

// outline returns the line of a rubber band around the resting places of a set of servers, at a distance from their
// middles.
func (servers serverPlaces) outline(set serverSet, radius float32) (line outline) {
	for i := range line {
		turn := float64(i) / outlineCorners
		outwards := plane.Polar(draw.Point{}, 1, turn)

		// In each direction, the band touches the server that lies farthest out.
		farthest := float32(-math.MaxFloat32)
		for _, s := range servers {
			// along is the dot product: how far the server lies in this direction.
			if along := s.home.X*outwards.X + s.home.Y*outwards.Y; set.has(s.id) && along > farthest {
				farthest = along
				line[i] = plane.Polar(s.home, radius, turn)
			}
		}
	}
	return line
}

// clientPlace is the place of a client's card.
type clientPlace struct {
	id             kv.ClientID
	rect           draw.Rect
	region         int       // its position in Geometry.regions, or noRegion
	cutTo, cutFrom serverSet // the sets of servers to and from which its links are cut
	cutOff         bool      // it reaches no server
	overflows      bool      // it has no card for lack of room, and rect shows the number of such clients
}

// noRegion is the region of a shared client: one that reaches several islands or none, or any client without islands.
const noRegion = -1

// clientPlaces has the places of all clients.
type clientPlaces []clientPlace

// find returns the place of a client, or nil.
func (clients clientPlaces) find(id kv.ClientID) *clientPlace {
	if i := int(id) - 1; i >= 0 && i < len(clients) && clients[i].id == id {
		return &clients[i]
	}
	for i := range clients {
		if clients[i].id == id {
			return &clients[i]
		}
	}
	return nil
}

// sharedReachAll reports whether no client outside the islands has a cut link.
func (clients clientPlaces) sharedReachAll() bool {
	isSharedAndCut := func(c clientPlace) bool { return c.region == noRegion && c.cutTo|c.cutFrom != 0 }
	return !slices.ContainsFunc(clients, isSharedAndCut)
}
