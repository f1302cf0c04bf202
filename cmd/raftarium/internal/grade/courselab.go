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

	"raftarium/cmd/raftarium/internal/mitlab"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/internal/failure"
	"raftarium/internal/format/failedtest"
	"raftarium/internal/host/cpu"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/lab"
)

const (
	// The exercise names used for MIT lab submissions.
	labExercise     = "lab"
	serviceExercise = "lab-service"
	labPoints       = 10 // per test
)

// labExtraTime extends the exercise time limit, because lab tests take much longer.
const labExtraTime = 5 * time.Minute

// hasService reports whether the lab's key-value service is more than the skeleton.
func hasService(dir string) bool {
	tree, err := build.Find(dir)
	return err == nil && tree.Service().Written
}

// borrowsRaft reports whether the tree's Raft is outside the submission. That happens if a student uploads loose Go files
// without a Raft, and the teacher unpacks them in a folder such as src/download/ann of their own lab.
func borrowsRaft(tree *build.Tree) bool {
	// A lab's own packages, such as src/kvraft, are directly beside labrpc.
	isUpload := strings.Contains(tree.Given, "/")
	hasOwnRaft := tree.Raft == tree.Given || strings.HasPrefix(tree.Raft, tree.Given+"/")
	return isUpload && !hasOwnRaft
}

// labExercises returns the requested lab exercises, defaulting to those that the lab in dir implements.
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

// labResults returns results that fail all of a lab exercise's tests with the same reason.
func labResults(exercise, reason string) (results []lab.Result) {
	for _, t := range labTests(exercise) {
		results = append(results, lab.Result{Name: t.Name, What: t.What, Section: t.Section, Of: labPoints, Reason: reason})
	}
	return results
}

// gradeLab is like gradeExercise, but for an MIT lab. It uses our own tests, because students can edit MIT's. It also
// records warnings and ungraded tests in the task.
func (b *builder) gradeLab(ctx context.Context, o Options, labTask *task) ([]lab.Result, error) {
	tree, err := build.Find(labTask.dir)
	if err != nil {
		return labTask.labNotFound(err), nil
	}
	if borrowsRaft(tree) {
		labTask.ungradedTests = mitlab.NamesOf(labTests(labTask.name))
		return labResults(labTask.name, "the submission has no Raft with the function Make, and the lab that contains the submission's folder isn't the student's work"), nil
	}
	if labTask.name == serviceExercise && !tree.Service().Written {
		labTask.isUntouched = true
		return labResults(labTask.name, "the submission has no key-value service, or its Clerk sends no RPC"), nil
	}
	b.cache.fill(ctx, labExercise, func(ctx context.Context) error { return tree.FillCache(ctx, b.temp) })
	report, err := b.testLab(ctx, o, tree, mitlab.NamesOf(labTests(labTask.name)), o.Seeds, o.runsFolder(labTask))
	if failed, ok := errors.AsType[*build.CompileError](err); ok {
		if failed.Ours { // the code compiles with go test, so a zero would be wrong
			labTask.ungradedTests = mitlab.NamesOf(labTests(labTask.name))
		}
		return labResults(labTask.name, err.Error()), nil
	} else if err != nil {
		return nil, err
	}

	for _, w := range report.Warnings {
		labTask.warnings = append(labTask.warnings, script.Visible(w.Rule+": "+w.Text))
	}
	for _, t := range report.Tests {
		if t.Result == mitlab.NotJudged {
			labTask.ungradedTests = append(labTask.ungradedTests, t.Name)
		}
	}
	results, failures, picturesErr := b.readLabReport(ctx, o, labTask.name, report)
	if !o.Feedback {
		return results, picturesErr
	}

	labTask.repros, err = findRepros(failures, o.Seeds, func(tests []string, seeds []uint64) ([]repro, error) {
		out, err := os.MkdirTemp(b.temp, "recordings")
		if err != nil {
			return nil, err
		}
		defer os.RemoveAll(out)
		again, err := b.testLab(ctx, o, tree, tests, seeds, out)
		if err != nil {
			return nil, err
		}
		_, failures, err := b.readLabReport(ctx, o, labTask.name, again)
		return failures, err
	})
	return results, errors.Join(picturesErr, err)
}

// labNotFound returns the results for a task whose lab couldn't be located. If there are several labs, any could be the
// solution, so the tests are left ungraded.
func (t *task) labNotFound(err error) []lab.Result {
	results := labResults(t.name, err.Error())
	labs := findFolders(t.dir, func(dir string) bool { return isFolder(filepath.Join(dir, "labrpc")) })
	if len(labs) > 1 {
		t.forStudent = fmt.Sprintf("the submission has %d copies of the lab, such as %q and %q", len(labs), labs[0], labs[1])
		t.ungradedTests = mitlab.NamesOf(labTests(t.name))
	}
	return results
}

// testLab runs the named lab tests, and saves recordings of the failures in the folder out. If seeds is nil, it uses
// the defaults.
func (b *builder) testLab(ctx context.Context, o Options, tree *build.Tree, tests []string, seeds []uint64, out string) (*mitlab.Report, error) {
	if seeds == nil {
		seeds = seedRange(1, mitlab.DefaultSeeds)
	}
	clockLimit := b.timeout + cpu.ClockLimit(o.Limits.Time)
	ctx, cancel := context.WithTimeoutCause(ctx, clockLimit, fmt.Errorf("the build and the tests didn't finish within %v of real time", clockLimit))
	defer cancel()
	// Leave Dir unset, so that the report's commands work in the student's own copy.
	return mitlab.Run(ctx, mitlab.Options{
		Tree: tree, Tests: tests, Config: script.DefaultConfig(), Seeds: seeds, All: true,
		Jobs: 1, Time: o.Limits.Patience, Total: o.Limits.Time + labExtraTime, Memory: o.Limits.Memory,
		Out: out, PrivateOut: o.hasSecretSeeds(), Program: b.program,
	})
}

// readLabReport converts a report into test results and repros for the student. An error only means that figures are
// missing.
func (b *builder) readLabReport(ctx context.Context, o Options, exercise string, report *mitlab.Report) (results []lab.Result, failures []repro, err error) {
	all := labResults(exercise, "")
	for _, t := range report.Tests {
		r := all[slices.IndexFunc(all, func(r lab.Result) bool { return r.Name == t.Name })]
		switch f := t.Failure; {
		case t.Result == mitlab.Passed:
			r.Passed, r.Points = true, r.Of
		case f == nil:
			r.Reason = mitlab.SkipReason(t.Name)
		default:
			r.Seed = f.Seed
			r.Replay = f.Open
			r.At = f.At.String()
			r.Reason = failedtest.Excerpt(labReason(exercise, f))
			if f.Section != "" {
				r.Property = check.Property(f.Rule)
			}
			if o.Pictures && f.Section != "" && f.Recording != "" {
				err = errors.Join(err, drawRecording(ctx, &r, f.Recording))
			}
			if t.Result != mitlab.NotJudged {
				failures = append(failures, repro{Result: r, command: "raftarium" + strings.TrimPrefix(f.Replay, b.program)})
			}
		}
		results = append(results, r)
	}
	return results, failures, err
}

func labReason(exercise string, f *mitlab.Failure) string {
	reason := strings.TrimSpace(fmt.Sprintf("%s: %s %s", f.Rule, f.Text, strings.Join(f.Lines, "; ")))
	if exercise == serviceExercise && f.Layer != "" {
		reason += " (layer: " + f.Layer + ")"
	}
	if f.Cause != "" {
		reason += " (cause: " + mitlab.DescribeCause(f.Cause) + ")"
	}
	return reason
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
