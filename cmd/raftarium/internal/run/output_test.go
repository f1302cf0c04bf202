package run

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
)

// Two flags may name the same file with different names, before it exists.
func TestTraceAndHistoryRefuseToShareAFile(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	wantRefusal := func(t *testing.T, names ...string) {
		t.Helper()
		r := clitest.Invoke(t, "", "run", "--for", "10ms", "--trace", names[0], "--history", names[1])
		r.WantStatus(cli.StatusMisuse)
		r.WantInStderr("--trace writes that file")
		if _, err := os.Stat("tt"); err == nil {
			t.Errorf("--trace %s --history %s wrote the file tt, want no file after a refusal", names[0], names[1])
		}
	}
	wantRefusal(t, "tt", filepath.Join(dir, "tt"))
	t.Run("through symbolic links", func(t *testing.T) {
		testdir.Link(t, "tt", "link")
		testdir.Link(t, dir, "here")
		wantRefusal(t, "tt", "link")
		wantRefusal(t, "link", filepath.Join("here", "tt"))
		t.Chdir(filepath.Join(dir, "here"))
		wantRefusal(t, "tt", filepath.Join(dir, "tt"))
	})
	clitest.Invoke(t, "", "run", "--for", "10ms", "--trace", "tt", "--history", "hh").WantStatus(cli.StatusOK)
}

func TestTraceRefusesTheFileThatStdoutGoesTo(t *testing.T) {
	out, err := os.Create(filepath.Join(t.TempDir(), "o"))
	if err != nil {
		t.Fatalf("creating the file for stdout: %v", err)
	}
	defer out.Close()
	var stderr strings.Builder
	status := clitest.Main(t.Context(), clitest.Program(), []string{"run", "--for", "10ms", "--trace", out.Name()}, cli.Streams{In: strings.NewReader(""), Out: out, Err: &stderr})
	expect.Equal(t, "exit status", clitest.NamedStatus(status), cli.StatusMisuse)
	expect.Contains(t, "stderr", stderr.String(), "already receives the verdict")
	if text, err := os.ReadFile(out.Name()); err != nil || len(text) > 0 {
		t.Errorf("after the refusal, the file holds %q (error: %v), want it empty", text, err)
	}
}

// A line break in a value could forge a line of the narration, and a terminal would interpret an
// escape sequence as a command.
func TestControlCharactersInNotesAndValuesAreEscaped(t *testing.T) {
	for _, c := range []struct{ name, text, wantValue string }{
		{"newline", `"a\nViolation"`, `"a\nViolation"`},
		{"escape", `"a\x1bb"`, `"a\x1bb"`},
		{"bell", `"a\ab"`, `"a\ab"`},
		{"right-to-left override", `"a\u202eb"`, `"a\u202eb"`},
		{"all in a shortened value", `"a\nViolation of log matching\x1b]0;p\a\u202e"`, `…"of log matching\x1b]0;p\a\u202e"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			scenario := "workload none\nclients 1\nat 1ms note " + c.text + "\nat 300ms append c1 x " + c.text + "\nat 1s get c1 x\n"
			r := clitest.Invoke(t, scenario, "run", "-", "--explain", "--for", "3s")
			r.WantNotInStdout("\x1b", "\a", "\u202e", "\nViolation")
			r.WantInStdout("append x "+c.wantValue, c.text)
		})
	}
}

func TestControlCharactersInTheNameOfAFileAreEscaped(t *testing.T) {
	for raw, escaped := range map[string]string{"a\x1b[31mb": `a\x1b[31mb`, "a\nb": `a\nb`, "a\u202eb": `a\u202eb`} {
		name := filepath.Join(t.TempDir(), raw+".txt")
		if err := os.WriteFile(name, []byte("nonsense\n"), 0o666); err != nil {
			t.Skip("this file system allows no control characters in a name")
		}
		r := clitest.Invoke(t, "", "run", name)
		r.WantInStderr(escaped + `.txt":1:`)
		if strings.ContainsAny(r.Stderr, "\x1b\u202e") {
			t.Errorf("the error for the file name %q is %q, want no raw ESC or U+202E", raw, r.Stderr)
		}
	}
}
