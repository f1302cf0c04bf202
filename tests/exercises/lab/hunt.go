package lab

import (
	"raftarium/internal/conformance/repeat"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/syllabus"
)

// HuntName is the name of the test that [Hunt] returns.
const HuntName = "hunt"

const (
	// huntSeeds is the number of seeds tested. Each yields one long run and 25 short ones.
	huntSeeds = 8
	// huntEvents caps the events in a long run. This bounds the running time of chatty code, because the test must not
	// penalise inefficiency.
	huntEvents = 100_000
)

// The fault kinds and subjects are pinned, so that extending the hunt doesn't change anyone's grade.
var (
	huntKinds = []string{
		"timeouts", "crashes", "torn-writes", "partitions", "isolations", "cuts", "bridges", "pauses",
		"late-messages", "lost-messages", "slow-disks", "full-disks", "clocks", "bursts", "transfers",
		"late-votes", "short-terms", "figure-8", "late-replies", "membership", "expired-sessions", "lasting-faults",
	}
	huntSubjects = []string{"leaders", "logs", "leases", "elections", "snapshots", "membership", "sessions", "mixed"}
)

// Hunt returns a test that plays a fixed set of the hunt's random runs. It checks only safety, with the features taught
// so far. Since code that does nothing is trivially safe, the code must first pass works, a short scenario with no
// faults or speed requirements, which config configures.
func Hunt(points int, config func(*script.Config), works func(*T)) Test {
	return Test{
		Name: HuntName, Points: points, Config: config, Seeds: huntSeeds, consecutive: true,
		What: "the code stays safe in about 200 random runs with all kinds of faults",
		Play: func(r *Run) error {
			r.monitor.ignoreStalls()
			if err := Steps(works)(r); err != nil || r.collectsPrints {
				return Hint(err, "This happened before the random runs. Code that does nothing would pass the random runs, so your code must first work in a run without faults")
			}

			code := r.Code
			code.Judged = r.monitor.rules.judged
			trial, err := hunt.Try(code, huntOptions(r.exercise, code), r.Config().Seed)
			if err != nil {
				return &repeat.Fault{Symptom: repeat.RunsPart, Finding: err.Error()}
			}
			if !trial.Failed() {
				return nil
			}
			// Replay the failing trial, so that it's reduced and explained like any other failure.
			return r.playScenario(code, trial.Scenario)
		},
	}
}

func huntOptions(e *Exercise, code cluster.Code) hunt.Options {
	o := hunt.Default(code)
	o.Kinds = huntKinds
	o.Subjects = huntSubjects
	// A student's rule table must not enable extra features.
	o.Features, o.Spared, o.Leaseless = code.Features, nil, true
	o.Upright, o.MaxEvents = e.Partly, huntEvents
	// The exercises don't specify how a service handles a write that its client has abandoned.
	o.RetriedWrites = syllabus.Numbered(e.Number).Kind == syllabus.Service
	return o
}
