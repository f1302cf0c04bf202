package scene

import (
	"math"
	"strconv"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// plotter draws the axes, headings and labels of the views of a whole run.
type plotter struct {
	*canvas
	now netsim.Time
}

// HallType is the value of Options.Type at which all text in the views of a whole run has at least 20
// points.
const HallType = 1.7

// Window is the range of time that a view shows.
type Window struct{ From, To netsim.Time }

// shortestWindow limits the zoom.
const shortestWindow = netsim.Time(time.Millisecond)

// Length returns the length of the window.
func (w Window) Length() netsim.Time { return w.To - w.From }

// Contains reports whether a time is in the window.
func (w Window) Contains(at netsim.Time) bool { return w.From <= at && at <= w.To }

// Moved returns the window later by a share of its length.
func (w Window) Moved(share float64) Window {
	d := netsim.Time(share * float64(w.Length()))
	return Window{w.From + d, w.To + d}
}

// Scaled returns the window longer by a factor. The time at keeps its place.
func (w Window) Scaled(factor float64, at netsim.Time) Window {
	factor = min(max(factor, float64(shortestWindow)/float64(max(w.Length(), 1))), 16)
	return Window{at - netsim.Time(float64(at-w.From)*factor), at + netsim.Time(float64(w.To-at)*factor)}
}

// Within moves and shortens the window, so that it shows a part of a run with the given end.
func (w Window) Within(end netsim.Time) Window {
	length := min(max(w.Length(), shortestWindow), max(end+end/32, netsim.Time(time.Second)))
	from := max(min(w.From, end-length*3/4), 0)
	return Window{from, from + length}
}

// Around returns a window with two times and a margin.
func Around(from, to netsim.Time) Window {
	margin := max((to-from)/8, 5*shortestWindow)
	return Window{max(from-margin, 0), to + margin}
}

// Plot describes the layout of a view of a whole run. Reuse it for the next frame.
type Plot struct {
	Window
	Area draw.Rect // the window reaches from its left edge to its right edge
	// Hidden is the height of the contents that have no room, in points.
	Hidden float32
	// Coarse reports that the window is too long to show each message.
	Coarse  bool
	Targets []Target
}

// Target is an element of a plot with a story.
type Target struct {
	About story.Subject
	// ID is that of its node, if it has one.
	ID string
	// Side is the index of its future in a pair.
	Side int

	a, b   draw.Point // the element is a line between these
	radius float32    // with this half width; negative for one that yields to others
}

// X returns the position of a time. It may be far outside the area.
func (p *Plot) X(at netsim.Time) float32 {
	return p.Area.X + p.Area.W*float32(float64(at-p.From)/float64(max(p.Length(), 1)))
}

// edge is like X, but stays near the area.
func (p *Plot) edge(at netsim.Time) float32 {
	return min(max(p.X(at), p.Area.X-8), p.Area.X+p.Area.W+8)
}

// TimeAt returns the time at x.
func (p *Plot) TimeAt(x float32) netsim.Time {
	return p.From + netsim.Time(float64((x-p.Area.X)/max(p.Area.W, 1))*float64(p.Length()))
}

// Pick returns the story of the element nearest to a point, within a distance.
func (p *Plot) Pick(at draw.Point, reach float32) (about story.Subject) {
	for i := range p.Targets {
		t := &p.Targets[i]
		if t.ID != "" || at.X < t.a.X-48 || at.X > t.b.X+48 {
			continue
		}
		dx, dy := t.b.X-t.a.X, t.b.Y-t.a.Y
		k := min(max(((at.X-t.a.X)*dx+(at.Y-t.a.Y)*dy)/max(dx*dx+dy*dy, 1e-6), 0), 1)
		if d := float32(math.Hypot(float64(t.a.X+k*dx-at.X), float64(t.a.Y+k*dy-at.Y))) - t.radius; d < reach {
			reach, about = d, t.About
		}
	}
	return about
}

// target adds a line for Pick. a is not to the right of b.
func (p *Plot) target(about story.Subject, a, b draw.Point, radius float32) {
	p.Targets = append(p.Targets, Target{About: about, a: a, b: b, radius: radius})
}

// listed adds an element to the list for screen readers and the keyboard.
func (pl *plotter) listed(p *Plot, about story.Subject, id, label, value string, at draw.Point) {
	p.Targets = append(p.Targets, Target{About: about, ID: id})
	pl.Tree.Add(ui.Node{ID: id, Role: ui.RoleImage, Label: label, Value: value, Rect: around(at, pl.Options.hit(), p.Area), Focusable: true})
}

// mostListed is the length of that list.
const mostListed = 30

// beginPlot lays out a plot with names at the left and a time axis above, and draws the axis.
func (pl *plotter) beginPlot(p *Plot, area draw.Rect, w Window, names float32) {
	th, top := pl.theme, pl.pt(24)
	*p = Plot{Window: w, Targets: p.Targets[:0],
		Area: draw.Rect{X: area.X + names, Y: area.Y + top, W: max(area.W-names-14, 1), H: max(area.H-top, 1)}}
	pl.taken = pl.taken[:0]
	step, digits := tickStep(float64(w.Length()) * float64(pl.pt(76)/p.Area.W))
	y, flag := area.Y+pl.pt(11), draw.Rect{}
	if now := pl.now; w.Contains(now) {
		label := pl.texts.begin().clock(now).str(" s").end()
		flag = centred(draw.Rect{W: pl.width(label, draw.SansBold, sizeNote) + pl.pt(12), H: pl.pt(18)}, draw.Point{X: p.X(now), Y: y}, area)
		pl.List.Rect(flag, 4, th.Text)
		pl.text(flag.Center(), label, draw.SansBold, sizeNote, draw.Center, th.Background)
	}
	for at := (w.From + step - 1) / step * step; at <= w.To; at += step {
		mid, label := draw.Point{X: p.X(at), Y: y}, strconv.FormatFloat(at.Duration().Seconds(), 'f', digits, 64)+" s"
		pl.List.Rect(draw.Rect{X: mid.X - 0.5, Y: p.Area.Y - 3, W: 1, H: p.Area.H + 3}, 0, th.Line.Fade(0.55))
		if r := pl.textRect(mid, pl.width(label, draw.Sans, sizeNote)+8, sizeNote, draw.Center); inside(r, area) && r.Intersect(flag).Empty() {
			pl.text(mid, label, draw.Sans, sizeNote, draw.Center, th.Dim)
		}
	}
}

// tickStep returns a round distance of at least so many nanoseconds, and its decimals in seconds.
func tickStep(least float64) (step netsim.Time, digits int) {
	for step, digits = 1e5, 4; step < 1e17; step, digits = step*10, max(digits-1, 0) {
		for _, k := range [...]netsim.Time{1, 2, 5} {
			if float64(k*step) >= least {
				return k * step, digits
			}
		}
	}
	return step, 0
}

// plotPlayhead draws the playhead. With veil, the part after it becomes faint.
func (pl *plotter) plotPlayhead(p *Plot, veil bool) {
	a, x := p.Area, p.edge(pl.now)
	if veil && x < a.X+a.W {
		pl.List.Rect(draw.Rect{X: x, Y: a.Y, W: a.X + a.W - x, H: a.H}, 0, pl.theme.Background.Fade(0.38))
	}
	if p.Contains(pl.now) {
		pl.List.Rect(draw.Rect{X: x - 0.75, Y: a.Y, W: 1.5, H: a.H}, 0, pl.theme.Text)
	}
}

// plotLabel writes a text around a point, unless another one is there. It reports whether it did.
func (pl *plotter) plotLabel(p *Plot, at draw.Point, s string, font draw.Font, c draw.Color) bool {
	r := pl.textRect(at, pl.width(s, font, sizeNote)+6, sizeNote, draw.Center)
	r.X = max(min(r.X, p.Area.X+p.Area.W-r.W), p.Area.X)
	if !inside(r, p.Area.Inset(-0.5)) || !pl.free(r) {
		return false
	}
	pl.take(r)
	pl.List.Rect(r, 3, pl.theme.Background.Fade(0.82))
	pl.text(r.Center(), s, font, sizeNote, draw.Center, c)
	return true
}

// wrapped writes a text in at most so many lines at the top of r, and returns its height. With the
// colour 0, it only measures.
func (cv *canvas) wrapped(r draw.Rect, s string, font draw.Font, size float32, most int, c draw.Color) float32 {
	if s == "" {
		return 0
	}
	line := cv.pt(size * 1.32)
	cv.lines = text.AppendWrap(cv.lines[:0], font, cv.pt(size), s, max(r.W, 1))
	if len(cv.lines) > most {
		cv.lines = append(cv.lines[:most-1], cv.fit(cv.lines[most-1]+" "+cv.lines[most], font, size, r.W))
	}
	for i := 0; i < len(cv.lines) && c != 0; i++ {
		cv.text(draw.Point{X: r.X, Y: r.Y + line*(float32(i)+0.5)}, cv.lines[i], font, size, draw.Left, c)
	}
	return line * float32(len(cv.lines))
}

// plotTip explains the element at a point, in a box beside it. On a phone, the box covers the time axis
// instead of the lanes, and the details are left to the story.
func (pl *plotter) plotTip(p *Plot, at draw.Point, title, detail string) {
	th, pad := pl.theme, pl.pt(8)
	if pl.Options.Narrow {
		box := draw.Rect{X: p.Area.X - pl.pt(38), Y: p.Area.Y - pl.pt(24), W: p.Area.W + pl.pt(38) + 10}
		in := draw.Rect{X: box.X + pad, Y: box.Y + pad/2, W: box.W - 2*pad}
		box.H = pl.wrapped(in, title, draw.SansBold, sizeNote, 2, 0) + pad
		pl.List.Clip(box.Inset(-1))
		pl.List.Box(box, 6, th.Panel, th.Down, 1)
		pl.wrapped(in, title, draw.SansBold, sizeNote, 2, th.Text)
		pl.List.Clip(p.Area)
		return
	}
	in := draw.Rect{W: min(max(pl.width(title, draw.SansBold, sizeNote), pl.width(detail, draw.Sans, sizeNote))+2, pl.pt(270), p.Area.W-2*pad-2)}
	box := draw.Rect{W: in.W + 2*pad, H: pl.wrapped(in, title, draw.SansBold, sizeNote, 4, 0) + pl.wrapped(in, detail, draw.Sans, sizeNote, 4, 0) + 2*pad}
	mid := draw.Point{X: at.X + box.W/2 + pad, Y: at.Y + box.H/2 + 2*pad}
	if mid.Y+box.H/2 > p.Area.Y+p.Area.H {
		mid.Y = 2*at.Y - mid.Y
	}
	box = centred(box, mid, p.Area.Inset(1))
	pl.List.Box(box, 6, th.Panel, th.Down, 1)
	in.X, in.Y = box.X+pad, box.Y+pad
	in.Y += pl.wrapped(in, title, draw.SansBold, sizeNote, 4, th.Text)
	pl.wrapped(in, detail, draw.Sans, sizeNote, 4, th.Dim)
}

// plotHeading writes a finding at the top of an area, and takes its room from the area.
func (pl *plotter) plotHeading(area *draw.Rect, id, title, detail string, c draw.Color) {
	in := draw.Rect{X: area.X + 26, Y: area.Y + 6, W: area.W - 40}
	in.Y += pl.wrapped(in, title, draw.SansBold, 14, 2, c)
	if lines := int(area.H * 0.22 / pl.pt(17)); lines > 1 {
		in.Y += pl.wrapped(in, detail, draw.Sans, sizeBody, lines, pl.theme.Text)
	}
	h := min(in.Y+8-area.Y, area.H)
	pl.List.Rect(draw.Rect{X: area.X + 14, Y: area.Y + 6, W: 3, H: max(h-14, 0)}, 1.5, c)
	pl.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: title, Value: detail, Rect: draw.Rect{X: area.X, Y: area.Y, W: area.W, H: h}})
	area.Y, area.H = area.Y+h, area.H-h
}

