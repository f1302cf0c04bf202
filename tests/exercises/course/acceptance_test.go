package course

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

func refusalOf(t *testing.T, dir string) string {
	t.Helper()
	sources, err := lab.BuiltFiles(dir)
	if err != nil {
		t.Fatalf("listing the built files of %s: %v", dir, err)
	}
	return rejectionReason(dir, filepath.Base(dir), sources)
}

func TestTheGivenFoldersAreAccepted(t *testing.T) {
	for _, e := range syllabus.All() {
		if why := refusalOf(t, filepath.Join("..", e.Name)); why != "" {
			t.Errorf("the unchanged folder %s is refused with %q, want it accepted", e.Name, why)
		}
	}
}

func TestCheckNamesWhatTheGraderRefuses(t *testing.T) {
	const folder = "01-election"
	const start = "package main\nfunc main() { var local int }\n"
	for _, c := range []struct{ name, file, text, want string }{
		{"function in main.go", "main.go", start + "func Node() {}", "main.go declares Node, but"},
		{"method in main.go", "main.go", start + "func (n *node) vote() {}", "main.go declares vote, but"},
		{"constant in main.go", "main.go", start + "const debug = true", "main.go declares debug, but"},
		{"type in main.go", "main.go", start + "type peer struct{}", "main.go declares peer, but"},
		{"use of os.Args", "log.go", "package main\nimport \"os\"\nvar a = os.Args", "log.go uses os.Args, but"},
		{"embedded file", "log.go", "package main\nimport _ \"embed\"\n//go:embed a.txt\nvar a string", "imports embed, but"},
		{"oversized file", "log.go", "package main" + strings.Repeat("\n", lab.MaxFileSize), "bytes; the maximum is"},
	} {
		t.Run(c.name, func(t *testing.T) {
			classroom(t, map[string]string{folder + "/" + c.file: c.text}, folder)
			if got := refusalOf(t, folder); !strings.Contains(got, c.want) {
				t.Errorf("with a changed %s, got the refusal %q, want %q in it", c.file, got, c.want)
			}
		})
	}

	t.Run("log.go is a symbolic link", func(t *testing.T) {
		classroom(t, nil, folder)
		testdir.Link(t, "node.go", folder+"/log.go")
		if got, want := refusalOf(t, folder), "log.go is a symbolic link"; !strings.HasPrefix(got, want) {
			t.Errorf("got the refusal %q, want %q at its start", got, want)
		}
	})
}

func TestChangesOfGivenFilesAreNamed(t *testing.T) {
	t.Chdir(t.TempDir())
	write := func(name, text string) {
		t.Helper()
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			t.Fatalf("creating a course folder: %v", err)
		}
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatalf("writing a course file: %v", err)
		}
	}
	const dir = "tests/exercises/01-election"
	for _, name := range []string{dir + "/main.go", dir + "/node.go", dir + "/exam/exam.go", "raft/message.go"} {
		write(name, "given\n")
	}
	write(dir+"/"+lab.ChecksumFile, lab.Checksums(dir))

	write(dir+"/node.go", "mine\n")
	write(dir+"/main.go", "given\r\n")
	write(dir+"/exam/exam.go", "easier\n")
	write("raft/mine.go", "mine\n")
	want := []string{dir + "/exam/exam.go", "raft/mine.go"}
	if got := editedGivenFiles(dir); !slices.Equal(got, want) {
		t.Errorf("got the edited given files %q, want %q (the student's node.go and main.go's new line endings don't count)", got, want)
	}
}

func TestCheckJSONHasTheRefusal(t *testing.T) {
	results := []lab.Result{{Name: "a", Points: 1, Of: 1, Passed: true}}
	var accepted, refused strings.Builder
	expect.Equal(t, "printJSON's error for accepted code", printJSON(&accepted, results, ""), nil)
	expect.Equal(t, "printJSON's error for refused code", printJSON(&refused, results, "log.go uses os.Args"), nil)

	if strings.Contains(accepted.String(), "refused") {
		t.Errorf("accepted code's JSON is %s, want no refusal in it", &accepted)
	}
	expect.Contains(t, "refused code's JSON", refused.String(), `"name": "a"`, `"refused": "log.go uses os.Args"`)
}
