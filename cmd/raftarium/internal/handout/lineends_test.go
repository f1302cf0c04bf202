//go:build slow

package handout

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAHandoutKeepsItsLineEndsInGit(t *testing.T) {
	const rule = "\n* text=auto eol=lf\n"
	if got, err := os.ReadFile(filepath.Join(write(t), ".gitattributes")); !bytes.Contains(got, []byte(rule)) {
		t.Errorf(".gitattributes has %q (error: %v), want %q in it", got, err, rule)
	}
}

func TestStartTakesASolutionWithCRLF(t *testing.T) {
	dir := write(t, 1)
	for _, folder := range []string{"reference/01-election", "02-replication"} {
		names, _ := filepath.Glob(filepath.Join(dir, "tests", "exercises", folder, "*.go"))
		if len(names) == 0 {
			t.Fatalf("the handout has no Go files in %s, want some to convert to CR LF", folder)
		}
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatalf("reading a file to convert to CR LF: %v", err)
			}
			if err := os.WriteFile(name, bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")), 0o666); err != nil {
				t.Fatalf("converting a file to CR LF: %v", err)
			}
		}
	}

	const exercise = "./tests/exercises/02-replication"
	for _, args := range [][]string{{"run", exercise, "start", "--from", "reference"}, {"list", "-export", exercise}} {
		if out, err := goTool(t, dir, args...); err != nil {
			t.Fatalf("`go %s` fails in a handout with CR LF: %v\n%s", strings.Join(args, " "), err, out)
		}
	}
}
