package grade

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/cmd/raftarium/internal/mitlab"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/internal/cpu"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/lab"
)

const (
	// The exercises of a submission for the MIT labs.
	labExercise     = "lab"
	serviceExercise = "lab-service"
	labPoints       = 10 // of each test
)

// labExtraTime is added to the limit of an exercise, because the tests of a lab take much longer.
const labExtraTime = 5 * time.Minute

// hasService reports whether the key-value service of a lab is more than the skeleton.
func hasService(dir string) bool {
	tree, err := build.Find(dir)
	return err == nil && tree.Service().Written
}

// labExercises returns the exercises of one lab: those that the user requested, or else those that
// the lab implements.
func labExercises(dir string, requested []string) []string {
	both := []string{labExercise, serviceExercise}
	if chosen := slices.DeleteFunc(slices.Clone(both), func(name string) bool { return !slices.Contains(requested, name) }); len(chosen) > 0 {
		return chosen
	}
	if hasService(dir) {
		return both
	}
	return both[:1]
}

func labTests(exercise string) []mitlab.Test {
	if exercise == serviceExercise {
		return mitlab.ServiceSuite()
	}
	return mitlab.Suite()
}

// labResults returns the results of a lab that fails all tests for one reason.
func labResults(exercise, reason string) (results []lab.Result) {
	for _, t := range labTests(exercise) {
		results = append(results, lab.Result{Name: t.Name, What: t.What, Section: t.Section, Of: labPoints, Reason: reason})
	}
	return results
}

// courseLab grades a tree of the MIT labs with our own tests, because a student can change the
// course's. Its results and its error are as those of exercise. It adds the warnings, and the
// tests without a verdict, to the task.
func (b *builder) courseLab(ctx context.Context, o Options, k *task, name string) ([]lab.Result, error) {
	dir, exercise := k.dir, k.name
	tree, err := build.Find(dir)
	if err != nil {
		return labResults(exercise, err.Error()), nil
	}
	if exercise == serviceExercise && !tree.Service().Written {
		return labResults(exercise, "the submission has no key-value service, or its Clerk sends no RPC"), nil
	}
	seeds := o.Seeds
	for i := uint64(1); o.Seeds == nil && i <= mitlab.DefaultSeeds; i++ {
		seeds = append(seeds, i)
	}
	b.cache.fill(ctx, labExercise, func(ctx context.Context) error { return tree.FillCache(ctx, b.temp) })
	clockLimit := b.patience + cpu.ClockLimit(o.Limits.Time)
	ctx, cancel := context.WithTimeoutCause(ctx, clockLimit, fmt.Errorf("the build and the tests have not ended within %v by the clock", clockLimit))
	defer cancel()
	report, err := mitlab.Run(ctx, mitlab.Options{
		Tree: tree, Tests: mitlab.NamesOf(labTests(exercise)), Config: script.DefaultConfig(), Seeds: seeds, All: true,
		Jobs: 1, Time: o.Limits.Patience, Total: o.Limits.Time + labExtraTime, Memory: o.Limits.Memory,
		Out: filepath.Join(o.Scenarios, filepath.FromSlash(name), exercise), Program: b.program, Dir: dir,
	})
	if _, ok := errors.AsType[*build.CompileError](err); ok {
		return labResults(exercise, err.Error()), nil
	} else if err != nil {
		return nil, err
	}
	for _, w := range report.Warnings {
		k.warnings = append(k.warnings, script.Visible(w.Rule+": "+w.Text))
	}
	results := labResults(exercise, "")
	for i, t := range report.Tests {
		if t.Result == mitlab.NotJudged {
			k.notJudged = append(k.notJudged, t.Name)
		}
		switch r, f := &results[i], t.Failure; {
		case t.Result == mitlab.Passed:
			r.Passed, r.Points = true, r.Of
		case f == nil:
			r.Reason = mitlab.SkipReason(t.Name)
		default:
			r.Seed, r.Replay, r.At = f.Seed, f.Open, f.At.String()
			r.Reason = strings.TrimSpace(fmt.Sprintf("%s: %s %s", f.Rule, f.Text, strings.Join(f.Lines, "; ")))
			if exercise == serviceExercise && f.Layer != "" {
				r.Reason += " (layer: " + f.Layer + ")"
			}
			if f.Cause != "" {
				r.Reason += " (cause: " + f.Cause + ")"
			}
			if o.Pictures && f.Section != "" && f.Recording != "" {
				err = errors.Join(err, drawRecording(ctx, r, f.Recording))
			}
		}
	}
	return results, err
}

func drawRecording(ctx context.Context, r *lab.Result, file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	rec, err := recording.Read(string(text), file)
	if err == nil {
		r.Pictures, err = failure.Draw(ctx, rec.Code, rec.Scenario, 1, rec.End.At.Duration())
	}
	return err
}
