package mitlab

import (
	"context"
	"fmt"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// replays is the number of times that a failed run is repeated, to show whether it fails reliably.
const replays = 3

// examiner turns a failed run into the Failure of a report. For this it makes further runs, and writes files.
type examiner struct {
	runner   *runner
	commands commandPrinter
	layers   layerFinder
	folder   outputFolder
}

func newExaminer(r *runner) examiner {
	return examiner{runner: r, commands: r.commands(), layers: r.layers(), folder: r.folder()}
}

// examine returns the report on a failed run. If that is a whole run of one of our tests, it reduces the run first.
func (e examiner) examine(ctx context.Context, found *outcome) (*Failure, error) {
	alreadyReduced := found.keep != nil
	if !found.repeatable() || found.course || alreadyReduced {
		return e.describe(ctx, found)
	}
	reduced, err := e.reduce(ctx, found)
	if err != nil {
		return nil, err
	}
	f, err := e.describe(ctx, reduced)
	if err != nil || reduced == found {
		return f, err
	}

	// The command in f.Warn repeats the whole run. So it matters whether that one can continue, not the reduced one.
	f.endsRun = found.endsAt(found.rule())
	f.Reduced = fmt.Sprintf("from %s to %s", found.size(), reduced.size())
	if f.Seed != found.config.Seed {
		f.Reduced += fmt.Sprintf("; the first failure had seed %d", found.config.Seed)
	}
	return f, nil
}

// reduce returns a run that fails like found, with fewer servers and steps. If there is none, it returns found itself.
// In any case, it sets found.keep to all steps, so that the replay command lists them.
func (e examiner) reduce(ctx context.Context, found *outcome) (*outcome, error) {
	found.keep = allStepNumbers(found.spec)
	rd := reduction{runner: e.runner, best: found, deadline: found.Failure.At}
	if err := rd.removeServers(ctx); err != nil {
		return nil, err
	}
	err := rd.removeSteps(ctx)
	return rd.best, err
}

// describe returns the report on a failed run as it is. It repeats the run, and saves its output and its recording.
func (e examiner) describe(ctx context.Context, o *outcome) (f *Failure, err error) {
	f = e.newFailure(o)
	if o.repeatable() {
		f.Replays = replays
	}
	for range f.Replays {
		again, err := e.runner.run(ctx, o.spec)
		if err != nil {
			return nil, err
		}
		if again.rule() == o.rule() {
			f.Failed++
		}
	}

	if err := e.folder.saveTranscript(o, f); err != nil {
		return nil, err
	}
	f.Recording, err = e.folder.save(o)
	if f.Recording != "" {
		f.Open = fmt.Sprintf("%s %s --at violation", e.commands.Program, cli.Quote(f.Recording))
	}
	return f, err
}

// newFailure returns those parts of the report that need no further run and no file.
func (e examiner) newFailure(o *outcome) *Failure {
	f := &Failure{
		Test: o.test, Seed: o.config.Seed, At: o.Failure.At,
		Layer: e.layers.failedLayer(o), Cause: o.Cause, onlyRaft: e.layers.runsOnlyRaft(o.spec),
		Replay: e.commands.replayCommand(o.spec, o.rule(), e.commands.Warn), Warn: e.commands.warnCommand(o.rule()), endsRun: o.endsAt(o.rule()),
	}
	if o.course {
		f.CourseTest, f.courseText = o.courseResult()
	}
	if o.rule() == job.CourseTest { // the test's message does not show whether it has missed a deadline
		f.AddedLatency = o.addedLatency
	}

	shown := *o.Failure.Finding
	if f.Layer == judge.ServiceLayer {
		shown.Lines = e.layers.withoutIdleRaft(shown.Lines)
	}
	f.index = shown.Index
	f.namesServer = shown.UsesNames()

	// A student may pass the report on, so its texts must not have the paths or the account of their computer.
	clean := e.folder.clean
	f.Finding = *clean.finding(shown.Format())
	f.facts = factsOf(&shown, clean)
	f.outdatedStates = clean.finding(&tape.Finding{Lines: job.Texts(o.Failure.OutdatedStates)}).Lines
	return f
}
