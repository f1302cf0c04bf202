//go:build !js || !viz

package course

import (
	"context"
	"fmt"
	"os"
	"strings"

	"raftarium/tests/exercises/lab"
	"raftarium/web/gotool"
)

// watcher runs the steps again after each save, for `next --watch`. It stays the supervisor of the tests,
// and only their worker is a new program. So it can end an endless loop at once, and on every system.
type watcher struct {
	*stepper
	program string // the file of the latest build
	done    int    // the steps that were done at the last verdict, or -1 before the first
	step    string // the title and the place of the step that failed at the last verdict, or ""
}

// round builds and checks the present files. It prints nothing more once ctx has ended.
func (w *watcher) round(ctx context.Context) {
	files := readVersion(w.dir) // before the build, because a later save ends this round
	v, err := w.buildAndRun(ctx)
	if ctx.Err() != nil {
		return
	}
	terminal := screenOf(w.out)
	if err != nil {
		fmt.Fprint(w.out, terminal.page(w.step, []string{err.Error() + "\n"}, ""))
		return
	}

	w.compareWithFurthest(files, v)
	w.printFinished(v)
	w.step = ""
	if v.failure == nil {
		w.print(v)
		fmt.Fprint(w.out, "\n"+waitingLine)
		return
	}

	if rung, hasStep := w.ladder.Rung(v.failure.Name); hasStep {
		step := w.ladder.StepToRead(v.failure)
		if step.Exercise != rung.Step.Exercise {
			step = rung.Step
		}
		w.step = w.describe(step) + "\n"
	}
	reports := lab.ReportForms(w.out, v.reported())
	reports = append([]string{reports[0] + w.wayAroundCheck(v)}, reports...)
	fmt.Fprint(w.out, terminal.page(w.progressLine(v)+w.introduceFailure(v), reports, v.graderWarning(w.out)))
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

// printFinished says which steps the last save has finished.
func (w *watcher) printFinished(v *verdict) {
	if w.only != 0 || len(w.ladder.Steps) == 0 {
		return
	}
	before := w.done
	w.done = w.stepsDone(v)
	if sentence := describeFinished(before, w.done); before >= 0 && sentence != "" {
		fmt.Fprintf(w.out, "%s\n\n", sentence)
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
