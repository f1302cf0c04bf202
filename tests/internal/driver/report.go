package driver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

// testIndent is how far go test indents a message's lines.
const testIndent = 8

// Report saves a failed test's scenario and returns a failure report. The report's link and command use program to open
// the run just before the first violation, or at its end if there is none. hint is optional.
func Report(program, test, hint string, code cluster.Code, sc *script.Scenario, violations []check.Violation) string {
	return ReportIn("", program, test, hint, code, sc, violations)
}

// ReportIn is like [Report], but saves its files in the folder dir. If dir is "", it uses the temporary folder.
func ReportIn(dir, program, test, hint string, code cluster.Code, sc *script.Scenario, violations []check.Violation) string {
	file, err := storeIn(dir, sc, fmt.Sprintf("%s-seed%d", test, sc.Config.Seed))
	var text strings.Builder
	if err == nil {
		_, err = sc.WriteTo(&text)
	}
	if err != nil {
		return fmt.Sprintf("the scenario could not be saved: %v", err)
	}
	report := failure.Report{Hint: hint, Indent: testIndent}
	start := link.Start{Scenario: text.String(), At: sc.Config.For}
	at := start.At.String()
	if len(violations) > 0 {
		if before, n := failure.First(code, sc, violations[0].Property); n > 0 {
			start, at, report.Captured = before, failure.At(n), savePictures(code, sc, file, n, before.Until)
		}
		report.Examine(code, sc, violations[0])
	} else {
		report.Title, report.Text = "the test has failed", "the checkers have found no violation up to here"
		report.Examine(code, sc, check.Violation{At: netsim.Time(sc.Config.For)})
	}
	if strings.ContainsAny(file, ` '&()`) {
		file = `"` + file + `"`
	}
	report.Captured = slices.Insert(report.Captured, 0, failure.Offer(program, failure.Link(start)))
	report.Open = fmt.Sprintf("%s %s --at %s", program, file, at)
	report.Explain = fmt.Sprintf("%s run %s --explain", program, file)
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

// Store writes sc to a new temporary file prefixed with name, and returns its path.
func Store(sc *script.Scenario, name string) (string, error) { return storeIn("", sc, name) }

func storeIn(dir string, sc *script.Scenario, name string) (string, error) {
	file, err := os.CreateTemp(dir, name+"-*.raft")
	if err != nil {
		return "", err
	}
	_, err = sc.WriteTo(file)
	return file.Name(), errors.Join(err, file.Close())
}
