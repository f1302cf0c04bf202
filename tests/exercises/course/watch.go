//go:build !js || !viz

package course

import (
	"context"
	"fmt"
	"os"
	"strings"

	"raftarium/internal/host/gotool"
	"raftarium/tests/exercises/lab"
)

// watcher implements `next --watch`, rerunning the steps after each save. It remains the supervisor and uses each new
// build only as a worker, so it can kill an infinite loop immediately, on any OS.
type watcher struct {
	*stepper
	program string // path of the latest build
	done    int    // steps finished as of the last verdict, or -1 initially
	step    string // title and README location of the last verdict's failing step, or ""
}

// round builds and checks the current files. It prints no verdict if ctx is cancelled.
func (w *watcher) round(ctx context.Context) {
	files := readVersion(w.dir) // read before building; a later save cancels this round
	v, err := w.buildAndRun(ctx)
	if ctx.Err() != nil {
		return
	}
	terminal := screenOf(w.out)
	if err != nil {
		fmt.Fprint(w.out, terminal.page(w.step, []string{err.Error() + "\n"}, ""))
		return
	}

	w.compareWithCheckpoint(files, v)
	w.printFinished(v)
	w.step = ""
	if v.failure == nil {
		w.print(v)
		fmt.Fprint(w.out, "\n"+waitingLine)
		return
	}

	if rung, hasStep := w.ladder.Rung(v.failure.Name); hasStep {
		step := w.ladder.StepToRead(v.reported())
		if step.Exercise != rung.Step.Exercise {
			step = rung.Step
		}
		w.step = w.describe(step) + "\n"
	}
	reports := lab.ReportForms(w.out, v.reported())
	reports = append([]string{reports[0] + w.skipCheckAdvice(v)}, reports...)
	fmt.Fprint(w.out, terminal.page(w.progressLine(v)+w.introduceFailure(v), reports, v.graderWarning(w.out)))
}

func (w *watcher) buildAndRun(ctx context.Context) (*verdict, error) {
	// Don't cancel the build, because killing the go command would orphan its compiler or linker. Builds are short, and
	// Ctrl+C still reaches them through the terminal. Build in the working directory, so that paths in error messages
	// are relative to it.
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

// printFinished announces the steps completed by the latest save.
func (w *watcher) printFinished(v *verdict) {
	if w.onlyStep != 0 || len(w.ladder.Steps) == 0 {
		return
	}
	before := w.done
	w.done = w.stepsDone(v)
	if sentence := describeFinished(before, w.done); before >= 0 && sentence != "" {
		fmt.Fprintf(w.out, "%s\n\n", sentence)
	}
}

// compileError holds the output of a failed build.
type compileError struct{ output string }

// Error returns the compiler's messages, minus the package header.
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
