package mitlab

import (
	"context"
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// replays is how many times a failed run is repeated to see whether it fails reliably.
const replays = 3

// examiner turns a failed run into a Failure, which involves further runs and writing files.
type examiner struct {
	runner   *runner
	commands commandPrinter
	layers   layerFinder
	folder   outputFolder
}

func newExaminer(r *runner) examiner {
	return examiner{runner: r, commands: r.commands(), layers: r.layers(), folder: r.folder()}
}

// examine returns the Failure for a failed run. A complete, repeatable run of one of our tests is reduced first.
func (e examiner) examine(ctx context.Context, original *outcome) (*Failure, error) {
	alreadyReduced := original.keptSteps != nil
	if !original.worthRepeating() || original.course || alreadyReduced {
		return e.describe(ctx, original)
	}
	reduced, err := e.reduce(ctx, original)
	if err != nil {
		return nil, err
	}
	f, err := e.describe(ctx, reduced)
	if err != nil || reduced == original {
		return f, err
	}

	// f.Warn repeats the original run, so what matters is whether that run can continue.
	f.endsRun = original.endsAt(original.rule())
	f.Reduced = fmt.Sprintf("from %s to %s", original.size(), reduced.size())
	if f.Seed != original.config.Seed {
		f.Reduced += fmt.Sprintf("; the original run had seed %d", original.config.Seed)
	}
	return f, nil
}

// reduce returns a run with fewer servers or steps that fails like original, or original itself if there is none.
// Either way, it sets original.keptSteps to all the steps, so that the replay command lists them.
func (e examiner) reduce(ctx context.Context, original *outcome) (*outcome, error) {
	original.keptSteps = allStepNumbers(original.runSpec)
	rd := reduction{runner: e.runner, best: original, deadline: original.Failure.At}
	if err := rd.removeServers(ctx); err != nil {
		return nil, err
	}
	err := rd.removeSteps(ctx)
	return rd.best, err
}

// describe returns the Failure for o without reducing it. It replays the run and saves its output and recording.
func (e examiner) describe(ctx context.Context, o *outcome) (f *Failure, err error) {
	f = e.newFailure(o)
	if o.worthRepeating() {
		f.Replays = replays
	}
	for range f.Replays {
		again, err := e.runner.run(ctx, o.runSpec)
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
	f.Recording, err = e.folder.saveRecording(o)
	if f.Recording != "" {
		f.Open = fmt.Sprintf("%s %s --at violation", e.commands.Program, cli.Quote(f.Recording))
	}
	return f, err
}

// newFailure fills in the parts of a Failure that need no further runs or files.
func (e examiner) newFailure(o *outcome) *Failure {
	f := &Failure{
		Test: o.test, Seed: o.config.Seed, At: o.Failure.At,
		Layer: e.layers.failedLayer(o), Cause: o.Cause, onlyRaft: e.layers.runsOnlyRaft(o.runSpec),
		Replay: e.commands.replayCommand(o.runSpec, o.rule(), e.commands.Warn), Warn: e.commands.warnCommand(o.rule()), endsRun: o.endsAt(o.rule()),
	}
	if o.course {
		f.CourseTest, f.courseText = o.courseResult()
	}
	if o.rule() == job.CourseTest { // the test's message doesn't say whether it missed a deadline
		f.AddedLatency = o.addedLatency
	}

	for _, w := range o.suspects() {
		if !slices.Contains(f.Suspects, w.Rule) {
			f.Suspects = append(f.Suspects, w.Rule)
			f.suspects = append(f.suspects, Warning{Finding: w, Open: e.commands.openCommand(o.runSpec, w.Rule)})
		}
	}

	shown := *o.Failure.Finding
	if f.Layer == judge.ServiceLayer {
		shown.Lines = e.layers.withoutIdleRaft(shown.Lines)
	}
	f.finding = &shown
	f.index = shown.Index
	f.cutOff = cutOffServers(shown.Wait)
	f.namesServer = shown.UsesNames()

	// Students may share the report, so scrub it. scrubber.finding says where an account name can remain.
	clean := e.folder.scrubber
	f.Finding = *clean.finding(shown.Format())
	f.Text += explainExtraRun(o.test)
	f.facts = leadingFacts(&shown, clean)
	f.outdatedStates = clean.finding(&tape.Finding{Lines: job.Texts(o.Failure.OutdatedStates)}).Lines
	return f
}
