//go:build unix && !headless

package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/usercache"
)

const gradeAnn = "grade --exercise 01-election --scenarios runs leeann_101_2001_work "

// outputLines maps each flag that writes a single file to a command line, which ends with the flag's value.
var outputLines = map[string]string{
	"grade --csv":        gradeAnn + "--csv a.csv",
	"grade --feedback":   gradeAnn + "--feedback a.zip",
	"grade --gradebook":  gradeAnn + "--gradebook sheet.csv",
	"grade --gradescope": gradeAnn + "--gradescope a.json",
	"grade --html":       gradeAnn + "--html a.html",
	"grade --junit":      gradeAnn + "--junit a.xml",
	"history --picture":  "history h.txt --picture a.svg",
	"hunt --out":         "hunt --without majority-to-commit --minimise=false --jobs 1 --for 4s --out a.raft",
	"practice --sheet":   "practice --questions 1 --sheet a.html",
	"replay --out":       "replay data --out a.txt",
	"run --history":      "run --for 1s --history a.html",
	"run --picture":      "run --for 1s --picture a.png",
	"run --sheet":        "run split-vote --sheet a.html",
	"run --trace":        "run --for 1s --trace a.jsonl",
}

// otherPathFlags lists the flags that name an input or a folder. TestOutputsAreWrittenInOneWay, in package conventions,
// covers the files in the folders.
var otherPathFlags = []string{
	"grade --scenarios", "grade --seeds-from", "lab --out", "web --out", "serve --data",
	"kv --ca", "kv --cert", "kv --key", "serve --ca", "serve --cert", "serve --key",
}

func TestEveryFlagWithAPathIsClassified(t *testing.T) {
	for name, cmd := range allCommands(t) {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			flag := name + " --" + f.Name
			placeholder, _ := pflag.UnquoteUsage(f)
			isPath := slices.Contains([]string{"file", "folder", "directory"}, strings.ToLower(placeholder))
			if isPath && outputLines[flag] == "" && !slices.Contains(otherPathFlags, flag) {
				t.Errorf("%s names a path: add it to outputLines or otherPathFlags", flag)
			}
		})
	}
}

// runIn runs a shell command in dir, and returns its two outputs.
func runIn(t *testing.T, dir, line string) (stdout, stderr string) {
	t.Helper()
	var out, diag strings.Builder
	cmd := exec.CommandContext(t.Context(), "sh", "-c", line)
	cmd.Dir = dir
	cmd.Stdout, cmd.Stderr = &out, &diag
	err := cmd.Run()
	if _, hasRun := errors.AsType[*exec.ExitError](err); err != nil && !hasRun {
		t.Fatalf("running %s: %v", line, err)
	}
	return out.String(), diag.String()
}

// filesIn maps the files directly in dir to their contents.
func filesIn(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	names, _ := fs.Glob(os.DirFS(dir), "*") // the pattern is valid
	for _, name := range names {
		if text, err := os.ReadFile(filepath.Join(dir, name)); err == nil { // a folder gives an error
			files[name] = string(text)
		}
	}
	return files
}

func TestEveryOutputSurvivesAFailedWrite(t *testing.T) {
	cache := fmt.Sprintf("export HOME=%[1]q XDG_CACHE_HOME=%[1]q TMPDIR=%[1]q; ", t.TempDir())
	for flag, line := range outputLines {
		dir := folderWithInputs(t)
		inputs := filesIn(t, dir)
		_, stderr := runIn(t, dir, cache+"raftarium "+line)
		earlier := filesIn(t, dir)
		if len(earlier) == len(inputs) {
			t.Errorf("%s wrote no file: %s", line, stderr)
			continue
		}

		_, stderr = runIn(t, dir, cache+"ulimit -f 0; raftarium "+line)

		expect.Contains(t, flag+" on a full disk: standard error", stderr, "file too large")
		now := filesIn(t, dir)
		expect.Equal(t, flag+" on a full disk: the number of files", len(now), len(earlier))
		if flag == "run --trace" { // a stream, which must never look like the earlier run
			earlier["a.jsonl"] = ""
		}
		for name, text := range earlier {
			expect.Equal(t, fmt.Sprintf("%s on a full disk: %s has the expected contents", flag, name), now[name] == text, true)
		}
	}
}

func TestEveryOutputsFolderIsCheckedBeforeTheWork(t *testing.T) {
	usercache.Replace(t) // grade unpacks the embedded source
	dir := folderWithInputs(t)
	for flag, line := range outputLines {
		value := strings.LastIndex(line, " ") + 1
		stdout, stderr := runIn(t, dir, "raftarium "+line[:value]+"missing/"+line[value:])

		_, name, _ := strings.Cut(flag, " ")
		expect.Contains(t, flag+" in a missing folder: standard error", stderr, name+`: there is no folder "missing"`)
		expect.Equal(t, flag+" in a missing folder: standard output", stdout, "")
	}
}
