package rows

import (
	"math"
	"slices"

	"raftarium/viz/draw"
)

// route is the way of an arrow: left from its sender, along its lane, and right to its receiver. It can also lead upwards.
//
//	laneX
//	+------ start
//	|
//	+---> end
type route struct {
	start, end draw.Point
	laneX      float32
}

// points returns the route as a line with two round corners.
func (r route) points() []draw.Point {
	const radius, cornerPoints = 7, 4
	down := float32(math.Copysign(radius, float64(r.end.Y-r.start.Y))) // negative on the way up

	var intoLane, outOfLane []draw.Point
	for i := range cornerPoints {
		sin, cos := math.Sincos(math.Pi / 2 * float64(i) / (cornerPoints - 1))
		falling, rising := float32(1-sin), float32(1-cos) // between 0 and 1
		intoLane = append(intoLane, draw.Point{X: r.laneX + radius*falling, Y: r.start.Y + down*rising})
		outOfLane = append(outOfLane, draw.Point{X: r.laneX + radius*rising, Y: r.end.Y - down*falling})
	}
	return slices.Concat([]draw.Point{r.start}, intoLane, outOfLane, []draw.Point{r.end})
}

// partAt returns the part of the route, from 0 to 1, after which its lane crosses a height.
func (r route) partAt(y float32) float32 {
	const cornerSaves = 3 // a round corner is shorter than its two sides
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

// partOf returns the beginning of a line, up to a part of its length.
func partOf(line []draw.Point, part float32) []draw.Point {
	left := part * lengthOf(line)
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
