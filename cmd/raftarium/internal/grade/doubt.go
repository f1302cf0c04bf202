package grade

import (
	"cmp"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"path"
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
	if t.hasOtherCopy() {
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

// whyScoreIsDoubtful says why the tested code's score may not be the student's grade, or returns "".
func (t *task) whyScoreIsDoubtful(results []lab.Result, hasPlainServer bool) string {
	points, of := lab.Sum(results)
	outcome := "the code earns " + score(points, of, 0)
	switch {
	case hasPlainServer:
		return fmt.Sprintf("%s, but it contains a copy of the handout's own server from %s", outcome, path.Dir(plainFile))
	case points < of && t.hasOtherCopy():
		return t.otherCopyAdvice(outcome)
	}
	return ""
}

// allowForUnreadable leaves the exercise ungraded if points were lost and some of the work may be unreadable.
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

	t.results = t.leaveUngraded("the submission " + describeUnreadable(name))
	t.forStudent = graderFault
	t.repros = nil
	t.findings = findings{}
}

// hasOtherCopy reports whether the student may have worked on the exercise somewhere besides the graded folder.
func (t *task) hasOtherCopy() bool { return cmp.Or(t.copies.other, t.stray, t.archive) != "" }

// otherCopyAdvice suggests that another copy of the exercise, which must exist, may explain problem.
func (t *task) otherCopyAdvice(problem string) string {
	if t.copies.graded == "." {
		problem = "in the top folder, " + problem
	} else if t.copies.graded != "" {
		problem = fmt.Sprintf("in %q, %s", t.copies.graded, problem)
	}
	other := cmp.Or(t.copies.other, t.stray, t.archive)
	return fmt.Sprintf("%s, but %q may contain the solution: keep only one copy, in the exercise's folder", problem, other)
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
