package scene

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
)

// marks draws the notable events on the lanes. The important ones get the room for labels first.
func (d *diagram) marks() {
	var shown []*chart.Mark
	var count [chart.Stored + 1]int
	for _, page := range d.Events.Pages {
		for i := range page.Marks {
			if m := &page.Marks[i]; d.Window.Contains(m.At) && (m.Kind < chart.Committed || d.crowd <= crowdArrows || d.emphasis(m.Event) == boldly) {
				if n := len(shown); n == 0 || m.Kind != chart.Acted || shown[n-1].Kind != chart.Acted || shown[n-1].At != m.At {
					count[m.Kind]++ // the actions of one instant share a diamond
				}
				shown = append(shown, m)
			}
		}
	}
	slices.SortStableFunc(shown, func(a, b *chart.Mark) int { return int(a.Kind) - int(b.Kind) })
	count[chart.Stored] /= max(len(d.Outline.lanes), 1)
	roomy := func(m *chart.Mark) bool {
		return m.Kind == chart.Violated || d.pt(float32(count[m.Kind]))*64 <= d.p.Area.W || d.emphasis(m.Event) == boldly
	}
	for i := 0; i < len(shown) && shown[i].Kind <= chart.Won; i++ { // no entry hides below these
		d.take(around(d.markPlace(shown[i]), d.thick(), d.p.Area))
	}
	for _, m := range slices.Backward(shown) {
		d.markShape(m, roomy(m))
	}
	d.chainMarks()
	for _, m := range shown {
		if roomy(m) && (m.Kind < chart.Committed || d.emphasis(m.Event) != faintly) {
			d.markLabel(m)
		}
	}
	for i := 0; !d.exact && i < len(d.Outline.violations); i++ {
		if at := d.Outline.violations[i]; at >= d.Window.From && at <= d.end {
			p := draw.Point{X: d.p.X(at), Y: d.y(0)}
			d.causeBadge(p, d.pt(8))
			d.p.target(story.Subject{Violation: i + 1}, p, p, 8)
		}
	}
}

func (d *diagram) markPlace(m *chart.Mark) draw.Point {
	n := netsim.NodeID(m.Server)
	if m.Kind == chart.Violated && n == 0 {
		n = d.Events.Event(m.Event).Node
	}
	return draw.Point{X: d.p.X(m.At), Y: d.y(n)}
}

func (d *diagram) markShape(m *chart.Mark, roomy bool) {
	at, r, th := d.markPlace(m), d.thick()*0.75, d.theme
	c, ink := d.ink(th.Term(m.Term)), th.Text
	if d.emphasis(m.Event) == faintly || !d.focused() && m.Event > d.View.Events {
		c, ink = c.Mix(th.Background, 0.4), th.Dim
	}
	switch m.Kind {
	case chart.Violated:
		d.causeBadge(at, r+2)
	case chart.Won:
		d.List.Circle(at, r, c, th.Background, 1.5)
		draw.Star(d.List, at, r*0.68, th.OnTerm)
	case chart.Crashed:
		d.List.Rect(draw.Rect{X: at.X - r/2, Y: at.Y - r/2, W: r, H: r}, 1, th.Dim)
	case chart.Acted:
		d.diamond(at, draw.Point{X: 1}, d.pt(4), d.pt(4), th.Accent)
	case chart.Committed:
		d.List.Rect(draw.Rect{X: at.X - 0.75, Y: at.Y - r, W: 1.5, H: 2 * r}, 0, ink)
		r = 2
	case chart.Stored:
		if !roomy {
			return
		}
		index := d.texts.begin().num(uint64(m.Index)).end()
		box := d.textRect(at, d.width(index, draw.SansBold, sizeNote)+d.pt(9), sizeNote+1, draw.Center)
		box.X += box.W / 2
		if !inside(box, d.p.Area) || !d.free(box) { // after the point, where it hides no arrowhead
			return
		}
		d.take(box)
		d.List.Box(box, 4, th.Background, c, 1.75)
		at = box.Center()
		d.text(at, index, draw.SansBold, sizeNote, draw.Center, ink)
	default:
		if !roomy && d.p.Coarse {
			return
		}
		d.List.Circle(at, r/2, th.Background, c, 2)
	}
	d.p.target(story.Subject{Event: m.Event}, at, at, r*0.7)
}

