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

// Open plays a scenario up to the instant of a picture. end is the instant that the user named, if
// timed is set, or else the end of the run.
func (v View) Open(ctx context.Context, code cluster.Code, sc *script.Scenario, end travel.Moment, timed bool) (*Subject, error) {
	run, err := travel.Open(code, sc, travel.Options{})
	if err != nil {
		return nil, err
	}
	if !timed && !v.Whole {
		file := scenarios.New(sc.Source.Name, sc.Source.Text)
		if at, ok := file.Picture(); ok {
			end.At = min(end.At, netsim.Time(at))
		} else if stops, _ := lecture.Has(sc); stops {
			end.At = min(end.At, lecture.PictureAt(sc))
		}
	}
	run.SeekMoment(end)
	if err := Finish(ctx, run); err != nil {
		return nil, err
	}
	s := &Subject{Code: code, Scenario: sc, Run: run, Timed: timed, Theme: &ui.Light}
	// A caption describes its own instant, before further actions at the same time.
	stops := run.Session().Stops()
	endsAtStop := len(stops) > 0 && stops[len(stops)-1].At == end.At
	if endsAtStop && (timed || !v.Whole) {
		stop, violations := stops[len(stops)-1], run.Session().Judge().Violations()
		if n := len(violations); n == 0 || violations[n-1].Event <= stop.Event {
			s.Caption, s.Asking = stop.Text, stop.Ask != nil
			run.SeekEvent(stop.Event)
		}
	}
	return s, Finish(ctx, run)
}
