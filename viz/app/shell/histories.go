package shell

import (
	"slices"

	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
)

// historiesPanel is the view of the operations on one key.
type historiesPanel struct {
	timeAxis
	key  string // "" selects one that is not linearizable, or else the first
	data chart.Histories
	in   scene.History
}

// fewCalls is the number of operations up to which the window adapts to each change of the history.
const fewCalls = 12

func (p *historiesPanel) draw(s *Shell, f frame, r draw.Rect) {
	own, tools := s.chartFrame(f, &r)
	c, in, old := &s.charts, &p.in, p.in.Key
	s.dirty = !p.data.Load(s.travel, s.travel.End(), p.key, s.chartBudget()) || s.dirty
	in.Key, in.End = p.data.Shown, p.data.End.At
	if k := in.Key; k != nil {
		refuted := k.Linearizable == check.No && (old == nil || old.Linearizable != check.No) && !c.linked
		few := len(k.Calls) <= fewCalls && !c.chosen
		if c.window == (scene.Window{}) || refuted || few {
			c.window, c.chosen, c.followed = in.Fitted(s.view.Now, r.W/own.Options.Type), false, s.view.Now
		}
		s.keepPlayhead()
	}
	in.Window, in.Top, in.Hover, in.Open, in.Client = c.window, c.top, s.pointedAt(), s.story.about, s.feed.filter.client
	own.Histories(r, in, &c.plot)
	c.top = in.Top
	s.bindPlot()
	if keys := p.data.Keys; in.Key != nil && len(keys) > 0 {
		const longest = 24
		item := func(i int) (string, intent) { return printable(keys[i], longest), showKey(keys[i]) }
		s.drawGestures(s.drawTools(tools, s.chooser("history/key", "Key", "Key "+printable(in.Key.Key, longest), len(keys), slices.Index(keys, in.Key.Key), item)))
	}
}

// showKey selects the key of the histories view.
type showKey string

func (i showKey) apply(m *model) {
	if m.charts.histories.key, m.menu = string(i), nil; !m.charts.chosen {
		m.charts.window = scene.Window{}
	}
}