func (d *diagram) markLabel(m *chart.Mark) {
	at, t, c := d.markPlace(m), d.texts.begin(), d.theme.Text
	if d.emphasis(m.Event) == faintly || !d.focused() && m.Event > d.View.Events {
		c = d.theme.Dim
	}
	switch m.Kind {
	case chart.Violated:
		if len(d.Chain) > 0 {
			return
		}
		t.str("violation")
		c = d.theme.Danger
	case chart.Won:
		t.str("wins term ").num(uint64(m.Term))
	case chart.Restarted:
		t.str(d.View.Playback.Transition(m.Server, m.At, true))
	case chart.TimedOut:
		t.str("times out")
	case chart.SteppedDown:
		t.str("steps down")
	case chart.Committed:
		t.str("commits ").num(uint64(m.Index))
	case chart.Acted:
		d.actionLabel(m, at)
		return
	default:
		return
	}
	d.laneLabel(at, t.end(), draw.Sans, c)
}

// actionLabel writes the line of an action after its diamond, in the room up to the next one.
func (d *diagram) actionLabel(m *chart.Mark, at draw.Point) {
	a, ok := d.Events.Event(m.Event).Payload.(script.Action)
	if !ok || d.View.Playback.Real() { // its actions only mark the ends of records
		return
	}
	next := d.Window.To
	for _, page := range d.Events.Pages {
		if i := slices.IndexFunc(page.Marks, func(o chart.Mark) bool { return o.Kind == chart.Acted && o.At > m.At }); i >= 0 {
			next = min(next, page.Marks[i].At)
			break
		}
	}
	for _, label := range [...]string{script.Visible(a.String()), a.Verb()} {
		if w := d.width(label, draw.Sans, sizeNote) + d.pt(16); at.X+w <= d.p.X(next) {
			d.plotLabel(d.p, draw.Point{X: at.X + w/2, Y: at.Y}, label, draw.Sans, d.theme.Accent)
			return
		}
	}
}

// laneLabel writes a text above a point of a lane, or else below it.
func (d *diagram) laneLabel(at draw.Point, s string, font draw.Font, c draw.Color) {
	off := d.thick()*0.75 + d.pt(9)
	if len(d.Chain) > 0 {
		off = d.pt(23) // outside the rings
	}
	if !d.plotLabel(d.p, draw.Point{X: at.X, Y: at.Y - off}, s, font, c) && (d.pitch >= 2*off || font == draw.SansBold) {
		d.plotLabel(d.p, draw.Point{X: at.X, Y: at.Y + off}, s, font, c)
	}
}

// chainMarks marks a violation, the event that it contradicts, and the effects of a missing rule.
func (d *diagram) chainMarks() {
	for _, l := range slices.Backward(d.Chain) {
		e := d.Events.Event(l.Event)
		if e == nil || !d.Window.Contains(e.At) {
			continue
		}
		switch at := d.place(e); {
		case l.Kind == story.Violated:
			if l.Server != 0 {
				at.Y = d.y(netsim.NodeID(l.Server))
			}
			d.causeBadge(at, d.thick()*0.75+2)
			d.laneLabel(at, "violation", draw.SansBold, d.theme.Danger)
		case l.Contradicted:
			d.List.Circle(at, d.pt(11), 0, d.theme.Danger, 2)
			d.laneLabel(at, "contradicted later", draw.SansBold, d.theme.Danger)
		case l.Kind == story.Departed:
			d.List.Circle(at, d.pt(14), 0, d.theme.Warning, 2)
			d.laneLabel(at, "rule is off", draw.SansBold, d.theme.Warning)
		}
	}
}
