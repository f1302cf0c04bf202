package picture

import (
	"math"
	"slices"

	"raftarium/viz/draw"
)

// The rasterizer can only fill polygons, so this file converts shapes to them. outline flattens a shape's edge into
// line segments, and stroke expands that into the area a pen would cover. All lengths are in points.

// path is a polyline. It's closed if its last point equals its first.
type path []draw.Point

// outline returns the path of a shape, or nil for an empty shape.
func outline(l *draw.List, c *draw.Cmd) (p path) {
	switch {
	case c.Op == draw.OpLine || c.Op == draw.OpPolygon:
		return l.Points(c)
	case c.Op == draw.OpArc && c.To > c.From:
		return p.arc(c.Center, c.Radius, c.From, min(c.To, c.From+1))
	case c.Op == draw.OpCircle && c.Radius > 0:
		p = p.arc(c.Center, c.Radius, 0, 1)
		p[len(p)-1] = p[0] // close it exactly, despite rounding
	case c.Op == draw.OpRect && !c.Rect.Empty():
		// A quarter circle around each corner of an inner rectangle, clockwise from the top right.
		radius := min(c.Radius, c.Rect.W/2, c.Rect.H/2)
		r := c.Rect.Inset(radius)
		for i, corner := range (path{{X: r.X + r.W, Y: r.Y}, {X: r.X + r.W, Y: r.Y + r.H}, {X: r.X, Y: r.Y + r.H}, {X: r.X, Y: r.Y}}) {
			p = p.arc(corner, radius, float32(i)/4, float32(i+1)/4)
		}
		p = append(p, p[0])
	}
	return p
}

// arc appends part of a circle. from and to are in turns, clockwise from 12 o'clock.
func (p path) arc(c draw.Point, radius, from, to float32) path {
	// A full circle gets about 24 to 200 segments, depending on the radius.
	steps := int((to-from)*min(24+2*max(radius, 0), 200)) + 1
	for i := range steps + 1 {
		p = append(p, draw.Polar(c, radius, float64(from+(to-from)*float32(i)/float32(steps))))
	}
	return p
}

func distance(a, b draw.Point) float32 {
	return float32(math.Hypot(float64(b.X-a.X), float64(b.Y-a.Y)))
}

// stroke returns the polygons that make up c's stroke along p.
func stroke(p path, c *draw.Cmd) []path {
	parts := []path{slices.Clone(p)}
	if c.Dash > 0 && c.Gap > 0 && len(p) > 1 {
		// The minimum lengths keep the number of dashes bounded.
		parts = p.dashes(max(c.Dash, 0.1), max(c.Gap, 0.1))
	}

	// Each part's polygon runs forwards along its left edge and back along its right.
	for i, part := range parts {
		// Drop repeated points, because appendEdge divides by the length of each segment.
		part = slices.CompactFunc(part, func(a, b draw.Point) bool { return distance(a, b) < 0.001 })
		parts[i] = part.appendEdge(nil, c.Width/2, c.Round)
		slices.Reverse(part)
		parts[i] = part.appendEdge(parts[i], c.Width/2, c.Round)
	}
	return parts
}

// dashes cuts a path into dashes.
func (p path) dashes(dash, gap float32) (all []path) {
	part := path{p[0]} // the current dash or gap
	inDash := true
	next := float64(dash) // distance from the current segment's start to the end of part
	for i := 1; i < len(p); i++ {
		a, b := p[i-1], p[i]
		length := float64(distance(a, b))
		for next < length {
			t := float32(next / length)
			at := draw.Point{X: a.X + (b.X-a.X)*t, Y: a.Y + (b.Y-a.Y)*t}
			if inDash {
				all = append(all, append(part, at))
				next += float64(gap)
			} else {
				next += float64(dash)
			}
			part = path{at}
			inDash = !inDash
		}
		part = append(part, b)
		next -= length
	}
	if inDash {
		all = append(all, part)
	}
	return all
}

// appendEdge appends the stroke's left edge, offset from p by d, followed by its end cap.
func (p path) appendEdge(dst path, d float32, round bool) path {
	last := len(p) - 1
	if last < 1 {
		return dst
	}
	closed := last > 2 && p[0] == p[last]
	// normal returns the left unit normal of segment i. For a closed path i wraps around. For an open path it's
	// clamped, so that the ends aren't treated as corners.
	normal := func(i int) draw.Point {
		if closed {
			i = (i + last) % last
		}
		i = min(max(i, 0), last-1)
		length := distance(p[i], p[i+1])
		return draw.Point{X: (p[i+1].Y - p[i].Y) / length, Y: (p[i].X - p[i+1].X) / length}
	}

	for i, at := range p {
		a, b := normal(i-1), normal(i)
		// k ranges from 2 (straight ahead) to 0 (doubling back). Blunt corners get a mitre join. Sharp ones are
		// bevelled, because a mitre would be a long spike.
		if k := 1 + a.X*b.X + a.Y*b.Y; k > 0.4 {
			dst = append(dst, draw.Point{X: at.X + (a.X+b.X)*d/k, Y: at.Y + (a.Y+b.Y)*d/k})
		} else {
			dst = append(dst, draw.Point{X: at.X + a.X*d, Y: at.Y + a.Y*d}, draw.Point{X: at.X + b.X*d, Y: at.Y + b.Y*d})
		}
	}

	// A round cap is a semicircle starting at the last normal.
	if n := normal(last); round && !closed {
		from := float32(math.Atan2(float64(n.X), float64(-n.Y)) / (2 * math.Pi))
		dst = dst.arc(p[last], d, from, from+0.5)
	}
	return dst
}
