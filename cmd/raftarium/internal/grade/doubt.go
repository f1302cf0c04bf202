package grade

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"raftarium/tests/exercises/lab"
)

// doubt returns advice if an exercise that was not built, for the reason why, may have a solution all
// the same. Otherwise it returns "", and 0 points are its grade.
func (t *task) doubt(why string) string {
	if why == unchanged && t.stray != "" {
		return fmt.Sprintf("the skeleton is unchanged, but %q is outside the exercises: move it into its folder", t.stray)
	}
	names := map[string]string{} // by the original name
	for _, f := range looseFiles(filepath.Join(t.dir, t.name)) {
		original := originalName(f.name)
		if lab.Given(original) {
			return fmt.Sprintf("%q seems to be a copy of the given %s: remove it", f.name, original)
		}
		if other := names[original]; other != "" {
			return fmt.Sprintf("%q and %q may be two versions of one file, and %s", other, f.name, why)
		}
		names[original] = f.name
	}
	return ""
}

// notGradedFor returns the results of an exercise whose points are neither reached nor lost.
func (t *task) notGradedFor(reason string) []lab.Result {
	results := t.exercise.Unplayed(reason)
	for i := range results {
		t.notJudged = append(t.notJudged, results[i].Name)
	}
	return results
}

var declaresSolution = regexp.MustCompile(`(?m)^(func (Node|Server|Client)\(\)|var answers )`)

// straySolution returns the name of a file with a solution in root, or in a folder on the way from
// there to the exercises, or "".
func straySolution(root, exercises string) string {
	files := looseFiles(root)
	for dir := exercises; isBelow(dir, root) && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		files = append(files, looseFiles(dir)...)
	}
	for _, f := range files {
		info, err := os.Lstat(f.path)
		if err != nil || !info.Mode().IsRegular() || info.Size() > maxSource {
			continue
		}
		if text, err := os.ReadFile(f.path); err == nil && declaresSolution.Match(text) {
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
