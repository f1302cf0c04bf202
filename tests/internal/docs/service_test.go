package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

func TestTheManualsServicePassesItsCommands(t *testing.T) {
	slow.Test(t, "builds the manual's service")
	page, err := os.ReadFile(root + "/docs/own-service.md")
	if err != nil {
		t.Fatalf("reading the manual: %v", err)
	}
	example := regexp.MustCompile("(?s)```go\n(package main\n.*?)```").FindSubmatch(page)
	if example == nil {
		t.Fatal("own-service.md has no Go block that begins with package main, want a complete program")
	}
	commands := regexp.MustCompile(`(?m)^go run \./my/service ((?:run|hunt) .*)`).FindAllStringSubmatch(string(page), -1)
	if len(commands) != 2 {
		t.Fatalf("own-service.md has the commands %q, want a run and a hunt", commands)
	}

	folder := t.TempDir()
	source := filepath.Join(folder, "main.go")
	program := filepath.Join(folder, "service.exe") // Windows needs the ending
	if err := os.WriteFile(source, example[1], 0o644); err != nil {
		t.Fatalf("saving the example: %v", err)
	}
	compile := exec.CommandContext(t.Context(), "go", "build", "-tags", "headless", "-ldflags=-s -w", "-o", program, source)
	if out, err := compile.CombinedOutput(); err != nil {
		t.Fatalf("building the example: %v\n%s", err, out)
	}

	for _, command := range commands {
		cmd := exec.CommandContext(t.Context(), program, strings.Fields(command[1])...)
		cmd.Dir = folder
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%s: %v, want status 0:\n%s", command[0], err, out)
		}
	}
}
