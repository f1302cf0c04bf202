package handout

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

const referenceDir = exercisesDir + "/reference"

var mainClause = regexp.MustCompile(`(?m)^package main\b`)

// solutionFiles returns the solution to e, as package reference. The solution to a teacher's own exercise comes from the
// source folder at root.
func solutionFiles(root string, e syllabus.Entry) (map[string][]byte, error) {
	if !isTeacherAdded(e) {
		return reference.Files(e.Number(), "reference")
	}
	names, _ := lab.StudentFiles(filepath.Join(root, filepath.FromSlash(referenceDir), e.Name)) // a missing folder has no files
	if len(names) == 0 {
		return nil, fmt.Errorf("--with: raftarium has no solution to %s: put your solution's Go files into %s/%[1]s in the source folder", e.Name, referenceDir)
	}
	files := map[string][]byte{}
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		files[filepath.Base(name)] = mainClause.ReplaceAll(syllabus.UnixText(text), []byte("package reference"))
	}
	return files, nil
}

// describeSolutions returns Markdown that lists the reference solutions for the given exercise numbers.
func describeSolutions(solutions []int, last extent) string {
	if len(solutions) == 0 {
		// This wording is still true if the README arrives as an update, after some solutions were published.
		return "If your teacher has published solutions, they are in the folder `reference`. " +
			"If you cannot finish an exercise that a later one needs, and its solution is not there, ask your teacher."
	}
	lines := []string{"**This handout has these solutions**, which you can read, or use in place of your own:", ""}
	for _, e := range syllabus.All() {
		if slices.Contains(solutions, e.Number()) {
			line := fmt.Sprintf("- [Exercise %d](reference/%s). %s", e.Number(), e.Name, howToContinue(e, last))
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return strings.Join(lines, "\n")
}

// howToContinue returns instructions for continuing from the given exercise's solution.
func howToContinue(solved syllabus.Entry, last extent) string {
	var sentences []string
	for _, e := range last.exercises() {
		if e.Continues == solved.Name {
			sentences = append(sentences, fmt.Sprintf("To begin exercise %d with it, run `go run ./tests/exercises/%s start --from reference`.", e.Number(), e.Name))
		}
		if e.Below == solved.Name {
			sentences = append(sentences, fmt.Sprintf("Exercise %d runs on a provided Raft if you skip its `start` command.", e.Number()))
		}
	}
	if solved.Number() == 7 || solved.Number() == 9 { // the final service and Raft exercises
		sentences = append(sentences, "To begin the finale with it, run `go run ./tests/exercises/finale start --from reference`.")
	}
	return strings.Join(sentences, " ")
}
