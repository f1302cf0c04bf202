//go:build unix

package grade

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/nonroot"
	"raftarium/internal/testutil/testdir"
	"raftarium/tests/exercises/lab"
)

// asTeacher runs the rest of the test as an ordinary user, in an empty folder. Nothing can be built there, so these
// tests use submissions that never reach the compiler.
func asTeacher(t *testing.T) {
	t.Helper()
	nonroot.Become(t)
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", "")
	t.Chdir(t.TempDir())
}

// fakeCheckout saves Run from unpacking the embedded source.
func fakeCheckout(t *testing.T) {
	t.Helper()
	write(t, "go.mod", []byte("module "+strings.TrimSuffix(module, "/")+"\n"))
	write(t, "cmd/raftarium/main.go", nil)
}

// rejected is a file that earns no points if the grader can read it.
var rejected = []byte("package main\n\nimport _ \"unsafe\"\n")

// The rule: in any layout, if the grader can't read a file or one of its folders, it gives no grade and names the cause.
func TestUnreadableWorkGetsNoGrade(t *testing.T) {
	asTeacher(t)
	fakeCheckout(t)
	layouts := []struct{ exercise, file, other string }{
		{election, "log.go", "notes.txt"},
		{election, "work/log.go", "notes.txt"},
		{election, "01-election/log.go", "01-election/node.go"},
		{election, "course/tests/exercises/01-election/log.go", "notes.txt"},
		{election, "final/01-election/log.go", "01-election/node.go"},
		{election, "01-election/final/log.go", "01-election/notes.txt"},
		{election, "upload/work.zip", "notes.txt"},
		{labExercise, "src/raft/raft.go", "src/labrpc/labrpc.go"},
	}
	for i, layout := range layouts {
		for locked := layout.file; ; locked = filepath.Dir(locked) {
			modes := []fs.FileMode{0, 0o444, 0o111}
			if locked == layout.file {
				modes = []fs.FileMode{0, 0o200}
			}
			for _, mode := range modes {
				dir := fmt.Sprintf("ann-%d-%d-%o", i, len(locked), mode)
				write(t, filepath.Join(dir, layout.file), rejected)
				write(t, filepath.Join(dir, layout.other), rejected)
				testdir.Chmod(t, absolute(filepath.Join(dir, locked)), mode)

				s := grade(t, Options{Dirs: []string{dir}, Exercises: []string{layout.exercise}})[0]

				what := fmt.Sprintf("%s after chmod %o %s", layout.file, mode, locked)
				expect.Contains(t, what+": why there's no grade", s.whyNoGrade(nil), notGraded, "permission denied")
				expect.Equal(t, what+": the points lost", s.Of-s.NotGraded, 0)
				expect.Contains(t, what+": what the student reads", s.forStudent().whyNotGraded(), "not your fault")
			}
			if locked == "." {
				break
			}
		}
	}
}

func TestAnUnreadableFileBesideALabsPackageGetsNoGrade(t *testing.T) {
	asTeacher(t)
	fakeCheckout(t)
	write(t, "src/raft/raft.go", rejected)
	testdir.Chmod(t, write(t, absolute("src/labrpc/labrpc.go"), rejected), 0)

	s := grade(t, Options{Dirs: []string{"src/raft"}})[0]

	expect.Contains(t, "why there's no grade", s.whyNoGrade(nil), `"../labrpc/labrpc.go"`, "permission denied")
}

func TestAZeroStandsIfNoWorkIsUnreadable(t *testing.T) {
	asTeacher(t)
	fakeCheckout(t)
	secret := write(t, absolute("secret.go"), rejected)
	testdir.Chmod(t, secret, 0)

	for i, locked := range []string{"notes.txt", ".git/HEAD.go", "01-election/._node.go", "02-replication/log.go"} {
		dir := fmt.Sprint("ann-", i)
		write(t, filepath.Join(dir, election, "node.go"), rejected)
		testdir.Chmod(t, write(t, absolute(filepath.Join(dir, locked)), rejected), 0)

		s := grade(t, Options{Dirs: []string{dir}, Exercises: []string{election}})[0]

		expect.Equal(t, "why there's no grade after chmod 0 "+locked, s.whyNoGrade(nil), "")
	}

	write(t, "bob/01-election/node.go", rejected)
	testdir.Link(t, secret, "bob/01-election/log.go")
	s := grade(t, Options{Dirs: []string{"bob"}, Exercises: []string{election}})[0]
	expect.Equal(t, "why a link to an unreadable file has no grade", s.whyNoGrade(nil), "")
	expect.Contains(t, "the reason for its zero", s.Exercises[0].Reason, "symbolic link")
}

