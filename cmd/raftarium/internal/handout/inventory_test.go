package handout

import (
	"flag"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"raftarium"
	"raftarium/tests/exercises/syllabus"
)

var update = flag.Bool("update", false, "rewrite inventory.txt from the source folder")

func TestInventory(t *testing.T) {
	var want []string
	err := fs.WalkDir(raftarium.Source, ".", func(name string, d fs.DirEntry, err error) error {
		if e := syllabus.Named(path.Base(name)); e.Name == path.Base(name) && isTeacherAdded(e) {
			return fs.SkipDir
		}
		needsListing := isGoFile(name)
		if isInExercise(name) {
			needsListing = !d.IsDir() && !isTest(name)
		}
		if needsListing {
			want = append(want, name)
		}
		return err
	})
	if err != nil {
		t.Fatalf("listing the embedded source: %v", err)
	}
	slices.Sort(want)
	if *update {
		put(t, root, inventoryFile, strings.Join(want, "\n")+"\n")
	}

	listed, err := readInventory(os.DirFS(root))
	if err != nil {
		t.Fatalf("reading the inventory: %v", err)
	}
	const advice = "run `go test ./cmd/raftarium/internal/handout -run TestInventory -update`"
	for _, name := range want {
		if !listed[name] {
			t.Errorf("inventory.txt lacks %s: if that file is part of raftarium, %s", name, advice)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(listed)) {
		if !slices.Contains(want, name) {
			t.Errorf("inventory.txt lists %s, which the program doesn't have: %s", name, advice)
		}
	}
}
