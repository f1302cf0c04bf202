package mitlab

import (
	"context"
	"fmt"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script/plain"
)

// replays is the number of times that a failed run is repeated, to show whether it fails reliably.
const replays = 3

// repeatable reports whether a run is worth repeating. One that has ended at a limit would take too long.
func (o *outcome) repeatable() bool {
	return status(o.rule()) != statusNotJudged && o.rule() != job.EndlessLoop
}

// examine returns the report on a failed run. If that is a whole run of one of our tests, it reduces the run first.
func (r *runner) examine(ctx context.Context, found *outcome) (*Failure, error) {
	alreadyReduced := found.keep != nil
	if !found.repeatable() || found.course || alreadyReduced {
		return r.describe(ctx, found)
	}
	reduced, err := r.reduce(ctx, found)
	if err != nil {
		return nil, err
	}
	f, err := r.describe(ctx, reduced)
	if err != nil || reduced == found {
		return f, err
	}

	f.endsRun = found.endsAt(found.rule()) // the command with --warn makes the whole run
	f.Reduced = fmt.Sprintf("from %s to %s", found.size(), reduced.size())
	if f.Seed != found.config.Seed {
		f.Reduced += fmt.Sprintf("; the first failure had seed %d", found.config.Seed)
	}
	return f, nil
}

// size describes a failed run like "1.1s, 5 servers and 70 steps".
func (o *outcome) size() string {
	return fmt.Sprintf("%.1fs, %s and %s", o.Failure.At.Seconds(),
		plain.Plural(o.config.Servers, "server", "servers"), plain.Plural(len(o.plannedSteps()), "step", "steps"))
}

// describe returns the report on a failed run as it is. It repeats the run, and saves its output and its recording.
func (r *runner) describe(ctx context.Context, o *outcome) (f *Failure, err error) {
	f = r.newFailure(o)
	if o.repeatable() {
		f.Replays = replays
	}
	for range f.Replays {
		again, err := r.run(ctx, o.spec)
		if err != nil {
			return nil, err
		}
		if again.rule() == o.rule() {
			f.Failed++
		}
	}

	if err := r.saveTranscript(o, f); err != nil {
		return nil, err
	}
	f.Recording, err = r.save(o)
	if f.Recording != "" {
		f.Open = fmt.Sprintf("%s %s --at violation", r.Program, cli.Quote(f.Recording))
	}
	return f, err
}

// newFailure returns those parts of the report that need no further run and no file.
func (r *runner) newFailure(o *outcome) *Failure {
	f := &Failure{
		Test: o.test, Seed: o.config.Seed, At: o.Failure.At,
		Layer: r.failedLayer(o), Cause: o.Cause, onlyRaft: r.runsOnlyRaft(o.spec),
		Replay: r.replayCommand(o.spec, o.rule(), r.Warn), Warn: r.warnCommand(o.rule()), endsRun: o.endsAt(o.rule()),
	}
	if o.course {
		f.CourseTest, f.courseText = o.courseResult()
	}
	if o.rule() == job.CourseTest { // the test's message does not show whether it has missed a deadline
		f.AddedLatency = o.addedLatency
	}

	shown := *o.Failure.Finding
	if f.Layer == judge.ServiceLayer {
		shown.Lines = r.withoutIdleRaft(shown.Lines)
	}
	f.index = shown.Index
	f.namesServer = shown.UsesNames()

	// A student may pass the report on, so its texts must not have the paths or the account of their computer.
	clean := r.scrubber()
	f.Finding = *clean.finding(shown.Format())
	f.facts = factsOf(&shown, clean)
	f.outdatedStates = clean.finding(&tape.Finding{Lines: job.Texts(o.Failure.OutdatedStates)}).Lines
	return f
}
