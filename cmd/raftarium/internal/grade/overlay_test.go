package grade

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
)

// tinyCourse writes a module whose only exercise prints the author of node.go, and the folder of a submission.
func tinyCourse(t *testing.T) (root, folder string) {
	t.Helper()
	root = filepath.Join(t.TempDir(), "Übung 1")
	folder = t.TempDir()
	exercise := filepath.Join(root, "tests", "exercises", election)
	if err := os.MkdirAll(exercise, 0o777); err != nil {
		t.Fatalf("creating the tiny course: %v", err)
	}
	write(t, filepath.Join(root, "go.mod"), []byte("module tiny\n\ngo 1.26\n"))
	write(t, filepath.Join(exercise, "main.go"), []byte("package main\n\nfunc main() { print(author) }\n"))
	write(t, filepath.Join(exercise, "node.go"), []byte("package main\n\nconst author = `teacher`\n"))
	write(t, filepath.Join(folder, "node.go"), []byte("package main\r\n\r\nconst author = `student`\r\n"))
	return root, folder
}

func TestTheSubmissionIsBuiltEvenInASymlinkedCheckout(t *testing.T) {
	root, folder := tinyCourse(t)
	linkTo := func(t *testing.T, target string) string {
		link := filepath.Join(t.TempDir(), "link")
		testdir.Link(t, target, link)
		return link
	}
	for name, path := range map[string]func(*testing.T) string{
		"no link":         func(*testing.T) string { return root },
		"linked checkout": func(t *testing.T) string { return linkTo(t, root) },
		"linked parent":   func(t *testing.T) string { return filepath.Join(linkTo(t, filepath.Dir(root)), filepath.Base(root)) },
		"real path from a linked working directory": func(t *testing.T) string {
			t.Chdir(linkTo(t, root))
			return root
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := builder{root: path(t), temp: t.TempDir(), timeout: fillTimeout}
			program, why, err := b.build(t.Context(), folder, election, true)
			if why != "" || err != nil {
				t.Fatalf("building the submission: got the rejection %q and the grader's error %v, want a program", why, err)
			}
			if got, err := exec.CommandContext(t.Context(), program).CombinedOutput(); string(got) != "student" {
				t.Errorf(`the built program printed %q (error: %v), want "student" from the submission's node.go`, got, err)
			}
		})
	}
}

func TestAnIgnoredOverlayGivesNoGrade(t *testing.T) {
	root, folder := tinyCourse(t)
	// The go command runs in the root, so the relative paths of this overlay match nothing.
	t.Chdir(filepath.Dir(root))
	b := builder{root: filepath.Base(root), temp: t.TempDir(), timeout: fillTimeout}
	_, why, err := b.build(t.Context(), folder, election, true)
	expect.Equal(t, "the reason that blames the student", why, "")
	expect.Contains(t, "the grader's error", fmt.Sprint(err), "instead of the submission")
}
