// Package leases draws a leader's lease and its followers' promises as bars on one axis of true time.
//
//	Time  0.150 s                     now          0.450 s
//	S1    [#lease######################|:::::65 ms left::]
//	S2    -[ promise to S1 ]   [#leads#|
//	S3    -[ promise to S1 ]           |
//	                       |_no majority backs the lease_|
//
// A bar starts at its latest renewal, and a thin line before it stands for the earlier ones. The simulator supplies all
// times, in cluster.View.Leases. arrange (layout.go) selects what to show, and [Draw] paints it.
package leases

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// Unscaled metrics.
const (
	axisHeight    = 20
	lanePitch     = 21
	barHeight     = 18
	bracketHeight = 24
	sideMargin    = 10 // as in the log table
	namesWidth    = 52 // as in the log table
	padding       = 6  // around a label
)

// Split divides area between the logs of n servers and the bars below them. The bars get no space on a phone, or if the
// logs would become illegible.
func Split(style canvas.Style, area draw.Rect, n int) (logs, bars draw.Rect) {
	const (
		minLanes, maxLanes       = 3, 5
		headingAndLegend, logRow = 66, 22
		minWidth                 = 300
	)
	spare := area.H - style.Pt(headingAndLegend+logRow*float32(n)+axisHeight+bracketHeight)
	lanes := min(int(spare/style.Pt(lanePitch)), n, maxLanes)
	if style.Narrow || area.W < style.Pt(minWidth) || lanes < min(n, minLanes) {
		return area, draw.Rect{}
	}

	logs, bars = area, area
	bars.H = style.Pt(axisHeight + lanePitch*float32(lanes) + bracketHeight)
	logs.H -= bars.H
	bars.Y += logs.H
	return logs, bars
}

// Draw draws the bars in an area that [Split] returned.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect) {
	if len(v.Leases) == 0 {
		return
	}
	room := int((area.H-cv.Pt(axisHeight+bracketHeight))/cv.Pt(lanePitch) + 0.5)
	p := painter{Canvas: cv, layout: arrange(v, room), now: v.Now, left: area.X + cv.Pt(sideMargin)}
	p.plot = draw.Rect{X: p.left, Y: area.Y + cv.Pt(axisHeight), W: area.W - cv.Pt(2*sideMargin), H: cv.Pt(lanePitch) * float32(len(p.lanes))}
	draw.CutLeft(&p.plot, cv.Pt(namesWidth))
	if len(v.Servers) > room { // a lane may name several servers
		draw.CutLeft(&p.plot, cv.Pt(namesWidth/2))
	}

	cv.Tree.Add(ui.Node{ID: "leases", Role: ui.RoleGroup, Label: "Leases and promises", Rect: area})
	p.drawAxis()
	for i := range p.lanes {
		p.drawLane(&p.lanes[i], p.plot.Y+cv.Pt(lanePitch)*float32(i))
	}
	x := p.x(p.now)
	cv.List.Line(cv.Theme.Text, cv.Pt(1.25), draw.Point{X: x, Y: p.plot.Y - cv.Pt(2)}, draw.Point{X: x, Y: p.plot.Y + p.plot.H})
	if p.omitted > 0 {
		more := cv.Texts.Begin().Num(uint64(p.omitted)).Str(" more").End()
		cv.Text(draw.Point{X: p.left, Y: p.plot.Y + p.plot.H + cv.Pt(barHeight/2)}, more, draw.Sans, canvas.Small, draw.Left, cv.Theme.Dim)
	}
	if p.lease != nil && !cv.Damage.IsHidden() { // the bracket could give away an answer
		p.drawBracket()
	}
}

// painter draws a layout.
type painter struct {
	*canvas.Canvas
	layout
	now  netsim.Time
	left float32   // the left edge of the names
	plot draw.Rect // the lanes, without their names
}

// x returns the position of a time, clamped to the axis.
func (p *painter) x(at netsim.Time) float32 {
	return p.plot.X + p.plot.W*draw.Clamp(float32(at-p.from)/float32(p.to-p.from), 0, 1)
}

// span returns the bounds of a bar between two times, in the lane at y.
func (p *painter) span(from, to netsim.Time, y float32) draw.Rect {
	return draw.Rect{X: p.x(from), Y: y, W: max(p.x(to)-p.x(from), 0), H: p.Pt(barHeight)}
}

