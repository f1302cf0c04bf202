package plot

import (
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// This file draws what the space-time and histories views have in common: a time axis at the top, lane names on the
// left, a scrollbar on the right, and a vertical line for the playhead. A lane is the row for one server or client.

// Plotter draws the axes, headings and labels of the whole-run views. Call Begin before any other method that takes a
// Plot, unless you fill in the Plot yourself.
type Plotter struct {
	*canvas.Canvas
	Now   netsim.Time // the playhead
	Scale Scale       // Begin copies it to the Plot
}

// axisHeight is the time axis's unscaled height.
const axisHeight = 24

// Begin resets p for window w and draws the time axis, leaving namesWidth points on the left for lane names. It also
// releases the space reserved by earlier labels.
func (pl *Plotter) Begin(p *Plot, area draw.Rect, w Window, namesWidth float32) {
	const scrollbarWidth = 14
	top := pl.Pt(axisHeight)
	width := max(area.W-namesWidth-scrollbarWidth, 1)
	*p = Plot{
		Window:  w,
		Scale:   pl.Scale,
		Area:    draw.Rect{X: area.X + namesWidth, Y: area.Y + top, W: width, H: max(area.H-top, 1)},
		Targets: p.Targets[:0],
	}
	pl.ReleaseAll()

	y := area.Y + pl.Pt(11)
	flag := pl.drawTimeFlag(p, area, y)
	pl.drawTicks(p, area, y, flag)
	pl.drawBreaks(p)
}

// drawBreaks shades each shortened period, and marks it with the two slashes of a broken axis.
func (pl *Plotter) drawBreaks(p *Plot) {
	const label = "not to scale"
	for _, b := range p.Scale {
		band := draw.Rect{X: p.Edge(b.From), Y: p.Area.Y, W: p.Edge(b.To) - p.Edge(b.From), H: p.Area.H}.Intersect(p.Area)
		if band.Empty() {
			continue
		}
		pl.List.Rect(band, 0, pl.Theme.Line.Fade(0.35))
		at := draw.Point{X: band.Center().X, Y: band.Y + pl.Pt(9)}
		if mark := pl.FirstFitting(band.W, draw.Sans, canvas.Small, "// "+label+" //", label, "//"); mark != "" {
			pl.Text(at, mark, draw.Sans, canvas.Small, draw.Center, pl.Theme.Dim)
			pl.Reserve(pl.TextRect(at, pl.Width(mark, draw.Sans, canvas.Small), canvas.Small, draw.Center))
		}
	}
}

// drawTimeFlag draws the playhead's time in a small box on the axis at y. It returns the box, which is empty if the
// playhead is outside the window.
func (pl *Plotter) drawTimeFlag(p *Plot, area draw.Rect, y float32) draw.Rect {
	if !p.Contains(pl.Now) {
		return draw.Rect{}
	}
	label := pl.Texts.Begin().Clock(pl.Now).Str(" s").End()
	flag := draw.Rect{W: pl.Width(label, draw.SansBold, canvas.Small) + pl.Pt(12), H: pl.Pt(18)}
	flag = draw.CentredWithin(flag, draw.Point{X: p.X(pl.Now), Y: y}, area)
	pl.List.Rect(flag, 4, pl.Theme.Text)
	pl.Text(flag.Center(), label, draw.SansBold, canvas.Small, draw.Center, pl.Theme.Background)
	return flag
}

// drawTicks draws grid lines at round times, labelled at y unless the flag is in the way.
func (pl *Plotter) drawTicks(p *Plot, area draw.Rect, y float32, flag draw.Rect) {
	const minDistance = 76 // unscaled distance between ticks
	step, digits := tickStep(float64(p.Scale.positions(p.Window).Length()) * float64(pl.Pt(minDistance)/p.Area.W))
	var ticks []netsim.Time
	for _, part := range p.Scale.linearParts(p.Window) {
		first := (part.From + step - 1) / step * step // rounded up
		for at := first; at <= part.To; at += step {
			ticks = append(ticks, at)
		}
	}

	var previous draw.Rect // ticks on either side of a break can be close
	for _, at := range ticks {
		mid := draw.Point{X: p.X(at), Y: y}
		pl.List.Rect(draw.Rect{X: mid.X - 0.5, Y: p.Area.Y - 3, W: 1, H: p.Area.H + 3}, 0, pl.Theme.Line.Fade(0.55))

		label := strconv.FormatFloat(at.Duration().Seconds(), 'f', digits, 64) + " s"
		r := pl.TextRect(mid, pl.Width(label, draw.Sans, canvas.Small)+8, canvas.Small, draw.Center)
		if draw.Inside(r, area) && !draw.Overlap(r, flag) && !draw.Overlap(r, previous) {
			previous = r
			pl.Text(mid, label, draw.Sans, canvas.Small, draw.Center, pl.Theme.Dim)
		}
	}
}

// tickStep returns the tick interval: the smallest of 0.1 ms, 0.2 ms, 0.5 ms, 1 ms and so on that is at least minStep
// nanoseconds. digits is the number of decimals needed to label it in seconds.
func tickStep(minStep float64) (step netsim.Time, digits int) {
	const shortest, longest = 1e5, 1e17 // in nanoseconds
	digits = 4                          // for the shortest step
	for step = shortest; step < longest; step *= 10 {
		for _, k := range [...]netsim.Time{1, 2, 5} {
			if float64(k*step) >= minStep {
				return k * step, digits
			}
		}
		digits = max(digits-1, 0)
	}
	return step, 0
}

// FadeAfterPlayhead fades the part of the plot after the playhead.
func (pl *Plotter) FadeAfterPlayhead(p *Plot) {
	a := p.Area
	if x := p.Edge(pl.Now); x < a.X+a.W {
		pl.List.Rect(draw.Rect{X: x, Y: a.Y, W: a.X + a.W - x, H: a.H}, 0, pl.Theme.Background.Fade(0.38))
	}
}

// DrawPlayhead draws the playhead as a vertical line, if it is in the window.
func (pl *Plotter) DrawPlayhead(p *Plot) {
	a := p.Area
	x := p.Edge(pl.Now)
	if p.Contains(pl.Now) {
		pl.List.Rect(draw.Rect{X: x - 0.75, Y: a.Y, W: 1.5, H: a.H}, 0, pl.Theme.Text)
	}
}

// DrawLaneName draws the name of server or client t, with its state underneath if that fits. left is the start of the
// name column, and y is the lane's centre.
func (pl *Plotter) DrawLaneName(p *Plot, left, y, laneHeight float32, t thing.Thing, name, state string) {
	const minHeightForState = 33
	th := pl.Theme
	scrolledAway := y < p.Area.Y+pl.Pt(5) || y > p.Area.Y+p.Area.H-pl.Pt(5)
	if scrolledAway {
		return
	}

	r := draw.Rect{X: left + 6, Y: y - laneHeight/2, W: p.Area.X - left - 10, H: laneHeight}

	if pl.IsSelectedOrHovered(t) {
		pl.List.Box(draw.CentredWithin(draw.Rect{W: r.W, H: min(laneHeight, pl.Pt(40))}, r.Center(), r), 5, th.Raised, th.Dim, 1)
	}

	if state != "" && laneHeight >= pl.Pt(minHeightForState) && pl.Width(state, draw.Sans, canvas.Small) <= r.W-5 {
		pl.Text(draw.Point{X: r.X + 6, Y: y + pl.Pt(9)}, state, draw.Sans, canvas.Small, draw.Left, th.Dim)
		y -= pl.Pt(7) // the name moves up, above the state
	}
	pl.Text(draw.Point{X: r.X + 6, Y: y}, name, draw.SansBold, canvas.Body, draw.Left, th.Text)

	pl.AddThing(t, ui.Node{
		ID: t.ID(), Role: ui.RoleImage, Label: name, Value: state, Rect: r,
		Focusable: true, Selected: pl.Selected == t,
	})
}

// DrawScrollbar draws a scrollbar to the right of p.Area if the content overflows. The caller must have set p.Hidden.
// top is the scroll offset.
func (pl *Plotter) DrawScrollbar(p *Plot, top float32) {
	if a := p.Area; p.Hidden > 0 {
		share := a.H / (a.H + p.Hidden) // visible fraction of the content
		pl.List.Rect(draw.Rect{X: a.X + a.W + 5, Y: a.Y + top*share, W: 4, H: a.H * share}, 2, pl.Theme.Down)
	}
}

// AddListed adds a tree node for the element at the given point, so that screen readers and the keyboard can reach it.
// about identifies the explanation it opens.
func (pl *Plotter) AddListed(p *Plot, about story.Subject, id, label, value string, at draw.Point) {
	p.Targets = append(p.Targets, Target{About: about, ID: id})
	r := draw.SquareWithin(at, pl.MinHitSize(), p.Area)
	pl.Tree.Add(ui.Node{ID: id, Role: ui.RoleImage, Label: label, Value: value, Rect: r, Focusable: true})
}

// MaxListed limits the number of elements that a view adds with AddListed. A history's contradictory operations are
// exempt.
const MaxListed = 30
