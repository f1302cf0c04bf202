package picture

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"raftarium/docs/scenarios"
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

// This file has the views of a whole run: the space-time diagram, the histories of the clients, and two
// futures side by side. (A future is one continuation of a run; an action in the past starts another.) The
// visualizer loads the data of these views in small steps, one in each frame. Here, repeatUntil makes all
// steps at once.

// chartTextScale is the scale of the text in a picture of a whole run.
const chartTextScale = 1.2

// Chart returns the picture that paint draws. paint reports in the Plot how much room it used or lacked,
// and the height of the picture follows that. So paint may be called twice. The options must have a theme.
func Chart(v *cluster.View, o scene.Options, paint func(*scene.Frame, draw.Rect, *scene.Plot)) *Picture {
	p := &Picture{Width: Width, Height: Height, Background: o.Theme.Background}
	o.Type = chartTextScale
	drawOnce := func() (plot scene.Plot) {
		p.List.Reset()
		paint(&scene.Frame{View: v, List: &p.List, Tree: new(ui.Tree), Options: o}, draw.Rect{W: p.Width, H: p.Height}.Inset(8), &plot)
		return plot
	}

	plot := drawOnce()
	if plot.Hidden > 0 { // the height of the contents that had no room
		// Round up, with a point to spare, and draw again at the new height.
		p.Height += float32(int(plot.Hidden) + 2)
		drawOnce()
	} else if !plot.Area.Empty() {
		// The contents fit, so cut off the empty room at the bottom. That needs no second drawing.
		const foot = 64 // the room below the plot, for the values of a key
		p.Height = min(p.Height, float32(int(plot.Area.Y+plot.Area.H)+foot))
	}
	return p
}

// repeatUntil repeats a piece of work until it is done or the context ends.
func repeatUntil(ctx context.Context, done func() bool) error {
	for ctx.Err() == nil && !done() {
	}
	return context.Cause(ctx)
}

// state returns the state at the playhead, and the options of the scene.
func (s *Subject) state() (*cluster.View, scene.Options) {
	v := new(cluster.View)
	s.Run.Session().View(v)
	return v, scene.Options{Theme: s.Theme}
}

// timeline replays the run up to its present instant, and returns a summary of its events.
func (s *Subject) timeline(ctx context.Context) (*scene.Timeline, error) {
	// s.Run has already played these events without an observer, so a second run replays them.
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

// noViolation is the number of no violation. Violations are counted from 1.
const noViolation = 0

// drawSpaceTime draws the causes of the first violation, or else the whole run. For an instant that
// the user named, it draws the events before it, or the causes of a violation at this instant.
func drawSpaceTime(ctx context.Context, s *Subject) (*Picture, error) {
	session := s.Run.Session()
	violation := noViolation
	// With a named instant, only a violation at exactly that event counts. Without one, Final decides, because it
	// includes the checks that run only at the end, such as that of linearizability.
	if s.Timed {
		happensNow := func(v check.Violation) bool { return v.Event == session.Events() }
		if i := slices.IndexFunc(session.Judge().Violations(), happensNow); i >= 0 {
			violation = i + 1
		}
	} else if len(session.Clone().Final().Violations) > 0 {
		violation = 1
	}
	return drawViolationOrRun(ctx, s, violation)
}

// drawViolationOrRun draws a space-time diagram. For a violation, it shows the chain of events that caused
// it, and moves the run to the last of them. For noViolation, it shows the run up to its present instant.
func drawViolationOrRun(ctx context.Context, s *Subject, violation int) (_ *Picture, err error) {
	end := s.Run.Now()
	// The window of time has a margin of 1/64 of the run after the end, and is never empty. The chain of a violation,
	// or a named instant, replaces it below.
	in := &scene.SpaceTime{Window: scene.Window{To: max(end.At+end.At/64, 1)}, Events: chart.Range{End: end}}
	file := scenarios.New(s.Scenario.Source.Name, s.Scenario.Source.Text)
	in.Title = script.Visible(cmp.Or(file.Heading(), "Space-time"))
	in.Outline, err = s.timeline(ctx)
	if err != nil {
		return nil, err
	}

	// The teller replays a copy of the run to find the chain: the events that led to the violation, one line for each.
	if violation != noViolation {
		about := story.Subject{Violation: violation}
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
	v, o := s.state() // only now, because the chain has moved the run

	// Before a named instant, show only as much time as keeps single messages apart.
	if s.Timed && len(in.Chain) == 0 {
		length := in.Outline.Legible(v, Width/chartTextScale).Length()
		in.Window = scene.Window{From: max(end.At-length, 0), To: end.At + length/16}
	}

	// Load the single events, unless the window has too many to draw.
	if in.Outline.Replayable(in.Window) {
		var tape chart.Tape
		err = repeatUntil(ctx, func() bool {
			in.Events = tape.Load(s.Run, end, in.Window.From, in.Window.To, eventsPerStep)
			return in.Events.Complete
		})
	}

	// Each server has a lane, its line in the diagram. The lanes are grouped by the sides of a partition, which are
	// the groups of servers that it separates. The zero Sides means no partition. A violation often shows only after
	// the partition has healed, and then the latest earlier partition counts.
	sides := chart.SidesOf(s.Run.Session().World)
	if len(in.Chain) > 0 && sides == (chart.Sides{}) {
		sides = latestPartition(in.Events, v.Now)
	}
	in.Rows = in.Outline.Rows(sides)
	return Chart(v, o, func(f *scene.Frame, r draw.Rect, p *scene.Plot) { f.SpaceTime(r, in, p) }), err
}

// latestPartition returns the sides of the last partition that began up to now, or the zero Sides.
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

// drawHistories draws a key that is not linearizable, or else the last operations of the first key.
func drawHistories(ctx context.Context, s *Subject) (*Picture, error) {
	p, _, err := drawHistoriesWithAnswer(ctx, s)
	return p, err
}

// drawHistoriesWithAnswer is drawHistories, and also tells whether the history of the drawn key is
// linearizable.
func drawHistoriesWithAnswer(ctx context.Context, s *Subject) (*Picture, check.Answer, error) {
	// The key "" lets Load choose: a key that is not linearizable, or else an undecided one, or else the first.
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
		return nil, errors.New("the view futures needs two futures, but this scenario has one: try figure-8, or act in the past of a run and save it")
	}
	v, o := s.state()
	// Survey computes all futures up to their ends. Only then does Load compare the two.
	if err := repeatUntil(ctx, func() bool { return s.Run.Survey(eventsPerStep) && in.Load(s.Run, v, other, eventsPerStep) }); err != nil {
		return nil, err
	}
	return Chart(v, o, func(f *scene.Frame, r draw.Rect, p *scene.Plot) { f.Futures(r, in, p) }), nil
}

// Causes draws a violation of a scenario, counted from 1: its causal chain and, if the history up to
// end is not linearizable, the operations that contradict each other. Otherwise history is nil.
func Causes(ctx context.Context, code cluster.Code, sc *script.Scenario, violation int, end netsim.Time) (chain, history *Picture, err error) {
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return nil, nil, err
	}
	run.SeekTime(end)
	if err := Finish(ctx, run); err != nil {
		return nil, nil, err
	}

	// Draw the history first. It must reach up to end, and drawViolationOrRun moves the run back to the violation.
	s := &Subject{Code: code, Scenario: sc, Run: run, Theme: &ui.Light}
	history, answer, err := drawHistoriesWithAnswer(ctx, s)
	if err != nil {
		return nil, nil, err
	}
	if answer != check.No {
		history = nil
	}
	chain, err = drawViolationOrRun(ctx, s, violation)
	return chain, history, err
}
