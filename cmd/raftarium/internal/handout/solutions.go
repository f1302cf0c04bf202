package handout

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/internal/shipped"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

const referenceDir = exercisesDir + "/reference"

var mainClause = regexp.MustCompile(`(?m)^package main\b`)

// solutionFiles returns the solution to e as package reference, by paths within its folder. The solution to a teacher's
// own exercise is the listed Go code in that folder of source, including its subfolders.
func solutionFiles(source fs.FS, listed []string, e syllabus.Entry) (map[string][]byte, error) {
	if !isTeacherAdded(e) {
		return reference.Files(e.Number(), "reference")
	}

	folder := path.Join(referenceDir, e.Name)
	files := map[string][]byte{}
	for _, name := range listed {
		relative, isInFolder := strings.CutPrefix(name, folder+"/")
		if !isInFolder || !shipped.IsCode(name) || relative == "main.go" { // the exercise has its own main.go
			continue
		}
		text, err := fs.ReadFile(source, name)
		if err != nil {
			return nil, err
		}
		files[relative] = syllabus.UnixText(text)
		if path.Dir(name) == folder {
			files[relative] = mainClause.ReplaceAll(files[relative], []byte("package reference"))
		}
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("--with: raftarium has no solution to %s: put your solution's Go files into %s in the source folder, "+
			"and run `go generate` there", e.Name, folder)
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
