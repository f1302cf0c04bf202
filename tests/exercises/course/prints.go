//go:build !js || !viz

package course

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"raftarium/internal/host/cpu"
	"raftarium/internal/host/studentcode"
	"raftarium/tests/exercises/internal/prints"
	"raftarium/tests/exercises/internal/worker"
	"raftarium/tests/exercises/lab"
)

// How many of the student's printed lines to show. More wouldn't fit on a 24-row screen.
const (
	printsAboveReport = 3
	printsAlone       = 15
)

// collectPrints reruns res's test to capture what it prints, in a separate process so that this can't affect the score.
// It saves the output in dir and returns a summary for the screen.
func collectPrints(ctx context.Context, program, dir string, e *lab.Exercise, o *lab.Options, res *lab.Result) string {
	test := &e.Tests[slices.IndexFunc(e.Tests, func(t lab.Test) bool { return t.Name == res.Name })]
	seed := cmp.Or(res.Seed, o.FirstSeed(test))
	if res.Name == lab.HuntName && !res.Passed && res.Scenario == "" { // any of its runs may have failed
		return fmt.Sprintf("It's unknown which run failed. To see what your code printed in all runs up to the failure, use\n  %s debug %s --seed %d\n", e.Command(), res.Name, seed)
	}
	args := []string{"debug", res.Name, "--marks", "--seed", fmt.Sprint(seed)}
	if res.Scenario != "" { // replay the run that the report describes, which may be reduced
		args = append(args, "--replay-until", res.At)
	}

	// debug never calls worker.Begin, so the start-up limit covers its whole run.
	limits := worker.Limits{Memory: lab.DefaultLimits.Memory, Start: lab.DefaultLimits.Patience}
	ctx, cancel := context.WithTimeout(ctx, cpu.ClockLimit(limits.Start))
	defer cancel()
	var output prints.Collector
	cmd := studentcode.Command(ctx, []string{limits.Setting()}, program, args...)
	cmd.Stdin = strings.NewReader(res.Scenario)
	cmd.Stdout = &output
	cmd.Stderr = &output
	cmd.WaitDelay = time.Second
	if err := cmd.Run(); cmd.ProcessState == nil { // the process didn't start; res already covers other failures
		return fmt.Sprintf("Could not collect what your code printed: %v\n", err)
	}
	if output.Total == 0 {
		return fmt.Sprintf("Your Step methods printed nothing in this run of %s, seed %d.\n", res.Name, seed)
	}

	file := filepath.Join(dir, fmt.Sprintf("%s-seed%d.txt", res.Name, seed))
	err := os.MkdirAll(dir, 0o777)
	if err == nil {
		err = os.WriteFile(file, []byte(strings.Join(output.Lines, "\n")+"\n"), 0o666)
	}
	where := fmt.Sprintf("all %d are in\n  %s", output.Total, file)
	if err != nil {
		where = fmt.Sprintf("they could not be saved: %v", err)
	} else if len(output.Lines) < output.Total {
		where = fmt.Sprintf("the last %d MB of %d lines are in\n  %s", prints.MaxBytes>>20, output.Total, file)
	}
	shown := printsAboveReport
	if res.Passed {
		shown = printsAlone
	}
	return fmt.Sprintf("The last lines that your code printed in %s; %s\n%s", res.Name, where, lastRows(output.Lines, shown))
}

// lastRows returns the last n lines, indented. It truncates each to fit 80 columns, because a printed struct would fill
// the screen.
func lastRows(lines []string, n int) (rows string) {
	const width = 78
	for _, line := range lines[max(0, len(lines)-n):] {
		if utf8.RuneCountInString(line) > width {
			line = fmt.Sprintf("%.*s…", width-1, line)
		}
		rows += "  " + line + "\n"
	}
	return rows
}
