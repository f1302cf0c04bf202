package lab

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
)

// Options configure a run of an exercise.
type Options struct {
	// Seeds are the seeds for every test. nil selects the default seeds, from 1 on. The test of [Hunt]
	// runs only once, on the seeds from the largest of them on.
	Seeds []uint64
	// Only contains the names of the tests to run. Empty means all. Skip contains the names of
	// tests to omit.
	Only, Skip []string
	// Sources are the student's files. They are searched for causes of nondeterminism.
	Sources []string
	// Whole disables the reduction of failing runs.
	Whole bool
	// UntilFailure makes [Exercise.Run] end after the first test that fails.
	UntilFailure bool
}

// runs reports whether the options select a test.
func (o *Options) runs(name string) bool {
	return !slices.Contains(o.Skip, name) && (len(o.Only) == 0 || slices.Contains(o.Only, name))
}

// FirstSeed returns the seed of the first run of a test.
func (o *Options) FirstSeed(t *Test) uint64 { return o.seeds(t)[0] }

// seeds returns the seeds for a test.
func (o *Options) seeds(t *Test) []uint64 {
	first := uint64(1)
	if len(o.Seeds) > 0 {
		if !t.consecutive {
			return o.Seeds
		}
		first = slices.Max(o.Seeds)
	}
	n := t.Seeds
	if n == 0 {
		n = DefaultSeeds
	}
	list := make([]uint64, n)
	for i := range list {
		list[i] = max(first+uint64(i), 1) // 0 is no seed
	}
	return list
}

// Run runs the tests of the exercise on the given code, in this process. It calls begin before each
// test and seed, and done with each result. Either may be nil.
func (e *Exercise) Run(code cluster.Code, o Options, begin func(t *Test, seed uint64), done func(Result)) []Result {
	code = e.Taught(code)
	var all []Result
	effort := totalEffort
	for i := range e.Tests {
		t := &e.Tests[i]
		if !o.runs(t.Name) {
			continue
		}
		res := t.passed()
		for k, seed := range o.seeds(t) {
			if begin != nil {
				begin(t, seed)
			}
			if failed := e.play(t, code, seed, k > 0, &o, &effort); failed != nil {
				res = *failed
				break
			}
		}
		all = append(all, res)
		if done != nil {
			done(res)
		}
		if o.UntilFailure && !res.Passed {
			break
		}
	}
	return all
}

// play runs a test on a seed. It returns nil if the test passed.
func (e *Exercise) play(t *Test, code cluster.Code, seed uint64, isFurtherSeed bool, o *Options, effort *hunt.Effort) *Result {
	r, err := t.perform(e, code, seed, func(r *Run) { r.isFurtherSeed = isFurtherSeed })
	if err == nil {
		return nil
	}
	res := t.failed(seed, err.Error())
	if r.Session == nil { // the run could not begin
		return &res
	}

	if e.Partly { // the link must count violations as the program of the exercise does
		code.Judged = e.Judged
	}
	f := newFailedTest(r, err)
	res.Property = f.property()
	res.Directed = f.probe != nil || errors.Is(err, r.fault)
	f.diagnose(o.Sources)
	res.Reason = f.reason()

	switch {
	case f.finding != nil:
		res.addFinding(f.finding)
	case f.probe != nil: // it happened outside the run
		res.report = f.probeReport(&res)
		if res.report != nil {
			res.report.Passages = passagesOf(t.recordTurns(e, code, seed, f.probe))
		}
	case r.standIn != "": // the student's program cannot open this run
		res.report = f.runReport(&res, f.describe())
	default:
		if !o.Whole {
			res.Small = f.reduce(effort)
		}
		f.addRun(&res, code)
	}
	return &res
}

// guarded runs play and converts a panic to an error, because a student's machine may report
// nonsense that the test does not expect.
func guarded(r *Run, play func(*Run) error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the test could not go on, because the machines report an impossible state: %v", p)
		}
	}()
	return play(r)
}