func TestOnlyFullMarksStandBesideAnUnreadableFolder(t *testing.T) {
	asTeacher(t)
	write(t, "ann/final/log.go", rejected)
	testdir.Chmod(t, absolute("ann/final"), 0)

	for points, ungraded := range map[int]int{10: 0, 4: 1} {
		graded := task{path: "ann", name: election, exercise: &lab.Exercise{Tests: []lab.Test{{Name: "first", Points: 10}}}}
		graded.results = []lab.Result{{Name: "first", Points: points, Of: 10}}

		graded.allowForUnreadable()

		expect.Len(t, fmt.Sprintf("the ungraded tests with %d of 10 points", points), graded.ungradedTests, ungraded)
	}
}

// canvasUpload is a submission that earns no points, and canvasTable is its gradebook.
const (
	canvasUpload = "leeann_101_2001_node.go"
	canvasTable  = "Student,ID,Election (7)\nPoints Possible,,10\n\"Lee, Ann\",101,\n"
)

// gradeUpload runs the command on canvasUpload, and returns its standard output, its notes and its error.
func gradeUpload(t *testing.T, flags ...string) (out, notes string, err error) {
	t.Helper()
	var stdout, stderr strings.Builder
	cmd := Command()
	cmd.SetArgs(append(flags, "--exercise", election, write(t, canvasUpload, rejected)))
	cmd.SilenceUsage = true
	cmd.SetOut(&stdout)
	cmd.SetErr(&stderr)
	err = cmd.ExecuteContext(t.Context())
	return stdout.String(), stderr.String(), err
}

func TestAnUnwritableOutputStopsBeforeGrading(t *testing.T) {
	asTeacher(t)
	write(t, "locked/sheet.csv", []byte(canvasTable))
	testdir.Chmod(t, absolute("locked"), 0o555)
	testdir.Chmod(t, write(t, absolute("read-only.csv"), nil), 0o444)
	testdir.Chmod(t, write(t, absolute("pages/leeann_101.html"), nil), 0o444)
	testdir.Link(t, "locked/new.csv", "link.csv")
	const earlier = "the teacher's own notes"
	write(t, "earlier.html", []byte(earlier))

	for _, output := range [][2]string{
		{"--csv", "locked/grades.csv"},
		{"--csv", "read-only.csv"},
		{"--csv", "link.csv"},
		{"--gradescope", "locked/results.json"},
		{"--gradebook", "locked/sheet.csv"},
		{"--feedback", "locked/feedback.zip"},
		{"--feedback", "locked"},
		{"--feedback", "pages"},
	} {
		out, _, err := gradeUpload(t, output[0], output[1], "--html", "earlier.html", "--junit", "new.xml")

		what := output[0] + " " + output[1]
		expect.Contains(t, what+": the error", fmt.Sprint(err), output[0]+": cannot write", "permission denied")
		expect.Equal(t, what+": the grades", out, "")
		text, _ := os.ReadFile("earlier.html")
		expect.Equal(t, what+": the existing output", string(text), earlier)
		if _, err := os.Stat("new.xml"); err == nil {
			t.Fatalf("%s: new.xml exists, want no new output", what)
		}
	}
}

func TestAReadOnlyFolderForTheFailingRunsOnlyGetsANote(t *testing.T) {
	asTeacher(t)
	write(t, "locked/notes.txt", nil)
	testdir.Chmod(t, absolute("locked"), 0o555)

	out, notes, _ := gradeUpload(t, "--scenarios", "locked")

	expect.Contains(t, "the notes", notes, "note: --scenarios: cannot write into locked")
	expect.Contains(t, "the grades", out, "leeann_101")
}

func TestAWritableFileInAReadOnlyFolderIsWritten(t *testing.T) {
	asTeacher(t)
	write(t, "locked/grades.csv", nil)
	testdir.Chmod(t, absolute("locked"), 0o555)

	_, notes, _ := gradeUpload(t, "--csv", "locked/grades.csv")

	table, _ := os.ReadFile("locked/grades.csv")
	expect.Contains(t, "the table", string(table), "leeann_101")
	const warning = "note: --csv: the folder of locked/grades.csv is read-only"
	expect.Equal(t, "an empty file gets the warning", strings.Contains(notes, warning), false)

	_, notes, _ = gradeUpload(t, "--csv", "locked/grades.csv")
	expect.Contains(t, "the notes once the file has grades", notes, warning)
}

func TestOnlyTheDefaultFolderForFailingRunsIsMadePrivate(t *testing.T) {
	asTeacher(t)
	folder := lab.Scratch("raftarium-grade", "")
	write(t, filepath.Join(folder, "ann", "hunt-seed4711.raft"), nil)
	testdir.Chmod(t, folder, 0o755) // as earlier releases left it

	out, _, _ := gradeUpload(t, "--scenarios", folder)
	expect.Contains(t, "the grades", out, "0 of 30 points")
	expect.Equal(t, "the permissions of a folder that --scenarios names", testdir.Permissions(t, folder), 0o755)

	out, _, _ = gradeUpload(t)
	expect.Contains(t, "the grades", out, "0 of 30 points")
	expect.Equal(t, "the permissions of the default folder", testdir.Permissions(t, folder), 0o700)
}
