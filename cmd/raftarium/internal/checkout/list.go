package checkout

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"

	"raftarium"
	"raftarium/cmd/internal/shipped"
	"raftarium/tests/exercises/syllabus"
	"raftarium/web"
)

// rebuildCommands brings the list of shipped files and the program up to date.
const rebuildCommands = "  go generate\n  go install ./cmd/raftarium"

// CheckList returns an error if the list of shipped files lacks any code that a handout or a site would be built from.
func CheckList() error {
	if root := web.FindCheckout(); root != "" {
		return checkCode(root)
	}
	return checkExercises(raftarium.Source, syllabus.All())
}

// checkCode checks the list in the checkout at root. An unlisted Go file may be private, but it can't just be left out,
// because its package might not compile without it.
func checkCode(root string) error {
	missing := shipped.Missing(os.DirFS(root), syllabus.All())
	if len(missing) == 0 {
		return nil
	}
	return fmt.Errorf(`these files would be compiled in, but %s doesn't list them:
  %s
Move the private ones out of %s.
To publish the others, run these commands in that folder:
%s`, shipped.ListFile, strings.Join(missing, "\n  "), root, rebuildCommands)
}

// checkExercises returns an error unless a program's embedded source has all the exercises.
func checkExercises(embedded fs.FS, exercises []syllabus.Entry) error {
	for _, e := range exercises {
		if _, err := fs.Stat(embedded, path.Join(exercisesDir, e.Name, "main.go")); err != nil {
			return fmt.Errorf("this program was built without the files of exercise %s.\n"+
				"Run these commands in raftarium's source folder:\n%s", e.Name, rebuildCommands)
		}
	}
	return nil
}
