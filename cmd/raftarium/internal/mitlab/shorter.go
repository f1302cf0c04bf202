package mitlab

import (
	"context"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
)

// A course test is a program, so it has no steps to remove, and dropping one of its faults would break its own
// assertions. Instead, we look for the same failure in our tests and with other seeds.

// shortEnough is the length at which a failing run needs no shortening.
const shortEnough = 2 * time.Second

// findShorter looks for a much shorter run that fails like original, a run of a course test. It returns nil if there is
// none.
func (e examiner) findShorter(ctx context.Context, original *outcome) (*Failure, error) {
	if !original.worthRepeating() || original.Failure.At <= shortEnough {
		return nil, nil
	}
	var ours, theirs []runSpec
	names := Names()
	switch {
	case e.runner.target.runsLock(original.test):
		names = NamesOf(slices.Concat(singleSuite(), lockSuite()))
	case e.runner.target.kind == shardedService && e.layers.failedLayer(original) != judge.RaftLayer:
		names = nil
	case e.runner.target.withoutRaft():
		names = NamesOf(singleSuite())
	case original.service && e.layers.failedLayer(original) != judge.RaftLayer:
		names = NamesOf(ServiceSuite())
	}
	for i := range uint64(replaySeeds) {
		s := original.runSpec
		s.config.Seed += i + 1
		theirs = append(theirs, s)
		for _, name := range names {
			if i < DefaultSeeds && original.rule() != job.CourseTest && !e.runner.target.skips(e.runner.Tree, name) {
				ours = append(ours, runSpec{test: name, service: isServiceTest(name) || isSingleTest(name), config: s.config})
			}
		}
	}
	for _, candidates := range [][]runSpec{ours, theirs} {
		o, err := e.earliest(ctx, original, candidates)
		if o != nil && !o.course {
			o, err = e.reduce(ctx, o)
		}
		if err != nil {
			return nil, err
		}
		if o != nil && o.Cause == original.Cause && sameFailure(original.Failure.Finding, o.Failure.Finding) && o.Failure.At < original.Failure.At*3/4 {
			return e.describe(ctx, o)
		}
	}
	return nil, nil
}

// earliest runs the candidates within a CPU budget. Of those that fail like original, it returns the one that fails
// first in virtual time, or nil.
func (e examiner) earliest(ctx context.Context, original *outcome, candidates []runSpec) (best *outcome, err error) {
	var spent time.Duration
	for _, s := range candidates {
		if spent > maxReduceTime/2 || best != nil && best.Failure.At <= shortEnough {
			break
		}
		o, err := e.runner.run(ctx, s)
		if err != nil {
			return nil, err
		}
		spent += o.cpu
		if o.Failure != nil && o.Cause == original.Cause && sameFailure(original.Failure.Finding, o.Failure.Finding) && (best == nil || o.Failure.At < best.Failure.At) {
			best = o
		}
	}
	return best, nil
}

// sameFailure reports whether b breaks the same rule as a and mentions a's decisive source line. That is the top of a
// stack or, for a rule from the paper, the last fact.
func sameFailure(a, b *job.Finding) bool {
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

// decisiveLines returns the lines of f that locate the bug. For a panic that is just the stack, because the preceding
// events may be unrelated.
func decisiveLines(f *job.Finding) []job.Line {
	if f.Rule != job.Panic {
		return f.Lines
	}
	return slices.DeleteFunc(slices.Clone(f.Lines), func(l job.Line) bool { return l.Kind == job.Fact })
}

// positions returns the source positions in lines, in order.
func positions(lines []job.Line) (list []job.Position) {
	for _, line := range lines {
		list = append(list, line.Positions()...)
	}
	return list
}
