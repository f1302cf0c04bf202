package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"

	"github.com/rogpeppe/go-internal/testscript"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"raftarium": main})
}

func isSlowScript(file string) bool {
	names := []string{"bug", "grade", "hunt", "misuse", "moment", "output", "picture", "rules", "verdict", "views"}
	return slices.Contains(names, strings.TrimSuffix(filepath.Base(file), ".txtar"))
}

func TestScripts(t *testing.T) { runScriptsUnless(t, isSlowScript) }

func TestSlowScripts(t *testing.T) {
	slow.Test(t, "runs the long scripts")
	runScriptsUnless(t, func(file string) bool { return !isSlowScript(file) })
}

// runScriptsUnless runs the command as users do, with each script in testdata that isn't left out. `status N
// command...` checks its exit status. `only WORD FILE...` keeps the lines of files that contain a word.
func runScriptsUnless(t *testing.T, isLeftOut func(file string) bool) {
	files, err := filepath.Glob("testdata/*.txtar")
	if err != nil {
		t.Fatalf("listing the scripts: %v", err)
	}

	testscript.Run(t, testscript.Params{
		Files: slices.DeleteFunc(files, isLeftOut),
		Setup: func(e *testscript.Env) error {
			// Without a display, no test can open a window by accident.
			e.Setenv("DISPLAY", "")
			e.Setenv("WAYLAND_DISPLAY", "")
			// The default home folder is /no-home, which only root could create.
			e.Setenv("HOME", filepath.Join(e.WorkDir, ".home"))
			// BIN contains only the command.
			path, err := exec.LookPath("raftarium")
			e.Setenv("BIN", filepath.Dir(path))
			return err
		},
		Cmds: map[string]func(*testscript.TestScript, bool, []string){"only": only, "status": status},
	})
}

func only(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: only WORD FILE...")
	}
	for _, name := range args[1:] {
		var kept strings.Builder
		for line := range strings.Lines(ts.ReadFile(name)) {
			if strings.Contains(line, args[0]) {
				kept.WriteString(line)
			}
		}
		if kept.Len() == 0 {
			ts.Fatalf("%s has no line with %q, want at least one in:\n%s", name, args[0], ts.ReadFile(name))
		}
		ts.Check(os.WriteFile(ts.MkAbs(name), []byte(kept.String()), 0o666))
	}
}

func status(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: status N command [args...]")
	}
	want, err := strconv.Atoi(args[0])
	if err != nil {
		ts.Fatalf("usage: status N command [args...]: N is %q, want a number", args[0])
	}
	got := 0
	if err := ts.Exec(args[1], args[2:]...); err != nil {
		exit, ok := errors.AsType[*exec.ExitError](err)
		if !ok {
			ts.Fatalf("running %q: %v", args[1:], err)
		}
		got = exit.ExitCode()
	}
	if got != want {
		ts.Fatalf("%q: got exit status %d, want %d", args[1:], got, want)
	}
}
