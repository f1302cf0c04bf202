package absurd

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	replication "raftarium/tests/exercises/02-replication/exam"
	kvservice "raftarium/tests/exercises/06-service/exam"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
	"raftarium/tests/sim"
	"raftarium/tests/suite"
)

// This file runs the test binary again as a user's Go tests, a user's own program or an exercise's program, so these
// verdicts need no build.

// Environment variables that tell such a process what to be.
const (
	rowVariable  = "ABSURD_ROW"
	roleVariable = "ABSURD_ROLE"
)

func TestMain(m *testing.M) {
	exit = os.Exit
	r := ownRow()
	switch os.Getenv(roleVariable) {
	case "program":
		bare.Main(bare.Program{Code: r.declaredCode()})
	case "exercise":
		if r.machine == aRaft {
			course.Main(replication.Exercise(), r.code())
		}
		course.Main(kvservice.Exercise(), r.code())
	}
	os.Exit(runWithCommand(m))
}

// ownRow returns the row that this process was started for.
func ownRow() row {
	machine, flaw, _ := strings.Cut(os.Getenv(rowVariable), "-")
	return row{machine, flaw}
}

// code returns the exercises' reference solution with r's flaw.
func (r row) code() cluster.Code {
	code := cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()}
	switch r.machine {
	case aRaft:
		code.Raft = flawedRaft(code.Raft, r.flaw)
	case aServer:
		code.Server = flawedServer(code.Server, r.flaw)
	case aClient:
		code.Client = flawedClient(code.Client, r.flaw)
	}
	return code
}

// declaredCode is like code, but declares its features, as a user would outside an exercise.
func (r row) declaredCode() cluster.Code {
	code := r.code()
	code.Features = []raft.Feature{raft.NeedsSnapshots}
	code.Lacks = []raft.Feature{raft.NeedsSessions, raft.NeedsMembership}
	return code
}

// suiteLists holds the start of each list in package suite. Absurd code must fail that early, and the correct rows would
// take long to pass the rest.
var suiteLists = map[string][]suite.Test{
	"Tests":             suite.Tests()[:1],
	"ServiceTests":      suite.ServiceTests()[:1],
	"SnapshotTests":     suite.SnapshotTests()[:1],
	"RaftTests":         suite.RaftTests()[:4], // the first three only elect leaders
	"RaftSnapshotTests": suite.RaftSnapshotTests()[:1],
	"ConformanceTests":  suite.ConformanceTests(),
}

// actAsUsersTest is the Go test that a user would write. role is "sim" or one of suiteLists.
func actAsUsersTest(t *testing.T, role string) {
	code := ownRow().declaredCode()
	if role == "sim" {
		ck := sim.Test(t, sim.Raft(code.Raft), sim.Service(code.Server, code.Client)).Client()
		ck.Put("x", "a")
		ck.Get("x") // the checkers must notice a wrong result
		return
	}
	for _, test := range suiteLists[role] {
		test.Judge(t, code, 1)
		if t.Failed() {
			return
		}
	}
}

// goTest runs actAsUsersTest, with the flag by which `go test` notices os.Exit(0).
func goTest(role string) func(*testing.T, row) *exec.Cmd {
	return func(t *testing.T, r row) *exec.Cmd {
		return self(t, role, r, "-test.paniconexit0", "-test.run=^TestNoVerdictPassesAbsurdCode$")
	}
}

func ownProgram(args ...string) func(*testing.T, row) *exec.Cmd {
	return func(t *testing.T, r row) *exec.Cmd { return self(t, "program", r, args...) }
}

// check runs only the exercise's first test, because it reduces each failed run. The verdict grade runs them all.
func check(t *testing.T, r row) *exec.Cmd {
	first := kvservice.Exercise().Tests[0]
	if r.machine == aRaft {
		first = replication.Exercise().Tests[0]
	}
	return self(t, "exercise", r, "check", "--seeds", "1", "--tests", first.Name)
}

func self(t *testing.T, role string, r row, args ...string) *exec.Cmd {
	program, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
	}
	cmd := command(t, program, args...)
	cmd.Dir = t.TempDir()
	cmd.Env = append(cmd.Env, roleVariable+"="+role, rowVariable+"="+r.String())
	return cmd
}

// hangLimit is far longer than any verdict needs, even on a busy machine.
const hangLimit = 8 * time.Minute

// command returns a command whose temporary files go away with the test.
func command(t *testing.T, program string, args ...string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(t.Context(), hangLimit)
	t.Cleanup(cancel)
	temp := t.TempDir()

	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append(os.Environ(), "TMPDIR="+temp, "TMP="+temp, "GORACE=atexit_sleep_ms=0")
	return cmd
}

// finish runs cmd to its end.
func finish(t *testing.T, cmd *exec.Cmd) (status int, output string) {
	out, err := cmd.CombinedOutput()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		t.Fatalf("running %v: %v", cmd, err)
	}
	return cmd.ProcessState.ExitCode(), string(out)
}
