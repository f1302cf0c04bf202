package picture

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"raftarium/internal/teach/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file draws the whole-run views: the space-time diagram, the client histories, and two futures (branches of the
// run) side by side. The visualizer loads their data incrementally, one step per frame. Here repeatUntil runs all the
// steps in one go.

// chartTextScale is the text scale in whole-run views.
const chartTextScale = 1.2

// Chart calls paint to draw a chart, and fits the picture's height to what paint reports in the Plot. If the content
// overflows, paint is called a second time. o.Theme must be set.
func Chart(v *cluster.View, o scene.Options, paint func(*scene.Frame, draw.Rect, *scene.Plot)) *Picture {
	p := &Picture{Width: Width, Height: Height, Background: o.Theme.Background}
	o.Type = chartTextScale
	drawOnce := func() (plot scene.Plot) {
		p.List.Reset()
		paint(&scene.Frame{View: v, List: &p.List, Tree: new(ui.Tree), Options: o}, draw.Rect{W: p.Width, H: p.Height}.Inset(8), &plot)
		return plot
	}

	plot := drawOnce()
	if plot.Hidden > 0 { // the height that didn't fit
		// Round up, with a point to spare, and draw again at the new height.
		p.Height += float32(int(plot.Hidden) + 2)
		drawOnce()
	} else if !plot.Area.Empty() {
		// The content fits, so just crop the empty space at the bottom.
		const footerHeight = 64 // space below the plot for a key's values
		p.Height = min(p.Height, float32(int(plot.Area.Y+plot.Area.H)+footerHeight))
	}
	return p
}

// repeatUntil calls done until it returns true or ctx is cancelled.
func repeatUntil(ctx context.Context, done func() bool) error {
	for ctx.Err() == nil && !done() {
	}
	return context.Cause(ctx)
}

// state returns the state at the playhead and the scene options.
func (s *Subject) state() (*cluster.View, scene.Options) {
	v := new(cluster.View)
	s.Run.Session().View(v)
	return v, scene.Options{Theme: s.Theme}
}

// timeline replays the run up to its current position and returns a summary of its events.
func (s *Subject) timeline(ctx context.Context) (*scene.Timeline, error) {
	// s.Run played these events without an observer, so replay them in a second run.
	var t scene.Timeline
	var v cluster.View
	sc := s.Run.Scenario()
	sc.Futures, sc.Current = nil, 0 // replay only the current future
	run, err := travel.Open(s.Code, sc, travel.Options{Observe: func(_ *travel.Future, at *cluster.Session, notes []cluster.Note) {
		for _, n := range notes {
			t.Add(n)
		}
		at.View(&v)
		t.Observe(&v)
	}})
	if err != nil {
		return nil, err
	}
	run.SeekMoment(s.Run.Now())
	return &t, Finish(ctx, run)
}

// drawSpaceTime draws the causes of the first violation, or the whole run if there is none. If the user specified a
// position, it draws the causes of a violation there, or else the events leading up to it.
func drawSpaceTime(ctx context.Context, s *Subject) (*Picture, error) {
	session := s.Run.Session()
	var violation story.Subject
	// At a specified position, only a violation at exactly that event counts. Otherwise use Final, which includes
	// end-of-run checks such as linearizability.
	if s.Timed {
		happensNow := func(v check.Violation) bool { return v.Event == session.Events() }
		if i := slices.IndexFunc(session.Judge().Quick().Violations, happensNow); i >= 0 {
			violation = story.Subject{Violation: i + 1, Event: session.Events()}
		}
	} else if len(session.Clone().Final().Violations) > 0 {
		violation.Violation = 1
	}
	return drawViolationOrRun(ctx, s, violation)
}

