package lab

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/syllabus"
)

// HuntName is the name of the test that [Hunt] returns.
const HuntName = "hunt"

const (
	// huntSeeds is the number of seeds in the test. Each has one long run and 25 short ones.
	huntSeeds = 8
	// huntEvents ends a long run early. It bounds the time that code with many messages takes, because
	// the test must not judge efficiency.
	huntEvents = 100_000
)

// The test names its kinds of faults and its subjects, so that an addition to the hunt changes no grade.
var (
	huntKinds = []string{
		"timeouts", "crashes", "torn-writes", "partitions", "isolations", "cuts", "bridges", "pauses",
		"late-messages", "lost-messages", "slow-disks", "full-disks", "clocks", "bursts", "transfers",
		"late-votes", "short-terms", "figure-8", "late-replies", "membership", "expired-sessions", "lasting-faults",
	}
	huntSubjects = []string{"leaders", "logs", "leases", "elections", "snapshots", "membership", "sessions", "mixed"}
)

// Hunt returns a test with a fixed set of the hunt's runs. It judges only safety, with the features
// that the course has taught so far. Code that does nothing is safe, so the code must first pass works,
// a short scenario without faults and without a test of speed. config is its configuration.
func Hunt(points int, config func(*script.Config), works func(*T)) Test {
	return Test{
		Name: HuntName, Points: points, Config: config, Seeds: huntSeeds, consecutive: true,
		What: "the code stays safe in about 200 random runs with all kinds of faults",
		Play: func(r *Run) error {
			r.monitor.ignoreStalls()
			if err := Steps(works)(r); err != nil || r.collectsPrints {
				return Hint(err, "The random runs have not begun: code that does nothing is safe, so it must first work without faults")
			}

			code := r.Code
			code.Judged = r.monitor.rules.judged
			trial, err := hunt.Try(code, huntOptions(r.exercise, code), r.Config().Seed)
			if err != nil {
				return unsound(RunsPart, "%v", err)
			}
			if !trial.Failed() {
				return nil
			}
			// Fail in the same way, so that the failure is reduced and explained like that of any other test.
			return r.playScenario(code, trial.Scenario)
		},
	}
}

// huntOptions returns the options for the random runs of an exercise.
func huntOptions(e *Exercise, code cluster.Code) hunt.Options {
	o := hunt.Default(code)
	o.Kinds = huntKinds
	o.Subjects = huntSubjects
	// A student's table of rules must not add features.
	o.Features, o.Spared, o.Leaseless = code.Features, nil, true
	o.Upright, o.MaxEvents = e.Partly, huntEvents
	// The exercises do not say what a service does with a write that its client has given up.
	o.RetriedWrites = syllabus.Numbered(e.Number).Kind == syllabus.Service
	return o
}
