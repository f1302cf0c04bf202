//go:build !js || !viz

package course

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// stepper implements the `next` command, which tests an exercise step by step. Its output methods are in nextreport.go.
type stepper struct {
	ladder   *ladder.Ladder
	exercise *lab.Exercise // its Tests come from the ladder
	onlyStep int           // the --step number, or 0 for all steps
	dir      string        // the exercise's folder, or "" if not found
	out      io.Writer
	diag     io.Writer
}

// verdict is the result of one run of the steps.
type verdict struct {
	passed  int         // tests passed before the failure
	failure *lab.Result // the first failed test, or nil
	cause   *lab.Result // a failure that may explain the first one, or nil; see causeFinder
	prints  string      // a summary of what the reported test printed, or ""
	// regression is set if an earlier version of the code completed the failing step.
	regression *regression
	// newWork lists the changes since the student started the failing step. It's set only in step 1, or if there is a
	// cause.
	newWork *regression
	studentCode
}

// reported returns the result that the student should read, or nil if all tests pass.
func (v *verdict) reported() *lab.Result { return cmp.Or(v.cause, v.failure) }

func nextCommand(steps *ladder.Ladder, code cluster.Code) *cobra.Command {
	e := steps.Exercise()
	s := stepper{ladder: steps, exercise: e}
	var watches bool
	var worker lab.Worker
	selection := lab.Options{UntilFailure: true}

	cmd := &cobra.Command{
		Use:   "next",
		Short: "Show the exercise's next step, and why it isn't done yet",
		Long: `next tests the README's steps in order, and stops at the first one that isn't
done. It shows where to read about that step, and how your code fails it. A step
is done when its tests pass. If that failure shows only the damage, and another
test names a mistake in code that you have written, next shows the mistake.

next saves the version of your code that got furthest, in your cache folder.
If you break a finished step, it lists the lines that you have changed since.

Besides the graded tests, most steps have small checks. If a check blocks you,
move on with --step, which tests a single step. Checks can only add points: code
that passes all graded tests gets full points. To see your points, run check.

The exit status is 0 if the steps are done, 1 if not, and 2 for invalid arguments.`,
		Example: fmt.Sprintf("  %[1]s next --watch\n  %[1]s next --step 1", e.Command()),
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return bare.Misuse(fmt.Errorf("found %q, but next takes no arguments; to check one step: --step 1", args[0]))
			}
			if cmd.Flags().Changed("step") {
				return s.checkStepNumber()
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if worker.Report != "" {
				return worker.Run(e, code, selection)
			}
			s.dir = exerciseFolder(e.Name)
			s.out = cmd.OutOrStdout()
			s.diag = cmd.ErrOrStderr()
			if s.needsStart() {
				deleteCheckpoint(s.dir)
				s.printStart()
				return bare.Status(1)
			}
			if watches {
				return s.watch(cmd.Context())
			}
			return s.runOnce(cmd.Context())
		},
	}

	f := cmd.Flags()
	f.SortFlags = false
	f.BoolVar(&watches, "watch", false, "run again whenever you save a file, until you press Ctrl+C")
	f.IntVar(&s.onlyStep, "step", 0, "check only the step with this `number`")
	f.StringSliceVar(&selection.Only, lab.FlagTests, nil, "")
	f.Lookup(lab.FlagTests).Hidden = true
	addWorkerFlags(f, &worker, &selection)
	return cmd
}

func (s *stepper) checkStepNumber() error {
	count := len(s.ladder.Steps)
	switch {
	case count == 0:
		return bare.Misuse(fmt.Errorf("--step: exercise %d has no steps; to run one test: check --tests %s", s.exercise.Number, s.exercise.Tests[0].Name))
	case s.onlyStep < 1 || s.onlyStep > count:
		return bare.Misuse(fmt.Errorf("--step: found %d, but exercise %d has steps 1 to %d", s.onlyStep, s.exercise.Number, count))
	}
	return nil
}

// needsStart reports whether the student still has to run `start`.
func (s *stepper) needsStart() bool {
	if s.dir == "" || submissionFolder() != "" {
		return false
	}
	entry := syllabus.Named(s.exercise.Name)
	if entry.Continues == "" {
		return entry.Below != "" && lacksRaft(s.dir)
	}
	_, err := readSolution(s.dir)
	return errors.Is(err, errSkeleton)
}

// runOnce checks the code built into this program, prints the verdict, and returns the matching exit status.
func (s *stepper) runOnce(ctx context.Context) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	files := readVersion(s.dir)
	v, err := s.run(ctx, self)
	if err != nil {
		return err
	}
	s.compareWithCheckpoint(files, v)
	s.print(v)
	if v.failure != nil || v.rejection != "" {
		return bare.Status(1)
	}
	return nil
}

