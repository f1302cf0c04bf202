package handout

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
)

// inventory is the file that lists raftarium's own Go files in a full handout, one path per line. Nothing else tells a
// teacher's solution from our code: it may compile in any of our packages, and it may be committed to Git.
const inventory = "cmd/raftarium/internal/handout/inventory.txt"

// addedGoFiles returns the Go files among shipped that the inventory of the source folder at root doesn't list.
func addedGoFiles(root string, shipped []string) (added []string, err error) {
	text, err := fs.ReadFile(os.DirFS(root), inventory)
	if err != nil {
		return nil, fmt.Errorf("the source folder %s doesn't belong to this version of raftarium: %w", root, err)
	}
	isOurs := map[string]bool{}
	for line := range strings.Lines(string(text)) {
		isOurs[strings.TrimSpace(line)] = true
	}
	for _, name := range shipped {
		if path.Ext(name) == ".go" && !isOurs[name] {
			added = append(added, name)
		}
	}
	return added, nil
}

// checkNoStrays returns an error if any of the added Go files is outside the exercises' folders, which teachers may
// extend. Leaving such a file out isn't safe, because the handout might not compile without it.
func checkNoStrays(added []string) error {
	var list strings.Builder
	for _, name := range added {
		if !isInExercise(name) {
			fmt.Fprintf(&list, "  %s\n", name)
		}
	}
	if list.Len() == 0 {
		return nil
	}
	return fmt.Errorf("these Go files aren't part of raftarium, so they may be private:\n%s"+
		"Move them out of raftarium's source folder, and then run handout in the source folder again.\n"+
		"If your students need them, add these paths to %s", &list, inventory)
}

// isInExercise reports whether a path is in a numbered exercise's folder.
func isInExercise(name string) bool {
	rest, ok := strings.CutPrefix(name, exercisesDir+"/")
	return ok && '0' <= rest[0] && rest[0] <= '9'
}
