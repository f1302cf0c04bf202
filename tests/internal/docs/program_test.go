package docs

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"raftarium/internal/testutil/slow"
)

var temp string // the folder of the program, "" before it is built

// build compiles the program without its window, once for all tests.
var build = sync.OnceValues(func() (path string, err error) {
	if temp, err = os.MkdirTemp("", "raftarium-docs-"); err != nil {
		return "", err
	}
	path = filepath.Join(temp, "raftarium.exe") // Windows needs the ending
	out, err := exec.Command("go", "build", "-tags", "headless", "-ldflags=-s -w", "-o", path, root+"/cmd/raftarium").CombinedOutput()
	if err != nil {
		err = fmt.Errorf("cannot build the program: %w\n%s", err, out)
	}
	return path, err
})

func TestMain(m *testing.M) {
	status := m.Run()
	if temp != "" {
		os.RemoveAll(temp)
	}
	os.Exit(status)
}

// run returns the standard output of a command. Its exit status does not matter. It skips the test unless
// that is a slow run or renews the manual.
func run(t *testing.T, args ...string) string {
	t.Helper()
	out, _ := runWithStatus(t, args...)
	return out
}

// runWithStatus is like run, but also returns the exit status.
func runWithStatus(t *testing.T, args ...string) (string, int) {
	t.Helper()
	if !*update {
		slow.Test(t, "builds the program")
	}
	program, err := build()
	if err != nil {
		t.Fatalf("preparing to run raftarium %q: %v", args, err)
	}
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = temp
	out, err := cmd.Output()
	var status *exec.ExitError
	if err != nil && !errors.As(err, &status) {
		t.Fatalf("running raftarium %q: %v", args, err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

// outputIn finds the quoted output of a command. The comment names the command, the first words of the
// first quoted line, and the number of lines.
var outputIn = regexp.MustCompile(`(?s)<!-- begin output: (raftarium [^\n]*), from "([^"\n]+)", (\d+) lines -->\n(.*?)<!-- end output -->`)

func TestTheOutputOfReadmeCommandsFitsOnAScreen(t *testing.T) {
	const screen = 22 // lines of a terminal, without its prompt
	data, err := os.ReadFile(root + "/README.md")
	if err != nil {
		t.Fatalf("reading the README: %v", err)
	}
	commands := regexp.MustCompile(`(?m)^(?:\$ )?(?:raftarium|go run \S+) ((?:run|hunt) [^#\n]*)`).FindAllStringSubmatch(string(data), -1)
	if len(commands) == 0 {
		t.Fatal("the README has no run or hunt command, want at least one")
	}
	for _, c := range commands {
		out := run(t, strings.Fields(c[1])...)
		if _, report, failed := strings.Cut(out, "\nviolation of "); failed {
			out = report // the statistics above it may leave the screen
		}
		if n := strings.Count(out, "\n"); n == 0 {
			t.Errorf("the README's command %q prints %q, want at least one line", c[0], out)
		} else if n > screen {
			t.Errorf("the README's command %q prints %d lines, want at most %d:\n%s", c[0], n, screen, out)
		}
	}
}

func TestQuotedOutputMatchesTheProgram(t *testing.T) {
	found := 0
	for _, page := range pages(t) {
		data, err := os.ReadFile(page)
		if err != nil {
			t.Fatalf("reading a page: %v", err)
		}
		text := string(data)
		for _, m := range outputIn.FindAllStringSubmatch(text, -1) {
			found++
			count, _ := strconv.Atoi(m[3])
			lines := strings.Split(strings.TrimRight(run(t, strings.Fields(m[1])[1:]...), "\n"), "\n")
			first := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(strings.TrimSpace(line), m[2]) })
			if first < 0 {
				t.Fatalf("%s: want a line that starts with %q in the output of %q, got:\n%s", page, m[2], m[1], strings.Join(lines, "\n"))
			}
			if first+count > len(lines) {
				t.Fatalf("%s: want %d lines starting at %q in the output of %q, got:\n%s", page, count, m[2], m[1], strings.Join(lines, "\n"))
			}
			quoted := lines[first : first+count]
			if first+count < len(lines) {
				quoted = append(quoted, "...")
			}
			want := "```\n$ " + m[1] + "\n...\n" + strings.Join(quoted, "\n") + "\n```\n"
			if m[4] != want && !*update {
				t.Errorf("%s: the output of %q differs; regenerate it: go test ./tests/internal/docs -update\nquoted:\n%sprinted:\n%s", page, m[1], m[4], want)
			}
			text = strings.Replace(text, m[0], strings.Replace(m[0], m[4]+"<!-- end", want+"<!-- end", 1), 1)
		}
		if *update && text != string(data) {
			if err := os.WriteFile(page, []byte(text), 0o644); err != nil {
				t.Fatalf("updating the page: %v", err)
			}
		}
	}
	if found == 0 {
		t.Error("no page has a <!-- begin output: ... --> block, want at least one")
	}
}
