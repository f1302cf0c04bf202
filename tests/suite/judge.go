package suite

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

// T contains the methods of *testing.T that this package needs.
type T interface {
	Helper()
	Errorf(format string, args ...any)
}

// Judge runs the test with the given code on a seed and reports the result. It prints
// each part that passed as the course does. A failure is an error of t, with the seed, the
// command that repeats it, and the run as a scenario file. flags are further flags of that
// command, such as "-node second".
func (t *Test) Judge(to T, code cluster.Code, seed uint64, flags ...string) {
	to.Helper()
	by := ""
	if code.Raft.Name != "raftarium" {
		by = ", by " + code.Raft.Name
	}
	_, passed, err := t.run(code, seed)
	// Print all lines in one call, because tests run in parallel.
	var lines strings.Builder
	for i := range passed {
		passed[i].print(&lines, fmt.Sprintf(", seed %d%s", seed, by))
	}
	fmt.Print(lines.String())
	var f *Failure
	switch {
	case errors.As(err, &f):
		replay := strings.Join(append([]string{f.Replay()}, flags...), " ")
		to.Errorf("%v\n  replay: %s\n  look:   %s", f, replay, f.look(code, by != ""))
	case err != nil:
		to.Errorf("%s: %v", t.Name, err)
	}
}

// look saves the scenario, and returns the command and the link that open it: one event before the
// violation, or at its end if only the test detects the failure. foreign means that the command
// raftarium lacks the code.
func (f *Failure) look(code cluster.Code, foreign bool) string {
	file, err := Store(f.Scenario, fmt.Sprintf("%s-seed%d", f.Test.Name, f.Seed))
	var text strings.Builder
	if err == nil {
		_, err = f.Scenario.WriteTo(&text)
	}
	if err != nil {
		return fmt.Sprintf("the scenario could not be saved: %v", err)
	}
	start := link.Start{Scenario: text.String(), At: f.Scenario.Config.For}
	at, pictures := start.At.String(), ""
	if len(f.Violations) > 0 {
		if before, n := failure.First(code, f.Scenario, f.Violations[0].Property); n > 0 {
			start, at, pictures = before, failure.At(n), f.draw(code, file, n, before.Until)
		}
	}
	program, note := "go run ./cmd/raftarium", ""
	if foreign {
		program, note = "PROGRAM", fmt.Sprintf("\n  PROGRAM is a raftarium that has the node %q inside", code.Raft.Name)
	}
	if strings.Contains(file, " ") {
		file = `"` + file + `"`
	}
	return fmt.Sprintf("%s %s --at %s\n  %s%s", program, file, at, failure.Offer(program, failure.Link(start)), note+pictures)
}

// draw saves the pictures of violation n beside the file of the scenario, and returns a line for each.
func (f *Failure) draw(code cluster.Code, file string, n int, until time.Duration) (lines string) {
	var files []string
	p, err := failure.Draw(context.Background(), code, f.Scenario, n, until)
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

// here returns the package under test as an argument for `go test` in the root folder of the
// module. Tests run in the folder of their package.
func here() string {
	dir, err := os.Getwd()
	if err != nil {
		return "."
	}
	for top := dir; ; top = filepath.Dir(top) {
		if _, err := os.Stat(filepath.Join(top, "go.mod")); err == nil {
			if rel, err := filepath.Rel(top, dir); err == nil && rel != "." {
				return "./" + filepath.ToSlash(rel)
			}
			return "."
		}
		if top == filepath.Dir(top) {
			return "."
		}
	}
}

// judge runs the test with the given name. It must exist.
func judge(t T, name string, code cluster.Code, seed uint64) {
	t.Helper()
	test, ok := Named(name)
	if !ok {
		t.Errorf("the suite has no test %s", name)
		return
	}
	test.Judge(t, code, seed)
}