// watch rechecks the student's files after each save, until ctx is done.
func (s *stepper) watch(ctx context.Context) error {
	if err := refuseForSubmission("--watch", s.exercise); err != nil {
		return err
	}
	if s.dir == "" {
		return fmt.Errorf("cannot find the folder %s: run this command in the course's folder, which contains go.mod", s.exercise.Name)
	}
	temp, err := os.MkdirTemp("", "raftarium-next")
	if err != nil {
		return fmt.Errorf("cannot create a build folder: %w", err)
	}
	defer os.RemoveAll(temp)
	w := watcher{stepper: s, program: filepath.Join(temp, "program.exe"), done: -1}

	polls := time.NewTicker(pollInterval)
	defer polls.Stop()
	files := readFolderState(s.dir)
	for {
		// A save cancels the round, even in the middle of a test.
		round, endRound := context.WithCancel(ctx)
		saved := make(chan folderState, 1)
		go func() {
			saved <- awaitSave(round, files, func() folderState { return readFolderState(s.dir) }, polls.C)
			endRound()
		}()

		w.round(round)
		now := <-saved
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		fmt.Fprintf(s.out, "\n==== You saved %s ====\n\n", strings.Join(now.changedSince(files), ", "))
		files = now
	}
}

// run runs the tests until one fails, using program as the worker.
func (s *stepper) run(ctx context.Context, program string) (*verdict, error) {
	code, err := examineCode(s.dir, s.exercise.Name)
	if err != nil {
		return nil, err
	}
	v := &verdict{studentCode: code}
	selection := lab.Options{Sources: code.sources}
	if s.onlyStep != 0 {
		selection.Only = s.ladder.TestsOf(s.onlyStep)
	}
	printed := false
	process := lab.Process{Program: program, StillRunning: s.printStillRunning, Printed: func() { printed = true }}
	if s.dir != "" {
		process.Rebuild = withoutPrints(s.dir, s.diag)
	}

	if err := findFailure(ctx, s.ladder, process, selection, v); err != nil || v.failure == nil {
		return v, err
	}

	reported := []lab.Result{*v.reported()}
	scratch := keepScenarios(s.exercise, s.dir, reported, s.diag)
	*v.reported() = reported[0] // now includes the replay command
	if printed {
		v.prints = collectPrints(ctx, program, scratch, s.exercise, &selection, v.reported())
	}
	return v, nil
}

// compareWithCheckpoint adds to v any changes in files that may explain its failure. Otherwise files becomes the new
// checkpoint, unless only one step was checked.
func (s *stepper) compareWithCheckpoint(files version, v *verdict) {
	usesCheckpoint := len(files) > 0 && len(s.ladder.Steps) > 0 && submissionFolder() == ""
	if !usesCheckpoint {
		return
	}
	if files.isSkeleton(s.exercise.Name) {
		checkpoint{Files: files, Began: files}.save(s.dir)
		return
	}

	done := s.stepsDone(v)
	before := loadCheckpoint(s.dir, len(s.ladder.Steps))
	if done < before.Done {
		// Unchanged code can complete fewer steps, if it's nondeterministic or the tests have changed.
		changes := changesSince(before.Done, before.Files, files)
		if changes != nil && !files.isRollbackOf(before.Files) {
			v.regression = changes
			return
		}
		before = checkpoint{Done: done}
	}

	// New work can also break an earlier exercise's code. The step count doesn't reveal that, and in step 1 it can't
	// drop at all.
	if before.Began != nil && (v.cause != nil || done == 0) {
		v.newWork = changesSince(before.Done, before.Began, files)
		return
	}

	now := checkpoint{Done: done, Files: files, Began: before.Began}
	if done > before.Done {
		now.Began = files
	}
	if s.onlyStep == 0 { // a single step says nothing about those before it
		now.save(s.dir)
	}
}

// stepsDone returns the number of steps before the failing one, or the total if nothing failed.
func (s *stepper) stepsDone(v *verdict) int {
	if v.failure == nil {
		return len(s.ladder.Steps)
	}
	rung, _ := s.ladder.Rung(v.failure.Name)
	return rung.Step.Number - 1
}

// readme returns the path of an exercise's README, relative to the working directory if possible.
func (s *stepper) readme(exercise string) string {
	if s.dir == "" {
		return filepath.Join("tests", "exercises", exercise, "README.md")
	}
	path := filepath.Join(filepath.Dir(s.dir), exercise, "README.md")
	if here, err := os.Getwd(); err == nil {
		if relative, err := filepath.Rel(here, path); err == nil {
			return relative
		}
	}
	return path
}
