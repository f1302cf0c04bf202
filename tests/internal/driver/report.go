package driver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

// Report saves the run of a failed test, and returns the command of program and the link that open
// it: one event before the first violation, or else at its end.
func Report(program, test string, code cluster.Code, sc *script.Scenario, violations []check.Violation) string {
	file, err := Store(sc, fmt.Sprintf("%s-seed%d", test, sc.Config.Seed))
	var text strings.Builder
	if err == nil {
		_, err = sc.WriteTo(&text)
	}
	if err != nil {
		return fmt.Sprintf("the scenario could not be saved: %v", err)
	}
	start := link.Start{Scenario: text.String(), At: sc.Config.For}
	at, pictures := start.At.String(), ""
	if len(violations) > 0 {
		if before, n := failure.First(code, sc, violations[0].Property); n > 0 {
			start, at, pictures = before, failure.At(n), draw(code, sc, file, n, before.Until)
		}
	}
	if strings.Contains(file, " ") {
		file = `"` + file + `"`
	}
	return fmt.Sprintf("%s %s --at %s\n  %s%s", program, file, at, failure.Offer(program, failure.Link(start)), pictures)
}

// draw saves the pictures of violation n beside the file of the scenario, and returns a line for each.
func draw(code cluster.Code, sc *script.Scenario, file string, n int, until time.Duration) (lines string) {
	var files []string
	p, err := failure.Draw(context.Background(), code, sc, n, until)
	if err == nil {
		files, err = p.Keep(file)
	}
	if err != nil {
		return "\n  " + err.Error()
	}
	for _, name := range files {
		lines += "\n  picture: " + name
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
