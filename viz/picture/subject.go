package picture

import (
	"context"

	"raftarium/docs/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/ui"
)

// Open plays a scenario up to the instant of a picture.
//
// If timed is set, end is the instant that the user named. Otherwise it is the end of the run, and a view of
// a single instant shows an earlier one if the scenario has a better one: the instant that its file names
// for a picture, or else the one that [lecture.PictureAt] chooses among its stops (its notes and questions).
//
// If there is a stop at the instant, its text becomes the caption.
func (v View) Open(ctx context.Context, code cluster.Code, sc *script.Scenario, end travel.Moment, timed bool) (*Subject, error) {
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return nil, err
	}

	// v.Whole marks a view of the whole run, such as the space-time diagram, which stays at the end.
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
		// Further events may follow the stop at the same time, but its text describes the state before
		// them. So go back to the stop, unless that would hide a violation.
		stop := stops[len(stops)-1]
		violations := run.Session().Judge().Violations()
		violationFollows := len(violations) > 0 && violations[len(violations)-1].Event > stop.Event
		if !violationFollows {
			s.Caption = stop.Text
			s.Asking = stop.Ask != nil
			run.SeekEvent(stop.Event)
		}
	}
	return s, Finish(ctx, run) // SeekEvent only sets the destination, and Finish plays to it
}
