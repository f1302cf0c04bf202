package grade

import (
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
)

const (
	draftCode = "package main\nfunc Node() { fmt.Println() }\n"
	finalCode = "package main\nimport \"fmt\"\nfunc Node() { fmt.Println() }\n"
)

func givenNode(t *testing.T, exercise string) string {
	t.Helper()
	text, err := os.ReadFile("../../../../tests/exercises/" + exercise + "/node.go")
	if err != nil {
		t.Fatalf("reading the exercise's skeleton: %v", err)
	}
	return string(text)
}

func TestOnlyDifferentWorkCountsAsASecondCopy(t *testing.T) {
	const handout = "handout/tests/exercises/"
	for _, c := range []struct {
		exercise, graded, other string
		counts                  bool
	}{
		{election, election, handout + election, true},
		{election, "ann/" + election, "ann/a/b/c/" + handout + election, true},
		{election, election, election + "/" + handout + election, true},
		{election, election + "/" + election, handout + election, true},
		{election, election, election + " (1)", true},
		{election, election, election + "/final", true},
		{election, ".", "final", true},
		{"00-hello", "00-hello", handout + "00-hello", true},
		{election, election, handout + "reference/" + election, false},
		{election, election, handout + "02-replication", false},
		{election, election, "__MACOSX/" + election, false},
	} {
		for code, differs := range map[string]bool{
			finalCode:                    true,
			"// A backup.\n" + draftCode: false,
			givenNode(t, c.exercise):     c.exercise == "00-hello", // that node is a solution
		} {
			dir := t.TempDir()
			write(t, filepath.Join(dir, c.graded, "node.go"), []byte(draftCode))
			write(t, filepath.Join(dir, c.other, "node.go"), []byte(code))
			archive := write(t, filepath.Join(t.TempDir(), "work.zip"), zipFolder(t, dir))

			var want twoCopies
			if c.counts && differs {
				want = twoCopies{graded: c.graded, other: c.other}
			}
			for form, name := range map[string]string{"a folder": dir, "a zip file": archive, "a zip file in a folder": filepath.Dir(archive)} {
				if got := open(t, name, c.exercise).copies[c.exercise]; got != want {
					t.Errorf("%s with a draft in %q and the code %.30q in %q: got the copies %+v, want %+v (empty if there is only one)",
						form, c.graded, code, c.other, got, want)
				}
			}
		}
	}
}

func TestWorkBelowAnUnchangedExerciseIsLeftUngraded(t *testing.T) {
	for _, top := range []string{election, "00-hello"} {
		dir := t.TempDir()
		write(t, filepath.Join(dir, top, "node.go"), []byte(givenNode(t, top)))
		write(t, filepath.Join(dir, "work", election, "node.go"), []byte(finalCode))
		all, _ := gradeWithNotes(t, Options{Dirs: []string{dir}, Exercises: []string{election}})
		expect.Contains(t, "why work below "+top+" isn't graded", all[0].whyNotGraded(), `in "01-election", `, `"work/01-election" may contain the solution`)
	}
}
