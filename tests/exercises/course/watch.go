//go:build !js || !viz

package course

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftarium/web/gotool"
)

// watcher runs the steps again after each save, for `next --watch`. It stays the supervisor of the tests,
// and only their worker is a new program. So it can end an endless loop at once, and on every system.
type watcher struct {
	*stepper
	program string // the file of the latest build
	done    int    // the steps that were done at the last verdict, or -1 before the first
}

// watch checks the student's files after each save, until ctx ends.
func (s *stepper) watch(ctx context.Context) error {
	if s.dir == "" {
		return fmt.Errorf("the folder %s was not found from here: run this inside the course's module", s.exercise.Name)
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
		// A save ends the round, also in the middle of a test.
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
		fmt.Fprintf(s.out, "\n==== You have saved %s ====\n\n", strings.Join(now.changedSince(files), ", "))
		files = now
	}
}

// round builds and checks the present files. It prints nothing more once ctx has ended.
func (w *watcher) round(ctx context.Context) {
	v, err := w.buildAndRun(ctx)
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		fmt.Fprintln(w.out, err)
	} else {
		w.printChange(v)
		w.print(v)
	}

	purpose := "" // in a low terminal, the name of the step has scrolled away
	if step := w.done + 1; step > 0 && step <= len(w.ladder.Steps) {
		purpose = fmt.Sprintf(" for step %d", step)
	}
	fmt.Fprintf(w.out, "\nWaiting until you save a file%s. Ctrl+C ends this command.\n", purpose)
}

func (w *watcher) buildAndRun(ctx context.Context) (*verdict, error) {
	// To kill the go command would leave its compiler or linker running. A build is short, and Ctrl+C
	// reaches it through the terminal. It runs in the working directory, so that the paths in its errors
	// lead to the files from there.
	here, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	build, err := buildCommand(context.WithoutCancel(ctx), here, "-o", w.program, w.dir)
	if err != nil {
		return nil, err
	}
	if output, err := build.CombinedOutput(); err != nil {
		return nil, compileError{string(output)}
	}
	return w.run(ctx, w.program)
}

// printChange says which steps the last save has finished or broken.
func (w *watcher) printChange(v *verdict) {
	if w.only != 0 || len(w.ladder.Steps) == 0 {
		return
	}
	before := w.done
	w.done = w.stepsDone(v)
	if change := describeChange(before, w.done); before >= 0 && change != "" {
		fmt.Fprintf(w.out, "%s\n\n", change)
	}
}

// compileError has the output of a failed build.
type compileError struct{ output string }

// Error returns the messages of the compiler, without the line that names the package.
func (e compileError) Error() string {
	var text strings.Builder
	text.WriteString("Your code does not compile:\n\n")
	for line := range strings.Lines(e.output) {
		if !strings.HasPrefix(line, "# ") {
			text.WriteString(line)
		}
	}
	text.WriteString(gotool.Advice(e.output))
	return strings.TrimSpace(text.String())
}
