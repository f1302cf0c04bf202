package lab

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/web/link"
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
		for _, seed := range o.seeds(t) {
			if begin != nil {
				begin(t, seed)
			}
			if failed := e.play(t, code, seed, &o, &effort); failed != nil {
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
func (e *Exercise) play(t *Test, code cluster.Code, seed uint64, o *Options, effort *hunt.Effort) *Result {
	r, err := t.perform(e, code, seed, func(*Run) {})
	if err == nil {
		return nil
	}
	if r.Session == nil {
		res := t.failed(seed, err.Error())
		return &res
	}
	reason := err.Error()
	if u, ok := errors.AsType[*Unsound](err); ok {
		reason += next(reason, Suspects(o.Sources, u.kind))
	} else {
		reason += next(reason, Forbidden(o.Sources))
	}
	reason += next(reason, r.standInNote())
	res := t.failed(seed, reason)
	if v := violationOf(err); v != nil {
		res.Property = v.Property
	}
	_, probed := errors.AsType[*spy.Failure](err)
	res.Directed = probed || errors.Is(err, r.fault)
	if e.Partly { // the link must count violations as the program of the exercise does
		code.Judged = e.Judged
	}
	sc, at := r.driver().Recorded(), r.Now().Duration()
	if f, ok := errors.AsType[*Finding](err); ok {
		res.Points, res.Seed = f.Points, 0
		if f.Scenario == nil {
			return &res
		}
		res.Seed = f.Scenario.Config.Seed
		var text bytes.Buffer
		if _, err := f.Scenario.WriteTo(&text); err == nil {
			res.Scenario, res.At = text.String(), f.At
			res.locate(code, f.Scenario, f)
		}
		return &res
	}
	if f, ok := errors.AsType[*courseFailure](err); ok {
		sc, at = f.Scenario, f.Scenario.Config.For
	}
	if timed, ok := errors.AsType[*timedError](err); ok {
		at = timed.at // the run continues for a moment after a listener of Tap has found a fault
	}
	if v, ok := errors.AsType[*violation](err); ok {
		at = v.At.Duration()
	}
	if mayDependOnInspect(err) {
		res.Reason = withMissingFields(res.Reason, r.Code, sc)
	}
	if probed {
		return &res // it happened outside the run
	}
	if r.standIn != "" {
		res.report = r.explain(&res, err, failedRun{scenario: sc, at: at})
		return &res
	}
	whole := sc
	if !o.Whole {
		if sc, at = r.smaller(err, sc, at, effort); sc != whole {
			res.Small = r.instead(err, sc)
		}
	}
	var text bytes.Buffer
	if _, ok := errors.AsType[*violation](err); !ok {
		// The file may be used without this report, so it must explain itself.
		fmt.Fprintf(&text, "# The test %s of %s found this run wrong: it must hold that %s.\n", t.Name, e.Name, strings.ReplaceAll(strings.TrimSuffix(t.What, "."), "\n", " "))
		fmt.Fprintln(&text, "# That is what check expects; run knows nothing of it, and may find that all is well.")
	}
	if _, unwritten := sc.WriteTo(&text); unwritten == nil {
		res.Scenario, res.At = text.String(), strings.Replace(at.String(), "µ", "u", 1)
		res.locate(code, sc, err)
		res.report = r.explain(&res, err, failedRun{sc, at, sc != whole})
	}
	return &res
}

// locate sets the link to the failure: one event before its violation, or else at its time.
func (res *Result) locate(code cluster.Code, sc *script.Scenario, why error) {
	var start link.Start
	if f, ok := errors.AsType[*courseFailure](why); ok && len(f.Violations) > 0 {
		start, res.Violation = failure.First(code, sc, f.Violations[0].Property)
	} else if v, ok := errors.AsType[*violation](why); ok {
		start, res.Violation = failure.First(code, sc, v.Property)
	}
	if res.Violation == 0 {
		at, _ := time.ParseDuration(res.At) // a finding without a time opens at the start
		start = link.Start{Scenario: res.Scenario, At: at}
	} else if p, err := failure.Draw(context.Background(), code, sc, res.Violation, start.Until); err == nil {
		res.Pictures = p
	}
	res.Link = failure.Link(start)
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
