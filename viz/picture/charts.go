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

// chartType is the scale of the text in a picture of a whole run.
const chartType = 1.2

// Chart returns the picture that a function draws. Its height follows the contents.
// The options must have a theme.
func Chart(v *cluster.View, o scene.Options, paint func(*scene.Frame, draw.Rect, *scene.Plot)) *Picture {
	p := &Picture{Width: Width, Height: Height, Background: o.Theme.Background}
	o.Type = chartType
	once := func() (plot scene.Plot) {
		p.List.Reset()
		paint(&scene.Frame{View: v, List: &p.List, Tree: new(ui.Tree), Options: o}, draw.Rect{W: p.Width, H: p.Height}.Inset(8), &plot)
		return plot
	}
	if plot := once(); plot.Hidden > 0 {
		p.Height += float32(int(plot.Hidden) + 2)
		once()
	} else if !plot.Area.Empty() {
		const foot = 64 // for the values of a key
		p.Height = min(p.Height, float32(int(plot.Area.Y+plot.Area.H)+foot))
	}
	return p
}

// until repeats a piece of work until it is done or the context ends.
func until(ctx context.Context, done func() bool) error {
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

// outline replays the run up to the playhead for its timeline.
func (s *Subject) outline(ctx context.Context) (*scene.Timeline, error) {
	var t scene.Timeline
	var v cluster.View
	sc := s.Run.Scenario()
	sc.Futures, sc.Current = nil, 0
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

// drawSpaceTime draws the causes of the first violation, or else the whole run. For an instant that
// the user named, it draws the events before it, or the causes of a violation at this instant.
func drawSpaceTime(ctx context.Context, s *Subject) (*Picture, error) {
	violation := 0
	if at := s.Run.Session(); s.Timed {
		violation = 1 + slices.IndexFunc(at.Judge().Violations(), func(v check.Violation) bool { return v.Event == at.Events() })
	} else if len(at.Clone().Final().Violations) > 0 {
		violation = 1
	}
	return spaceTime(ctx, s, violation)
}

func spaceTime(ctx context.Context, s *Subject, violation int) (_ *Picture, err error) {
	end := s.Run.Now()
	in := &scene.SpaceTime{Window: scene.Window{To: max(end.At+end.At/64, 1)}, Events: chart.Range{End: end}}
	file := scenarios.New(s.Scenario.Source.Name, s.Scenario.Source.Text)
	in.Title = script.Visible(cmp.Or(file.Heading(), "Space-time"))
	in.Outline, err = s.outline(ctx)
	if err != nil {
		return nil, err
	}
	if about := (story.Subject{Violation: violation}); violation != 0 {
		teller := story.New(s.Run.Copy(about.Before), about, end.Events)
		if err := until(ctx, func() bool { return teller.Work(seekEvents) }); err != nil {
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
	v, o := s.state()
	if s.Timed && len(in.Chain) == 0 {
		length := in.Outline.Legible(v, Width/chartType).Length()
		in.Window = scene.Window{From: max(end.At-length, 0), To: end.At + length/16}
	}
	if in.Outline.Replayable(in.Window) {
		var tape chart.Tape
		err = until(ctx, func() bool {
			in.Events = tape.Load(s.Run, end, in.Window.From, in.Window.To, seekEvents)
			return in.Events.Complete
		})
	}
	sides := chart.SidesOf(s.Run.Session().World)
	for _, page := range slices.Backward(in.Events.Pages) { // a violation often shows after the partition has healed
		for _, split := range slices.Backward(page.Splits) {
			if len(in.Chain) > 0 && sides == (chart.Sides{}) && split.At <= v.Now {
				sides = split.Sides
			}
		}
	}
	in.Rows = in.Outline.Rows(sides)
	return Chart(v, o, func(f *scene.Frame, r draw.Rect, p *scene.Plot) { f.SpaceTime(r, in, p) }), err
}

// drawHistories draws a key that is not linearizable, or else the last operations of the first key.
func drawHistories(ctx context.Context, s *Subject) (*Picture, error) {
	p, _, err := histories(ctx, s)
	return p, err
}

func histories(ctx context.Context, s *Subject) (*Picture, check.Answer, error) {
	var h chart.Histories
	if err := until(ctx, func() bool { return h.Load(s.Run, s.Run.Now(), "", seekEvents) }); err != nil {
		return nil, check.Unknown, err
	}
	in := &scene.History{Key: h.Shown, End: h.End.At}
	in.Window = in.Fitted(h.End.At, Width/chartType)
	v, o := s.state()
	return Chart(v, o, func(f *scene.Frame, r draw.Rect, p *scene.Plot) { f.Histories(r, in, p) }), h.Shown.Linearizable, nil
}

// drawFutures draws the current future beside its parent, or else beside the second future.
func drawFutures(ctx context.Context, s *Subject) (*Picture, error) {
	other, in := chart.Other(s.Run, nil), new(scene.Futures)
	if other == nil {
		return nil, errors.New("the view futures needs two futures, but this scenario has one: try figure-8, or act in the past of a run and save it")
	}
	v, o := s.state()
	if err := until(ctx, func() bool { return s.Run.Survey(seekEvents) && in.Load(s.Run, v, other, seekEvents) }); err != nil {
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
	s := &Subject{Code: code, Scenario: sc, Run: run, Theme: &ui.Light}
	history, answer, err := histories(ctx, s)
	if err != nil {
		return nil, nil, err
	}
	if answer != check.No {
		history = nil
	}
	chain, err = spaceTime(ctx, s, violation)
	return chain, history, err
}
