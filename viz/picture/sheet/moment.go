package sheet

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Walk chooses each stop's drawing options so that its figure doesn't answer an upcoming question.

// Moment is the state of a run at a stop.
type Moment struct {
	lecture.Stop
	View *cluster.View
	// Options holds the drawing options, apart from the theme.
	Options scene.Options

	service bool // the scenario asks for the service view instead of the cluster
	inCase  bool // the scenario is a case of "Find the bug"
	// caseHeading names the stop's part in a case, such as "Step 2 of 5", or is "".
	caseHeading string
}

// Walk plays sc and calls visit at each stop. The Moment is only valid during the call. It's an error for sc to have no
// stops or more than [MaxStops].
func Walk(ctx context.Context, code cluster.Code, sc *script.Scenario, visit func(*Moment)) error {
	stops, err := stopsOf(ctx, code, sc)
	if err != nil {
		return err
	}
	return visitStops(ctx, code, sc, stops, visit)
}

// visitStops is Walk for a caller that has already found the stops.
func visitStops(ctx context.Context, code cluster.Code, sc *script.Scenario, stops []lecture.Stop, visit func(*Moment)) error {
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return err
	}
	file := scenarios.New(sc.Source.Name, sc.Source.Text)
	futures := run.Futures()
	firstQuestion := slices.IndexFunc(stops, func(s lecture.Stop) bool { return s.Ask != nil })
	inCase := cases.Is(&file) && firstQuestion >= 0
	headings := make([]string, len(stops))
	if inCase {
		headings = caseHeadings(stops)
	}

	var view cluster.View
	for i, stop := range stops {
		run.Switch(futures[stop.Future])
		run.SeekEvent(stop.Event)
		if err := picture.Finish(ctx, run); err != nil {
			return err
		}
		run.Session().View(&view)

		// Asking omits remarks about quorums and logs. Set it for questions, tasks, and notes before the first question
		// (firstQuestion is -1 if there is none). Lesson widens the cells while some parts are still hidden.
		options := scene.Options{
			Asking:   stop.Ask != nil || stop.Task || i < firstQuestion,
			Progress: scene.AboutProgress(sc),
			Sessions: scene.AboutSessions(sc),
			Leases:   scene.AboutLeases(sc),
			Hidden:   view.Hidden,
			Lesson:   view.Hidden != 0,
		}
		precedesQuestion := i+1 < len(stops) && stops[i+1].Ask != nil
		options.Omit.Remarks = precedesQuestion // "will be overwritten" could answer it

		// Highlight the servers and entries that a note names.
		if stop.Ask == nil {
			options.Subject = pointing.AtNote(stop.Text, &view, run.Session().Stops())
		}
		if inCase && i < firstQuestion { // a frame or a count of copies could point to the forbidden step
			options.Subject = scene.Subject{Server: options.Subject.Server}
		}
		visit(&Moment{
			Stop: stop, View: &view, Options: options,
			service: file.View() == "service", inCase: inCase, caseHeading: headings[i],
		})
	}
	return nil
}

// caseHeadings returns the heading of each of a case's stops, or "".
func caseHeadings(stops []lecture.Stop) []string {
	outline := make([]cases.Stop, len(stops))
	for i, stop := range stops {
		outline[i].Rewinds = i > 0 && stops[i-1].Future != stop.Future
		if stop.Ask != nil {
			outline[i].Choices = len(stop.Ask.Choices)
		}
	}
	return cases.Headings(outline)
}

// stopsOf plays all futures of a scenario to find its stops.
func stopsOf(ctx context.Context, code cluster.Code, sc *script.Scenario) ([]lecture.Stop, error) {
	const eventsPerStep = 10_000 // between checks for cancellation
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

// drawService draws m's service view for paper.
func (m *Moment) drawService(theme *ui.Theme, height float32) *picture.Picture {
	options := m.Options
	options.Theme = theme
	options.Labels = true
	options.Whole = true
	p := &picture.Picture{Width: figureWidth, Height: height, Background: theme.Background}
	f := scene.Frame{View: m.View, Options: options, List: &p.List, Tree: new(ui.Tree)}
	f.Service(draw.Rect{W: figureWidth, H: height}, 0)
	return p
}
