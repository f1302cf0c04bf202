package chart

import (
	"testing"

	"raftarium/internal/testutil/denserun"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
)

const frameBudget = 1000

func TestATapePaysForSearches(t *testing.T) {
	run := open(denserun.Text, denserun.End, travel.Options{})
	var tape Tape
	denserun.Check(t, code, frameBudget, func() bool {
		return tape.Load(run, run.End(), 0, denserun.End, frameBudget).Complete
	})
}

func TestTheOtherFuturePaysForSearches(t *testing.T) {
	run := open(denserun.Text+"at 1ms heal", denserun.End, travel.Options{})
	other := run.Current()
	act(goTo(run, 0), "crash s1")
	goTo(run, denserun.End)

	// Begin at the fork, or the tracker would skip most of the run by restoring a checkpoint.
	tracker := playheadTracker{replay: run.Replay(nil, other, func(s *cluster.Session) bool { return s.Events() <= 1 })}
	denserun.Check(t, code, frameBudget, func() bool {
		tracker.catchUp(run, other, frameBudget)
		return tracker.reached == run.Now()
	})
}

func TestTheSearchForTheFirstDifferencePaysForSearches(t *testing.T) {
	run := open(denserun.Text, denserun.End, travel.Options{})
	sameFutures := [2]*travel.Future{run.Current(), run.Current()}
	var search firstDiffSearch
	denserun.Check(t, code, frameBudget, func() bool {
		search.work(run, sameFutures, 1, frameBudget)
		return search.done
	})
}
