package plot

import (
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// Plotter draws the axes, headings and labels of the views of a whole run.
type Plotter struct {
	*canvas.Canvas
	Now netsim.Time // the playhead
}

// axisHeight is the room of the time axis, at scale 1.
const axisHeight = 24

// Begin lays out a plot with names at the left and a time axis above, and draws the axis.
func (pl *Plotter) Begin(p *Plot, area draw.Rect, w Window, names float32) {
	const scrollbarRoom = 14
	top := pl.Pt(axisHeight)
	*p = Plot{
		Window:  w,
		Area:    draw.Rect{X: area.X + names, Y: area.Y + top, W: max(area.W-names-scrollbarRoom, 1), H: max(area.H-top, 1)},
		Targets: p.Targets[:0],
	}
	pl.ReleaseAll()

	y := area.Y + pl.Pt(11)
	flag := pl.flag(p, area, y)
	pl.ticks(p, area, y, flag)
}

// flag writes the time of the playhead on the axis at y, if it is in the window. It returns its rectangle.
func (pl *Plotter) flag(p *Plot, area draw.Rect, y float32) draw.Rect {
	if !p.Contains(pl.Now) {
		return draw.Rect{}
	}
	label := pl.Texts.Begin().Clock(pl.Now).Str(" s").End()
	flag := draw.Rect{W: pl.Width(label, draw.SansBold, canvas.Small) + pl.Pt(12), H: pl.Pt(18)}
	flag = plane.Centred(flag, draw.Point{X: p.X(pl.Now), Y: y}, area)
	pl.List.Rect(flag, 4, pl.Theme.Text)
	pl.Text(flag.Center(), label, draw.SansBold, canvas.Small, draw.Center, pl.Theme.Background)
	return flag
}

// ticks draws a line for each round time, with a label at y unless the flag is there.
func (pl *Plotter) ticks(p *Plot, area draw.Rect, y float32, flag draw.Rect) {
	const minDistance = 76
	step, digits := tickStep(float64(p.Length()) * float64(pl.Pt(minDistance)/p.Area.W))
	for at := (p.From + step - 1) / step * step; at <= p.To; at += step {
		mid := draw.Point{X: p.X(at), Y: y}
		pl.List.Rect(draw.Rect{X: mid.X - 0.5, Y: p.Area.Y - 3, W: 1, H: p.Area.H + 3}, 0, pl.Theme.Line.Fade(0.55))

		label := strconv.FormatFloat(at.Duration().Seconds(), 'f', digits, 64) + " s"
		r := pl.TextRect(mid, pl.Width(label, draw.Sans, canvas.Small)+8, canvas.Small, draw.Center)
		if plane.Inside(r, area) && !plane.Overlap(r, flag) {
			pl.Text(mid, label, draw.Sans, canvas.Small, draw.Center, pl.Theme.Dim)
		}
	}
}

// tickStep returns a round distance of at least so many nanoseconds, and its decimals in seconds.
func tickStep(least float64) (step netsim.Time, digits int) {
	const shortest, longest = 1e5, 1e17
	digits = 4 // of the shortest
	for step = shortest; step < longest; step *= 10 {
		for _, k := range [...]netsim.Time{1, 2, 5} {
			if float64(k*step) >= least {
				return k * step, digits
			}
		}
		digits = max(digits-1, 0)
	}
	return step, 0
}

// Playhead draws the playhead. With veil, the part after it becomes faint.
func (pl *Plotter) Playhead(p *Plot, veil bool) {
	a := p.Area
	x := p.Edge(pl.Now)
	if veil && x < a.X+a.W {
		pl.List.Rect(draw.Rect{X: x, Y: a.Y, W: a.X + a.W - x, H: a.H}, 0, pl.Theme.Background.Fade(0.38))
	}
	if p.Contains(pl.Now) {
		pl.List.Rect(draw.Rect{X: x - 0.75, Y: a.Y, W: 1.5, H: a.H}, 0, pl.Theme.Text)
	}
}

// LaneName writes the name of a lane and, with room, its state below. y is the middle of the lane.
func (pl *Plotter) LaneName(p *Plot, left, y, pitch float32, t thing.Thing, name, state string) {
	const pitchForState = 33
	th := pl.Theme
	scrolledAway := y < p.Area.Y+pl.Pt(5) || y > p.Area.Y+p.Area.H-pl.Pt(5)
	if scrolledAway {
		return
	}

	r := draw.Rect{X: left + 6, Y: y - pitch/2, W: p.Area.X - left - 10, H: pitch}
	if pl.Picked(t) {
		pl.List.Box(plane.Centred(draw.Rect{W: r.W, H: min(pitch, pl.Pt(40))}, r.Center(), r), 5, th.Raised, th.Dim, 1)
	}
	if state != "" && pitch >= pl.Pt(pitchForState) && pl.Width(state, draw.Sans, canvas.Small) <= r.W-5 {
		pl.Text(draw.Point{X: r.X + 6, Y: y + pl.Pt(9)}, state, draw.Sans, canvas.Small, draw.Left, th.Dim)
		y -= pl.Pt(7)
	}
	pl.Text(draw.Point{X: r.X + 6, Y: y}, name, draw.SansBold, canvas.Body, draw.Left, th.Text)
	pl.AddThing(t, ui.Node{ID: t.ID(), Role: ui.RoleImage, Label: name, Value: state, Rect: r, Focusable: true, Selected: pl.Selected == t})
}

// Scrollbar shows that there are more lanes.
func (pl *Plotter) Scrollbar(p *Plot, top float32) {
	if a := p.Area; p.Hidden > 0 {
		k := a.H / (a.H + p.Hidden)
		pl.List.Rect(draw.Rect{X: a.X + a.W + 5, Y: a.Y + top*k, W: 4, H: a.H * k}, 2, pl.Theme.Down)
	}
}

// AddListed adds an element to the list for screen readers and the keyboard.
func (pl *Plotter) AddListed(p *Plot, about story.Subject, id, label, value string, at draw.Point) {
	p.Targets = append(p.Targets, Target{About: about, ID: id})
	pl.Tree.Add(ui.Node{ID: id, Role: ui.RoleImage, Label: label, Value: value, Rect: plane.Around(at, pl.Hit(), p.Area), Focusable: true})
}

// MaxListed is the length of that list.
const MaxListed = 30
