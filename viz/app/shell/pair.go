package shell

import (
	"slices"

	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// pairPanel is the view of two futures.
type pairPanel struct {
	other *travel.Future // the future beside the current one; nil selects the nearest
	in    *scene.Futures // nil while there is nothing to compare
}

func (p *pairPanel) scroll(s *Shell, by draw.Point) { s.charts.top += by.Y }

func (p *pairPanel) draw(s *Shell, f frame, r draw.Rect) {
	c, all, inner := &s.charts, s.travel.Futures(), r
	own, tools := s.chartFrame(f, &inner)
	switch {
	case s.secret():
		p.in = nil
		own.NoFutures(r, "Answer first", futuresHidden)
		s.drawTools(draw.Rect{X: r.X + 14, Y: r.Y + 76, W: r.W - 28, H: tools.H}, ui.Button{ID: s.on("pair/skip", leaveStops{}), Label: "Skip the questions"})
		return
	case s.travel.Recorded():
		own.NoFutures(r, "A recording has one future", "You can go to any instant, but you cannot change it.")
		return
	case len(all) == 1:
		p.in = nil
		own.NoFutures(r, "This run has one future", "Drag the timeline back and act there, for example crash a server. Both futures then appear here, side by side.")
		return
	case len(all) == 2:
		inner, tools = r, draw.Rect{}
	}
	if p.in == nil {
		p.in = new(scene.Futures)
	}
	if left := p.in.Futures[p.in.Current]; left != nil && left != s.travel.Current() {
		p.other = left
	}
	other := chart.Other(s.travel, p.other)
	if !s.playing && s.seek == nil && !s.timeline.held { // it gets its strip and its checkpoints
		s.travel.ExtendFuture(other, s.view.Now)
	}
	s.dirty = !p.in.Load(s.travel, &s.view, other, 2*s.chartBudget()) || s.dirty
	p.in.Top, own.Options.Fade = c.top, s.settings.Speed.lasting(lostShown)
	own.Futures(inner, p.in, &c.plot)
	c.top = p.in.Top
	for _, t := range c.plot.Targets {
		s.on(t.ID, storyIn{p.in.Futures[t.Side], t.About})
	}
	all = slices.DeleteFunc(all, func(f *travel.Future) bool { return f == s.travel.Current() })
	item := func(i int) (string, intent) { return s.travel.Name(all[i]), compareWith{all[i]} }
	s.drawTools(tools, s.chooser("pair/other", "Compare with", "Compare with another future", len(all), slices.Index(all, other), item))
}

// compareWith selects the future beside the current one.
type compareWith struct{ other *travel.Future }

func (i compareWith) apply(m *model) { m.charts.pair.other, m.menu = i.other, nil }

// storyIn makes a future the current one, and opens a story in it.
type storyIn struct {
	future *travel.Future
	about  story.Subject
}

func (i storyIn) apply(m *model) {
	other := i.future != m.travel.Current()
	switchFuture{i.future}.apply(m)
	showStory{i.about}.apply(m)
	if other && i.about != (story.Subject{}) {
		Say{"This story is in the other future, which is now the current one."}.apply(m)
	}
}

// enterFuture starts the seek to another future. Two futures side by side keep their time, even if the
// other one has ended earlier.
func (m *model) enterFuture(f *travel.Future) {
	now := m.view.Now
	if m.travel.Switch(f); m.tab == tabFutures && now > f.Until() {
		m.travel.SeekTime(now)
	}
}
