//go:build !js && !noweb

package opening

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

// inFolderWith changes to a new folder with the given files.
func inFolderWith(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatalf("creating the folder of %s: %v", name, err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatalf("writing %s: %v", name, err)
		}
	}
}

func TestTheWindowLearnsWhichFileToReadAgain(t *testing.T) {
	inFolderWith(t, map[string]string{"my.txt": "servers 3\n", "week/one.raft": "servers 3\n", "my.url": "https://example.invalid/#lesson-1"})
	desktopFor := func(arg string) (desktop cli.Desktop) {
		p := clitest.Program()
		p.Window = func(_ context.Context, o cli.Opening) error { desktop = o.Desktop; return nil }
		clitest.InvokeWith(t.Context(), t, p, "servers 3\n", arg).WantStatus(cli.StatusOK)
		return desktop
	}

	own, _ := filepath.Abs("my.txt")
	for arg, want := range map[string]string{"my.txt": own, "m*.txt": own, "my.url": "", "lesson-1": "", "-": "", "#at=1s": ""} {
		expect.Equal(t, "the path for "+arg, desktopFor(arg).Path, want)
	}
	lesson, _ := filepath.Abs(filepath.Join("week", "one.raft"))
	expect.DeepEqual(t, "the course's paths", desktopFor("week").CoursePaths, map[string]string{"one": lesson})
}

func TestWhatOnlyTheWindowOpensIsCheckedAndRefusedElsewhere(t *testing.T) {
	inFolderWith(t, map[string]string{"h.txt": "c1 0 4 put x 1\n", "bad.txt": "c1 4 0 put x 1\n", "week/one.txt": "servers 3\n"})
	p := clitest.Program()
	p.Window = func(context.Context, cli.Opening) error { return nil }
	for line, want := range map[string]string{
		"bad.txt":                       "bad.txt: ",
		"h.txt --at 1s":                 "leave out --at",
		"week --at 1s":                  "leave out --at",
		"#at=1s --at violation":         "needs a scenario",
		"https://example.invalid/":      "contains no run",
		"run #at=1s":                    "contains no run",
		"web #at=1s":                    "contains no run",
		"run #history=c1%200%204%20get": "contains a history",
		"web #history=c1%200%204%20get": "contains a history",
		"run h.txt":                     "h.txt is a history",
		"web h.txt":                     "h.txt is a history",
	} {
		r := clitest.InvokeWith(t.Context(), t, p, "", strings.Fields(line)...)
		r.WantStatus(cli.StatusMisuse)
		r.WantInStderr(want)
	}
}
