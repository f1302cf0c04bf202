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

// testIndent is the indentation that go test adds to the lines of a message.
const testIndent = 8

// Report saves the run of a failed test, and returns its report. The link and the command of program
// open the run one event before the first violation, or else at its end. hint may be "".
func Report(program, test, hint string, code cluster.Code, sc *script.Scenario, violations []check.Violation) string {
	file, err := Store(sc, fmt.Sprintf("%s-seed%d", test, sc.Config.Seed))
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
			start, at, report.Captured = before, failure.At(n), draw(code, sc, file, n, before.Until)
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

// draw saves the pictures of violation n beside the file of the scenario, and returns a line for each.
func draw(code cluster.Code, sc *script.Scenario, file string, n int, until time.Duration) (lines []string) {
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

// Store writes a scenario to a new temporary file and returns its name, which begins with name.
func Store(sc *script.Scenario, name string) (string, error) {
	file, err := os.CreateTemp("", name+"-*.raft")
	if err != nil {
		return "", err
	}
	_, err = sc.WriteTo(file)
	return file.Name(), errors.Join(err, file.Close())
}
