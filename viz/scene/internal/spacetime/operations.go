package spacetime

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/known"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plot"
)

// eachOperation calls visit for the operations of the window, with their ends. running means that one has not ended.
func (d *diagram) eachOperation(visit func(c *cluster.Completion, to netsim.Time, running bool)) {
	for _, page := range d.Events.Pages {
		for i := range page.Done {
			visit(&page.Done[i], page.Done[i].At, false)
		}
	}
	open := d.Events.Last().Open
	for i := range open {
		visit(&open[i], d.Events.To, true)
	}
}

// operations draws each operation as a bar from its invocation to its return. The operations of a
// client that overlap share the height of its lane.
func (d *diagram) operations() {
	if d.p.Coarse || len(d.Events.Pages) == 0 {
		return
	}
	var counted, placed [script.MaxClients + 1]plot.Tracks
	d.eachOperation(func(c *cluster.Completion, to netsim.Time, _ bool) { counted[c.Client].Add(c.Invoked, to) })
	d.eachOperation(func(c *cluster.Completion, to netsim.Time, running bool) {
		track := placed[c.Client].Add(c.Invoked, to)
		if to < d.Window.From || c.Invoked > d.end {
			return
		}
		x := d.p.Edge(c.Invoked)
		h := d.barHeight() / float32(len(counted[c.Client]))
		y := d.y(chart.ClientNode(c.Client)) - d.barHeight()/2 + h*float32(track)
		d.operation(c, draw.Rect{X: x, Y: y, W: d.p.Edge(to) - x, H: h}, running)
	})
}

func (d *diagram) operation(c *cluster.Completion, r draw.Rect, running bool) {
	th := d.Theme
	b := plot.Bar{
		Rect:  r,
		About: story.Subject{Client: c.Client, Seq: max(c.Result.Seq, 1)},
		Open:  running || c.Result.Expired,
		Fill:  th.Raised.Fade(0.8), Line: th.Down, Ink: th.Text,
	}
	if d.focused() || c.Invoked > d.View.Now {
		b.Fill = th.Raised.Fade(0.5)
		b.Line = th.Line
		b.Ink = th.Dim
	}
	if b.About == d.Hover || b.About == d.Open {
		b.Line = th.Text
	}
	if r.W >= d.Pt(plot.MinLabelledBar) {
		b.Label = d.operationLabel(c, running, r.Intersect(d.p.Area).W)
	}
	d.DrawBar(d.p, &b)
}

// operationLabel returns an operation with its result, for a bar of width w.
func (d *diagram) operationLabel(c *cluster.Completion, running bool, w float32) string {
	t := d.Texts.Begin().ShortOp(&c.Op)
	op := t.End()
	switch {
	case running:
		return op
	case c.Result.Expired:
		if long := t.Str(" · given up").End(); d.Width(long, draw.Sans, canvas.Small)+10 <= w {
			return long
		}
		return op
	case c.Op.Kind == kv.Get:
		t.Str(" → ").Str(chart.Quote(c.Result.Value))
	case c.Op.Kind == kv.CompareAndSwap:
		t.Str(" ").Str(cluster.SwapResult(c.Result.Swapped))
	}
	return t.Str(known.Outcome(d.View, c.Client, c.Result.Seq)).End()
}
