//go:build slow

package handout

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"raftarium"
	"raftarium/cmd/raftarium/internal/grade"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/tests/exercises/reference"
)

// These tests follow the instructions that the manual gives to teachers.

var codeBlock = regexp.MustCompile("(?ms)^```[a-z]*\n(.*?)^```$")

// block returns the first block of code in a page of the manual that contains a text.
func block(t *testing.T, page, text string) string {
	t.Helper()
	markdown, err := fs.ReadFile(raftarium.Source, "docs/"+page)
	if err != nil {
		t.Fatalf("reading the manual: %v", err)
	}
	for _, m := range codeBlock.FindAllStringSubmatch(strings.ReplaceAll(string(markdown), "\r", ""), -1) {
		if strings.Contains(m[1], text) {
			return m[1]
		}
	}
	t.Fatalf("%s has no code block with %q, want one for this test to follow", page, text)
	return ""
}

// filesBelow returns the contents of all files below a folder, by their relative names.
func filesBelow(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			files[name], err = os.ReadFile(filepath.Join(dir, name))
		}
		return err
	})
	if err != nil {
		t.Fatalf("reading a folder's files: %v", err)
	}
	return files
}

func expectFiles(t *testing.T, dir string, want map[string][]byte) {
	t.Helper()
	got := filesBelow(t, dir)
	for _, name := range slices.Sorted(maps.Keys(want)) {
		if text, ok := got[name]; !ok {
			t.Errorf("%s lacks the file %s", dir, name)
		} else if !bytes.Equal(text, want[name]) {
			t.Errorf("%s differs:\n got %d bytes, %.200q\nwant %d bytes, %.200q", name, len(text), text, len(want[name]), want[name])
		}
		delete(got, name)
	}
	expect.Len(t, "extra files in "+dir, slices.Sorted(maps.Keys(got)), 0)
}

// execute runs a program in a folder, and returns its output. A failure is only logged, because the
// tests judge the results.
func execute(t *testing.T, dir string, words ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), words[0], words[1:]...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Logf("%q: %v\n%s", words, err, out)
	}
	return string(out)
}

// executeHere runs a command of this program, and returns all its output together with its error.
func executeHere(t *testing.T, cmd *cobra.Command, args ...string) (string, error) {
	var out strings.Builder
	cmd.SetArgs(args)
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	err := cmd.ExecuteContext(t.Context())
	return out.String(), err
}

// After the update, the student has the new handout, but with their own work.
func TestPublishedSolutionsKeepTheStudentsWork(t *testing.T) {
	slow.Test(t, "writes two handouts, and compiles an exercise")
	own := write(t)
	outside := filepath.Dir(own)
	const node = "tests/exercises/01-election/node.go"
	work := []byte("package main // a week of work\n")
	if err := os.WriteFile(filepath.Join(own, node), work, 0o666); err != nil {
		t.Fatalf("writing the student's work: %v", err)
	}

	teacher := strings.Split(block(t, "teaching.md", "tar -cf"), "\n")
	args := strings.Fields(teacher[0])[2:] // after "raftarium handout"
	newer := filepath.Join(outside, args[len(args)-1])
	args[len(args)-1] = newer
	out, err := executeHere(t, Command(), args...)
	if err != nil {
		t.Fatalf("the manual's command %q: %v", teacher[0], err)
	}
	expect.Contains(t, "handout's output", out, "--url", "only reference, course and README.md", "the same version of raftarium")
	execute(t, outside, strings.Fields(teacher[1])...)

	student := strings.Split(block(t, "teaching.md", "tar -xf"), "\n")
	expect.Contains(t, "the handout's README", rootReadme(nil), student[0])
	execute(t, own, strings.Fields(student[0])...)
	want := filesBelow(t, newer)
	want[node] = work
	expectFiles(t, own, want)

	if out, err := goTool(t, own, strings.Fields(student[1])[1:]...); err != nil {
		t.Errorf("the manual's command %q fails after the update: %v\n%s", student[1], err, out)
	}
}

