package timeline

import (
	"time"

	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// This file draws the time axis above the lanes, and the playhead: a vertical line topped by a flag that shows the
// current time.
//
// lc.strip maps times to x coordinates, and its Strip field bounds the lanes. Lengths are in points, and those that go
// through lc.Pt grow with the text.

// tickSteps lists the possible intervals between ticks.
var tickSteps = [...]time.Duration{
	100 * time.Millisecond, 200 * time.Millisecond, 500 * time.Millisecond,
	time.Second, 2 * time.Second, 5 * time.Second, 10 * time.Second, 20 * time.Second, 30 * time.Second,
	time.Minute, 2 * time.Minute, 5 * time.Minute, 10 * time.Minute, 20 * time.Minute, 30 * time.Minute,
	time.Hour, 2 * time.Hour, 6 * time.Hour, 12 * time.Hour, 24 * time.Hour,
}

// layOutFlag returns the flag's bounds and text.
func (lc *laneChart) layOutFlag(area draw.Rect) (draw.Rect, string) {
	const margin = 2
	label := lc.Texts.Begin().Clock(lc.now).Str(" s").End()
	w := lc.Width(label, draw.Sans, canvas.Small) + lc.Pt(10)
	h := lc.Pt(15)
	x := draw.Clamp(lc.strip.X(lc.now)-w/2, area.X+margin, area.X+area.W-w-margin)
	return draw.Rect{X: x, Y: max(lc.strip.Strip.Y-lc.Pt(5)-h, area.Y), W: w, H: h}, label
}

func (lc *laneChart) drawPlayhead(flag draw.Rect, label string) {
	lanes, th := lc.strip.Strip, lc.Theme
	lc.List.Rect(draw.Rect{X: lc.strip.X(lc.now) - 1, Y: lanes.Y - lc.Pt(5), W: 2, H: lanes.H + lc.Pt(8)}, 1, th.Text)
	lc.List.Rect(flag, lc.Pt(3), th.Text)
	lc.Text(flag.Center(), label, draw.Sans, canvas.Small, draw.Center, th.Background)
}

// drawTicks draws labelled ticks at round times, omitting labels that the flag would cover.
func (lc *laneChart) drawTicks(area, flag draw.Rect) {
	s := &lc.strip
	step := lc.tickStep()
	y := max(s.Strip.Y-lc.Pt(13), area.Y+lc.Pt(8))
	for at := time.Duration(0); at <= s.End.Duration(); at += step {
		p := draw.Point{X: s.X(netsim.Time(at)), Y: y}
		// Keep the first and last labels within the lanes' width.
		align := draw.Center
		switch {
		case at == 0:
			align = draw.Left
		case p.X+lc.Pt(16) > s.Strip.X+s.Strip.W:
			align = draw.Right
		}
		label := lc.tickLabel(at, step)
		r := lc.TextRect(p, lc.Width(label, draw.Sans, canvas.Small), canvas.Small, align)
		clearOfFlag := r.X+r.W < flag.X-2 || r.X > flag.X+flag.W+2
		if clearOfFlag {
			lc.Text(p, label, draw.Sans, canvas.Small, align, lc.Theme.Dim)
		}
		lc.List.Rect(draw.Rect{X: p.X - 0.5, Y: s.Strip.Y - lc.Pt(3), W: 1, H: lc.Pt(3)}, 0, lc.Theme.Line)
	}
}

// tickStep returns the smallest step that keeps the ticks far enough apart.
func (lc *laneChart) tickStep() time.Duration {
	const minDistance = 86 // unscaled
	s := &lc.strip
	for _, step := range tickSteps {
		if s.Strip.W*float32(float64(step)/float64(max(s.End, 1))) >= lc.Pt(minDistance) {
			return step
		}
	}
	return tickSteps[len(tickSteps)-1]
}

// tickLabel formats a tick's time in a unit that suits step: "2 min", "5 s" or "0.2 s".
func (lc *laneChart) tickLabel(at, step time.Duration) string {
	t := lc.Texts.Begin()
	switch {
	case step >= time.Minute:
		return t.Num(uint64(at / time.Minute)).Str(" min").End()
	case step >= time.Second:
		return t.Num(uint64(at / time.Second)).Str(" s").End()
	}
	tenths := uint64(at / (100 * time.Millisecond))
	return t.Num(tenths / 10).Str(".").Num(tenths % 10).Str(" s").End()
}
