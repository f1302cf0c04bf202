// Package written draws a diagram of a hand-written history.
//
// A history is a list of operations with their start and end times. Each client has a row, and each operation is a bar.
// If the history is linearizable, numbered points show an order that explains it. If it is not, the operations that
// contradict each other are red.
package written

import (
	"slices"
	"strconv"

	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// WrittenHistory is the input to [Draw]. A hand-written history has no real clock, so the diagram spaces its times
// evenly.
type WrittenHistory struct {
	*history.Answer
	// Asking hides the order and any contradiction while the reader is being asked whether the history is linearizable.
	Asking bool
	// OmitTimes leaves the axis without numbers.
	OmitTimes bool
}

// VerdictColor returns the colour in which to show the verdict.
func (in WrittenHistory) VerdictColor(th *ui.Theme) draw.Color {
	switch {
	case in.Linearizable == check.No:
		return th.Danger
	case in.Decided(): // linearizable, and every "?" result is known
		return th.OK
	}
	return th.Warning
}

// Height returns the diagram's height at the given width.
func Height(cv *canvas.Canvas, width float32, in WrittenHistory) float32 {
	return layOut(cv, draw.Rect{W: width}, in).height()
}

// Draw draws the operations as bars, showing either the linearization points or the results that contradict each other.
func Draw(cv *canvas.Canvas, area draw.Rect, in WrittenHistory) {
	p := layOut(cv, area, in)
	p.drawAxis()
	p.drawClientNames()
	for i := range p.bars {
		p.drawBar(i)
	}
	if !in.Asking {
		p.drawOrder()
	}
}

// drawAxis draws a vertical line at each start and end time, labelled if there's space.
func (p *writtenPlot) drawAxis() {
	lastLabelEnd := p.area.X
	for _, t := range p.times {
		if t == history.Never { // the end of an operation without a reply
			break
		}
		at := draw.Point{X: p.x(t), Y: p.area.Y + p.Pt(10)}
		label := p.FormatTime(t)
		belowLabel := p.Pt(axisHeight - 4)
		p.List.Rect(draw.Rect{X: at.X - 0.5, Y: p.area.Y + belowLabel, W: 1, H: p.height() - belowLabel}, 0, p.Theme.Line)
		half := p.Width(label, draw.Sans, canvas.Small)/2 + 2
		fits := at.X-half >= lastLabelEnd && at.X+half <= p.area.X+p.area.W
		if fits && !p.OmitTimes {
			p.Text(at, label, draw.Sans, canvas.Small, draw.Center, p.Theme.Dim)
			lastLabelEnd = at.X + half
		}
	}
}

// drawClientNames labels each client's first row.
func (p *writtenPlot) drawClientNames() {
	for row, client := range p.rowClients {
		if row == 0 || client != p.rowClients[row-1] {
			name := p.Fit(client, draw.SansBold, canvas.Body, p.maxNameWidth()+1)
			p.Text(draw.Point{X: p.area.X, Y: p.y(row)}, name, draw.SansBold, canvas.Body, draw.Left, p.Theme.Text)
		}
	}
}

// drawBar draws the i-th operation with its label, and adds its node. A Get is hollow unless it's part of the
// contradiction, and an operation without a reply is dashed.
func (p *writtenPlot) drawBar(i int) {
	o := &p.Ops[i]
	b := &p.bars[i]
	th := p.Theme
	r := draw.Rect{X: b.from - 1, Y: p.y(b.row) - p.Pt(6), W: b.to - b.from + 2, H: p.Pt(12)}

	fill := th.Raised.Mix(th.Dim, 0.18)
	line := th.Dim
	ink := th.Text
	description := "from " + p.FormatTime(o.Start) + " to " + p.FormatTime(o.End)
	switch {
	case !p.Asking && slices.Contains(p.Proof, i): // Proof lists the operations that can't be linearized
		fill = th.Background.Mix(th.Danger, 0.2)
		line = th.Danger
		ink = th.Danger
		description += ", part of the contradiction"
	case o.Kind == history.Get:
		fill = th.Background
	}

	if o.Pending() {
		description = "from " + p.FormatTime(o.Start) + ", without a reply"
		p.List.DashedBox(r, 3, fill, line, 1.25, 5, 3)
	} else {
		p.List.Box(r, min(3, r.W/2), fill, line, 1.25)
	}
	p.Text(draw.Point{X: b.labelX, Y: r.Y - p.Pt(13)}, b.label, draw.Sans, canvas.Body, draw.Left, ink)
	id := "written/operation/" + strconv.Itoa(i+1)
	p.Tree.Add(ui.Node{ID: id, Role: ui.RoleImage, Label: o.Client + ": " + o.String(), Value: description, Rect: r})
}

// drawOrder draws the numbered points at which the operations take effect.
func (p *writtenPlot) drawOrder() {
	for n, s := range p.Order {
		at := draw.Point{X: p.x(s.Point), Y: p.y(p.bars[s.Op].row)}
		rank := strconv.Itoa(n + 1)
		r := p.TextRect(at, p.Width(rank, draw.SansBold, canvas.Small)+p.Pt(11), canvas.Small+2, draw.Center)
		p.List.Rect(r, r.H/2, p.Theme.Accent)
		p.Text(at, rank, draw.SansBold, canvas.Small, draw.Center, p.Theme.OnAccent)
	}
}