// drawViolationOrRun draws a space-time diagram. Given a violation, it shows the chain of events that caused it and
// moves the run to the last of them. Given the zero value, it shows the run up to its current position.
func drawViolationOrRun(ctx context.Context, s *Subject, about story.Subject) (_ *Picture, err error) {
	end := s.Run.Now()
	// By default the window is the whole run plus a 1/64 margin, and is never empty. A causal chain or specified
	// position overrides it below.
	in := &scene.SpaceTime{Window: scene.Window{To: max(end.At+end.At/64, 1)}, Events: chart.Range{End: end}}
	in.Title = "Space-time"
	if file := scenarios.New(s.Scenario.Source.Name, s.Scenario.Source.Text); !s.Untitled {
		in.Title = script.Visible(cmp.Or(file.Heading(), in.Title))
	}
	in.Outline, err = s.timeline(ctx)
	if err != nil {
		return nil, err
	}

	// Replay a copy of the run to find the causal chain, with one line per event.
	if about.Violation != 0 {
		teller := story.New(s.Run.Copy(about.Before), about, end.Events)
		if err := repeatUntil(ctx, func() bool { return teller.Work(eventsPerStep) }); err != nil {
			return nil, err
		}
		in.Chain = teller.Lines()
	}
	if n := len(in.Chain); n > 0 {
		in.Window = in.Outline.ChainWindow(in.Chain)
		s.Run.SeekEvent(in.Chain[n-1].Event)
		if err := Finish(ctx, s.Run); err != nil {
			return nil, err
		}
	}
	v, o := s.state() // must follow the seek above

	// Show only as much time before a specified position as keeps individual messages legible.
	if s.Timed && len(in.Chain) == 0 {
		length := in.Outline.Legible(v, Width/chartTextScale).Length()
		in.Window = scene.Window{From: max(end.At-length, 0), To: end.At + length/16}
	}

	// Load the individual events, unless the window has too many to draw.
	if in.Outline.Replayable(in.Window) {
		var tape chart.Tape
		err = repeatUntil(ctx, func() bool {
			in.Events = tape.Load(s.Run, end, in.Window.From, in.Window.To, eventsPerStep)
			return in.Events.Complete
		})
	}

	// Group the servers' lanes by their side of the partition (zero Sides means there is none). Violations often
	// surface only after a partition has healed, so fall back on the most recent one.
	sides := chart.SidesOf(s.Run.Session().World)
	if len(in.Chain) > 0 && sides == (chart.Sides{}) {
		sides = latestPartition(in.Events, v.Now)
	}
	in.Rows = in.Outline.Rows(sides)
	return Chart(v, o, func(f *scene.Frame, r draw.Rect, p *scene.Plot) { f.SpaceTime(r, in, p) }), err
}

// latestPartition returns the sides of the last partition that began at or before now, or the zero Sides.
func latestPartition(events chart.Range, now netsim.Time) chart.Sides {
	for _, page := range slices.Backward(events.Pages) {
		for _, split := range slices.Backward(page.Splits) {
			if split.At <= now && split.Sides != (chart.Sides{}) {
				return split.Sides
			}
		}
	}
	return chart.Sides{}
}

// drawHistories draws one key's history, preferring a non-linearizable key, then an undecided one, then the first.
func drawHistories(ctx context.Context, s *Subject) (*Picture, error) {
	p, _, err := drawHistoriesWithAnswer(ctx, s)
	return p, err
}

// drawHistoriesWithAnswer is like drawHistories, but also reports whether the drawn history is linearizable.
func drawHistoriesWithAnswer(ctx context.Context, s *Subject) (*Picture, check.Answer, error) {
	// An empty key lets Load choose.
	var h chart.Histories
	if err := repeatUntil(ctx, func() bool { return h.Load(s.Run, s.Run.Now(), "", eventsPerStep) }); err != nil {
		return nil, check.Unknown, err
	}
	in := &scene.History{Key: h.Shown, End: h.End.At}
	in.Window = in.Fitted(h.End.At, Width/chartTextScale)
	v, o := s.state()
	return Chart(v, o, func(f *scene.Frame, r draw.Rect, p *scene.Plot) { f.Histories(r, in, p) }), h.Shown.Linearizable, nil
}

// drawFutures draws the current future beside its parent, or else beside the second future.
func drawFutures(ctx context.Context, s *Subject) (*Picture, error) {
	other := chart.Other(s.Run, nil)
	in := new(scene.Futures)
	if other == nil {
		return nil, errors.New("the view \"futures\" needs two futures, but this scenario has only one: try figure-8, or rewind a run in the visualizer, do something there, and save it")
	}
	v, o := s.state()
	// Survey must run every future to its end before Load can compare them.
	if err := repeatUntil(ctx, func() bool { return s.Run.Survey(eventsPerStep) && in.Load(s.Run, v, other, eventsPerStep) }); err != nil {
		return nil, err
	}
	return Chart(v, o, func(f *scene.Frame, r draw.Rect, p *scene.Plot) { f.Futures(r, in, p) }), nil
}

// Causes illustrates the scenario's violation with the given 1-based number. chain shows its causal chain. history
// shows the contradictory operations if the history up to end isn't linearizable, and is nil otherwise.
func Causes(ctx context.Context, code cluster.Code, sc *script.Scenario, violation int, end netsim.Time) (chain, history *Picture, err error) {
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return nil, nil, err
	}
	run.SeekTime(end)
	if err := Finish(ctx, run); err != nil {
		return nil, nil, err
	}

	// Draw the history first, because it must extend to end and drawViolationOrRun rewinds to the violation.
	s := &Subject{Code: code, Scenario: sc, Run: run, Theme: &ui.Light}
	history, answer, err := drawHistoriesWithAnswer(ctx, s)
	if err != nil {
		return nil, nil, err
	}
	if answer != check.No {
		history = nil
	}
	chain, err = drawViolationOrRun(ctx, s, story.Subject{Violation: violation})
	return chain, history, err
}
