package sheet

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Moment is the state of a run at a stop.
type Moment struct {
	lecture.Stop
	View *cluster.View
	// Options has the settings of its picture, except for the theme.
	Options scene.Options

	service bool // the scenario opens in the view of the service
}

// Walk plays a scenario, and calls visit at each stop. The moment is valid only during that call.
// A scenario without stops, or with more than [MaxStops], is an error.
func Walk(ctx context.Context, code cluster.Code, sc *script.Scenario, visit func(*Moment)) error {
	stops, err := stopsOf(ctx, code, sc)
	if err != nil {
		return err
	}
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return err
	}
	file := scenarios.New(sc.Source.Name, sc.Source.Text)
	futures := run.Futures()
	firstQuestion := slices.IndexFunc(stops, func(s lecture.Stop) bool { return s.Ask != nil })

	var view cluster.View
	for i, stop := range stops {
		run.Switch(futures[stop.Future])
		run.SeekEvent(stop.Event)
		if err := picture.Finish(ctx, run); err != nil {
			return err
		}
		run.Session().View(&view)

		options := scene.Options{
			Asking:   stop.Ask != nil || stop.Task || i < firstQuestion,
			Progress: scene.AboutProgress(sc),
			Sessions: scene.AboutSessions(sc),
			Hidden:   view.Hidden,
			Lesson:   view.Hidden != 0,
		}
		precedesQuestion := i+1 < len(stops) && stops[i+1].Ask != nil
		options.Omit.Remarks = precedesQuestion // "will be overwritten" could answer it
		if stop.Ask == nil {
			options.Subject = pointing.AtNote(stop.Text, &view, run.Session().Stops())
		}
		visit(&Moment{Stop: stop, View: &view, Options: options, service: file.View() == "service"})
	}
	return nil
}

func stopsOf(ctx context.Context, code cluster.Code, sc *script.Scenario) ([]lecture.Stop, error) {
	o := lecture.NewOutline(code, sc)
	o.Memory = travel.Memory()
	for !o.Work(10_000) {
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
	}
	switch n := len(o.Stops); {
	case o.Err != nil:
		return nil, o.Err
	case n == 0:
		return nil, errors.New("the run has no stops: add a line like `at 1s note S1 leads` to its scenario")
	case n > MaxStops:
		return nil, fmt.Errorf("the run has %d stops, but a sheet has room for %d: split the scenario", n, MaxStops)
	}
	return o.Stops, nil
}

// Draw returns the picture of the moment on the colour of a panel. size is the smallest font size.
func (m *Moment) Draw(theme ui.Theme, width, height, size float32) *picture.Picture {
	theme.Background = theme.Panel
	options := m.Options
	options.Theme = &theme
	if !m.service {
		return picture.Slide(m.View, options, "", width, height, size)
	}

	options.Labels = true
	options.Whole = true
	options.Type = size / 12
	p := &picture.Picture{Width: width, Height: height, Background: theme.Background}
	f := scene.Frame{View: m.View, Options: options, List: &p.List, Tree: new(ui.Tree)}
	f.Service(draw.Rect{W: width, H: height}, 0)
	return p
}
