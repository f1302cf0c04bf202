package checkout_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"raftarium/cmd/raftarium/internal/checkout"
	"raftarium/internal/testutil/expect"
)

func TestEditedFilesOfStudentsAreListedAndNoOthers(t *testing.T) {
	if _, err := exec.LookPath("git"); err != nil {
		if os.Getenv("RAFTARIUM_REQUIRE_GIT") != "" {
			t.Fatalf("RAFTARIUM_REQUIRE_GIT is set, but git is missing: %v", err)
		}
		t.Skip("there is no git (RAFTARIUM_REQUIRE_GIT=1 makes that an error)")
	}
	repository := t.TempDir()
	root := filepath.Join(repository, "below")
	git := func(args ...string) {
		t.Helper()
		c := exec.Command("git", append([]string{"-c", "user.name=x", "-c", "user.email=x@example.org"}, args...)...)
		c.Dir = repository
		if out, err := c.CombinedOutput(); err != nil {
			t.Fatalf("git %q: %v: %s", args, err, out)
		}
	}
	write := func(text string) {
		t.Helper()
		for _, name := range []string{
			"01-election/node.go", "01-election/main.go", "01-election/README.md", "01-election/exam/exam.go", "02-replication/node.go", "lab/lab.go",
		} {
			name = filepath.Join(root, "tests", "exercises", name)
			if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
				t.Fatalf("making an exercise's folder: %v", err)
			}
			if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
				t.Fatalf("writing an exercise's file: %v", err)
			}
		}
	}
	write("as given\n")
	expect.DeepEqual(t, "edited files outside a repository", checkout.Edited(root, ""), nil)
	git("init", "-q")
	git("add", ".")
	git("commit", "-qm", "given")
	expect.DeepEqual(t, "edited files after the commit", checkout.Edited(root, ""), nil)
	write("edited\n")
	expect.DeepEqual(t, "edited files after a change to each file (only node.go is the student's)", checkout.Edited(root, ""), []string{"01-election/node.go", "02-replication/node.go"})
	expect.DeepEqual(t, "edited files of exercise 2", checkout.Edited(root, "02-replication"), []string{"02-replication/node.go"})
}