// plotName writes the name of a lane and, with room, a line below it. y is the middle of the lane.
func (pl *plotter) plotName(p *Plot, left, y, pitch float32, t Thing, name, state string) {
	th, r := pl.theme, draw.Rect{X: left + 6, Y: y - pitch/2, W: p.Area.X - left - 10, H: pitch}
	if y < p.Area.Y+pl.pt(5) || y > p.Area.Y+p.Area.H-pl.pt(5) {
		return
	}
	if pl.Options.Selected == t || pl.Options.Hover == t {
		pl.List.Box(centred(draw.Rect{W: r.W, H: min(pitch, pl.pt(40))}, r.Center(), r), 5, th.Raised, th.Dim, 1)
	}
	if state != "" && pitch >= pl.pt(33) && pl.width(state, draw.Sans, sizeNote) <= r.W-5 {
		pl.text(draw.Point{X: r.X + 6, Y: y + pl.pt(9)}, state, draw.Sans, sizeNote, draw.Left, th.Dim)
		y -= pl.pt(7)
	}
	pl.text(draw.Point{X: r.X + 6, Y: y}, name, draw.SansBold, sizeBody, draw.Left, th.Text)
	pl.addThing(t, ui.Node{ID: t.ID(), Role: ui.RoleImage, Label: name, Value: state, Rect: r, Focusable: true, Selected: pl.Options.Selected == t})
}

// plotScrollbar shows that there are more lanes.
func (pl *plotter) plotScrollbar(p *Plot, top float32) {
	if a := p.Area; p.Hidden > 0 {
		k := a.H / (a.H + p.Hidden)
		pl.List.Rect(draw.Rect{X: a.X + a.W + 5, Y: a.Y + top*k, W: 4, H: a.H * k}, 2, pl.theme.Down)
	}
}
