//go:build unix

package main

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"raftarium/internal/testutil/testdir"
)

// slowGo stands in for the go command. Its child, the compiler, keeps a named pipe open for a minute, or until the test
// removes the pipe. Like a real compiler, it doesn't share the go command's output.
const slowGo = `#!/bin/sh
sh -c 'echo compiling; for i in 1 2 3 4 5 6 7 8 9 10 11 12; do [ -p "$PIPE" ] && sleep 5; done' 1<>"$PIPE" 2>/dev/null
exit 1
`

// slowPgrep is pgrep on a busy machine. It gives the demo time to start its second go command.
const slowPgrep = `#!/bin/sh
"$PGREP" "$@"
sleep 1
`

// prompt is less than the fake compiler's minute, but leaves plenty of time for a busy machine.
const prompt = 50 * time.Second

func TestCompilersEndIfOnlyGoRunGetsTheSignal(t *testing.T) {
	pgrep, err := exec.LookPath("pgrep")
	if err != nil {
		t.Skip("without pgrep, the demo lets each compiler finish its package")
	}
	tools := newTools(t)
	writeScript(t, filepath.Join(tools, "pgrep"), slowPgrep)
	t.Setenv("PGREP", pgrep)

	compilers, signalled := interruptDemo(t, tools)

	if _, err := io.Copy(io.Discard, compilers); err != nil {
		t.Fatalf("waiting for the fake compilers to close their pipe: %v", err)
	}
	if took := time.Since(signalled); took > prompt {
		t.Errorf("the demo or a compiler ran for %v after SIGTERM to go run, want both to exit at once", took)
	}
}

func TestDemoEndsEvenIfItCannotListItsCompilers(t *testing.T) {
	_, signalled := interruptDemo(t, newTools(t))

	if took := time.Since(signalled); took > prompt {
		t.Errorf("without pgrep, the demo ran for %v after SIGTERM to go run, want it to exit at once", took)
	}
}

// newTools returns a folder with slowGo and the programs that it needs.
func newTools(t *testing.T) (folder string) {
	folder = t.TempDir()
	writeScript(t, filepath.Join(folder, "go"), slowGo)
	for _, name := range []string{"sh", "sleep"} {
		program, err := exec.LookPath(name)
		if err != nil {
			t.Fatalf("finding a program for the fake go command: %v", err)
		}
		testdir.Link(t, program, filepath.Join(folder, name))
	}
	return folder
}

func writeScript(t *testing.T, file, text string) {
	if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
		t.Fatalf("writing a fake program: %v", err)
	}
}

// interruptDemo starts the demo with only the programs in tools, sends SIGTERM to its `go run` once a compiler is
// running, and waits for the demo to exit. It returns the pipe that the compilers keep open.
func interruptDemo(t *testing.T, tools string) (compilers io.Reader, signalled time.Time) {
	pipe := filepath.Join(tools, "pipe")
	if err := exec.Command("mkfifo", pipe).Run(); err != nil {
		t.Fatalf("mkfifo %s: %v", pipe, err)
	}

	// HOME and XDG_CACHE_HOME keep the demo out of the user's cache folder.
	withTools := `env "PATH=` + tools + `" "HOME=` + tools + `" XDG_CACHE_HOME=`
	goRun := exec.CommandContext(t.Context(), "go", "run", "-exec", withTools, ".", "--no-open", "--addr", "127.0.0.1:0")
	goRun.Env = append(os.Environ(), "PIPE="+pipe)
	goRun.Stderr = t.Output()
	if err := goRun.Start(); err != nil {
		t.Fatalf("starting go run: %v", err)
	}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = goRun.Wait() // it also waits for the demo, which has the same standard error
		if unblock, err := os.OpenFile(pipe, os.O_WRONLY|syscall.O_NONBLOCK, 0); err == nil {
			unblock.Close() // for a demo that has failed before its build
		}
	}()
	defer func() { <-ended }()

	file, err := os.Open(pipe)
	if err != nil {
		t.Fatalf("opening the fake compiler's pipe: %v", err)
	}
	t.Cleanup(func() { file.Close() })
	if _, err := bufio.NewReader(file).ReadString('\n'); err != nil {
		t.Fatalf("waiting for the demo to start a compiler: %v", err)
	}

	signalled = time.Now()
	if err := goRun.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatalf("sending SIGTERM to go run: %v", err)
	}
	return file, signalled
}
