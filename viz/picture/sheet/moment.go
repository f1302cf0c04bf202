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

// Walk visits each stop, and chooses the options of its picture so that the picture does not answer a question that is
// still to come.

// Moment is the state of a run at a stop.
type Moment struct {
	lecture.Stop
	View *cluster.View
	// Options has the settings of its picture, except for the theme.
	Options scene.Options

	service bool // the picture shows the key-value service in place of the cluster, as the scenario asks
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

		// Asking omits the remarks on quorums and logs. It applies to all stops on the front of a handout: the
		// questions, the tasks, and the notes before the first question. firstQuestion is -1 if there is no question.
		// A lesson that still hides some parts of the picture also gets the wider cells of Lesson.
		options := scene.Options{
			Asking:   stop.Ask != nil || stop.Task || i < firstQuestion,
			Progress: scene.AboutProgress(sc),
			Sessions: scene.AboutSessions(sc),
			Hidden:   view.Hidden,
			Lesson:   view.Hidden != 0,
		}
		precedesQuestion := i+1 < len(stops) && stops[i+1].Ask != nil
		options.Omit.Remarks = precedesQuestion // "will be overwritten" could answer it

		// Highlight the servers and entries that a note names.
		if stop.Ask == nil {
			options.Subject = pointing.AtNote(stop.Text, &view, run.Session().Stops())
		}
		visit(&Moment{Stop: stop, View: &view, Options: options, service: file.View() == "service"})
	}
	return nil
}

// stopsOf plays all futures of a scenario to find its stops.
func stopsOf(ctx context.Context, code cluster.Code, sc *script.Scenario) ([]lecture.Stop, error) {
	const eventsPerStep = 10_000 // between two checks of the context
	o := lecture.NewOutline(code, sc)
	o.Memory = travel.Memory()
	for !o.Work(eventsPerStep) {
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
	}

	n := len(o.Stops)
	switch {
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

	// picture.Slide sets these three options for the cluster, in captionedPage. Keep both places the same.
	options.Labels = true
	options.Whole = true
	options.Type = size / ui.SizeSmall
	p := &picture.Picture{Width: width, Height: height, Background: theme.Background}
	f := scene.Frame{View: m.View, Options: options, List: &p.List, Tree: new(ui.Tree)}
	f.Service(draw.Rect{W: width, H: height}, 0)
	return p
}
