package driver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"raftarium/internal/failure"
	"raftarium/internal/format/link"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// testIndent is how far go test indents a message's lines.
const testIndent = 8

// Report saves a failed test's scenario in the folder dir, or in the temporary folder if dir is "", and returns a
// failure report. The report's link and command use program to open the run just before the first violation, or at its
// end if there is none. hint is optional.
func Report(dir, program, test, hint string, code cluster.Code, sc *script.Scenario, violations []check.Violation) string {
	failed := failedTest{dir: dir, program: program, name: test, hint: hint, code: code, scenario: sc}
	if len(violations) > 0 {
		return failed.report(violations[0])
	}
	return failed.report(check.Violation{At: netsim.Time(sc.Config.For)})
}

// ReportResult is like [Report], for a test that rejects the result which a client got in the given event. A wrong
// result doesn't stop a run, so ReportResult replays it for the checkers' final verdict. The report shows their
// violation if they find one at that event, and otherwise just the event.
func ReportResult(program, test, hint string, code cluster.Code, sc *script.Scenario, at netsim.Time, event netsim.EventID) string {
	failed := failedTest{program: program, name: test, hint: hint, code: code, scenario: sc}
	untilTheEnd := func([]check.Violation) bool { return false }
	all, _ := failure.Violations(context.Background(), code, sc, untilTheEnd) // the test has opened the same scenario
	if all = check.ByPriority(all); len(all) > 0 && all[0].Event == event {
		return failed.report(all[0])
	}
	return failed.report(check.Violation{At: at, Event: event})
}

// failedTest holds the arguments of [Report].
type failedTest struct {
	dir, program, name, hint string
	code                     cluster.Code
	scenario                 *script.Scenario
}

// report saves the scenario and describes the failure v, which has no Property unless a checker found it.
func (t failedTest) report(v check.Violation) string {
	sc := t.scenario
	file, err := Store(t.dir, sc, fmt.Sprintf("%s-seed%d", t.name, sc.Config.Seed))
	var text strings.Builder
	if err == nil {
		_, err = sc.WriteTo(&text)
	}
	if err != nil {
		return fmt.Sprintf("the scenario could not be saved: %v", err)
	}

	report := failure.TestReport{Hint: t.hint, Indent: testIndent}
	start := link.Start{Scenario: text.String(), At: sc.Config.For}
	at := start.At.String()
	switch {
	case v.Property != "":
		if before, n := failure.First(t.code, sc, v.Property); n > 0 {
			start = before
			at = failure.At(n)
			report.Captured = savePictures(t.code, sc, file, n, before.Until)
		}
	case v.Event != 0:
		report.Title = "the test has failed"
		report.Text = "it rejects the result that a client got here"
		start.At = v.At.Duration()
		at = start.At.String()
	default:
		report.Title = "the test has failed"
		report.Text = "the checkers have found no violation up to here"
	}
	report.Examine(t.code, sc, v)

	if strings.ContainsAny(file, ` '&()`) {
		file = `"` + file + `"`
	}
	report.Captured = slices.Insert(report.Captured, 0, failure.Offer(t.program, failure.Link(start)))
	report.Open = fmt.Sprintf("%s %s --at %s", t.program, file, at)
	report.Explain = fmt.Sprintf("%s run %s --explain", t.program, file)
	return strings.TrimSuffix(report.Format(nil), "\n")
}

// savePictures saves images of the nth violation next to file, and returns a report line for each.
func savePictures(code cluster.Code, sc *script.Scenario, file string, n int, until time.Duration) (lines []string) {
	var files []string
	p, err := failure.Draw(context.Background(), code, sc, n, until)
	if err == nil {
		files, err = p.Keep(file)
	}
	if err != nil {
		return []string{err.Error()}
	}
	for _, name := range files {
		lines = append(lines, "picture: "+name)
	}
	return lines
}

// Store writes sc to a new file prefixed with name, and returns its path. If dir is "", it uses the temporary folder.
func Store(dir string, sc *script.Scenario, name string) (string, error) {
	file, err := os.CreateTemp(dir, name+"-*.raft")
	if err != nil {
		return "", err
	}
	_, err = sc.WriteTo(file)
	return file.Name(), errors.Join(err, file.Close())
}
