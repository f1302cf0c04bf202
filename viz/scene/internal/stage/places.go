package stage

import (
	"math"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// serverPlace holds a server's layout.
type serverPlace struct {
	id     raft.ID
	side   script.ServerSet // its side of any partition, including itself
	region int              // index into Geometry.regions

	at      draw.Point // its centre in this frame
	home    draw.Point // resting position; differs from at while gliding or dragged
	buttons draw.Rect  // space for buttons below it, or empty
	landing landing    // where the user dropped it, for as long as it stays alone
}

// isAlone reports whether s is the only server on its side.
func (s *serverPlace) isAlone() bool { return s.side.Size() == 1 }

// landing is the horizontal position of a drop that isolated a server. The zero value means that there was none.
type landing struct {
	dropped bool
	share   float32 // of the stage's width, so that it survives a resize
}

type serverPlaces []serverPlace

// find returns the entry for id, or nil.
func (servers serverPlaces) find(id raft.ID) *serverPlace {
	// Fast path: IDs are usually consecutive from 1.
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

// distanceToNearest returns the distance from p to the centre of the nearest server.
func (servers serverPlaces) distanceToNearest(p draw.Point) float32 {
	minSquared := float32(math.MaxFloat32)
	for i := range servers {
		x := servers[i].at.X - p.X
		y := servers[i].at.Y - p.Y
		minSquared = min(minSquared, x*x+y*y)
	}
	return float32(math.Sqrt(float64(minSquared)))
}

// anyCenterIn reports whether r contains any server's centre.
func (servers serverPlaces) anyCenterIn(r draw.Rect) bool {
	for i := range servers {
		if r.Contains(servers[i].at) {
			return true
		}
	}
	return false
}

// centroid returns the servers' mean position.
func (servers serverPlaces) centroid() (p draw.Point) {
	for _, s := range servers {
		p.X += s.at.X / float32(len(servers))
		p.Y += s.at.Y / float32(len(servers))
	}
	return p
}

// outlineCorners is the number of points in an outline.
const outlineCorners = 60

// outline is a closed line around a group of servers. Point i lies at i/outlineCorners of a turn, clockwise from 12
// o'clock. The last point does not repeat the first.
type outline = [outlineCorners]draw.Point

// outline returns the shape of a rubber band stretched around the resting positions of the servers in set, at the given
// radius from their centres.
func (servers serverPlaces) outline(set script.ServerSet, radius float32) (line outline) {
	for i := range line {
		turn := float64(i) / outlineCorners
		outwards := draw.Polar(draw.Point{}, 1, turn)

		// In each direction, the band touches the server that lies farthest out.
		farthest := float32(-math.MaxFloat32)
		for _, s := range servers {
			// along is the dot product: how far the server lies in this direction.
			if along := s.home.X*outwards.X + s.home.Y*outwards.Y; set.Has(s.id) && along > farthest {
				farthest = along
				line[i] = draw.Polar(s.home, radius, turn)
			}
		}
	}
	return line
}

// clientPlace holds a client's layout.
type clientPlace struct {
	id             kv.ClientID
	rect           draw.Rect
	region         int              // index into Geometry.regions, or noRegion
	cutTo, cutFrom script.ServerSet // servers that it can't send to, and can't receive from
	cutOff         bool             // it can't reach any server
	overflows      bool             // its card didn't fit, so rect is the overflow count's cell
}

// noRegion is the region of a shared client: one that reaches several islands or none, or any client when there are no
// islands.
const noRegion = -1

type clientPlaces []clientPlace

// find returns the entry for id, or nil.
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

// sharedReachAll reports whether all of the shared clients' links work.
func (clients clientPlaces) sharedReachAll() bool {
	isSharedAndCut := func(c clientPlace) bool { return c.region == noRegion && c.cutTo|c.cutFrom != 0 }
	return !slices.ContainsFunc(clients, isSharedAndCut)
}
