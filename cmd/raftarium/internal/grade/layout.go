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

// Limits on the search for exercises. A depth of 4 finds them in upload/raft-course/tests/exercises.
const (
	maxDepth   = 4
	maxFolders = 5000
)

// layout describes a submission's contents. At most one of the first three fields is set.
type layout struct {
	exercises string               // parent of the exercise folders
	lab       string               // folder containing an MIT lab, possibly broken
	unusable  string               // why there is nothing to grade; completes the sentence "It ..."
	stray     string               // name of a solution file outside the exercise folders
	archive   string               // path of an unopened archive that may hold a second copy
	copies    map[string]twoCopies // keyed by exercise
	// forStudent replaces unusable in the feedback when that contains advice for the teacher or names another student's
	// file.
	forStudent string
}

// nameEach is the advice for a submission with several copies of the work.
const nameEach = ": grade each one as a separate submission"

// findLayout searches dir, such as a clone of the handout, for exercises or a lab. It returns the zero layout if it
// finds neither.
func findLayout(dir string) layout {
	if hasExercises(dir) {
		return skipWrapper(dir)
	}
	if build.Contains(dir) {
		return layout{lab: dir}
	}
	switch found := findFolders(dir, hasExercises); len(found) {
	case 0:
		return layout{}
	case 1:
		return skipWrapper(filepath.Join(dir, filepath.FromSlash(found[0])))
	default:
		return unusable("has exercises in %d folders, such as %q and %q", len(found), found[0], found[1]).withAdvice(nameEach)
	}
}

// skipWrapper returns the layout for a folder with exercises. It looks inside a wrapper folder named after this week's
// exercise, as in 01-election/tests/exercises/01-election.
func skipWrapper(dir string) layout {
	names := exercisesIn(dir)
	folder := filepath.Join(dir, names[0])
	if len(names) == 1 && isFolder(folder) && !hasLooseFiles(folder) {
		if inner := findLayout(folder); inner.exercises != "" {
			return inner
		}
	}
	return layout{exercises: dir}
}

// exercisesIn returns the exercise names present in dir. A later check reports any that are symlinks. A regular file
// doesn't count, because `go build` names its executable after the exercise.
func exercisesIn(dir string) []string {
	return slices.DeleteFunc(exerciseNames(), func(name string) bool {
		info, err := os.Lstat(filepath.Join(dir, name))
		return err != nil || info.Mode().IsRegular()
	})
}

func hasExercises(dir string) bool { return len(exercisesIn(dir)) > 0 }

// isFolder reports whether name is a folder, without following symlinks.
func isFolder(name string) bool {
	info, err := os.Lstat(name)
	return err == nil && info.IsDir()
}

// isIgnored reports whether a file or folder isn't part of the student's work. macOS zip files mirror every folder
// under __MACOSX, with files named ._NAME.
func isIgnored(name string) bool { return strings.HasPrefix(name, ".") || name == "__MACOSX" }

// visibleNames lists dir's entries, except the ignored ones.
func visibleNames(dir string) (names []string) {
	entries, _ := os.ReadDir(dir) // files and unreadable folders count as empty
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return slices.DeleteFunc(names, isIgnored)
}

var archiveExtensions = []string{".zip", ".tar", ".tgz", ".gz", ".bz2", ".xz", ".zst", ".7z", ".rar"}

func isArchive(name string) bool {
	return slices.Contains(archiveExtensions, strings.ToLower(filepath.Ext(name)))
}

func archivesIn(dir string) (names []string) {
	entries, _ := os.ReadDir(dir) // an unreadable folder counts as empty
	for _, e := range entries {
		if !e.IsDir() && isArchive(e.Name()) && !isIgnored(e.Name()) {
			names = append(names, e.Name())
		}
	}
	return names
}

func hasArchives(dir string) bool { return len(archivesIn(dir)) > 0 }

// firstArchive returns the relative path of the first archive in or below dir, or "".
func firstArchive(dir string) string {
	for _, folder := range append([]string{"."}, findFolders(dir, hasArchives)...) {
		if names := archivesIn(filepath.Join(dir, filepath.FromSlash(folder))); len(names) > 0 {
			return path.Join(folder, names[0])
		}
	}
	return ""
}

