package suite

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/internal/driver"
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
		if named, ok := to.(interface{ Name() string }); ok && flag.Lookup("seeds") == nil {
			// The package of another Raft has its own names of tests, and no flags for seeds.
			replay = strings.Join(append([]string{"go test", here(), "-run", "'^" + named.Name() + "$'", "-v"}, flags...), " ")
		}
		to.Errorf("%v\n  replay: %s\n%s", f, replay, f.look(code, by != ""))
	case err != nil:
		to.Errorf("%s: %v", t.Name, err)
	}
}

// look saves the scenario, and returns the report with the commands that open it. foreign means that
// the command raftarium lacks the code.
func (f *Failure) look(code cluster.Code, foreign bool) string {
	program, hint := "go run ./cmd/raftarium", ""
	if foreign {
		program, hint = "PROGRAM", fmt.Sprintf("PROGRAM is a raftarium that has the node %q inside", code.Raft.Name)
	}
	return driver.Report(program, f.Test.Name, hint, code, f.Scenario, f.Violations)
}

// Store writes a scenario to a new temporary file and returns its name, which begins with name.
func Store(sc *script.Scenario, name string) (string, error) { return driver.Store(sc, name) }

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