// A student who unpacks the second week's archives, even twice, keeps all their work.
func TestALaterWeekKeepsTheStudentsWork(t *testing.T) {
	slow.Test(t, "writes two handouts")
	outside := t.TempDir()
	var handouts []string
	for line := range strings.Lines(block(t, "teaching.md", "--last 1 ") + block(t, "teaching.md", "-cf exercises.tar")) {
		words := strings.Fields(line)
		if words[0] == "tar" {
			execute(t, outside, words...)
			continue
		}
		dir := filepath.Join(outside, words[len(words)-1])
		words[len(words)-1] = dir
		if _, err := executeHere(t, Command(), words[2:]...); err != nil {
			t.Fatalf("the manual's command %q: %v", line, err)
		}
		handouts = append(handouts, dir)
	}

	own, newer := handouts[0], handouts[1]
	want := filesBelow(t, newer)
	for _, exercise := range []string{"01-election", "02-replication"} {
		for line := range strings.Lines(block(t, "teaching.md", "tar -xkf")) {
			expect.Contains(t, "the handout's README", rootReadme(nil), line)
			execute(t, own, strings.Fields(line)...)
		}
		node := "tests/exercises/" + exercise + "/node.go"
		want[node] = []byte("package main // a week of work\n")
		put(t, own, node, string(want[node]))
	}
	for line := range strings.Lines(block(t, "teaching.md", "tar -xkf")) {
		execute(t, own, strings.Fields(line)...)
	}

	const readme = "tests/exercises/01-election/README.md" // it still has no link to exercise 2
	want[readme] = filesBelow(t, own)[readme]
	expectFiles(t, own, want)
}

// addOwnExercise follows the steps 1 to 4 of the manual in a copy of the source.
func addOwnExercise(t *testing.T, source string) {
	t.Helper()
	const page = "own-exercises.md"
	exercises := filepath.Join(source, "tests", "exercises")
	ours := filesBelow(t, exercises)
	renamed := func(name string) string {
		return strings.ReplaceAll(string(ours["02-replication/"+name]), "02-replication", "11-quorum")
	}
	insertBefore := func(name, place, line string) string {
		if !bytes.Contains(ours[name], []byte(place)) {
			t.Fatalf("setup: %s has no %q, before which this test inserts a line", name, place)
		}
		return strings.Replace(string(ours[name]), place, "\n"+line+place, 1)
	}

	imported, listed, _ := strings.Cut(block(t, page, "quorum.Exercise"), "\n")
	ours["catalog/catalog.go"] = []byte(insertBefore("catalog/catalog.go", "\n)\n", imported))
	err := os.MkdirAll(filepath.Join(exercises, "11-quorum", "exam"), 0o777)
	for name, text := range map[string]string{
		"11-quorum/main.go":      renamed("main.go"),
		"11-quorum/node.go":      renamed("node.go"),
		"11-quorum/exam/exam.go": block(t, page, "package exam"),
		"11-quorum/README.md":    block(t, page, "# 11."),
		"syllabus/syllabus.go":   insertBefore("syllabus/syllabus.go", "\n}\n\n// All ", block(t, page, "Continues:")),
		"catalog/catalog.go":     insertBefore("catalog/catalog.go", "\n\t}\n}", listed),
	} {
		text = strings.ReplaceAll(text, `"raftarium/`, `"`+module) // a published copy has another path
		err = errors.Join(err, os.WriteFile(filepath.Join(exercises, name), []byte(text), 0o666))
	}
	if err != nil {
		t.Fatalf("adding the exercise 11-quorum: %v", err)
	}
}

