// Package xvfb gives a test its own X display. On the user's display, other windows could receive
// the test's mouse and keyboard events.
package xvfb

import (
	"bufio"
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

// stopTimeout is how long Xvfb gets to remove its socket before it is killed.
const stopTimeout = 30 * time.Second

// NoDrawing is an environment variable that makes Mesa ignore drawing calls, which are most of a window's work without a
// GPU. The program runs and calls OpenGL as usual, but its picture stays blank.
const NoDrawing = "GALLIUM_NOOP=1"

// Start starts Xvfb with a screen of the given size in pixels, and returns the value for DISPLAY. The test's cleanup
// stops it.
func Start(t *testing.T, width, height int) string {
	t.Helper()
	// Xvfb chooses a free display and reports it through a pipe.
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	screen := fmt.Sprintf("%dx%dx24", width, height)
	cmd := exec.Command("Xvfb", "-displayfd", "3", "-screen", "0", screen, "-nolisten", "tcp", "-noreset")
	cmd.ExtraFiles = []*os.File{w}
	var output bytes.Buffer
	cmd.Stderr = &output
	cmd.WaitDelay = stopTimeout
	err = cmd.Start()
	w.Close()
	if err != nil {
		t.Fatal(err)
	}
	number, err := bufio.NewReader(r).ReadString('\n')
	if err != nil {
		stop(cmd)
		t.Fatalf("Xvfb did not start: %v\n%s", err, &output)
	}
	t.Cleanup(func() { stop(cmd) })
	return ":" + strings.TrimSpace(number)
}

// stop shuts Xvfb down. It ignores errors, which only mean that Xvfb had already exited or was signalled.
func stop(cmd *exec.Cmd) {
	_ = cmd.Process.Signal(syscall.SIGTERM)
	kill := time.AfterFunc(stopTimeout, func() { _ = cmd.Process.Kill() })
	defer kill.Stop()
	_ = cmd.Wait()
}
