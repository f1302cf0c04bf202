package mitlab

import (
	"context"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
)

// A test of the course is a program, and has no steps to remove: without one of its faults, its own
// assertions would fail. So its failure is sought again, in our tests and with other seeds.

// shortEnough is the length of a run that needs no reduction.
const shortEnough = 2 * time.Second

// shorter returns a clearly shorter run that fails like a run of a course test, or nil.
func (e examiner) shorter(ctx context.Context, found *outcome) (*Failure, error) {
	if !found.repeatable() || found.Failure.At <= shortEnough {
		return nil, nil
	}
	var ours, theirs []spec
	names := Names()
	switch {
	case e.runner.target.runsLock(found.test):
		names = NamesOf(slices.Concat(singleSuite(), lockSuite()))
	case e.runner.target.kind == shardedService && e.layers.failedLayer(found) != judge.RaftLayer:
		names = nil
	case e.runner.target.withoutRaft():
		names = NamesOf(singleSuite())
	case found.service && e.layers.failedLayer(found) != judge.RaftLayer:
		names = NamesOf(ServiceSuite())
	}
	for i := range uint64(replaySeeds) {
		s := found.spec
		s.config.Seed += i + 1
		theirs = append(theirs, s)
		for _, name := range names {
			if i < DefaultSeeds && found.rule() != job.CourseTest && !e.runner.target.skips(e.runner.Tree, name) {
				ours = append(ours, spec{test: name, service: isServiceTest(name) || isSingleTest(name), config: s.config})
			}
		}
	}
	for _, candidates := range [][]spec{ours, theirs} {
		o, err := e.earliest(ctx, found, candidates)
		if o != nil && !o.course {
			o, err = e.reduce(ctx, o)
		}
		if err != nil {
			return nil, err
		}
		if o != nil && o.Cause == found.Cause && alike(found.Failure.Finding, o.Failure.Finding) && o.Failure.At < found.Failure.At*3/4 {
			return e.describe(ctx, o)
		}
	}
	return nil, nil
}

// earliest returns the candidate that is the first in virtual time to fail like found, or nil.
func (e examiner) earliest(ctx context.Context, found *outcome, candidates []spec) (best *outcome, err error) {
	var spent time.Duration
	for _, s := range candidates {
		if spent > reduceTime/2 || best != nil && best.Failure.At <= shortEnough {
			break
		}
		o, err := e.runner.run(ctx, s)
		if err != nil {
			return nil, err
		}
		spent += o.cpu
		if o.Failure != nil && o.Cause == found.Cause && alike(found.Failure.Finding, o.Failure.Finding) && (best == nil || o.Failure.At < best.Failure.At) {
			best = o
		}
	}
	return best, nil
}

// alike reports whether b has the rule of a, and names its decisive source line. That is the first
// line of a stack, and the last fact about a rule of the paper.
func alike(a, b *job.Finding) bool {
	evidence := decisiveLines(a)
	if a.Section != "" {
		evidence = slices.Clone(evidence)
		slices.Reverse(evidence)
	}
	decisive := positions(evidence)
	if len(decisive) == 0 {
		return a.Rule == b.Rule && (a.Section != "" || a.Text == b.Text)
	}
	return a.Rule == b.Rule && slices.Contains(positions(decisiveLines(b)), decisive[0])
}

// decisiveLines returns the lines of a finding that locate its fault. For a panic, that is only the stack, because the
// last events before it need not concern it.
func decisiveLines(f *job.Finding) []job.Line {
	if f.Rule != job.Panic {
		return f.Lines
	}
	return slices.DeleteFunc(slices.Clone(f.Lines), func(l job.Line) bool { return l.Kind == job.Fact })
}

// positions returns the source positions in some lines of evidence, in their order.
func positions(lines []job.Line) (list []job.Position) {
	for _, line := range lines {
		list = append(list, line.Positions()...)
	}
	return list
}
