// Package checkout finds the checkout that a command uses, and detects changes in it.
package checkout

import (
	"os/exec"
	"path"
	"strings"

	"raftarium/tests/exercises/lab"
)

// exercises is the folder of the exercises in a checkout.
const exercises = "tests/exercises"

// Edited returns the students' files of an exercise that differ from the last commit, as paths
// below tests/exercises. "" means all exercises. Without git or a repository, the result is empty.
func Edited(root, exercise string) []string {
	// The paths in a diff are relative to the root of the repository unless --relative is set. The
	// module may be in a subfolder.
	git := exec.Command("git", "diff", "--name-only", "--relative", "-z", "HEAD", "--", path.Join(exercises, exercise))
	git.Dir = root
	out, err := git.Output()
	if err != nil {
		return nil
	}
	var edited []string
	for name := range strings.SplitSeq(string(out), "\x00") {
		below, ok := strings.CutPrefix(name, exercises+"/")
		if dir, file := path.Split(below); ok && strings.Count(dir, "/") == 1 && dir[0] >= '0' && dir[0] <= '9' && !lab.Given(file) {
			edited = append(edited, below)
		}
	}
	return edited
}
