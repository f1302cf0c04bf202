package install

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/tests/slow"
	"raftarium/web/gotool"
)

// user is a program in another module that uses a Raft of this one.
const user = `package main

import (
	"raftarium/cmd/raftarium/command"
	"raftarium/tests/builtin"
)

func main() {
	command.Main(command.Program{Code: builtin.Code()})
}
`

func TestTheLinesOfTheReadmeMakeAnotherModuleUseThisOne(t *testing.T) {
	slow.Test(t, "builds a program of another module")
	text, err := os.ReadFile(filepath.Join(top, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, rest, found := strings.Cut(string(text), "in your own module")
	_, rest, begins := strings.Cut(rest, "```\n")
	lines, _, ends := strings.Cut(rest, "```")
	if !found || !begins || !ends || !strings.Contains(lines, "go mod") {
		t.Fatalf("the README does not state how to use the packages in another module: %q", lines)
	}
	r := newRig(t)
	r.copy(r.path("raftarium"), gotool.Module())
	mine := r.path("mine")
	r.write(filepath.Join(mine, "go.mod"), []byte("module mine\n\ngo 1.26.0\n"))
	r.write(filepath.Join(mine, "main.go"), renamed(t, []byte(user), "raftarium", gotool.Module()))
	for line := range strings.Lines(lines) {
		line, _, _ = strings.Cut(line, "#")
		words := strings.Fields(line)
		r.run(0, mine, words[0], words[1:]...)
	}
	if out := r.run(0, mine, "go", "run", "-tags=headless", ".", "run", "--for", "1s"); !strings.Contains(out, "digest") {
		t.Errorf("run:\n%s", out)
	}
}
