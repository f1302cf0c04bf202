package lab_test

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

// Two checkouts, or two students, on one machine must not overwrite each other's files.
func TestEachPlaceHasItsOwnScratchFolder(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	one, other := lab.Scratch("check", filepath.FromSlash("/one/node")), lab.Scratch("check", filepath.FromSlash("/other/node"))
	if one == other {
		t.Errorf("/one/node and /other/node both get %q, want different folders", one)
	}
	if one == lab.Scratch("check", "") {
		t.Errorf("/one/node and an empty place both get %q, want different folders", one)
	}
	expect.Equal(t, "the folder of /one/node at a second call", lab.Scratch("check", filepath.FromSlash("/one/node")), one)
}

func TestBuiltFilesAreThoseThatTheGoCommandBuilds(t *testing.T) {
	const code = "package main\nimport \"os\"\n"
	for _, c := range []struct {
		name, text string
		want       bool
	}{
		{"node.go", code, true},
		{"node.go", "//go:build !ignore\n\n" + code, true},
		{"node.go", "//go:build headless\n\n" + code, true},
		{"node.go", "//go:build !cgo\n\n" + code, true},
		{"node.go", "//go:build go1.21\n\n" + code, true},
		{"node.go", "//go:build (\n\n" + code, true},
		{"node.go", code + "//go:build ignore\n", true},
		{"node_" + runtime.GOOS + ".go", code, true},
		{"node.go", "//go:build ignore\n\n" + code, false},
		{"node.go", "// +build ignore\n\n" + code, false},
		{"node.go", "//go:build debug\r\n\r\n" + code, false},
		{"node_plan9.go", code, false},
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, c.name), []byte(c.text), 0o666); err != nil {
			t.Fatalf("writing the student's file: %v", err)
		}
		files, err := lab.BuiltFiles(dir)
		if got := len(files) == 1; got != c.want || err != nil {
			t.Errorf("%s containing %q: BuiltFiles = %q, %v; want the file listed: %t, and no error", c.name, c.text, files, err, c.want)
		}
	}
}

func TestFolderFindsTheExerciseInACourseOfTheSameName(t *testing.T) {
	root := filepath.Join(t.TempDir(), "finale")
	want := filepath.Join(root, "tests", "exercises", "finale")
	for _, dir := range []string{want, filepath.Join(root, "docs")} {
		if err := os.MkdirAll(dir, 0o777); err != nil {
			t.Fatalf("creating the course's folders: %v", err)
		}
	}
	for _, dir := range []string{root, want, filepath.Join(root, "docs"), filepath.Dir(want)} {
		t.Chdir(dir)
		if got := lab.Folder("finale"); got != want {
			t.Errorf("in %s, got the finale's folder %s, want %s", dir, got, want)
		}
	}
}
