package grade

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/build"
)

// Limits of the search for exercises. A depth of 4 finds them in upload/raft-course/tests/exercises.
const (
	maxDepth   = 4
	maxFolders = 5000
)

// layout describes the contents of a submission. Exactly one field is set.
type layout struct {
	exercises string // the folder that contains the folders of the exercises
	lab       bool   // it is a tree of the MIT labs, which may be broken
	unusable  string // the reason why it has nothing to grade, as the rest of a sentence about it
}

// findLayout looks for the exercises in a submission, such as a clone of the handout, or for a lab.
func findLayout(dir string) layout {
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return layout{unusable: "is not a folder; if it is an archive, unpack it"}
	}
	if hasExercises(dir) {
		return layout{exercises: dir}
	}
	if build.Contains(dir) {
		return layout{lab: true}
	}
	switch found := exerciseFolders(dir); len(found) {
	case 0:
		names := exerciseNames()
		return layout{unusable: fmt.Sprintf("has none of the folders %s to %s, and no labrpc of the MIT labs", names[0], names[len(names)-1])}
	case 1:
		return layout{exercises: filepath.Join(dir, filepath.FromSlash(found[0]))}
	default:
		return layout{unusable: fmt.Sprintf("has exercises in %d folders, such as %q and %q: name each as a submission of its own", len(found), found[0], found[1])}
	}
}

func hasExercises(dir string) bool {
	return slices.ContainsFunc(exerciseNames(), func(name string) bool {
		_, err := os.Lstat(filepath.Join(dir, name)) // a later check reports links in detail
		return err == nil
	})
}

// exerciseFolders returns the folders below dir that contain exercises, with slashes. It follows no
// links. It does not look below such a folder, where a handout has the reference solutions.
func exerciseFolders(dir string) (found []string) {
	visited := 0
	// The function returns no error: a folder that cannot be read has no exercises.
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() || name == "." {
			return nil
		}
		// A zip file from macOS repeats all folders below __MACOSX.
		base := path.Base(name)
		if strings.HasPrefix(base, ".") || base == "__MACOSX" {
			return fs.SkipDir
		}
		visited++
		switch {
		case visited > maxFolders:
			return fs.SkipAll
		case hasExercises(filepath.Join(dir, filepath.FromSlash(name))):
			found = append(found, name)
			return fs.SkipDir
		case strings.Count(name, "/")+1 == maxDepth:
			return fs.SkipDir
		}
		return nil
	})
	return found
}
