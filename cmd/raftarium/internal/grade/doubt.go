package grade

import (
	"cmp"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"raftarium/tests/exercises/lab"
)

// whyUncertain takes the reason that the exercise wasn't built, and returns advice if the student may have a solution
// anyway. Otherwise it returns "", and the zero stands.
func (t *task) whyUncertain(reason string) string {
	if reason == unchanged && t.stray != "" {
		return fmt.Sprintf("the skeleton is unchanged, but %q is outside the exercises' folders: move it into the right one", t.stray)
	}
	if reason == nothingIn(t.name) && t.stray != "" {
		return fmt.Sprintf("there is no Go file in %s, but %q is outside the exercises' folders: move it into the right one", t.name, t.stray)
	}
	if t.copies.other != "" {
		return t.otherCopyAdvice(reason)
	}
	if hasSolution(filepath.Join(t.dir, t.name, "main.go")) {
		return "the submission " + solutionInMain
	}
	if t.otherUpload != "" {
		return fmt.Sprintf("%s, but the student also uploaded %q, which isn't part of this grade", reason, t.otherUpload)
	}
	if t.hasUncertainFiles {
		return "the file names in the download don't show which Go files belong together, and " + reason
	}

	names := map[string]string{} // keyed by originalName
	for _, f := range looseFiles(filepath.Join(t.dir, t.name)) {
		original := originalName(f.name)
		if lab.Given(original) {
			return fmt.Sprintf("%q seems to be a copy of the provided %s: remove it", f.name, original)
		}
		if f.isExam() {
			return fmt.Sprintf("%q belongs to the provided tests in the exam folder: remove it", f.name)
		}
		if other := names[original]; other != "" {
			return fmt.Sprintf("%q and %q may be two versions of one file, and %s", other, f.name, reason)
		}
		names[original] = f.name
	}
	return ""
}

// solutionInMain is the advice for code placed in the provided main.go.
const solutionInMain = "has a solution in main.go, which the grader replaces: move it into another file"

// allowForOtherCopy adjusts the results if points were lost and the student may have worked in another copy. With no
// points at all, that's likely, so the exercise is left ungraded. Otherwise the copy is probably a backup, and only
// causes a warning. So does a copy beside exercise 0's given node, which earns full marks unchanged.
func (t *task) allowForOtherCopy(results []lab.Result) []lab.Result {
	other := cmp.Or(t.copies.other, t.stray)
	points, of := lab.Sum(results)
	if other == "" {
		return results
	}
	if points == of {
		if t.isAsHandedOut {
			t.warnings = append(t.warnings, t.otherCopyAdvice(passesUnchanged(t.name)))
		}
		return results
	}
	if points == 0 {
		return t.leaveUngraded(t.otherCopyAdvice("no test passes"))
	}
	t.warnings = append(t.warnings, t.otherCopyAdvice(t.name+" lost points"))
	return results
}

// allowForUnreadable adjusts the results if points were lost and some of the work may be unreadable. With no points at
// all, the exercise is left ungraded. Otherwise the graded files were all read, so as for a second copy, there's only a
// warning.
func (t *task) allowForUnreadable() {
	points, of := lab.Sum(t.results)
	if points == of {
		return
	}
	name := firstUnreadable(t.path, t.name)
	if name == "" && t.exercise == nil {
		name = firstUnreadableInLabAbove(t.path)
	}
	if name == "" {
		return
	}

	reason := "the submission " + describeUnreadable(name)
	if points > 0 {
		t.warnings = append(t.warnings, fmt.Sprintf("%s lost points, but %s", t.name, reason))
		return
	}
	t.results = t.leaveUngraded(reason)
	t.forStudent = graderFault
	t.repros = nil
	t.findings = findings{}
}

func passesUnchanged(exercise string) string {
	return exercise + " passes with the handout's unchanged code"
}

func copyAdvice(problem, other string) string {
	return fmt.Sprintf("%s, but %q may contain the solution: keep only one copy, in the exercise's folder", problem, other)
}

// otherCopyAdvice suggests that another copy of the exercise, which must exist, may explain problem.
func (t *task) otherCopyAdvice(problem string) string {
	switch t.copies.graded {
	case "":
		return copyAdvice(problem, t.stray)
	case ".":
		return copyAdvice("in the top folder, "+problem, t.copies.other)
	}
	return copyAdvice(fmt.Sprintf("in %q, %s", t.copies.graded, problem), t.copies.other)
}

// unrequestedExercise returns an exercise that has student files in dir but wasn't requested, or "".
func unrequestedExercise(dir string, requested []string) string {
	for _, name := range exercisesIn(dir) {
		isGraded := len(requested) == 0 || slices.Contains(requested, name)
		if !isGraded && hasLooseFiles(filepath.Join(dir, name)) {
			return name
		}
	}
	return ""
}

// isExam reports whether the file is part of an exercise's tests.
func (f looseFile) isExam() bool {
	info, err := os.Lstat(f.path)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxSource {
		return false
	}
	file, err := parser.ParseFile(token.NewFileSet(), f.path, nil, parser.PackageClauseOnly)
	return err == nil && file.Name.Name == "exam"
}

// unplayed returns results that fail all the task's tests with the same reason.
func (t *task) unplayed(reason string) []lab.Result {
	if t.exercise == nil {
		return labResults(t.name, reason)
	}
	return t.exercise.Unplayed(reason)
}

// leaveUngraded marks all the exercise's tests as ungraded, and returns their results.
func (t *task) leaveUngraded(reason string) []lab.Result {
	results := t.unplayed(reason)
	for i := range results {
		results[i].NotGraded = results[i].Of
		t.ungradedTests = append(t.ungradedTests, results[i].Name)
	}
	return results
}

var declaresSolution = regexp.MustCompile(`(?m)^(func (Node|Server|Client)\(\)|var answers )`)

// hasSolution reports whether a file declares an exercise's entry point: Node, Server, Client or answers.
func hasSolution(path string) bool {
	info, err := os.Lstat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxSource {
		return false
	}
	text, err := os.ReadFile(path)
	return err == nil && declaresSolution.Match(text)
}

// straySolution looks for a solution file outside the exercise folders, in each folder from root down to exercises. It
// returns the file's name or "".
func straySolution(root, exercises string) string {
	files := looseFiles(root)
	for dir := exercises; isBelow(dir, root) && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		files = append(files, looseFiles(dir)...)
	}
	for _, f := range files {
		if hasSolution(f.path) {
			return f.name
		}
	}
	return ""
}

// isBelow reports whether dir is root or a folder below it.
func isBelow(dir, root string) bool {
	relative, err := filepath.Rel(root, dir)
	return err == nil && filepath.IsLocal(relative)
}
