//go:build slow && unix

package handout

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"raftarium/internal/testutil/slow"
)

// watching is a running `next --watch`.
type watching struct {
	t      *testing.T
	output *bufio.Scanner
}

// until reads the output up to the line that contains a text, and returns it.
func (w *watching) until(text string) string {
	w.t.Helper()
	var read strings.Builder
	for w.output.Scan() {
		read.WriteString(w.output.Text() + "\n")
		if strings.Contains(w.output.Text(), text) {
			return read.String()
		}
	}
	w.t.Fatalf("`next --watch` ended before it printed %q:\n%s", text, &read)
	return ""
}

// wantVerdict reads the output of the next round that comes to an end.
func (w *watching) wantVerdict(after string, texts ...string) {
	w.t.Helper()
	got := w.until("Waiting for you to save a file")
	for _, want := range texts {
		if !strings.Contains(got, want) {
			w.t.Fatalf("after %s, `next --watch` printed\n%s\nwant it to contain %q", after, got, want)
		}
	}
}

func TestNextWatchesAStudentsMistakesAndEndsWithoutLeavingAProcess(t *testing.T) {
	slow.Test(t, "builds an exercise after each of several saves")
	s := student{t: t, dir: write(t), bin: t.TempDir()}
	s.build("01-election")
	s.fails("01-election", 1, "0 of 12 steps done", "next")
	s.fails("01-election", 1, "step 3 is not done", "next", "--step", "3")
	s.fails("01-election", 2, "has steps 1 to 12", "next", "--step", "13")

	node := filepath.Join(s.folder("01-election"), "node.go")
	skeleton, err := os.ReadFile(node)
	if err != nil {
		t.Fatalf("reading the skeleton: %v", err)
	}
	// saveStep1 saves as many editors do, by renaming a new file.
	saveStep1 := func(code string) {
		text := bytes.Replace(skeleton, []byte("// Step 1: set the election timer."), []byte(code), 1)
		text = bytes.Replace(text, []byte(`"fmt"`), []byte(`"fmt"; "os"`), 1)
		text = append(text, "\nvar _ = os.Args\n"...)
		if err := errors.Join(os.WriteFile(node+"~", text, 0o666), os.Rename(node+"~", node)); err != nil {
			t.Fatalf("saving node.go: %v", err)
		}
	}

	// The endless loop opens this pipe, so the test sees when the loop runs, and when its process is gone.
	pipe := filepath.Join(t.TempDir(), "loop")
	if err := syscall.Mkfifo(pipe, 0o666); err != nil {
		t.Fatalf("creating the endless loop's pipe: %v", err)
	}
	startLoop := func() (awaitEnd func()) {
		saveStep1("f, _ := os.OpenFile(`" + pipe + "`, os.O_WRONLY, 0); for { f.Fd() }")
		loop, err := os.Open(pipe)
		if err != nil {
			t.Fatalf("waiting for the endless loop to start: %v", err)
		}
		return func() {
			defer loop.Close()
			if _, err := io.Copy(io.Discard, loop); err != nil {
				t.Fatalf("waiting for the endless loop to end: %v", err)
			}
		}
	}

	temp := t.TempDir()
	cmd := exec.CommandContext(t.Context(), filepath.Join(s.bin, "01-election"), "next", "--watch")
	cmd.Dir = s.dir
	cmd.Env = append(os.Environ(), "TMPDIR="+temp)
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatalf("connecting to the output of next --watch: %v", err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatalf("starting next --watch: %v", err)
	}
	w := watching{t, bufio.NewScanner(stdout)}
	w.wantVerdict("its start", "0 of 12 steps done", "Step 1. Set the election timer", "tests/exercises/01-election/README.md:")

	saveStep1("out.SetTimer(")
	w.wantVerdict("a syntax error", "You saved node.go", "does not compile", "tests/exercises/01-election/node.go:")

	awaitEnd := startLoop()
	saveStep1("out.SetTimer(raft.TimerElection, n.timing.ElectionMin, n.timing.ElectionMax)")
	w.wantVerdict("a correct step 1 replaced an endless loop", "You have finished step 1.", "1 of 12 steps done", "Step 2. Become a candidate")
	awaitEnd()

	saveStep1("// no timer")
	line := 1 + bytes.Count(skeleton[:bytes.Index(skeleton, []byte("// Step 1: set"))], []byte("\n"))
	w.wantVerdict("step 1 was undone", "0 of 12 steps done", "a change has broken step 1", fmt.Sprintf("\n  node.go:%d\n", line))

	awaitEnd = startLoop()
	if err := cmd.Process.Signal(syscall.SIGTERM); err != nil { // a test in the background may ignore SIGINT
		t.Fatalf("sending SIGTERM to next --watch: %v", err)
	}
	rest, _ := io.ReadAll(stdout)
	_ = cmd.Wait() // it ends by the signal
	awaitEnd()
	if bytes.Contains(rest, []byte("steps done")) {
		t.Errorf("next printed a verdict after SIGTERM, want it to end without waiting for the endless loop:\n%s", rest)
	}
	if left, _ := filepath.Glob(filepath.Join(temp, "raftarium-[nr]*")); len(left) > 0 {
		t.Errorf("next has left the folders %v, want them removed", left)
	}
}
