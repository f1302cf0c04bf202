package scene

import (
	"math"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// arrangeBands finds the sides of a partition and the bands between them. Each run of neighbours on
// the ring that is outside the main side gets a band between it and the other servers.
func (st *stage) arrangeBands(g *Geometry, cuts *cutTable) {
	n := len(g.servers)
	st.mem.bands, st.mem.bandPoints = st.mem.bands[:0], st.mem.bandPoints[:0]
	main := st.findSides(g, cuts)
	if len(st.mem.sides) < 2 {
		return
	}
	sideAt := func(i int) int { return g.servers[(i+n)%n].side }
	first := 0 // the first server of a run
	for sideAt(first-1) == sideAt(first) {
		first++
	}
	for i, j := first, first; i < first+n; i = j {
		for j < first+n && sideAt(j) == sideAt(i) {
			j++
		}
		if sideAt(i) == main {
			continue
		}
		start := len(st.mem.bandPoints)
		st.mem.bandPoints = g.appendBand(st.mem.bandPoints, i, j-i, sideAt(i-1) == main, sideAt(j) == main)
		st.mem.bands = append(st.mem.bands, st.mem.bandPoints[start:])
		for k := i; k < j; k++ {
			g.servers[k%n].band = st.mem.bandPoints[start:]
		}
	}
	if len(st.mem.bands) == 1 { // several long bands would cross and suggest more sides
		band := st.mem.bands[0]
		last := len(band) - 1
		band[0], band[last] = g.extended(band[1], band[0]), g.extended(band[last-1], band[last])
	}
}

// appendBand appends the middle line of the band between k neighbouring servers, starting at
// position i, and the others. The line is a parabola on the unit circle. It crosses the circle
// between neighbours, and passes half-way between the run and the others. An end that is not open
// stops on the circle, where it meets the next band.
func (g *Geometry) appendBand(dst []draw.Point, i, k int, openStart, openEnd bool) []draw.Point {
	n := float64(len(g.servers))
	sinHalf, cosHalf := math.Sincos(math.Pi * float64(k) / n)
	depth := cosHalf * math.Cos(math.Pi/n)
	sinMid, cosMid := math.Sincos(2 * math.Pi * (float64(i) + float64(k-1)/2) / n)
	if k <= 2 { // avoid the servers themselves if the others are close to them
		reach := max(math.Hypot(float64(g.RX)*sinMid, float64(g.RY)*cosMid), 1)
		depth = min(depth, max(math.Cos(math.Pi*float64(k-1)/n)-1.7*float64(g.Radius)/reach, 0))
	}
	from, to := -1.0, 1.0
	if openStart {
		from = -1.25
	}
	if openEnd {
		to = 1.25
	}
	const steps = 14
	for step := range steps + 1 {
		u := from + (to-from)*float64(step)/steps
		along, across := depth+(cosHalf-depth)*u*u, sinHalf*u
		x, y := along*sinMid+across*cosMid, along*cosMid-across*sinMid
		dst = append(dst, draw.Point{X: g.Center.X + g.RX*float32(x), Y: g.Center.Y - g.RY*float32(y)})
	}
	return dst
}

// extended moves the end b of a band away from a, to the edge of the servers' area. The band stays
// away from the clients, because their places do not show their sides.
func (g *Geometry) extended(a, b draw.Point) draw.Point {
	room, d := g.ring.Inset(g.bandWidth()/2), direction(a, b)
	for range 60 {
		next := draw.Point{X: b.X + d.X*g.Radius/8, Y: b.Y + d.Y*g.Radius/8}
		if !room.Contains(next) {
			break
		}
		b = next
	}
	return b
}

func (g *Geometry) bandWidth() float32 { return max(g.Radius*1.45, 16) }

// bandRed is the share of red in the middle of a band.
const bandRed = 0.26

// bands draws each band as strokes that get narrower and redder. The strokes are opaque, so that
// bands merge where they meet.
func (st *stage) bands(g *Geometry) {
	th, width := st.theme, g.bandWidth()
	strokes := min(int(width/4), 12)
	for i := range strokes {
		t := float32(i+1) / float32(strokes)
		color := th.Background.Mix(th.Danger, bandRed*t*t*(3-2*t))
		for _, band := range st.mem.bands {
			st.List.RoundLine(color, width*(1.05-0.8*t), band...)
		}
	}
}

// bridge clears a gap in each band that the open link from p to q crosses. It reports whether there
// is such a band.
func (st *stage) bridge(g *Geometry, p, q draw.Point) bool {
	for _, band := range st.mem.bands {
		if _, ok := crossing(p, q, band); ok {
			st.List.Line(st.theme.Background, max(g.Radius*0.25, 4), p, q)
			return true
		}
	}
	return false
}

// bandBetween returns the band that separates two servers, or nil if they are on one side.
func (g *Geometry) bandBetween(from, to script.Endpoint) []draw.Point {
	if from.Server == raft.None || to.Server == raft.None {
		return nil
	}
	switch a, b := g.place(from.Server), g.place(to.Server); {
	case a == nil || b == nil || a.side == b.side:
		return nil
	case a.band != nil:
		return a.band
	default:
		return b.band
	}
}

// crossing returns the fraction of the segment from p to q at which it crosses a line.
func crossing(p, q draw.Point, line []draw.Point) (t float32, ok bool) {
	for i := 1; i < len(line); i++ {
		if a, b := line[i-1], line[i]; cross(p, q, a, b) {
			return turns(a, b, p) / (turns(a, b, p) - turns(a, b, q)), true
		}
	}
	return 0, false
}