// noExercisesAdvice returns suffixes for the message about a submission without exercises. They tell the teacher how to
// grade it, and the student what went wrong. Either may be empty.
func noExercisesAdvice(dir string) (forTeacher, forStudent string) {
	if rename := renameAdvice(dir); rename != "" {
		return "; " + rename, "; a folder's name has the wrong upper or lower case"
	}
	if name := firstArchive(dir); name != "" {
		return fmt.Sprintf("; unpack the archive %q", name), fmt.Sprintf("; the grader cannot open the archive %q", name)
	}
	switch folders := looseFolders(dir); len(folders) {
	case 0:
		return "", ""
	case 1:
		return "; " + nameTheExercise, ""
	default:
		found := fmt.Sprintf("; it has Go files in %d other folders, such as %q and %q", len(folders), folders[0], folders[1])
		return found, found
	}
}

// renameAdvice suggests renaming an exercise folder in or below dir that has the wrong case, or returns "".
func renameAdvice(dir string) string {
	for _, folder := range append([]string{"."}, findFolders(dir, hasWrongCaseName)...) {
		for _, exercise := range exerciseNames() {
			if name := wrongCaseName(filepath.Join(dir, filepath.FromSlash(folder)), exercise); name != "" {
				return fmt.Sprintf("rename %q to %s", path.Join(folder, name), exercise)
			}
		}
	}
	return ""
}

// misplacedAdvice returns advice if an exercise's files seem to be in the wrong place, or "". The student did hand
// something in, so a zero would be wrong.
func misplacedAdvice(dir, exercise string) string {
	folder := filepath.Join(dir, exercise)
	if _, err := os.Lstat(folder); err != nil {
		if name := wrongCaseName(dir, exercise); name != "" {
			return fmt.Sprintf("there is no folder %s: rename %q, because upper and lower case matter", exercise, name)
		}
		for _, name := range archivesIn(dir) {
			if strings.HasPrefix(strings.ToLower(name), exercise) {
				return fmt.Sprintf("there is no folder %s: unpack the archive %q", exercise, name)
			}
		}
		if hasLooseFiles(dir) {
			return fmt.Sprintf("there is no folder %s, but there are Go files next to the other exercises' folders: move them into the right folder", exercise)
		}
	}
	if !isFolder(folder) || hasLooseFiles(folder) {
		return ""
	}
	if below := looseFolders(folder); len(below) > 0 {
		return fmt.Sprintf("there is no Go file in %s itself: move the files from %q into it", exercise, below[0])
	}
	if name := firstArchive(folder); name != "" {
		return fmt.Sprintf("there is no Go file in %s: unpack the archive %q", exercise, name)
	}
	return ""
}

// wrongCaseName returns the entry in dir that differs from exercise only in case, or "".
func wrongCaseName(dir, exercise string) string {
	entries, _ := os.ReadDir(dir) // an unreadable folder counts as empty
	for _, e := range entries {
		if e.Name() != exercise && strings.EqualFold(e.Name(), exercise) {
			return e.Name()
		}
	}
	return ""
}

func hasWrongCaseName(dir string) bool {
	return slices.ContainsFunc(exerciseNames(), func(exercise string) bool { return wrongCaseName(dir, exercise) != "" })
}

// findFolders returns the matching folders below dir as slash-separated relative paths, within maxDepth and maxFolders.
// It doesn't follow symlinks or descend into a match, where a handout keeps its reference solutions.
func findFolders(dir string, matches func(dir string) bool) (found []string) {
	visited := 0
	// The callback never fails; unreadable folders are skipped.
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() || name == "." {
			return nil
		}
		if isIgnored(path.Base(name)) {
			return fs.SkipDir
		}
		visited++
		switch {
		case visited > maxFolders:
			return fs.SkipAll
		case matches(filepath.Join(dir, filepath.FromSlash(name))):
			found = append(found, name)
			return fs.SkipDir
		case strings.Count(name, "/")+1 == maxDepth:
			return fs.SkipDir
		}
		return nil
	})
	return found
}
