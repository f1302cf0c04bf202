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

// layout describes the contents of a submission. At most one of the first three fields is set.
type layout struct {
	exercises string               // the folder that contains the folders of the exercises
	lab       string               // the folder with a tree of the MIT labs, which may be broken
	unusable  string               // the reason why it has nothing to grade, as the rest of a sentence about it
	stray     string               // the name of a file with a solution outside the folders of the exercises
	archive   string               // the path of an archive beside the exercises that may have a second copy of them
	copies    map[string]twoCopies // by exercise
	// forStudent replaces unusable in the feedback, if that has advice for the teacher, or names a file of
	// another student.
	forStudent string
}

// nameEach is the advice for a submission with several copies of the work.
const nameEach = ": name each as a submission of its own"

// findLayout looks for the exercises in a folder, such as a clone of the handout, or for a lab. If
// it finds neither, it returns the zero layout.
func findLayout(dir string) layout {
	if hasExercises(dir) {
		return unwrapped(dir)
	}
	if build.Contains(dir) {
		return layout{lab: dir}
	}
	switch found := findFolders(dir, hasExercises); len(found) {
	case 0:
		return layout{}
	case 1:
		return unwrapped(filepath.Join(dir, filepath.FromSlash(found[0])))
	default:
		return unusable("has exercises in %d folders, such as %q and %q", len(found), found[0], found[1]).withAdvice(nameEach)
	}
}

// unwrapped returns the layout of a folder with exercises. Students also give the name of this
// week's exercise to a folder around their work, as in 01-election/tests/exercises/01-election.
func unwrapped(dir string) layout {
	names := exercisesIn(dir)
	folder := filepath.Join(dir, names[0])
	if len(names) == 1 && isFolder(folder) && !hasLooseFiles(folder) {
		if inner := findLayout(folder); inner.exercises != "" {
			return inner
		}
	}
	return layout{exercises: dir}
}

// exercisesIn returns the names of exercises in a folder. A later check reports links among them.
func exercisesIn(dir string) []string {
	return slices.DeleteFunc(exerciseNames(), func(name string) bool {
		_, err := os.Lstat(filepath.Join(dir, name))
		return err != nil
	})
}

func hasExercises(dir string) bool { return len(exercisesIn(dir)) > 0 }

// isFolder reports whether a path names a folder, and not a link to one.
func isFolder(name string) bool {
	info, err := os.Lstat(name)
	return err == nil && info.IsDir()
}

// isIgnored reports whether a file or a folder is no part of a student's work. A zip file from macOS
// repeats all folders below __MACOSX, and its files as ._NAME.
func isIgnored(name string) bool { return strings.HasPrefix(name, ".") || name == "__MACOSX" }

// visibleNames lists the entries of a folder, without the ignored ones.
func visibleNames(dir string) (names []string) {
	entries, _ := os.ReadDir(dir) // a file, or a folder that cannot be read, has none
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return slices.DeleteFunc(names, isIgnored)
}

// archiveEndings are the endings of the names of usual archives.
var archiveEndings = []string{".zip", ".tar", ".tgz", ".gz", ".bz2", ".xz", ".zst", ".7z", ".rar"}

func isArchive(name string) bool {
	return slices.Contains(archiveEndings, strings.ToLower(filepath.Ext(name)))
}

// archivesIn returns the names of the archives in a folder.
func archivesIn(dir string) (names []string) {
	entries, _ := os.ReadDir(dir) // a folder that cannot be read has none
	for _, e := range entries {
		if !e.IsDir() && isArchive(e.Name()) && !isIgnored(e.Name()) {
			names = append(names, e.Name())
		}
	}
	return names
}

func hasArchives(dir string) bool { return len(archivesIn(dir)) > 0 }

// firstArchive returns the path of an archive in or below a folder, relative to it, or "".
func firstArchive(dir string) string {
	for _, folder := range append([]string{"."}, findFolders(dir, hasArchives)...) {
		if names := archivesIn(filepath.Join(dir, filepath.FromSlash(folder))); len(names) > 0 {
			return path.Join(folder, names[0])
		}
	}
	return ""
}

// advice returns the rest of a sentence about a submission without exercises, or "". The teacher learns how
// to grade it, and the student what was wrong.
func advice(dir string) (forTeacher, forStudent string) {
	if rename := renaming(dir); rename != "" {
		return "; " + rename, "; the name of a folder has the wrong letter case"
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

// renaming returns the advice for a folder in or below dir that is an exercise in other letter case, or "".
func renaming(dir string) string {
	for _, folder := range append([]string{"."}, findFolders(dir, hasMisspelled)...) {
		for _, exercise := range exerciseNames() {
			if name := misspelled(filepath.Join(dir, filepath.FromSlash(folder)), exercise); name != "" {
				return fmt.Sprintf("rename %q to %s", path.Join(folder, name), exercise)
			}
		}
	}
	return ""
}

// misplaced returns the advice for an exercise whose files seem to be in the wrong place, or "". The
// student has handed in something, so 0 points would be a wrong grade.
func misplaced(dir, exercise string) string {
	folder := filepath.Join(dir, exercise)
	if _, err := os.Lstat(folder); err != nil {
		if name := misspelled(dir, exercise); name != "" {
			return fmt.Sprintf("there is no folder %s: rename %q, because letter case counts", exercise, name)
		}
		for _, name := range archivesIn(dir) {
			if strings.HasPrefix(strings.ToLower(name), exercise) {
				return fmt.Sprintf("there is no folder %s: unpack the archive %q", exercise, name)
			}
		}
		if hasLooseFiles(dir) {
			return fmt.Sprintf("there is no folder %s, but there are Go files beside the other exercises: move them into their folder", exercise)
		}
	}
	if !isFolder(folder) || hasLooseFiles(folder) {
		return ""
	}
	if below := looseFolders(folder); len(below) > 0 {
		return fmt.Sprintf("there is no Go file in %s itself: move the files of %q into it", exercise, below[0])
	}
	if name := firstArchive(folder); name != "" {
		return fmt.Sprintf("there is no Go file in %s: unpack the archive %q", exercise, name)
	}
	return ""
}

// misspelled returns the name in dir that differs from that of an exercise only in letter case, or "".
func misspelled(dir, exercise string) string {
	entries, _ := os.ReadDir(dir) // a folder that cannot be read has no such name
	for _, e := range entries {
		if e.Name() != exercise && strings.EqualFold(e.Name(), exercise) {
			return e.Name()
		}
	}
	return ""
}

func hasMisspelled(dir string) bool {
	return slices.ContainsFunc(exerciseNames(), func(exercise string) bool { return misspelled(dir, exercise) != "" })
}

// findFolders returns the folders below dir that match, with slashes. It follows no links. It does
// not look below such a folder, where a handout has the reference solutions.
func findFolders(dir string, matches func(dir string) bool) (found []string) {
	visited := 0
	// The function returns no error: a folder that cannot be read has no exercises.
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
