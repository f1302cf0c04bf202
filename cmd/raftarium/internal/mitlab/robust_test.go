//go:build unix

package mitlab

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
)

// replaceGo puts a shell script into PATH as the go command.
func replaceGo(t *testing.T, text string) {
	t.Setenv("PATH", writeFiles(t, t.TempDir(), "go", "#!/bin/sh\n"+text)+":"+os.Getenv("PATH"))
}

func expectOutput(t *testing.T, args []string, want int, texts ...string) {
	t.Helper()
	status, out := command(t, args...)
	if status != want {
		t.Errorf("lab %q: got status %v, want %v:\n%v", args, namedStatus(status), namedStatus(want), out)
	}
	for _, text := range texts {
		if !containsWrapped(out, text) {
			t.Errorf("lab %q: want %q in:\n%v", args, text, out)
		}
	}
}

// expectCleanup checks that a test leaves no temporary files. As on macOS, their folder is a link.
func expectCleanup(t *testing.T) {
	dir, link := t.TempDir(), filepath.Join(t.TempDir(), "tëmp files")
	if err := os.Symlink(dir, link); err != nil {
		t.Fatalf("linking the temporary folder: %v", err)
	}
	t.Setenv("TMPDIR", link)
	t.Cleanup(func() {
		if left := must(os.ReadDir(dir)); len(left) > 0 {
			t.Errorf("got the leftover temporary files %v, want none", left)
		}
	})
}

func TestUnusualTreesAreFound(t *testing.T) {
	const raft = "package raft\nfunc Make(a A, b B, c C, d D) R { return nil }"
	for want, files := range map[string][]string{
		".":    {"go.mod", "module raft", "raft.go", raft, "labrpc/a.go", ""},
		"raft": {"src/raft/raft.go", raft, "src/raft/._raft.go", "\x00", "src/labrpc/a.go", "", "__MACOSX/src/labrpc/._a.go", ""},
	} {
		if tree, err := build.Find(writeFiles(t, t.TempDir(), files...)); err != nil {
			t.Errorf("finding the lab in the files and contents %q: %v", files, err)
		} else {
			expect.Equal(t, fmt.Sprintf("the Raft's folder in the files and contents %q", files), tree.Raft, want)
		}
	}
	expectOutput(t, []string{writeFiles(t, t.TempDir(), "a/labrpc/a.go", "", "b/labrpc/a.go", "")}, cli.StatusMisuse, "contains 2 labs: pass one of them, such as a, b")
}

func TestAnOldOrMissingGoIsReported(t *testing.T) {
	expectCleanup(t)
	replaceGo(t, `echo '{"GOVERSION": "go1.22.12"}'`)
	expectOutput(t, []string{smallLab}, cli.StatusFailed, "needs Go", "1.26 or later", "the go command is go1.22")
	t.Setenv("PATH", "")
	expectOutput(t, []string{smallLab}, cli.StatusFailed, "is not installed")
}

func TestAnOldGoUsesItsDownloadedToolchainForAGOPATHTree(t *testing.T) {
	slow.Test(t, "builds a lab")
	expectCleanup(t)
	env := strings.Split(string(must(exec.Command("go", "env", "GOROOT", "GOOS", "GOARCH").Output())), "\n")
	name := func(v string) string { return fmt.Sprintf("golang.org/toolchain@v0.0.1-%s.%s-%s", v, env[1], env[2]) }
	cache := writeFiles(t, t.TempDir(), name("go1.25.0")+"/bin/go", "", name("go1.26.0")+"/incomplete", "")
	if err := os.Symlink(env[0], filepath.Join(cache, name("go1.26.1"))); err != nil {
		t.Fatalf("linking the toolchain into the module cache: %v", err)
	}
	t.Setenv("GOMODCACHE", cache)
	t.Setenv("GO111MODULE", "off")
	replaceGo(t, fmt.Sprintf(`echo '{"GOVERSION": "go1.22.12", "GOMODCACHE": %q, "GOOS": %q, "GOARCH": %q}'`, cache, env[1], env[2]))
	dir := writeFiles(t, edited(t, "course/labrpc", "labrpc"), "../../go.mod", "module other", "raft/bom.go", "\ufeffpackage raft\r\n")
	must(0, os.Remove(filepath.Join(dir, "go.mod")))
	t.Setenv("BUG", "exit")
	expectOutput(t, []string{dir, "--test", "election", "--steps", "1-3", "--out", t.TempDir()}, cli.StatusUnsafe, "os.Exit(0)")
}

