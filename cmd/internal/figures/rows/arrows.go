package rows

import (
	"cmp"
	"math"
	"slices"

	"raftarium/viz/draw"
)

const (
	// movingLanes limits the arrows beside each other between two beats, where a busy instant may have many.
	movingLanes = 2
	arrowText   = 13 // the font size of an arrow's title
)

// bundle has arrows with the same words that leave one row or reach one row. They share a vertical line.
type bundle struct {
	arrows      []arrow
	label       label
	status      string // "lost", "on its way" or ""
	top, bottom int    // rows
	lane        int    // from 0, beside the names
}

// bundles groups the arrows of a table, and gives overlapping bundles different lanes.
func (t *Table) bundles() (bundles []bundle) {
	for _, a := range t.arrows {
		status := ""
		if a.lost {
			status = "lost"
		} else if a.covered < 1 && !t.moving {
			status = "on its way"
		}

		at := slices.IndexFunc(bundles, func(b bundle) bool { return b.label == a.label && b.status == status && b.sharesEnd(a) })
		if at < 0 {
			at = len(bundles)
			bundles = append(bundles, bundle{label: a.label, status: status, top: a.from, bottom: a.from})
		}
		b := &bundles[at]
		b.arrows = append(b.arrows, a)
		b.top = min(b.top, a.from, a.to)
		b.bottom = max(b.bottom, a.from, a.to)
	}

	slices.SortStableFunc(bundles, func(a, b bundle) int { return cmp.Compare(a.bottom-a.top, b.bottom-b.top) })
	for i := range bundles {
		b := &bundles[i]
		for _, inner := range bundles[:i] {
			if inner.top < b.bottom && b.top < inner.bottom {
				b.lane = max(b.lane, inner.lane+1)
			}
		}
	}
	return slices.DeleteFunc(bundles, func(b bundle) bool { return t.moving && b.lane >= movingLanes })
}

// sharesEnd reports whether an arrow has the sender of all arrows of the bundle, or their receiver.
func (b *bundle) sharesEnd(a arrow) bool {
	hasOtherSender := slices.ContainsFunc(b.arrows, func(other arrow) bool { return other.from != a.from })
	hasOtherReceiver := slices.ContainsFunc(b.arrows, func(other arrow) bool { return other.to != a.to })
	return !hasOtherSender || !hasOtherReceiver
}

// words returns a bundle as a line of text, such as "S1 → S2, S3: heartbeat, lost". A phone has no room beside it.
func (t *Table) words(b *bundle, width float32) string {
	var senders, receivers []int
	for _, a := range b.arrows {
		senders = append(senders, a.from)
		receivers = append(receivers, a.to)
	}
	names := func(rows []int) (text string) {
		const mostNames = 4
		slices.Sort(rows)
		if rows = slices.Compact(rows); len(rows) > mostNames {
			return number(len(rows)) + " servers"
		}
		for _, i := range rows {
			text = joined(", ", text, nameOf(t.rows[i].node))
		}
		return text
	}

	short := names(senders) + " → " + names(receivers) + ": " + b.label.title
	detailed := short
	if b.label.detail != "" {
		detailed += " (" + b.label.detail + ")"
	}
	for _, line := range []string{joined(", ", detailed, b.status), detailed} {
		if boldWidth(line, smallText) <= width {
			return line
		}
	}
	return short
}

func (p *painter) arrows() {
	bundles := p.table.bundles()
	lanes := 0
	for _, b := range bundles {
		lanes = max(lanes, b.lane+1)
	}
	for _, b := range bundles {
		for _, a := range b.arrows {
			p.arrow(a, p.route(a, &b, len(bundles) > 1))
		}
	}
	if !p.narrow {
		p.arrowLabels(bundles, lanes)
	}
}

func (p *painter) laneX(lane int) float32 { return p.nameX - 8 - p.laneWidth*float32(lane+1) }

// route returns the way of an arrow: out of its sender's row, along its lane, and into its receiver's row. If the picture
// has several bundles, their ends move apart: inwards in the inner lane, and outwards in the others.
func (p *painter) route(a arrow, b *bundle, spread bool) []draw.Point {
	const offset, corner, cornerPoints = 6, 7, 4
	var outwards float32
	if spread {
		outwards = offset * min(float32(2*b.lane-1), 2)
	}
	height := func(row int) float32 {
		switch row {
		case b.top:
			return p.middle(row) - outwards
		case b.bottom:
			return p.middle(row) + outwards
		}
		return p.middle(row)
	}
	from, to := height(a.from), height(a.to)
	x := p.laneX(b.lane)
	down := float32(math.Copysign(corner, float64(to-from)))

	points := []draw.Point{{X: p.nameX - 3, Y: from}}
	for _, leaving := range []bool{true, false} {
		for i := range cornerPoints {
			sin, cos := math.Sincos(math.Pi / 2 * float64(i) / (cornerPoints - 1))
			if leaving {
				points = append(points, draw.Point{X: x + corner*float32(1-sin), Y: from + down*float32(1-cos)})
			} else {
				points = append(points, draw.Point{X: x + corner*float32(1-cos), Y: to - down*float32(1-sin)})
			}
		}
	}
	return append(points, draw.Point{X: p.nameX - 7, Y: to})
}

// arrow draws a whole arrow. It is solid as far as its message has come, and dotted from there on.
func (p *painter) arrow(a arrow, route []draw.Point) {
	const width, head = 2, 9
	colour := p.colour(a.tone)
	covered := a.covered
	if a.lost {
		covered = p.placeOfLoss(a, route)
	}
	way := partOf(route, covered)
	reached := way[len(way)-1]

	headColour := colour
	if a.lost {
		headColour = p.theme.Panel.Mix(colour, 0.6)
	}
	if covered < 1 {
		p.list.DashedLine(headColour, width*0.75, 2, 3, route...)
	}
	p.list.Line(colour, width, way...)
	end := route[len(route)-1]
	draw.ArrowHead(p.list, draw.Point{X: end.X + 1, Y: end.Y}, draw.Point{X: 1}, head, headColour)

	if a.lost {
		p.list.Circle(reached, 6, p.theme.Panel, 0, 0)
		draw.Cross(p.list, reached, 5, 2.5, colour)
	} else if covered < 1 {
		p.list.Circle(reached, 4.5, colour, p.theme.Panel, 1)
	}
}

// placeOfLoss returns the part of a route after which a lost message ends: at the first wall, or else in the middle.
func (p *painter) placeOfLoss(a arrow, route []draw.Point) float32 {
	for i := min(a.from, a.to); i < max(a.from, a.to); i++ {
		if p.table.rows[i].wall {
			const cornerSaves = 3 // a round corner is shorter than its two sides
			sideways := route[0].X - route[len(route)/2].X
			along := float32(math.Abs(float64(p.rows[i].wall - route[0].Y)))
			return (sideways + along - cornerSaves) / lengthOf(route)
		}
	}
	return 0.5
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

// arrowLabels writes the words of each bundle at its left, and moves those down that would cover others.
func (p *painter) arrowLabels(bundles []bundle, lanes int) {
	const gap = 6
	middle := func(b bundle) float32 { return (p.middle(b.top) + p.middle(b.bottom)) / 2 }
	slices.SortStableFunc(bundles, func(a, b bundle) int { return cmp.Compare(middle(a), middle(b)) })

	x := p.laneX(lanes-1) - 9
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
		free = y + lineHeight/2 + gap
	}
}
