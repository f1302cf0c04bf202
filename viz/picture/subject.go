package picture

import (
	"context"
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/ui"
)

// Open plays sc up to the position to be drawn.
//
// If timed is set, end is a position that the user specified. Otherwise it's the end of the run, and views that aren't
// Whole may stop earlier: at the time that the scenario file suggests for a picture, or else at the stop (note or
// question) that [lecture.PictureAt] picks.
//
// If there's a stop at that position, its text becomes the caption, unless a violation follows it or the picture shows
// the whole run.
func (v View) Open(ctx context.Context, code cluster.Code, sc *script.Scenario, end travel.Moment, timed bool) (*Subject, error) {
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return nil, err
	}

	// Whole-run views, such as the space-time diagram, stay at the end.
	if !timed && !v.Whole {
		file := scenarios.New(sc.Source.Name, sc.Source.Text)
		if at, ok := file.Picture(); ok {
			end.At = min(end.At, netsim.Time(at))
		} else if hasStops, _ := lecture.Has(sc); hasStops {
			end.At = min(end.At, lecture.PictureAt(sc))
		}
	}
	run.SeekMoment(end)
	if err := Finish(ctx, run); err != nil {
		return nil, err
	}

	s := &Subject{Code: code, Scenario: sc, Run: run, Timed: timed, Theme: &ui.Light}
	stops := run.Session().Stops()
	endsAtStop := len(stops) > 0 && stops[len(stops)-1].At == end.At
	showsWholeRun := v.Whole && !timed
	if endsAtStop && !showsWholeRun {
		// More events may follow the stop at the same time, but its text describes the state before them. Rewind to the
		// stop, unless that would hide a violation.
		stop := stops[len(stops)-1]
		followsStop := func(v check.Violation) bool { return v.Event > stop.Event }
		if !slices.ContainsFunc(run.Session().Judge().Quick().Violations, followsStop) {
			s.Caption = stop.Text
			s.Asking = stop.Ask != nil
			run.SeekEvent(stop.Event)
		}
	}
	return s, Finish(ctx, run) // SeekEvent only sets the destination, and Finish plays to it
}
