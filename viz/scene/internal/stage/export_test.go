package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// This file shows the tests the places of things, which are no part of the drawing.

// MaxLettered is the number of messages in flight above which none has letters.
const MaxLettered = maxWithLetters

// Place is the place of a server or a client.
type Place struct {
	script.Endpoint
	At     draw.Point // of a server
	Card   draw.Rect  // of a client that has one
	Side   int
	Island draw.Rect // empty without a side
}

func (g *Geometry) place(e script.Endpoint) Place {
	port, _ := g.port(e)
	p := Place{Endpoint: e, At: port.at, Side: port.region}
	if p.Side != noRegion {
		p.Island = g.regions[p.Side].rect
	}
	if c := g.clients.find(e.Client); c != nil && !c.overflows {
		p.Card = c.rect
	}
	return p
}

func (g *Geometry) Servers() (all []Place) {
	for _, s := range g.servers {
		all = append(all, g.place(script.Endpoint{Server: s.id}))
	}
	return all
}

func (g *Geometry) Clients() (all []Place) {
	for _, c := range g.clients {
		all = append(all, g.place(script.Endpoint{Client: c.id}))
	}
	return all
}

func (g *Geometry) Covers(r draw.Rect) bool      { return g.coversServer(r, raft.None) }
func (g *Geometry) Nearest(p draw.Point) float32 { return g.servers.distanceToNearest(p) }

// Unit returns the scale of the shapes of messages.
func (g *Geometry) Unit() float32 { return messageScale(canvas.Style{}, g.Radius) }

// Path returns the direction and the length of the path between two endpoints, and its points.
func (g *Geometry) Path(from, to script.Endpoint) (dir draw.Point, length float32, at func(float32) draw.Point) {
	w, _ := newPath(g, from, to)
	return w.dir, w.length, w.at
}

// Spot is the place of a message that was drawn.
type Spot struct {
	Message *cluster.MessageView
	At      draw.Point
	Sender  Place
}

func (mem *Memory) Spots() (all []Spot) {
	for _, s := range mem.traffic.places {
		all = append(all, Spot{Message: s.message, At: s.point, Sender: mem.geometry.place(s.message.From)})
	}
	return all
}

// Labels returns the labels that the messages asked for.
func (mem *Memory) Labels() (all []string) {
	for _, l := range mem.traffic.labels {
		all = append(all, l.text)
	}
	return all
}