func TestADataRaceIsFoundWithAnUnknownGoVersion(t *testing.T) {
	slow.Test(t, "builds a lab with the race detector")
	replaceGo(t, `[ $1 = env ] && echo '{"GOVERSION": "go1.99.0"}' || exec `+cli.Quote(must(exec.LookPath("go")))+` "$@"`)
	dir := writeFiles(t, edited(t, "r.commit = r.Base\n", "r.commit = r.Base; go bump(); go bump()\n"), "raft/bump.go", "package raft\nvar bumps int\nfunc bump() { bumps++ }")
	expectOutput(t, []string{dir, "--race", "--test", "election", "--steps", "1", "--out", t.TempDir()}, cli.StatusUnsafe,
		"data race", "raft/bump.go:3 (bump)")
}

func TestAFailedBuildNamesItsCause(t *testing.T) {
	slow.Test(t, "compiles labs")
	expectCleanup(t)
	dir := edited(t) // one folder, so that the probe compiles once
	for _, c := range []struct {
		name, file, text string
		status           int
		want             string
	}{
		{"duplicate method", "raft/x.go", "package raft\nfunc (r *Raft) Kill() {}", 2, "raft/x.go:2: method Raft.Kill already declared at raft/raft.go:"},
		{"escape sequence", "raft/x.go", "package raft\nvar _ int = `\x1b[2J`", 2, "cannot use `\ufffd[2J`"},
		{"changed config.go", "raft/config.go", "package raft\nvar _ = mine", 2, "If you changed labrpc, config.go"},
		{"BOM in go.mod", "go.mod", "\ufeffmodule course", 1, "go.mod:1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			expectOutput(t, []string{writeFiles(t, dir, c.file, c.text)}, c.status, c.want)
			must(0, os.Remove(filepath.Join(dir, c.file)))
		})
	}
	writeFiles(t, dir, "go.mod", "module course\ngo 1.22", "raft/x.go", "package raft\nimport _ \"example.com/x\"")
	expectOutput(t, []string{dir}, 2, "run `go get example.com/x` in ")
	must(0, os.Remove(filepath.Join(dir, "go.mod")))
	expectOutput(t, []string{dir}, 2, "run `go mod init lab` and `go get example.com/x` in ")
	writeFiles(t, dir, "go.mod", "module course\ngo 1.22\nrequire example.com/x v1.0.0", "raft/x.go", "package raft\nimport _ \"example.com/x\"")
	expectOutput(t, []string{dir}, 1, "raftarium downloads nothing")
	expectOutput(t, []string{writeFiles(t, dir, "vendor/modules.txt", "")}, 1, "vendor folder doesn't match go.mod")
	t.Setenv("CC", "no-such-compiler")
	expectOutput(t, []string{smallLab, "--race"}, 1, "--race needs a C compiler")
}

// changedRPC stands for a labrpc that a student has changed: it has a further function, and accepts
// handlers with a result.
const changedRPC = `package labrpc
type ClientEnd struct{}
func (*ClientEnd) Call(string, any, any) bool { return false }
func MakeService(any) {}
func Trace() {}`

