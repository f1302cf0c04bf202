//go:build unix

package web

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
)

// A terminal sends Ctrl+C to a process group, and a hangup to a session.
func TestTheBrowserOutlivesTheCommand(t *testing.T) {
	if runtime.GOOS == "darwin" {
		t.Skip("macOS doesn't use xdg-open")
	}
	dir := t.TempDir()
	said, wait := filepath.Join(dir, "said"), filepath.Join(dir, "wait")
	for _, name := range []string{said, wait} {
		if err := syscall.Mkfifo(name, 0o600); err != nil {
			t.Fatalf("creating the pipe %s: %v", name, err)
		}
	}
	browser := fmt.Sprintf("#!/bin/sh\nexec >%q\necho $$ $1\nread line <%q\necho $line\n", said, wait)
	if err := os.WriteFile(filepath.Join(dir, "xdg-open"), []byte(browser), 0o700); err != nil {
		t.Fatalf("writing the fake xdg-open: %v", err)
	}
	t.Setenv("PATH", dir)
	t.Setenv("DISPLAY", ":1")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if err := OpenBrowser(ctx, "http://127.0.0.1:1/"); err != nil {
		t.Fatalf("OpenBrowser with a fake xdg-open: %v", err)
	}
	f, err := os.Open(said)
	if err != nil {
		t.Fatalf("opening the fake browser's output: %v", err)
	}
	defer f.Close()
	lines := bufio.NewReader(f)
	var pid int
	var url string
	if _, err := fmt.Fscanln(lines, &pid, &url); err != nil || url != "http://127.0.0.1:1/" {
		t.Fatalf("the browser opened %q (error %v), want http://127.0.0.1:1/", url, err)
	}
	if group, err := syscall.Getpgid(pid); err != nil {
		t.Errorf("reading the browser's process group: %v", err)
	} else if group == syscall.Getpgrp() {
		t.Errorf("the browser shares our process group %d, which Ctrl+C ends, want a group of its own", group)
	}
	cancel()
	in, err := os.OpenFile(wait, os.O_RDWR, 0) // opening it only for writing would wait for a reader
	if err != nil {
		t.Fatalf("opening the fake browser's input: %v", err)
	}
	defer in.Close()
	if _, err := in.WriteString("still here\n"); err != nil {
		t.Fatalf("writing to the fake browser: %v", err)
	}
	if line, err := lines.ReadString('\n'); strings.TrimSpace(line) != "still here" {
		t.Errorf("after the command has ended, the browser echoes %q (error %v), want \"still here\"", line, err)
	}
	if err := OpenBrowser(ctx, "http://127.0.0.1:1/"); err == nil {
		t.Error("OpenBrowser succeeded with a canceled context, want an error")
	}
}
