package lab

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestOnlyForbiddenImportsAreRefused(t *testing.T) {
	for _, c := range []struct{ exercise, text, want string }{
		{"01-election", `import ("fmt"; "slices"; "log"; "runtime"; "raftarium/raft")`, ""},
		{"06-service", `import ("raftarium/kv"; "raftarium/raft"; "raftarium/tests/exercises/course"); func Node() raft.Implementation { return course.Raft() }`, ""},
		{"07-exactly-once", `import c "raftarium/tests/exercises/course"; var _ = c.Raft`, ""},
		{"07-exactly-once", `import c "raftarium/tests/exercises/course"; var server, _ = c.Service()`, "uses c.Service, but"},
		{"06-service", `import . "raftarium/tests/exercises/course"; var server, _ = Service()`, "uses a dot import, but"},
		{"02-replication", `import "raftarium/tests/exercises/course"`, "contains the solution of 02-replication"},
		{"01-election", `import "os/exec"`, "imports os/exec, but your code may not use files"},
		{"01-election", `import . "os"; var a = Args`, "import the package without the dot"},
		{"01-election", `import "os"; func f() { os.Exit(1) }`, "call panic instead"},
		{"01-election", `import "path/filepath"; var a = filepath.Base("b")`, ""},
		{"01-election", `import "path/filepath"; var a, _ = filepath.Glob("/tmp/*")`, "uses filepath.Glob, but"},
		{"01-election", `import "text/template"`, "imports text/template, but"},
		{"01-election", `import "go/parser"`, "imports go/parser, but"},
		{"01-election", `import "expvar"`, "imports expvar, but"},
		{"01-election", `import _ "embed"`, "into a constant"},
		{"02-replication", `import ("raftarium/tests/exercises/02-replication/util/log"; "raftarium/tests/exercises/01-election/util")`, ""},
		{"01-election", `import "raftarium/tests/exercises/01-election/exam"`, "may import only"},
		{"01-election", `import "raftarium/tests/exercises/01-election/EXAM"`, "may import only"},
		{"01-election", `import "raftarium/tests/exercises/01-election/exam/more"`, "may import only"},
		{"01-election", `import "raftarium/tests/exercises/01-election/util/../exam"`, "may import only"},
		{"10-find-the-bug", `import "raftarium/tests/exercises/10-find-the-bug/judge"`, "may import only"},
		{"01-election", `import "raftarium/tests/exercises/reference/01-election"`, "may import only"},
		{"01-election", `import "example.org/other/tests/exercises/01-election/util"`, "may import only"},
		{"01-election", `import "net"`, "imports net, but"},
		{"06-service", `import "net/url"`, ""},
		{"06-service", `import ("net/url"; "net/http")`, "imports net/http, but"},
		{"01-election", `import "runtime/debug"`, "imports runtime/debug, but"},
		{"01-election", `import "C"`, "imports C, but"},
		{"01-election", `import "github.com/somebody/raft"`, "imports github.com/somebody/raft, but your code may import"},
		{"01-election", `import "raftarium/raft/core"`, "imports raftarium/raft/core, but your code may import"},
	} {
		f, err := parser.ParseFile(token.NewFileSet(), "node.go", "package main\n"+c.text+"\n", parser.SkipObjectResolution)
		if err != nil {
			t.Fatalf("parsing %q: %v", c.text, err)
		}
		got := MayNotImport(f, c.exercise)
		if c.want == "" && got != "" {
			t.Errorf("%s refuses `%s` with %q, want it allowed", c.exercise, c.text, got)
		}
		expect.Contains(t, c.exercise+"'s refusal of `"+c.text+"`", got, c.want)
	}
}

// `check` reports a forbidden import before the file is graded.
func TestAFileThatIsRefusedIsNamed(t *testing.T) {
	dir := t.TempDir()
	var files []string
	for name, text := range map[string]string{
		"broken.go": "this is no Go", "good.go": "package main\nimport \"fmt\"\n", "node.go": "package main\nimport \"net\"\n", "not-there.go": "",
	} {
		name = filepath.Join(dir, name)
		if files = append(files, name); text == "" {
			continue
		}
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatalf("writing the student's file: %v", err)
		}
	}
	if got, want := Refused(files, "01-election"), "node.go imports net, but"; !strings.HasPrefix(got, want) {
		t.Errorf("Refused(%q) = %q, want the prefix %q", files, got, want)
	}
	if got := Refused([]string{filepath.Join(dir, "good.go")}, "01-election"); got != "" {
		t.Errorf("good.go, which imports only fmt, gets the refusal %q, want none", got)
	}
}

func TestOnlyTheOutputStreamsAndTheVariablesOfOSAreAllowed(t *testing.T) {
	imports := map[string]string{"os": `"os"`, "fmt": `fmt "os"`, "second": "(`os`; second `os`)"}
	uses := []string{"var a = @", "func f() { os.Stderr.WriteString(g(@)) }", "var a = func() any { return (@).Name }"}
	for name, spec := range imports {
		for _, member := range strings.Fields("Stdout Stderr Getenv LookupEnv Setenv Stdin Args Environ ReadFile NewFile Exit") {
			for _, use := range uses {
				text := "package main; import " + spec + "; " + strings.ReplaceAll(use, "@", name+"."+member)
				f, err := parser.ParseFile(token.NewFileSet(), "node.go", text, parser.SkipObjectResolution)
				if err != nil {
					t.Fatalf("parsing %q: %v", text, err)
				}
				refusal := MayNotImport(f, "01-election")
				if slices.Contains([]string{"Stdout", "Stderr", "Getenv", "LookupEnv"}, member) {
					expect.Equal(t, "the refusal of `"+text+"`", refusal, "")
				} else if refusal == "" {
					t.Errorf("`%s` is allowed, want a refusal because os.%s reaches outside the program", text, member)
				}
			}
		}
	}
}