func TestOurReplacementsAreNamedIfTheyBreakValidCode(t *testing.T) {
	slow.Test(t, "compiles labs")
	const ours = "your code compiles with go test, but not with"
	dir := writeFiles(t, edited(t), "labrpc/labrpc.go", changedRPC,
		"go.mod", "module course\ngo 1.22\nrequire example.com/clock v1.0.0\nreplace example.com/clock => ../clock",
		"../clock/go.mod", "module example.com/clock",
		"../clock/clock.go", "package clock\nimport (\"sync\"; \"time\")\nfunc Use(*time.Ticker) {}\nfunc Hold(*sync.Mutex) {}")
	for _, c := range []struct {
		name, text string
		status     int
		want       []string
	}{
		{"ticker", `import ("time"; "example.com/clock"); func _() { clock.Use(time.NewTicker(1)) }`, cli.StatusFailed, []string{ours, "raft/x.go:2: ", "replaces time.Timer and time.Ticker"}},
		{"mutex", `import ("sync"; "example.com/clock"); func _() { clock.Hold(new(sync.Mutex)) }`, cli.StatusFailed, []string{ours, "replaces the types of package sync"}},
		{"addition to labrpc", `import "course/labrpc"; var _ = labrpc.Trace`, cli.StatusFailed, []string{ours, "your additions to it are missing"}},
		{"student's typo", `import "course/labrpc"; var _ = labrpc.Tarce`, cli.StatusMisuse, []string{"the code does not compile"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			expectOutput(t, []string{writeFiles(t, dir, "raft/x.go", "package raft\n"+c.text)}, c.status, c.want...)
		})
	}
}

func TestTheReportSaysIfLabrpcAcceptsDifferentHandlers(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t, "func (r *Raft) Vote(", "func (r *Raft) Vote(b *Ballot, a *Answer) error { r.vote(b, a); return nil }; func (r *Raft) vote(")
	args := []string{dir, "--test", "election", "--steps", "1-3", "--out", t.TempDir()}
	writeFiles(t, dir, "labrpc/labrpc.go", changedRPC)
	expectOutput(t, args, cli.StatusUnsafe, "You changed which handlers labrpc accepts", `"Raft.Vote"`)
	writeFiles(t, dir, "labrpc/labrpc.go", changedRPC+"\nfunc skips(t interface{ NumOut() int }) bool { return t.NumOut() != 0 }")
	expectOutput(t, args, cli.StatusUnsafe, `The RPC "Raft.Vote" has no handler`)
}

func TestATimerFromInitIsNotJudged(t *testing.T) {
	slow.Test(t, "builds a lab and waits for its limit")
	dir := edited(t, "<-time.After(r.period())", "<-beat", "const noVote", "var beat = time.Tick(time.Hour); const noVote")
	expectOutput(t, []string{dir, "--test", "election", "--seed", "1", "--time", "3s", "--out", t.TempDir()}, 1, "timer in a package variable", "raft/raft.go:")
}

func TestAnInterruptLeavesNoFiles(t *testing.T) {
	slow.Test(t, "builds a lab")
	expectCleanup(t)
	for _, after := range []int{0, 1} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		_, err := Run(ctx, Options{
			Tree: must(build.Find(smallLab)), Tests: Names(), Config: script.DefaultConfig(), Seeds: []uint64{1, 2, 3}, Time: defaultTime, Memory: defaultMemory,
			Progress: func(done, _ int) {
				if done == after {
					cancel()
				}
			},
		})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("interrupted after %v runs: got %v, want context.Canceled", after, err)
		}
	}
}

func TestRunAnnouncesTheTestsOfAnotherPackage(t *testing.T) {
	t.Setenv("PATH", "") // the note precedes the build
	expectOutput(t, []string{smallLab, "--run", "4A"}, cli.StatusFailed, `no test in raft matches "4A", so lab is running the matching tests in counter`)
}

func TestOnlyTheEndOfALongOutputIsKept(t *testing.T) {
	var out tailBuffer
	for range 500 {
		out.Write(make([]byte, 32<<10))
	}
	fmt.Fprint(&out, "end")
	if cap(out) > 4<<20 {
		t.Errorf("after 16 MB of output, the buffer takes %d bytes, want at most %d", cap(out), 4<<20)
	}
	expect.Equal(t, "the end of the buffer", string(out[len(out)-3:]), "end")
}

