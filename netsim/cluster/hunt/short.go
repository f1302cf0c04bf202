package hunt

import (
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// ShortRuns is the number of short runs per seed when all subjects are enabled. Together they take about as long as the
// long run.
const ShortRuns = 33

// Trial is the outcome of all the runs for one seed.
type Trial struct {
	// Result describes the run that failed, or the long run if none did. Its Seed is always the trial's seed.
	Result
	// Scenario replays that run.
	Scenario *script.Scenario
	// Short reports that Result belongs to a short run.
	Short bool
	// ShortRuns is the number of short runs performed.
	ShortRuns int
	// AllEvents is the total number of events across all runs.
	AllEvents uint64
	// Dropped lists the kinds and subjects that the options name, but that no run could use.
	Dropped Dropped
	// Unchecked and Ignored are like the fields of [check.Verdict], but cover all the runs. A request is listed only if
	// the code acted on it in none of them.
	Unchecked []check.Omission
	Ignored   []check.Ignored
	// OldTermCommit is the first such commit in any of the runs, or nil. It needs [cluster.Code.WatchCommits], and isn't
	// a failure. OldTermScenario replays its run.
	OldTermCommit   *cluster.OldTermCommit
	OldTermScenario *script.Scenario
}

// noteOldTermCommit records the first old-term commit of a finished run, unless an earlier run had one.
func (t *Trial) noteOldTermCommit(s *cluster.Session, scenario func() *script.Scenario) {
	if found := s.OldTermCommits(); len(found) > 0 && t.OldTermCommit == nil {
		t.OldTermCommit = new(found[0])
		t.OldTermScenario = scenario()
	}
}

// Try performs a seed's runs until one fails, as `raftarium hunt` does: first the long run from [Scenario], then up to
// [ShortRuns] short runs, each on one or two subjects. Progress is checked in the long run and for the subjects
// "recovery" and "chunks". Try returns an error if the options or code are invalid.
func Try(code cluster.Code, o Options, seed uint64) (Trial, error) {
	if err := o.checkNames(); err != nil {
		return Trial{}, err
	}
	if err := o.checkSizes(); err != nil {
		return Trial{}, err
	}

	long := Scenario(o, seed)
	result, session, err := runWithin(code, long, o.MaxEvents)
	if err != nil {
		return Trial{}, err
	}
	t := Trial{Result: result, Scenario: long, AllEvents: result.Events, Dropped: o.dropped()}
	var missed caveats
	missed.add(session)
	t.Unchecked, t.Ignored = missed.lists()
	t.noteOldTermCommit(session, func() *script.Scenario { return long })
	if t.Failed() {
		return t, nil
	}

	for run := range o.shortRuns() {
		s, err := driveShortRun(code, &o, shortSeed(seed, run))
		if err != nil {
			return t, err
		}
		t.AllEvents += uint64(s.Events())
		found, err := confirmFinding(code, &o, s, seed, run)
		if err != nil {
			return t, err
		}
		t.ShortRuns++
		missed.add(s)
		t.Unchecked, t.Ignored = missed.lists()
		t.noteOldTermCommit(s, func() *script.Scenario { return scenarioOf(s) })

		if found != nil {
			t.Result = found.Result
			t.Scenario = found.Scenario
			t.Short = true
			return t, nil
		}
	}
	return t, nil
}

// confirmFinding turns a finished short run into a scenario that fails when it is replayed from a file. It returns nil
// if the run reveals no bug. The result describes only that run.
func confirmFinding(code cluster.Code, o *Options, s *cluster.Session, seed uint64, run int) (*Trial, error) {
	if !hasFinding(s) || isSlowElection(code, s) {
		return nil, nil
	}

	shortest, err := shortestVariant(code, o, s)
	if err != nil {
		return nil, err
	}
	sc := scenarioOf(shortest)
	replay, err := Run(code, sc)
	if err != nil {
		return nil, err
	}

	first, failed := replay.First()
	if !failed {
		return nil, fmt.Errorf("a short run of seed %d violates a property, but its replay does not: the code is not deterministic", seed)
	}
	// A replay always checks progress. If the short run did not, a stall may come first and hide the finding.
	if first.Property.IsStall() && !subjectOf(o, shortSeed(seed, run)).recovers {
		return nil, nil
	}
	replay.Seed = seed
	return &Trial{Result: replay, Scenario: sc, Short: true}, nil
}

// maxShortRuns is the number of seeds that each seed reserves for its short runs.
const maxShortRuns = 100

// shortSeed derives a short run's seed in a way that people can read: run 7 of seed 42 gets seed 4207.
func shortSeed(seed uint64, run int) uint64 { return seed*maxShortRuns + uint64(run) }

// hasFinding reports whether a finished short run violates a property. Progress counts only if subject.recovers is set.
func hasFinding(s *cluster.Session) bool { return len(s.Final().Violations) > 0 }

// variants is the number of variants that shortestVariant tries.
const variants = 300

// shortestVariant returns the variant of a failed short run that violates the same property in the fewest events.
// [Minimize] alone often keeps dozens of steps that only affect the timing of a later election, because fixed steps,
// unlike the driver, can't adapt when the election moves.
func shortestVariant(code cluster.Code, o *Options, best *cluster.Session) (*cluster.Session, error) {
	seed, property := best.Config().Seed, check.ByPriority(best.Final().Violations)[0].Property
	for variant := uint64(1); variant <= variants; variant++ {
		s, err := driveVariant(code, o, seed, variant, best.Events())
		if err != nil {
			return nil, err
		}
		violations := s.Judge().Violations()
		if len(violations) > 0 && violations[0].Property == property && s.Events() < best.Events() {
			best = s
		}
	}
	return best, nil
}

// scenarioOf returns the scenario that replays a finished short run.
func scenarioOf(s *cluster.Session) *script.Scenario {
	sc := s.Scenario()
	sc.Config.For = max(s.Now(), tick).Duration() // 0 would mean no end
	for i := range sc.Steps {
		sc.Steps[i].Event = 0 // like an unnumbered step, the driver acts before all simultaneous events
	}
	return sc
}
