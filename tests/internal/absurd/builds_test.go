package absurd

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"raftarium/internal/testutil/testdir"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

// This file writes the rows as source code, for the raftarium command to compile.

const root = "../../.."

// commandFolder holds the raftarium command, once a test has built it.
var commandFolder string

// runWithCommand runs the tests, and then removes the command.
func runWithCommand(m *testing.M) int {
	var err error
	if commandFolder, err = os.MkdirTemp("", "raftarium-absurd"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(commandFolder)
	return m.Run()
}

var buildCommand = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "build", "-buildvcs=false", "-tags=headless", "-ldflags=-s -w", "-o", commandFolder, root+"/cmd/raftarium").CombinedOutput()
})

// raftarium returns the command with the given arguments. It runs in the checkout, so that it reuses the tests' build.
func raftarium(t *testing.T, args ...string) *exec.Cmd {
	if out, err := buildCommand(); err != nil {
		t.Fatalf("building the command: %v\n%s", err, out)
	}
	cmd := command(t, filepath.Join(commandFolder, "raftarium"), args...)
	cmd.Dir = root
	return cmd
}

// timeLimit returns the limit for one run. Only a loop gets the short one, so that no other row fails for lack of time.
// A client's loop needs no limit, because lab lets virtual time pass until the client has waited too long.
func (r row) timeLimit(short string) string {
	if r.flaw == "loops" && r.machine != aClient {
		return short
	}
	return "1m"
}

func grade(t *testing.T, r row, exercise, submission string) *exec.Cmd {
	seeds := filepath.Join(t.TempDir(), "seeds.txt")
	write(t, seeds, "1\n")
	return raftarium(t, "grade", "--exercise", exercise, "--seeds-from", seeds, "--patience", r.timeLimit("300ms"), submission)
}

// The constructors of a submission. They wrap the reference solution's, which get the prefix "correct".
const (
	raftConstructors = `package main
		import "raftarium/raft"
		func Node() raft.Implementation { return flawedRaft(correctNode(), flaws["Raft"]) }`

	serviceConstructors = `package main
		import ("raftarium/kv"; "raftarium/raft"; "raftarium/tests/exercises/course")
		func Node() raft.Implementation { return course.Raft() }
		func Server() kv.ServerImplementation { return flawedServer(correctServer(), flaws["Server"]) }
		func Client() kv.ClientImplementation { return flawedClient(correctClient(), flaws["Client"]) }`
)

var constructor = regexp.MustCompile(`func (Node|Server|Client)\(\)`)

// gradeExercise grades the reference solution with r's flaw.
func gradeExercise(t *testing.T, r row) *exec.Cmd {
	exercise, constructors := "06-service", serviceConstructors
	if r.machine == aRaft {
		exercise, constructors = "02-replication", raftConstructors
	}
	files, err := reference.Files(syllabus.Named(exercise).Number(), "main")
	if err != nil {
		t.Fatalf("reading our solution to %s: %v", exercise, err)
	}

	submission := t.TempDir()
	add := func(name, text string) { write(t, filepath.Join(submission, name), text) }
	for name, text := range files {
		add(name, constructor.ReplaceAllString(string(text), "func correct$1()"))
	}
	add("raft.go", constructors)
	add("machines.go", strings.Replace(read(t, "machines_test.go"), "package absurd", "package main", 1))
	add("row.go", fmt.Sprintf("package main\nvar flaws = map[string]string{%q: %q}", r.machine, r.flaw))
	if r.flaw == "exits" {
		add("exit.go", `package main; import "os"; func init() { exit = os.Exit }`)
	}
	return grade(t, r, exercise, submission)
}

// labEdits inserts the flaws into the small lab. It maps each file to pairs of a text and the code that follows it.
var labEdits = map[string][][2]string{
	"raft/raft.go": {
		{"out chan ApplyMsg) *Raft {", `flaw.StopIf("Raft")`},
		{"func (r *Raft) tick() {", `if flaw.Is("Raft-does-nothing") || flaw.Is("Raft-fakes-a-leader") { return }`},
		{"GetState() (int, bool) {", `if flaw.Is("Raft-fakes-a-leader") { return 1, r.self == 0 }`},
		{"Start(value interface{}) (int, int, bool) {", `if flaw.Is("Raft-fakes-a-leader") { return 1, 1, r.self == 0 }`},
	},
	"raft/replication.go": {
		{"func (r *Raft) count(index int) {", `if flaw.Is("Raft-never-commits") { return }`},
	},
	"kvraft/server.go": {
		{"limit int) *Store {", `flaw.StopIf("Server")`},
		{"Execute(r Request, result *Result) {", `if flaw.Is("Server-does-nothing") { return }
			if flaw.Is("Server-fakes-results") { result.Done = true; return }
			if flaw.Is("Server-never-replies") { defer func() { select {} }() }`},
	},
	"kvraft/client.go": {
		{"send(method, key, value string) string {", `flaw.StopIf("Client")
			if flaw.Is("Client-does-nothing") { select {} }
			if flaw.Is("Client-fakes-results") { return "" }`},
	},
}

// labFlaws is the format of the package that labEdits use. Its operand is a file that names the row, so that all rows
// share the compiled packages. The row can't come from the environment, because grade hides that.
const labFlaws = `package flaw

import ("os"; "runtime")

var row = func() string {
	text, err := os.ReadFile(%q)
	if err != nil {
		panic(err)
	}
	return string(text)
}()

func Is(name string) bool { return row == name }

func StopIf(machine string) {
	switch row {
	case machine + "-panics":
		panic("not written yet")
	case machine + "-calls-goexit":
		runtime.Goexit()
	case machine + "-exits":
		os.Exit(0)
	case machine + "-loops":
		for {}
	}
}`

// flawedLab returns a copy of the small lab that has r's flaw.
func flawedLab(t *testing.T, r row) string {
	dir := testdir.For(t, "absurd-lab")
	if err := os.CopyFS(dir, os.DirFS(root+"/cmd/raftarium/internal/mitlab/testdata/small")); err != nil {
		t.Fatalf("copying the small lab: %v", err)
	}

	rowFile := filepath.Join(dir, "flaw", "row.txt")
	write(t, rowFile, r.String())
	write(t, filepath.Join(dir, "flaw", "flaw.go"), fmt.Sprintf(labFlaws, rowFile))
	for name, edits := range labEdits {
		file := filepath.Join(dir, name)
		text := strings.Replace(read(t, file), "\nimport ", "\nimport \"course/flaw\"\nimport ", 1)
		for _, edit := range edits {
			if !strings.Contains(text, edit[0]) {
				t.Fatalf("the small lab's %s no longer has %q", name, edit[0])
			}
			text = strings.Replace(text, edit[0], edit[0]+"\n"+edit[1]+"\n", 1)
		}
		write(t, file, text)
	}
	return dir
}

func testLab(t *testing.T, r row) *exec.Cmd {
	folder := "kvraft"
	if r.machine == aRaft {
		folder = "raft"
	}
	return raftarium(t, "lab", filepath.Join(flawedLab(t, r), folder), "--seeds", "1", "--servers", "3", "--time", r.timeLimit("1s"))
}

func gradeLab(t *testing.T, r row) *exec.Cmd {
	exercise := "lab-service"
	if r.machine == aRaft {
		exercise = "lab"
	}
	return grade(t, r, exercise, flawedLab(t, r))
}

func read(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func write(t *testing.T, file, text string) {
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}