func TestOpenUsesThePageWithoutADisplay(t *testing.T) {
	var log strings.Builder
	viewer := func(name string, result error) *cobra.Command {
		cmd := &cobra.Command{Use: name}
		at := cmd.Flags().String("at", "", "")
		cmd.RunE = func(_ *cobra.Command, args []string) error {
			fmt.Fprintln(&log, name, args, *at)
			return result
		}
		return cmd
	}
	root := viewer("window", errors.New("no display"))
	root.AddCommand(viewer("web", nil))
	root.SetContext(t.Context())
	root.SetErr(&log)
	err := cli.ShowRecording(root, "a.txt", true)
	expect.Equal(t, "ShowRecording's error", err, nil)
	const first, last = "window [a.txt] violation\nnote: no display", "web [a.txt] violation\n"
	if !strings.HasPrefix(log.String(), first) {
		t.Errorf("got the viewers' log %q, want the failed window first: %q", &log, first)
	}
	if !strings.HasSuffix(log.String(), last) {
		t.Errorf("got the viewers' log %q, want the page last: %q", &log, last)
	}
}

func TestPrintedCommandsUseTheNameOfAProgramInPATH(t *testing.T) {
	dir := writeFiles(t, t.TempDir(), "raftarium", "", "my copy/raftarium", "")
	t.Setenv("PATH", dir)
	for path, want := range map[string]string{dir + "/raftarium": "raftarium", dir + "/my copy/raftarium": "'" + dir + "/my copy/raftarium'"} {
		expect.Equal(t, "the invocation of "+path, invocation(path), want)
	}
}

func TestANilFromTheSkeletonFailsTheTestThatUsesIt(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := writeFiles(t, edited(t),
		"counter/query.go", "package counter\ntype Config struct{ Num int }\nfunc Query() *Config { return nil }",
		"counter/query_test.go", `package counter
import "testing"
func TestQuery(t *testing.T) { t.Log(Query().Num) }
func TestOwnPanic(t *testing.T) { panic("of the tester") }`)
	r := variant(t, dir, "counter", "TestQuery")
	r.CoursePackage = "counter"
	expectReport(t, r, cli.StatusCourseTest, "which your code probably returned", "in the test: counter/query_test.go:3", "always returns nil: counter/query.go:3 (Query)")
	r.Tests = []string{"TestOwnPanic"}
	expectReport(t, r, cli.StatusFailed, "The tester panicked outside your code: of the tester", "counter/query_test.go:4")
}

func TestANilPointerInTheTesterIsNotBlamedOnTheStudent(t *testing.T) {
	r := &runner{Options: Options{Tree: must(build.Find(smallLab)), CoursePackage: "counter"}}
	stack := []job.Frame{{Function: "counter.TestCount", File: jobTree(r.Tree).Root + "/counter/counter_test.go", Line: 7}}
	f := r.tapeReader().testerPanic("runtime error: invalid memory address or nil pointer dereference", stack)
	expect.Equal(t, "the finding's rule", f.Rule, job.CourseTest)
	expect.Equal(t, "the finding's text", f.Text, "The test panicked on a nil pointer, outside your code.")
	expect.Len(t, "the finding's lines", job.Texts(f.Lines), 1)
}

func TestRSMWithoutAServiceRunsTheTestsOfTheCourse(t *testing.T) {
	t.Setenv("PATH", "") // the note precedes the build
	const note = "running the lab's own 4A tests"
	dir := writeFiles(t, withVersions(t), "kvraft1/rsm/rsm_test.go", "package rsm\nimport \"testing\"\nfunc TestBasic4A(t *testing.T) {}")
	if _, out := command(t, dir+"/kvraft1/rsm"); strings.Contains(out, note) {
		t.Errorf("lab in rsm, with a service, prints\n%s\nwant no %q", out, note)
	}
	store := string(must(os.ReadFile(dir + "/kvraft1/store.go")))
	writeFiles(t, dir, "kvraft1/store.go", strings.ReplaceAll(store, ".Call(", ".Omit("))
	expectOutput(t, []string{dir + "/kvraft1/rsm"}, cli.StatusFailed, note)
	if _, out := command(t, dir+"/kvraft1/rsm", "--test", "election"); strings.Contains(out, note) {
		t.Errorf("lab in rsm, with --test election, prints\n%s\nwant no %q", out, note)
	}
}
