// Package checkout locates the source tree that commands build from, and detects changes to its exercises.
package checkout

import (
	"os/exec"
	"path"
	"strings"

	"raftarium/tests/exercises/lab"
)

const exercisesDir = "tests/exercises"

// Edited returns an exercise's student files that differ from the last commit, as paths relative to tests/exercises. If
// exercise is empty, it checks them all. It returns nil if git is missing or root isn't in a repository.
func Edited(root, exercise string) []string {
	// Use --relative because the module may be in a subdirectory of the repository.
	git := exec.Command("git", "diff", "--name-only", "--relative", "-z", "HEAD", "--", path.Join(exercisesDir, exercise))
	git.Dir = root
	out, err := git.Output()
	if err != nil {
		return nil
	}
	var edited []string
	for name := range strings.SplitSeq(string(out), "\x00") {
		rel, ok := strings.CutPrefix(name, exercisesDir+"/")
		if dir, file := path.Split(rel); ok && strings.Count(dir, "/") == 1 && dir[0] >= '0' && dir[0] <= '9' && !lab.Given(file) {
			edited = append(edited, rel)
		}
	}
	return edited
}