// drawAxis labels the present, and each end of the axis that isn't too close to it.
func (p *painter) drawAxis() {
	y := p.plot.Y - p.Pt(axisHeight/2)
	p.Text(draw.Point{X: p.left, Y: y}, "Time", draw.SansBold, canvas.Small, draw.Left, p.Theme.Dim)
	p.Text(draw.Point{X: p.x(p.now), Y: y}, "now", draw.SansBold, canvas.Small, draw.Center, p.Theme.Text)

	clearance := p.Width("now", draw.SansBold, canvas.Small)/2 + p.Pt(padding)
	label := func(at netsim.Time, room float32, align draw.Align) {
		clock := p.FirstFitting(room-clearance, draw.Sans, canvas.Small, p.Texts.Begin().Clock(at).Str(" s").End())
		p.Text(draw.Point{X: p.x(at), Y: y}, clock, draw.Sans, canvas.Small, align, p.Theme.Dim)
	}
	label(p.from, p.x(p.now)-p.x(p.from), draw.Left)
	label(p.to, p.x(p.to)-p.x(p.now), draw.Right)
}

// drawLane draws a lane's name and bars at y, and adds its node.
func (p *painter) drawLane(l *lane, y float32) {
	t := &p.Texts
	names := t.Begin().Members(l.servers, "S").End()
	count := t.Begin().Plural(len(l.servers), "server", "servers").End()
	shown := p.FirstFitting(p.plot.X-p.left-p.Pt(padding), draw.SansBold, canvas.Small, names, count)
	p.Text(draw.Point{X: p.left, Y: y + p.Pt(barHeight/2)}, shown, draw.SansBold, canvas.Small, draw.Left, p.Theme.Text)

	drawnUntil := p.from
	for i := range l.bars {
		bar := &l.bars[i]
		before := p.span(max(bar.Began, drawnUntil), bar.Renewed, y)
		if hasTitle := p.drawBar(bar, y); !hasTitle {
			long, medium, short := p.titles(bar)
			p.write(&before, draw.Right, p.Theme.Text, long, medium, short)
		}
		p.drawEarlierRenewals(before, bar.Term)
		drawnUntil = bar.Until
	}
	if l.leads && drawnUntil <= p.now {
		wordings := []string{"no lease"}
		if l.awaitsGet {
			wordings = []string{"no lease before its first Get", "no lease: no Get yet", "no lease"}
		}
		p.write(new(p.span(p.now, p.to, y)), draw.Left, p.Theme.Dim, wordings...)
	}

	id := t.Begin().Str("leases/").Num(uint64(l.servers[0])).End()
	p.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: names, Value: p.describe(l), Rect: p.span(p.from, p.to, y)})
}

// drawEarlierRenewals draws a thin line through r, so that the time before a renewal doesn't look like a gap.
func (p *painter) drawEarlierRenewals(r draw.Rect, term raft.Term) {
	if r.W > 0 {
		line := draw.Rect{X: r.X, Y: r.Center().Y - p.Pt(1), W: r.W, H: p.Pt(2)}
		p.List.Rect(line, 0, p.StrokeColor(p.Theme.Term(term)))
	}
}

// drawBar draws a period with its labels. A leader's bar is filled, a follower's is open, and time still to run is pale.
// It reports whether the title fitted.
func (p *painter) drawBar(bar *cluster.LeasePeriod, y float32) (hasTitle bool) {
	th := p.Theme
	color := th.Term(bar.Term)
	past := p.span(bar.Renewed, min(bar.Until, p.now), y)
	ahead := p.span(p.now, bar.Until, y)
	paint := func(r draw.Rect, fill, stroke draw.Color) {
		if r.W > 0 {
			p.List.Box(r, min(p.Pt(2), r.W/2), fill, stroke, p.Pt(1.5))
		}
	}

	pastInk := th.Text
	if bar.Kind == cluster.PeriodPromise {
		paint(ahead, 0, th.Background.Mix(p.StrokeColor(color), 0.45))
		paint(past, th.Panel, p.StrokeColor(color))
	} else {
		paint(ahead, th.Background.Mix(color, 0.25), 0)
		paint(past, color, 0)
		pastInk = th.OnTerm
	}
	if bar.Until > p.to { // it continues beyond the axis
		tip := draw.Point{X: ahead.X + ahead.W + p.Pt(sideMargin/2), Y: ahead.Center().Y}
		draw.Chevron(p.List, tip, p.Pt(4), draw.Point{X: 1}, p.StrokeColor(color))
	}

	// No label crosses the line of the present. The title goes in the longer part.
	if bar.Reader != 0 && bar.ReadAt >= max(bar.Renewed, p.from) {
		p.drawRead(bar, &past)
	}
	long, medium, short := p.titles(bar)
	if past.W >= ahead.W {
		hasTitle = p.write(&past, draw.Left, pastInk, long, medium, short)
	} else {
		hasTitle = p.write(&ahead, draw.Left, th.Text, long, medium, short)
	}
	p.write(&ahead, draw.Right, th.Text, p.Texts.Begin().Duration(bar.Until.Sub(p.now)).Str(" left").End())
	return hasTitle
}

