package rows

import (
	"cmp"
	"slices"

	"raftarium/viz/draw"
)

const arrowText = 13 // the font size of an arrow's title

// Offsets to the left of the row names.
const (
	tailGap  = 3 // to the start of an arrow
	headGap  = 7 // to its head
	lanesGap = 8 // to where the lanes begin
)

// arrowPainter draws messages as arrows to the left of the names.
type arrowPainter struct {
	pen
	layout *Layout
	rows   []row // needed for their walls, where lost messages stop
}

func (p *arrowPainter) arrows(bundles []bundle) {
	outerLane := 0
	for _, b := range bundles {
		outerLane = max(outerLane, b.lane)
		var spread float32
		if len(bundles) > 1 {
			spread = laneSpread(b.lane)
		}
		for _, a := range b.arrows {
			p.arrow(a, route{
				start: draw.Point{X: p.layout.nameX - tailGap, Y: p.endY(&b, a.from, spread)},
				end:   draw.Point{X: p.layout.nameX - headGap, Y: p.endY(&b, a.to, spread)},
				laneX: p.laneX(b.lane),
			})
		}
	}

	if !p.layout.narrow { // phones show the labels in the footer
		p.arrowLabels(bundles, outerLane)
	}
}

func (p *arrowPainter) laneX(lane int) float32 {
	return p.layout.nameX - lanesGap - p.layout.laneWidth*float32(lane+1)
}

// laneSpread returns how far a bundle extends past the centres of its first and last rows. It's negative for the inner
// lane, so that a request and its reply don't overlap:
//
//	+------>
//	|  +---- S1
//	|  +---> S2
//	+-------
func laneSpread(lane int) float32 {
	byLane := [...]float32{-6, 6, 12}
	return byLane[min(lane, len(byLane)-1)]
}

// endY returns the y coordinate at which b's arrows leave or enter row.
func (p *arrowPainter) endY(b *bundle, row int, spread float32) float32 {
	switch row {
	case b.top:
		return p.layout.centreY(row) - spread
	case b.bottom:
		return p.layout.centreY(row) + spread
	}
	return p.layout.centreY(row)
}

// arrow draws an arrow that is solid as far as the message has travelled, and dotted beyond. The message itself is a
// dot, or a cross if it was lost.
func (p *arrowPainter) arrow(a arrow, r route) {
	const width, headSize, dash, dashGap = 2, 9, 2, 3
	const dotRadius, crossRadius, crossWidth = 4.5, 5, 2.5

	colour := p.colour(a.tone)
	headColour := colour
	travelled := a.travelled
	if a.lost {
		headColour = p.theme.Panel.Mix(colour, 0.6)
		travelled = p.lossFraction(a, r)
	}

	whole := r.points()
	solid := truncateLine(whole, travelled)
	if travelled < 1 {
		p.list.DashedLine(headColour, width*0.75, dash, dashGap, whole...)
	}
	p.list.Line(colour, width, solid...)
	rightwards := draw.Point{X: 1}
	draw.ArrowHead(p.list, draw.Point{X: r.end.X + 1, Y: r.end.Y}, rightwards, headSize, headColour)

	message := solid[len(solid)-1]
	if a.lost {
		p.list.Circle(message, crossRadius+1, p.theme.Panel, 0, 0) // hides the lines behind the cross
		draw.Cross(p.list, message, crossRadius, crossWidth, colour)
	} else if travelled < 1 {
		p.list.Circle(message, dotRadius, colour, p.theme.Panel, 1)
	}
}

// lossFraction returns how far along r a lost message stops: at the topmost wall that it crosses, or else halfway.
func (p *arrowPainter) lossFraction(a arrow, r route) float32 {
	for i := min(a.from, a.to); i < max(a.from, a.to); i++ {
		if p.rows[i].wall {
			return r.fractionAt(p.layout.rows[i].wall)
		}
	}
	return 0.5
}

// arrowLabels draws each bundle's label to its left, pushing labels down to avoid overlaps.
func (p *arrowPainter) arrowLabels(bundles []bundle, outerLane int) {
	const labelGap, laneGap = 6, 9
	middle := func(b bundle) float32 { return (p.layout.centreY(b.top) + p.layout.centreY(b.bottom)) / 2 }
	slices.SortStableFunc(bundles, func(a, b bundle) int { return cmp.Compare(middle(a), middle(b)) })

	x := p.laneX(outerLane) - laneGap
	var free float32 // the first y below the labels drawn so far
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
