package lab

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

func TestOnlyPrintsInAStepAreBlamedForATimeLimit(t *testing.T) {
	frame := func(function string) string { return function + "(0x1)\n\t/src/node.go:7 +0x1\n" }
	step := frame("main.(*node).Step") + frame("raftarium/tests/exercises/lab.(*Exercise).play")
	printing := frame("fmt.Sprintf") + frame("main.(*node).describe") + step
	for _, c := range []struct {
		name    string
		samples []string
		want    bool
	}{
		{"mostly printing", []string{step, printing, frame("log/slog.Info") + step}, true},
		{"seldom printing", []string{step, printing, step}, false},
		{"formatting in AppendState", []string{frame("fmt.Appendf") + frame("main.(*node).AppendState")}, false},
		{"printing in another goroutine", []string{frame("fmt.Println") + "\n" + step}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := tooSlow(time.Second, c.samples)
			expect.Equal(t, fmt.Sprintf("tooSlow sets Printing for the stack samples %q", c.samples), got.Printing, c.want)
			expect.Equal(t, fmt.Sprintf("the message %q mentions printing", got.Dies), strings.Contains(got.Dies, "printing"), c.want)
		})
	}
}

func TestAnExitQuotesTheLastPrintedLine(t *testing.T) {
	got := describeExit(errors.New("exit status 1"), "won 2\nassertion: term 2\n")
	if want := `after it printed "assertion: term 2"`; !strings.HasSuffix(got, want) {
		t.Errorf("the exit is described as %q, want the ending %q", got, want)
	}
}

func TestABuildWithoutPrintsKeepsTheHelperPackages(t *testing.T) {
	s := supervisor{exercise: &Exercise{Name: "02-replication"}, dir: t.TempDir()}
	names := []string{"02-replication/node.go", "02-replication/util/node.go", "01-election/util/node.go"}
	root := t.TempDir()
	for _, name := range names {
		name = filepath.Join(root, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, []byte("package a\nfunc f() { println() }\n"), 0o666))
		if err != nil {
			t.Fatalf("writing the student's file: %v", err)
		}
		s.options.Sources = append(s.options.Sources, name)
	}
	s.Rebuild = func(context.Context, string) (string, error) { return "", nil }

	expect.Equal(t, "the error", s.rebuildWithoutPrints(t.Context()), nil)

	for _, name := range names {
		text, _ := os.ReadFile(filepath.Join(s.dir, name))
		expect.Contains(t, "the copy of "+name, string(text), "if false { println() }")
	}
}
