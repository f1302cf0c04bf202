package shell

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// spacePanel is the space-time view.
type spacePanel struct {
	timeAxis
	tape chart.Tape
	in   scene.SpaceTime

	rows  scene.Rows    // the places that the lanes move to
	nodes int           // the number of lanes; 0 places them anew
	sides chart.Sides   // that rows are ordered by
	at    travel.Moment // the playhead, which has rested since the tick moved
	moved uint64

	causes storyPanel // the story of the violation that the view shows
	framed bool       // the window has moved to it
}

// lanesRest is the number of ticks for which the playhead rests before the lanes change their order.
const lanesRest = TicksPerSecond / 3

// enter prepares the view when it opens. After a violation, it opens on the causes.
func (p *spacePanel) enter(m *model) {
	if p.nodes = 0; !m.charts.chosen {
		p.framed = false
		if len(m.view.Verdict.Violations) > 0 && !p.causes.open() {
			p.explain(1)
		}
	}
}

// explain selects the violation whose causes are shown. 0 is none.
func (p *spacePanel) explain(violation int) {
	if violation != p.causes.about.Violation {
		p.causes, p.framed = storyPanel{about: story.Subject{Violation: violation}}, false
	}
}

func (p *spacePanel) draw(s *Shell, f frame, r draw.Rect) {
	own, tools := s.chartFrame(f, &r)
	c, in, end := &s.charts, &p.in, s.travel.End()
	in.Outline = s.lanes.timeline(s.travel.Current())
	if h, ok := s.horizon(); ok {
		in.Outline = in.Outline.Until(h.Events, h.At)
	}
	if c.window == (scene.Window{}) {
		c.window, c.followed = in.Outline.Legible(&s.view, r.W/own.Options.Type), s.view.Now
	}
	s.keepPlayhead()
	p.findCauses(s)
	p.orderLanes(s)
	in.Events = chart.Range{End: end}
	if in.Outline.Replayable(c.window) {
		in.Events = p.tape.Load(s.travel, end, c.window.From, c.window.To, s.chartBudget())
		s.dirty = s.dirty || !in.Events.Complete
	}
	in.Window, in.Top, in.Hover, in.Open, in.Passes = c.window, c.top, s.pointedAt(), s.story.about, s.feed.filter.passesMessage
	in.Cone.Find(&in.Events, cmp.Or(in.Hover.Event, in.Open.Event))
	own.SpaceTime(r, in, &c.plot)
	c.top = in.Top
	s.bindPlot()
	p.drawTools(s, tools)
}

// findCauses works on the chain of the violation that the user looks at, and moves the window to it.
func (p *spacePanel) findCauses(s *Shell) {
	switch {
	case s.story.about.Violation != 0:
		p.explain(s.story.about.Violation)
	case s.alarm:
		p.explain(s.fired + 1)
	case s.playing || p.causes.future != nil && p.causes.future != s.travel.Current():
		p.explain(0)
	}
	p.causes.work(&s.model)
	s.dirty = s.dirty || p.causes.open() && !p.causes.final && (p.causes.teller != nil || p.causes.until != s.travel.End().Events)
	if p.in.Chain = p.causes.lines; len(p.in.Chain) > 0 && !p.framed && !s.charts.linked {
		s.charts.window, s.charts.chosen, p.framed = p.in.Outline.ChainWindow(p.in.Chain), false, true
	}
}

// orderLanes moves the lanes into the order of the partition, once the playhead rests.
func (p *spacePanel) orderLanes(s *Shell) {
	if now := s.travel.Now(); now != p.at || s.seek != nil || s.gesture.holds {
		p.at, p.moved = now, s.tick
	}
	sides, nodes := chart.SidesOf(s.world.World), p.in.Outline.Nodes()
	if nodes != p.nodes || sides != p.sides && s.tick >= p.moved+lanesRest {
		if p.rows = p.in.Outline.Rows(sides); nodes != p.nodes || s.calm() {
			p.in.Rows = p.rows
		}
		p.sides, p.nodes = sides, nodes
	}
	s.dirty = p.in.Rows.Approach(&p.rows) || sides != p.sides || s.dirty
}

func (p *spacePanel) drawTools(s *Shell, r draw.Rect) {
	b := ui.Button{ID: s.on("space/filter", showDialog{dialogFilter}), Label: s.feed.filter.String(), Value: "filters the messages", Kind: ui.Link}
	if len(p.in.Chain) > 0 {
		b = ui.Button{ID: s.on("space/all", hideCauses{}), Label: "Show all events", Kind: ui.Link}
	}
	if r = s.drawTools(r, b); p.in.Cone.Of == 0 {
		if s.charts.plot.Coarse {
			s.drawHint(&r, 0, "zoom in for all messages")
		}
		s.drawGestures(r)
		return
	}
	words := "causal past and future"
	if s.areas.narrow {
		words = "past, future"
	}
	s.drawHint(&r, s.ctx.Theme.Text.Fade(2*scene.ConeShade), words)
	s.drawHint(&r, 0, "bold: direct causes and effects")
}

// showCauses opens a view on a violation.
type showCauses struct {
	violation int
	in        tab
}

func (i showCauses) apply(m *model) {
	c := &m.charts
	showStory{story.Subject{Violation: i.violation}}.apply(m)
	showTab{i.in}.apply(m)
	c.window, c.chosen, c.linked, c.space.framed, c.histories.key = scene.Window{}, false, false, false, ""
}

// hideCauses ends the emphasis on the causes of a violation.
type hideCauses struct{}

func (hideCauses) apply(m *model) {
	if m.alarm = false; m.story.about.Violation != 0 {
		m.story = storyPanel{}
	}
	m.charts.space.explain(0)
}

// topicNotes has a kind of note for each topic that a filter can select.
var topicNotes = [...]cluster.NoteKind{chart.Replication: cluster.NoteCommit, chart.Service: cluster.NoteClient, chart.Election: cluster.NoteElection}

// passesMessage applies the filter of the feed to an event of the space-time view.
func (f filter) passesMessage(e *chart.Event) bool {
	touches := func(n netsim.NodeID) bool { return e.Node == n || e.Peer == n }
	return (f.kind == 0 || slices.Contains(noteKinds[f.kind].kinds, topicNotes[e.Topic])) &&
		(f.server == 0 || touches(netsim.NodeID(f.server))) && (f.client == 0 || touches(chart.ClientNode(f.client)))
}
