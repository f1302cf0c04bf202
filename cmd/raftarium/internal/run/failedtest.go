package run

import (
	"context"
	"fmt"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/failure"
	"raftarium/internal/format/failedtest"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// findFailedTest returns the test failure recorded in sc's comments, if any. If this program no longer reproduces the
// failure, it returns a note saying so instead.
func findFailedTest(ctx context.Context, code cluster.Code, sc *script.Scenario, o runOptions) (f *failedtest.Failure, note string, err error) {
	f = failedtest.Read(sc.Source.Text)
	if f == nil || o.overridesHeader() { // the user changed the run on purpose
		return nil, "", nil
	}
	repeats, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (bool, error) { return reproducesFailure(ctx, code, sc, f) })
	if err != nil {
		return nil, "", fmt.Errorf("comparing the run with the failed test: %w", err)
	}
	if !repeats {
		note = fmt.Sprintf("this run differs from the one in which the test %s failed, so the test's message no longer applies. "+
			"If you have changed your code, run the test again", f.Test)
		return nil, note, nil
	}
	return f, "", nil
}

// reproducesFailure reports whether sc still reaches the state in which the test failed.
func reproducesFailure(ctx context.Context, code cluster.Code, sc *script.Scenario, f *failedtest.Failure) (bool, error) {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, Memory: -1})
	if err != nil {
		return false, cli.Misuse(err)
	}
	for reached := false; !reached && s.Events() < f.Events; {
		if ctx.Err() != nil {
			return false, cli.ErrInterrupted
		}
		reached = s.AdvanceWithin(f.At, min(cli.ChunkEvents, f.Events-s.Events()))
	}
	s.Wait(f.At)
	var view cluster.View
	s.View(&view)
	return f.Matches(&view), nil
}

// explainTestFailure returns a failed test's message and the events leading up to the failure.
func explainTestFailure(ctx context.Context, f *failedtest.Failure, played *playedRun, violations []check.Violation) (*failure.Explanation, error) {
	place := check.Violation{At: f.At}
	if i := f.IndexIn(violations); i >= 0 {
		place = violations[i]
	}
	place.Server = f.Server
	place.Index = f.Index

	return cli.AwaitGuarded(ctx, func(ctx context.Context) (*failure.Explanation, error) {
		x := &failure.Explanation{Title: "FAIL " + f.Test, Text: f.Message, Hint: f.Advice}
		x.Examine(ctx, failure.Subject{Code: played.code, Scenario: played.scenario, Violation: place})
		if ctx.Err() != nil {
			return nil, cli.ErrInterrupted
		}
		return x, nil
	})
}

// printTestFailure prints the message of a test that failed without a violation, because the report alone would suggest
// success. f may be nil.
func printTestFailure(f *failedtest.Failure, o runOptions, s cli.Streams) error {
	if f == nil || f.Violation > 0 {
		return nil
	}
	report := failure.Report{Title: "FAIL " + f.Test, Place: ", at " + failure.FormatTime(f.At), Text: f.Message}
	if !o.explain {
		report.Fields = []failure.Field{failure.Command("explain", o.replay+" --explain")}
	}
	_, err := fmt.Fprint(s.Out, report.Format(s.Style.Fitted(s.Out)))
	return err
}
