//go:build slow

package install

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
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

var mine = builtin.Code().Raft

func main() {
	command.Main(command.Program{Code: builtin.Code()})
}
`

// goTest matches a block of a page that has a complete test.
var goTest = regexp.MustCompile("```go\n(import [^`]*func Test[^`]*)```")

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
	r.copy(r.path("raftarium"))
	mine := r.path("mine")
	r.write(filepath.Join(mine, "go.mod"), []byte("module mine\n\ngo 1.26.0\n"))
	r.write(filepath.Join(mine, "main.go"), renamed(t, []byte(user), "raftarium", gotool.Module()))
	for i, page := range []string{"README.md", "docs/go-api.md", "docs/own-raft.md"} {
		text, err := os.ReadFile(filepath.Join(top, page))
		r.ok(err)
		snippet := goTest.FindSubmatch(text)
		if snippet == nil {
			t.Fatalf("%s has no Go test", page)
		}
		source := fmt.Appendf(nil, "package main\nimport \"testing\"\n%s", snippet[1])
		r.write(filepath.Join(mine, fmt.Sprintf("page%d_test.go", i)), renamed(t, source, "raftarium", gotool.Module()))
	}
	for line := range strings.Lines(lines) {
		line, _, _ = strings.Cut(line, "#")
		words := strings.Fields(line)
		r.run(0, mine, words[0], words[1:]...)
	}
	r.run(0, mine, "go", "test", "-tags=headless")
	if out := r.run(0, mine, "go", "run", "-tags=headless", ".", "run", "--for", "1s"); !strings.Contains(out, "digest") {
		t.Errorf("run:\n%s", out)
	}
}
