package figures

import (
	"strconv"
	"time"

	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// plot is an area with a horizontal time axis, filled in up to the frame's current time.
type plot struct {
	list     *draw.List
	theme    *ui.Theme
	from, to netsim.Time // axis range
	now      netsim.Time
	lanes    draw.Rect
}

func newPlot(frame scene.Frame, from, to netsim.Time, lanes draw.Rect) plot {
	return plot{list: frame.List, theme: frame.Options.Theme, from: from, to: to, now: frame.View.Now, lanes: lanes}
}

func (p *plot) x(at netsim.Time) float32 {
	return p.lanes.X + p.lanes.W*float32(at-p.from)/float32(max(p.to-p.from, 1))
}

// axis draws labelled grid lines at round offsets from p.from.
func (p *plot) axis() {
	const labelWidth = 62
	length := p.to.Sub(p.from)
	step := time.Millisecond
	for i := 0; length/step > time.Duration(p.lanes.W/labelWidth); i++ {
		step = step * [...]time.Duration{4, 5, 4}[i%3] / 2 // 1, 2, 5, 10 and so on
	}

	bottom := p.lanes.Y + p.lanes.H
	for since := time.Duration(0); since <= length; since += step {
		x := p.x(p.from.Add(since))
		p.list.Line(p.theme.Line, 1, draw.Point{X: x, Y: p.lanes.Y + 6}, draw.Point{X: x, Y: bottom})
		label := strconv.FormatInt(since.Milliseconds(), 10) + " ms"
		x = min(x, p.lanes.X+p.lanes.W-labelWidth/4)
		p.list.Text(draw.Point{X: x, Y: bottom + axisHeight/2}, label, draw.Sans, smallText, draw.Center, p.theme.Dim)
	}
}
