//go:build slow && unix

package desktop

import (
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"testing"
	"time"
)

// TestNothingOutlivesTheProgramUnderTest checks a program that dies and leaves the process of its
// window running, as an exercise could. It must not delay the test, and the window must be closed.
func TestNothingOutlivesTheProgramUnderTest(t *testing.T) {
	r, held, err := os.Pipe() // every living process holds the write end
	if err != nil {
		t.Fatalf("creating the pipe that detects living processes: %v", err)
	}
	defer r.Close()
	var said bytes.Buffer
	w := &window{t: t, command: exec.Command("sh", "-c", "sleep 600 & exit 0")}
	w.command.Stdout, w.command.WaitDelay, w.command.ExtraFiles = &said, time.Millisecond, []*os.File{held}
	confine(w.command)
	w.ok("starting a shell that leaves a child running", w.command.Start())
	held.Close()
	if err := w.ended(); !errors.Is(err, exec.ErrWaitDelay) {
		t.Errorf("waiting for a shell whose child keeps its output open: got the error %v, want %q", err, exec.ErrWaitDelay)
	}
	stop(w.command)
	w.ok("setting the pipe's deadline", r.SetReadDeadline(time.Now().Add(patience)))
	if _, err := io.ReadAll(r); err != nil {
		t.Errorf("the shell's child still runs after stop, want it killed; waiting for it to close its pipe: %v", err)
	}
}
