package charts

import (
	"slices"

	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// pair is the state of the view of two futures.
type pair struct {
	other *travel.Future // the future beside the current one; nil selects the nearest
	in    *scene.Futures // nil while there is nothing to compare
}

// CompareWith selects the future beside the current one.
func (p *Panel) CompareWith(other *travel.Future) { p.pair.other = other }

func (p *Panel) drawPair(l *layout, r draw.Rect) {
	run, futures, inner := l.Run, l.Run.Futures(), r
	tools := l.cutTools(&inner)
	switch {
	case l.Hidden != "":
		p.pair.in = nil
		l.frame.NoFutures(r, "Answer first", l.Hidden)
		skip := ui.Button{ID: l.c.On("pair/skip", SkipQuestions{}), Label: "Skip the questions"}
		l.drawTools(draw.Rect{X: r.X + 14, Y: r.Y + 76, W: r.W - 28, H: tools.H}, nil, skip)
		return
	case run.Recorded():
		l.frame.NoFutures(r, "A recording has one future", "You can go to any instant, but you cannot change it.")
		return
	case len(futures) == 1:
		p.pair.in = nil
		l.frame.NoFutures(r, "This run has one future", "Drag the timeline back and act there, for example crash a server. Both futures then appear here, side by side.")
		return
	case len(futures) == 2: // there is nothing to choose
		inner = r
		tools = draw.Rect{}
	}
	if p.pair.in == nil {
		p.pair.in = new(scene.Futures)
	}
	in := p.pair.in
	if left := in.Futures[in.Current]; left != nil && left != run.Current() {
		p.pair.other = left // the future that the user has just left stays in view
	}
	other := chart.Other(run, p.pair.other)
	if !l.playheadMoves() { // it gets its strip and its checkpoints
		run.ExtendFuture(other, l.frame.View.Now)
	}
	l.incomplete = !in.Load(run, l.frame.View, other, 2*p.budget(l))
	in.Top = p.top
	l.frame.Options.Fade = l.Fade
	l.frame.Futures(inner, in, &p.plot)
	p.top = in.Top
	for _, t := range p.plot.Targets {
		l.c.On(t.ID, ExplainIn{in.Futures[t.Side], t.About})
	}
	others := slices.DeleteFunc(futures, func(f *travel.Future) bool { return f == run.Current() })
	choice := func(i int) widget.Item {
		return widget.Item{Label: run.Name(others[i]), Intent: func() { p.CompareWith(others[i]) }}
	}
	l.drawTools(tools, nil, l.chooser("pair/other", "Compare with", "Compare with another future", len(others), slices.Index(others, other), choice))
}
