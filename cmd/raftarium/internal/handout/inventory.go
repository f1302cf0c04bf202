package handout

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// inventoryFile lists our Go files that the program embeds, and our exercises' files apart from tests, one path per line.
// Nothing else tells a teacher's solution from our code: it may compile in any of our packages, and it may be committed to Git.
const inventoryFile = "cmd/raftarium/internal/handout/inventory.txt"

// inventory is the set of paths in an inventoryFile.
type inventory map[string]bool

func readInventory(source fs.FS) (inventory, error) {
	text, err := fs.ReadFile(source, inventoryFile)
	if err != nil {
		return nil, fmt.Errorf("the source folder doesn't belong to this version of raftarium: %w", err)
	}
	listed := inventory{}
	for line := range strings.Lines(string(text)) {
		listed[strings.TrimSpace(line)] = true
	}
	return listed, nil
}

// lacks reports whether name is a Go file, other than a test, that someone has added.
func (v inventory) lacks(name string) bool { return isProgramCode(name) && !v[name] }

// added returns the names that v lacks.
func (v inventory) added(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !v.lacks(name) })
}

// folders returns the folders of the listed files, in order.
func (v inventory) folders() (folders []string) {
	for name := range v {
		folders = append(folders, path.Dir(name))
	}
	slices.Sort(folders)
	return slices.Compact(folders)
}

func isProgramCode(name string) bool { return isGoFile(name) && !isTest(name) }