func TestTheManualsStepsForAddingAnExerciseWork(t *testing.T) {
	slow.Test(t, "builds raftarium and an exercise")
	student := write(t) // from before the teacher adds the exercise
	dir := filepath.Dir(student)
	source := copyOfSource(t)
	addOwnExercise(t, source)
	for _, name := range []string{"grades.csv", "README.md~", "Ann's notes.txt"} {
		put(t, source, "tests/exercises/11-quorum/"+name, "private")
	}
	// go generate must also run while the root package doesn't compile.
	expect.Equal(t, "the error from deleting a listed file", os.Remove(filepath.Join(source, "tests/exercises/00-hello/hello.raft")), nil)
	goGenerate := func() string {
		out, err := goTool(t, source, "generate")
		if err != nil {
			t.Fatalf("go generate: %v\n%s", err, out)
		}
		return out
	}

	// This test's own program is the one that the teacher has not built again.
	t.Chdir(source)
	out, _ := executeHere(t, Command(), filepath.Join(dir, "early"))
	expect.Contains(t, "handout's output before the rebuild", out, "Error: this program cannot grade", "go install ./cmd/raftarium")
	out, _ = executeHere(t, grade.Command(), "--exercise", "01-election", student)
	expect.Contains(t, "grade's output before the rebuild", out, "Error: this program cannot grade", "syllabus/syllabus.go", "go install ./cmd/raftarium")

	out = strings.ReplaceAll(goGenerate(), "added tests/exercises/11-quorum/", "")
	expect.Equal(t, "the files that go generate adds", out, "README.md\nexam/exam.go\nmain.go\nnode.go\n")
	if out, err := goTool(t, source, "build", "-buildvcs=false", "-tags=headless", "-ldflags=-s -w", "-o", dir, "./cmd/raftarium"); err != nil {
		t.Fatalf("building raftarium with the new exercise: %v\n%s", err, out)
	}
	program := filepath.Join(dir, "raftarium")
	course := filepath.Join(dir, "raft-course")
	out = execute(t, source, program, "handout", "--with", "1,11", course)
	expect.Contains(t, "handout's output without the teacher's solution", out, "has no solution to 11-quorum")
	solution, err := reference.Files(1, "reference") // it stands in for the teacher's
	if err != nil {
		t.Fatalf("reading our solution to exercise 1: %v", err)
	}
	solution["timer/timer.go"] = []byte("package timer\n")
	for name, text := range solution {
		put(t, source, "tests/exercises/reference/11-quorum/"+name, string(text))
	}
	goGenerate()
	out = execute(t, source, program, "handout", "--with", "1,11", course)
	expect.Contains(t, "handout's output after the rebuild", out, "these files from 11-quorum", ": README.md, exam/exam.go, main.go, node.go\n")
	expectFiles(t, filepath.Join(course, "tests/exercises/reference/11-quorum"), solution)
	expect.Contains(t, "grade's output after the rebuild", execute(t, source, program, "grade", "--exercise", "11-quorum", "--scenarios", t.TempDir(), course), "11-quorum: 0 of 10 points")

	// The student has the early handout, which lacks the exercise, and gets only the update.
	update := strings.Split(block(t, "teaching.md", "tar -cf"), "\n")
	update[1] += " " + block(t, "own-exercises.md", "01-election/exam 01-election/README.md")
	execute(t, dir, append([]string{program}, strings.Fields(update[0])[1:]...)...)
	execute(t, dir, strings.Fields(update[1])...)
	execute(t, dir, "tar", "-cf", "exercises.tar", "-C", "solutions/tests/exercises", "11-quorum")
	execute(t, student, "tar", "-xkf", "../exercises.tar", "-C", "tests/exercises")
	execute(t, student, "tar", "-xf", "../update.tar", "-C", "tests/exercises")
	out, _ = goTool(t, student, "run", "./tests/exercises/11-quorum", "next")
	expect.Contains(t, "next's output after the update", out, "Exercise 11, check quorum: not started")
	expect.Contains(t, "the updated README", string(filesBelow(t, filepath.Join(student, "tests", "exercises"))["README.md"]), "(reference/01-election)")

	for line := range strings.Lines(block(t, "own-exercises.md", "11-quorum check")) {
		if strings.HasPrefix(line, "go run") {
			out, _ = goTool(t, course, strings.Fields(line)[1:]...) // check reports the lost points
		}
	}
	expect.Contains(t, "check's output", out, "still leads after 2 s", "2 of 10 points")
}
