package grade

// The grader's searches treat an unreadable folder as empty, and an unreadable file doesn't compile. Either would look
// like the student's mistake, but permissions belong to the teacher's disk. So whenever a submission falls short, this
// file looks for work that the grader wasn't allowed to read.

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// unreadableForStudent completes the sentence "It ...", for a feedback page.
const unreadableForStudent = "could not be read by the computer that graded it. This is not your fault."

// describeUnreadable completes the sentence "It ...". name is relative to the submission.
func describeUnreadable(name string) string {
	const cause = "cannot be read on this computer: permission denied"
	if name == "." {
		return cause
	}
	return fmt.Sprintf("has %q, which %s", name, cause)
}

// firstUnreadable returns the slash-separated path, relative to dir, of a folder, source file or archive that the user
// may not read, or "". It follows no links. If exercise isn't "", it skips whatever belongs to another exercise.
func firstUnreadable(dir, exercise string) (found string) {
	visited := 0
	// The callback never fails. WalkDir calls it a second time, with the error, for a folder that it can't list.
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		isFolder := d != nil && d.IsDir()
		if isFolder {
			visited++
		}
		switch {
		case visited > maxFolders:
			return fs.SkipAll
		case name != "." && isIgnored(d.Name()):
			if isFolder {
				return fs.SkipDir
			}
			return nil
		case belongsToOther(name, exercise):
			return nil
		case err == nil:
			err = tryReading(filepath.Join(dir, filepath.FromSlash(name)), d)
		}
		if errors.Is(err, fs.ErrPermission) {
			found = name
			return fs.SkipAll
		}
		return nil
	})
	return found
}

// belongsToOther reports whether the innermost exercise folder in a path is not the given exercise's. An outer one may
// only be a wrapper, as in 01-election/tests/exercises/02-replication.
func belongsToOther(name, exercise string) bool {
	for _, folder := range slices.Backward(strings.Split(name, "/")) {
		if isExercise(folder) {
			return exercise != "" && folder != exercise
		}
	}
	return false
}

// tryReading opens a file if grading might need it.
func tryReading(name string, d fs.DirEntry) error {
	isNeeded := isGoFile(name) || isArchive(name) || d.Name() == "go.mod"
	if !isNeeded || !d.Type().IsRegular() {
		return nil
	}
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	return f.Close()
}

// firstUnreadableInLabAbove is like firstUnreadable for the rest of the lab, if dir is just one of a lab's packages, such
// as src/raft1.
func firstUnreadableInLabAbove(dir string) string {
	if !hasLooseFiles(dir) {
		return ""
	}
	for _, up := range []string{"..", "../.."} {
		root := filepath.Join(absolute(dir), up)
		if !isFolder(filepath.Join(root, "labrpc")) {
			continue
		}
		if name := firstUnreadable(root, ""); name != "" {
			return path.Join(up, name)
		}
	}
	return ""
}
