package rows

import (
	"math"
	"slices"

	"raftarium/viz/draw"
)

// route is an arrow's path: left from its sender, along its lane, and right to its receiver. It can also lead upwards.
//
//	laneX
//	+------ start
//	|
//	+---> end
type route struct {
	start, end draw.Point
	laneX      float32
}

// points returns the route as a polyline with two rounded corners.
func (r route) points() []draw.Point {
	const radius, cornerPoints = 7, 4
	down := float32(math.Copysign(radius, float64(r.end.Y-r.start.Y))) // negative for an upward arrow

	var intoLane, outOfLane []draw.Point
	for i := range cornerPoints {
		sin, cos := math.Sincos(math.Pi / 2 * float64(i) / (cornerPoints - 1))
		falling, rising := float32(1-sin), float32(1-cos) // between 0 and 1
		intoLane = append(intoLane, draw.Point{X: r.laneX + radius*falling, Y: r.start.Y + down*rising})
		outOfLane = append(outOfLane, draw.Point{X: r.laneX + radius*rising, Y: r.end.Y - down*falling})
	}
	return slices.Concat([]draw.Point{r.start}, intoLane, outOfLane, []draw.Point{r.end})
}

// fractionAt returns how far along the route, from 0 to 1, its lane crosses y.
func (r route) fractionAt(y float32) float32 {
	const cornerSaves = 3 // rounding a corner shortens the path
	sideways := r.start.X - r.laneX
	along := float32(math.Abs(float64(y - r.start.Y)))
	return (sideways + along - cornerSaves) / lengthOf(r.points())
}

func distance(a, b draw.Point) float32 {
	return float32(math.Hypot(float64(b.X-a.X), float64(b.Y-a.Y)))
}

func lengthOf(line []draw.Point) (length float32) {
	for i := 1; i < len(line); i++ {
		length += distance(line[i-1], line[i])
	}
	return length
}

// truncateLine returns the given fraction of a polyline, measured from its start.
func truncateLine(line []draw.Point, fraction float32) []draw.Point {
	left := fraction * lengthOf(line)
	for i := 1; i < len(line); i++ {
		a, b := line[i-1], line[i]
		length := distance(a, b)
		if left < length {
			t := left / length
			return append(slices.Clone(line[:i]), draw.Point{X: a.X + (b.X-a.X)*t, Y: a.Y + (b.Y-a.Y)*t})
		}
		left -= length
	}
	return line
}
