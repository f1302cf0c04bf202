package grade

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

// tree returns a new folder with the given subfolders.
func tree(t *testing.T, name string, folders ...string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), name)
	for _, folder := range append(folders, ".") {
		if err := os.MkdirAll(filepath.Join(dir, filepath.FromSlash(folder)), 0o777); err != nil {
			t.Fatalf("creating the submission's folders: %v", err)
		}
	}
	return dir
}

func TestExercisesAreFoundInUsualLayouts(t *testing.T) {
	for want, folders := range map[string][]string{
		".":                                  {"01-election", "old/01-election"},
		"tests/exercises":                    {"raft", "tests/exercises/01-election", "tests/exercises/reference/01-election"},
		"exercises":                          {"exercises/06-service", "__MACOSX/exercises/06-service", ".trash/06-service"},
		"upload/raft-course/tests/exercises": {"upload/raft-course/tests/exercises/02-replication"},
	} {
		dir := tree(t, "alice", folders...)
		expect.DeepEqual(t, fmt.Sprintf("the layout of the folders %q", folders), findLayout(dir), layout{exercises: filepath.Join(dir, filepath.FromSlash(want))})
	}
}

func TestAnUnusableSubmissionHasAReason(t *testing.T) {
	for want, dir := range map[string]string{
		"has none of the folders":            tree(t, "deep", "a/b/c/d/e/01-election", "election"),
		`2 folders, such as "new" and "old"`: tree(t, "twice", "new/01-election", "old/01-election"),
		"is not a folder":                    filepath.Join(files(t, "notes.txt"), "notes.txt"),
	} {
		expect.Contains(t, "why "+dir+" is unusable", open(t, dir).unusable, want)
	}
}

func TestAFolderWithAnArchiveGetsAdvice(t *testing.T) {
	for name, isArchive := range map[string]bool{"work.rar": true, "work.tar.gz": true, "WORK.7Z": true, "work.txt": false} {
		dir := tree(t, "alice")
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o666); err != nil {
			t.Fatalf("writing the upload: %v", err)
		}
		if got := open(t, dir).unusable; strings.HasSuffix(got, `; unpack the archive "`+name+`"`) != isArchive {
			t.Errorf("%s: got the reason %q, want advice to unpack it: %t", name, got, isArchive)
		}
	}
}

func TestAFolderInOtherLetterCaseGetsAdviceToRenameIt(t *testing.T) {
	for _, folder := range []string{"01-Election", "tests/exercises/01-ELECTION"} {
		dir := tree(t, "alice", folder)
		want := `; rename "` + folder + `" to 01-election`
		if got, _ := noExercisesAdvice(dir); got != want {
			t.Errorf("%s: got the advice %q, want %q", folder, got, want)
		}
	}
	dir := tree(t, "bob", "00-hello", "01-Election")
	_, err := os.Stat(filepath.Join(dir, "01-election"))
	caseCounts := err != nil
	if got := misplacedAdvice(dir, "01-election"); strings.Contains(got, `rename "01-Election"`) != caseCounts {
		t.Errorf("case-sensitive file system: %t; got the advice %q, want advice to rename 01-Election exactly if case counts", caseCounts, got)
	}
}

func TestAnUnusableSubmissionGetsItsOwnRow(t *testing.T) {
	var out, diag bytes.Buffer
	cmd := Command()
	cmd.SetArgs([]string{
		"--exercise", "01-election", "--scenarios", t.TempDir(),
		tree(t, "alice", "photos"), tree(t, "bob", "tests/exercises/01-election"),
	})
	cmd.SetOut(&out)
	cmd.SetErr(&diag)
	if err := cmd.ExecuteContext(t.Context()); err == nil {
		t.Error("grade succeeded, want an error for the unusable submission")
	}
	for _, want := range []string{
		"alice, could not be graded\n\n      it has no folder 01-election",
		"bob, 0 of 30 points",
		"   -/-    alice (could not be graded)\n   0/30   bob\n",
	} {
		expect.Contains(t, "grade's output (alice has only photos, bob an empty exercise)", out.String(), want)
	}
	if strings.Contains(diag.String(), "different exercises") {
		t.Errorf("got the notes %q, want no warning about different exercises", &diag)
	}
}

func TestAnExecutableIsNotTakenForTheExercisesFolder(t *testing.T) {
	for _, code := range []string{"node.go", "tests/exercises/" + election + "/node.go"} {
		dir := files(t, election, code) // as after `go build`
		archive := write(t, filepath.Join(t.TempDir(), "work.zip"), zipFolder(t, dir))
		for _, name := range []string{dir, archive} {
			if got := gradedFiles(t, open(t, name, election), election); got != "node.go" {
				t.Errorf("%s beside a file called 01-election, in %s: got the graded files %q, want node.go", code, name, got)
			}
		}
	}
}