// drawRead marks the last read that a lease served, and shrinks free to the longer part beside the mark.
func (p *painter) drawRead(lease *cluster.LeasePeriod, free *draw.Rect) {
	at := draw.Point{X: p.x(lease.ReadAt), Y: free.Center().Y}
	wrong := p.Damage.WrongResult()
	isWrong := wrong != nil && wrong.Client == lease.Reader && wrong.Call <= lease.ReadAt && lease.ReadAt <= wrong.Return
	if isWrong {
		p.DrawCauseBadge(at, p.Pt(7))
	} else {
		p.List.Circle(at, p.Pt(3.5), p.Theme.OnTerm, 0, 0)
	}

	after := *free
	before := draw.CutLeft(&after, min(at.X-free.X, free.W))
	before.W -= p.Pt(padding)
	label := p.Texts.Begin().Client(lease.Reader).Str("'s read").End()
	draw.CutLeft(&after, min(p.Pt(padding), after.W))
	if before.W >= after.W {
		p.write(&before, draw.Right, p.Theme.OnTerm, label)
	} else {
		p.write(&after, draw.Left, p.Theme.OnTerm, label)
	}

	*free = before
	if after.W > before.W {
		*free = after
	}
}

// write draws the first text that fits at the left or right end of free, and removes its space from free.
func (p *painter) write(free *draw.Rect, align draw.Align, ink draw.Color, texts ...string) (fitted bool) {
	text := p.FirstFitting(free.W-p.Pt(1.5*padding), draw.Sans, canvas.Small, texts...)
	if text == "" {
		return false
	}
	used := p.Width(text, draw.Sans, canvas.Small) + p.Pt(1.5*padding)
	at := draw.Point{X: free.X + free.W - p.Pt(padding), Y: free.Center().Y}
	if align == draw.Left {
		at.X = free.X + p.Pt(padding)
		free.X += used
	}
	free.W -= used
	p.Text(at, text, draw.Sans, canvas.Small, align, ink)
	return true
}

// titles returns three names for a bar.
func (p *painter) titles(bar *cluster.LeasePeriod) (long, medium, short string) {
	t := &p.Texts
	switch {
	case bar.Kind == cluster.PeriodLease:
		return "lease: answers reads without asking the others", "lease: answers reads alone", "lease"
	case bar.Kind == cluster.PeriodLeadership:
		long = t.Begin().Str("leads term ").Num(uint64(bar.Term)).End()
		return long, long, "leads"
	case bar.Leader == raft.None:
		return "promise: ignores candidates", "ignores candidates", "promise"
	}
	medium = t.Begin().Str("promise to ").Server(bar.Leader).End()
	long = t.Begin().Str(medium).Str(": ignores candidates").End()
	if bar.Crashed {
		long = t.Begin().Str(medium).Str(", lost in a crash").End()
	}
	return long, medium, "promise"
}

// describe returns a lane's screen reader text.
func (p *painter) describe(l *lane) string {
	text := "no lease or promise"
	for i := range l.bars {
		bar := &l.bars[i]
		_, title, _ := p.titles(bar)
		t := p.Texts.Begin()
		if i > 0 {
			t.Str(text).Str("; ")
		}
		text = t.Str(title).Str(" from ").Clock(bar.Renewed).Str(" to ").Clock(bar.Until).Str(" s").End()
	}
	return text
}

// drawBracket marks the time in which the lease has no majority behind it, if there is any.
func (p *painter) drawBracket() {
	const label = "no majority backs the lease"
	r := p.span(p.lease.UnbackedFrom, p.lease.UnbackedUntil, p.plot.Y+p.plot.H)
	if r.W == 0 {
		return
	}
	bottom := r.Y + p.Pt(5)
	p.List.Line(p.Theme.Warning, p.Pt(1.5),
		draw.Point{X: r.X, Y: r.Y}, draw.Point{X: r.X, Y: bottom}, draw.Point{X: r.X + r.W, Y: bottom}, draw.Point{X: r.X + r.W, Y: r.Y})

	half := p.Width(label, draw.SansBold, canvas.Small) / 2
	at := draw.Point{X: draw.Clamp(r.Center().X, p.plot.X+half, p.plot.X+p.plot.W-half), Y: bottom + p.Pt(10)}
	p.Text(at, label, draw.SansBold, canvas.Small, draw.Center, p.Theme.Warning)
	times := p.Texts.Begin().Str("from ").Clock(p.lease.UnbackedFrom).Str(" to ").Clock(p.lease.UnbackedUntil).Str(" s").End()
	p.Tree.Add(ui.Node{ID: "leases/unbacked", Role: ui.RoleText, Label: label, Value: times, Rect: r})
}
