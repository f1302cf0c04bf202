package rows

import (
	"cmp"
	"slices"

	"raftarium/viz/draw"
)

const arrowText = 13 // the font size of an arrow's title

// The distances from the names of the rows, to the left.
const (
	tailGap  = 3 // to the start of an arrow
	headGap  = 7 // to its head
	lanesGap = 8 // to the room of the first lane
)

// arrowPainter draws the messages at the left of the names.
type arrowPainter struct {
	pen
	layout *Layout
	rows   []row // their walls stop the lost messages
}

func (p *arrowPainter) arrows(bundles []bundle) {
	outerLane := 0
	for _, b := range bundles {
		outerLane = max(outerLane, b.lane)
		var spread float32
		if len(bundles) > 1 {
			spread = spreadOf(b.lane)
		}
		for _, a := range b.arrows {
			p.arrow(a, route{
				start: draw.Point{X: p.layout.nameX - tailGap, Y: p.endY(&b, a.from, spread)},
				end:   draw.Point{X: p.layout.nameX - headGap, Y: p.endY(&b, a.to, spread)},
				laneX: p.laneX(b.lane),
			})
		}
	}

	if !p.layout.narrow { // a phone has the words below the rows
		p.arrowLabels(bundles, outerLane)
	}
}

func (p *arrowPainter) laneX(lane int) float32 {
	return p.layout.nameX - lanesGap - p.layout.laneWidth*float32(lane+1)
}

// spreadOf returns the distance by which a bundle reaches beyond the middles of its first and its last row. It is negative
// in the inner lane, so that a request and its reply do not cover each other:
//
//	+------>
//	|  +---- S1
//	|  +---> S2
//	+-------
func spreadOf(lane int) float32 {
	byLane := [...]float32{-6, 6, 12}
	return byLane[min(lane, len(byLane)-1)]
}

// endY returns the height at which the arrows of a bundle leave a row or reach it.
func (p *arrowPainter) endY(b *bundle, row int, spread float32) float32 {
	switch row {
	case b.top:
		return p.layout.middle(row) - spread
	case b.bottom:
		return p.layout.middle(row) + spread
	}
	return p.layout.middle(row)
}

// arrow draws a whole arrow. It is solid as far as its message has come, and dotted from there on. The message itself is
// a dot, or a cross if it is lost.
func (p *arrowPainter) arrow(a arrow, r route) {
	const width, headSize, dash, dashGap = 2, 9, 2, 3
	const dotRadius, crossRadius, crossWidth = 4.5, 5, 2.5

	colour := p.colour(a.tone)
	headColour := colour
	covered := a.covered
	if a.lost {
		headColour = p.theme.Panel.Mix(colour, 0.6)
		covered = p.placeOfLoss(a, r)
	}

	whole := r.points()
	solid := partOf(whole, covered)
	if covered < 1 {
		p.list.DashedLine(headColour, width*0.75, dash, dashGap, whole...)
	}
	p.list.Line(colour, width, solid...)
	rightwards := draw.Point{X: 1}
	draw.ArrowHead(p.list, draw.Point{X: r.end.X + 1, Y: r.end.Y}, rightwards, headSize, headColour)

	message := solid[len(solid)-1]
	if a.lost {
		p.list.Circle(message, crossRadius+1, p.theme.Panel, 0, 0) // hides the lines behind the cross
		draw.Cross(p.list, message, crossRadius, crossWidth, colour)
	} else if covered < 1 {
		p.list.Circle(message, dotRadius, colour, p.theme.Panel, 1)
	}
}

// placeOfLoss returns the part of a route after which a lost message ends: at the uppermost line of a partition that it
// crosses, or else in the middle.
func (p *arrowPainter) placeOfLoss(a arrow, r route) float32 {
	for i := min(a.from, a.to); i < max(a.from, a.to); i++ {
		if p.rows[i].wall {
			return r.partAt(p.layout.rows[i].wall)
		}
	}
	return 0.5
}

// arrowLabels writes the words of each bundle at its left, and moves those down that would cover others.
func (p *arrowPainter) arrowLabels(bundles []bundle, outerLane int) {
	const labelGap, laneGap = 6, 9
	middle := func(b bundle) float32 { return (p.layout.middle(b.top) + p.layout.middle(b.bottom)) / 2 }
	slices.SortStableFunc(bundles, func(a, b bundle) int { return cmp.Compare(middle(a), middle(b)) })

	x := p.laneX(outerLane) - laneGap
	var free float32 // the first height without words
	for _, b := range bundles {
		details := slices.DeleteFunc([]string{b.label.detail, b.status}, func(s string) bool { return s == "" })
		y := max(middle(b)-lineHeight*float32(len(details))/2, free+lineHeight/2)
		ink := p.colour(b.arrows[0].tone)
		p.writeBold(x, y, b.label.title, arrowText, draw.Right, ink)
		for _, line := range details {
			y += lineHeight
			p.write(x, y, line, draw.Right, ink)
		}
		free = y + lineHeight/2 + labelGap
	}
}
