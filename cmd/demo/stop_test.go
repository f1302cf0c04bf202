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
)

// slowGo stands in for the go command. Its child, the compiler, keeps a named pipe open for a minute.
const slowGo = `#!/bin/sh
sh -c 'echo compiling; exec sleep 60' >"$PIPE"
exit 1
`

func TestCompilersEndIfOnlyGoRunGetsTheSignal(t *testing.T) {
	tools := t.TempDir()
	if err := os.WriteFile(filepath.Join(tools, "go"), []byte(slowGo), 0o755); err != nil {
		t.Fatalf("writing the fake go command: %v", err)
	}
	pipe := filepath.Join(tools, "pipe")
	if err := exec.Command("mkfifo", pipe).Run(); err != nil {
		t.Fatalf("mkfifo %s: %v", pipe, err)
	}

	withSlowGo := `env "PATH=` + tools + ":" + os.Getenv("PATH") + `"`
	goRun := exec.CommandContext(t.Context(), "go", "run", "-exec", withSlowGo, ".", "--no-open", "--addr", "127.0.0.1:0")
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

	compilers, err := os.Open(pipe)
	if err != nil {
		t.Fatalf("opening the fake compiler's pipe: %v", err)
	}
	defer compilers.Close()
	if _, err := bufio.NewReader(compilers).ReadString('\n'); err != nil {
		t.Fatalf("waiting for the demo to start a compiler: %v", err)
	}

	signalled := time.Now()
	if err := goRun.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatalf("sending SIGTERM to go run: %v", err)
	}
	if _, err := io.Copy(io.Discard, compilers); err != nil {
		t.Fatalf("waiting for the fake compiler to close its pipe: %v", err)
	}
	<-ended
	if took := time.Since(signalled); took > 50*time.Second {
		t.Errorf("the demo or a compiler ran for %v after SIGTERM to go run, want both to exit at once", took)
	}
}
