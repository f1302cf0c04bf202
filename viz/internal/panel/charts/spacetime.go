package charts

import (
	"cmp"

	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// spaceTime is the state of the space-time view.
type spaceTime struct {
	tape      chart.Tape
	in        scene.SpaceTime
	looksBack bool // the window has opened before the playhead, and does not follow it yet

	rows     scene.Rows  // the places that the lanes move to
	lanes    int         // their number; 0 places them anew
	sides    chart.Sides // that rows are ordered by
	playhead travel.Moment
	movedAt  uint64 // the last tick in which the playhead moved

	causes explanationjob.Job // the story of the violation that the view shows
	framed bool               // the window has moved to it
}

// explain selects the violation whose causes are shown. 0 is none.
func (s *spaceTime) explain(violation int) {
	if violation != s.causes.About.Violation {
		s.causes = explanationjob.Job{About: story.Subject{Violation: violation}}
		s.framed = false
	}
}

// HideCauses ends the emphasis on the causes of a violation.
func (p *Panel) HideCauses() { p.space.explain(0) }

// SpaceTime returns the contents of the space-time view in its last layout.
func (p *Panel) SpaceTime() *scene.SpaceTime { return &p.space.in }

func (p *Panel) drawSpaceTime(l *layout, r draw.Rect) {
	tools := l.cutTools(&r)
	in, end, view := &p.space.in, l.Run.End(), l.frame.View
	in.Outline = l.Outline
	if p.window == (scene.Window{}) {
		p.window = in.Outline.Opening(view, r.W/l.frame.Options.Type)
		p.followed = view.Now
		p.space.looksBack = p.window.To < view.Now
	}
	// A window that has opened on a past event stays while the run only adds heartbeats.
	p.space.looksBack = p.space.looksBack && l.Playing && p.window.Contains(in.Outline.LastChange(view.Now))
	if p.space.looksBack {
		p.followed = view.Now
	}
	p.followPlayhead(l)
	p.findCauses(l)
	p.space.orderLanes(l)
	in.Events = chart.Range{End: end}
	if in.Outline.Replayable(p.window) {
		in.Events = p.space.tape.Load(l.Run, end, p.window.From, p.window.To, p.budget(l))
		l.incomplete = l.incomplete || !in.Events.Complete
	}
	in.Window = p.window
	in.Top = p.top
	in.Hover = p.highlighted(l.c.Focus)
	in.Open = l.Story
	in.Passes = l.Filter.Passes
	in.Cone.Find(&in.Events, cmp.Or(in.Hover.Event, in.Open.Event))
	l.frame.SpaceTime(r, in, &p.plot)
	p.top = in.Top
	p.bindPlot(l.c)
	p.drawSpaceTools(l, tools)
}

// findCauses works on the chain of the violation that the user looks at, and moves the window to it.
func (p *Panel) findCauses(l *layout) {
	s := &p.space
	switch {
	case l.Story.Violation != 0:
		s.explain(l.Story.Violation)
	case l.Alarm != 0:
		s.explain(l.Alarm)
	case l.Playing || s.causes.OfAnotherFuture(l.Run):
		s.explain(0)
	}
	s.causes.Work(l.Run, l.StoryBudget)
	l.incomplete = l.incomplete || s.causes.Pending(l.Run)
	s.in.Chain = s.causes.Lines
	if len(s.in.Chain) > 0 && !s.framed && !p.linked {
		p.window = s.in.Outline.ChainWindow(s.in.Chain)
		p.chosen = false
		s.framed = true
	}
}

// reorderDelay is the number of ticks for which the playhead rests before the lanes change their
// order: a third of a second.
const reorderDelay = 20

// orderLanes moves the lanes into the order of the partition, once the playhead rests.
func (s *spaceTime) orderLanes(l *layout) {
	if now := l.Run.Now(); now != s.playhead || l.Seeking || l.Holding {
		s.playhead = now
		s.movedAt = l.c.Tick
	}
	lanes := s.in.Outline.Nodes()
	rested := l.c.Tick >= s.movedAt+reorderDelay
	if lanes != s.lanes || l.Sides != s.sides && rested {
		s.rows = s.in.Outline.Rows(l.Sides)
		if lanes != s.lanes || l.c.ReducedMotion {
			s.in.Rows = s.rows
		}
		s.sides = l.Sides
		s.lanes = lanes
	}
	moving := s.in.Rows.Approach(&s.rows)
	l.incomplete = l.incomplete || moving || l.Sides != s.sides
}

func (p *Panel) drawSpaceTools(l *layout, r draw.Rect) {
	b := ui.Button{ID: l.c.On("space/filter", widget.OpenFilter{}), Label: l.Filter.Label, Value: "filters the messages", Kind: ui.Link}
	if len(p.space.in.Chain) > 0 {
		b = ui.Button{ID: l.c.On("space/all", HideCauses{}), Label: "Show all events", Kind: ui.Link}
	}
	r = l.drawTools(r, l.Zoom[:], b)
	if p.space.in.Cone.Of == 0 {
		if p.plot.Coarse {
			l.drawHint(&r, 0, "zoom in for all messages")
		} else {
			l.drawEntryLegend(&r)
		}
		l.drawGestures(r)
		return
	}
	words := "causal past and future"
	if l.frame.Options.Narrow {
		words = "past, future"
	}
	l.drawHint(&r, l.c.Theme.Text.Fade(2*scene.ConeShade), words)
	l.drawHint(&r, 0, "bold: direct causes and effects")
}
