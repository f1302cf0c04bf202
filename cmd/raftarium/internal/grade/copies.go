package grade

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/tests/exercises/lab"
)

// If a submission has several copies of an exercise, the topmost is graded. That may be just a draft, so this file
// finds the others, and [task.whyScoreIsDoubtful] withholds the grade if points were lost.

// twoCopies names two folders with different code for one exercise. The paths are relative to the submission, with
// slashes. The zero value means that there's no second copy.
type twoCopies struct{ graded, other string }

// copyFinder searches one submission.
type copyFinder struct {
	source  string   // raftarium's root folder, which holds the skeletons
	dir     string   // the submission
	folders []string // the folders below dir that may hold the student's work, relative to it
}

// newCopyFinder lists up to maxFolders folders, at any depth. It follows no links, and skips a handout's tests and
// reference solutions.
func newCopyFinder(source, dir string) copyFinder {
	f := copyFinder{source: source, dir: dir}
	// The callback never fails; unreadable folders are skipped.
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || !d.IsDir() || name == ".":
			return nil
		case isIgnored(d.Name()) || d.Name() == "reference" || d.Name() == "exam":
			return fs.SkipDir
		case len(f.folders) == maxFolders:
			return fs.SkipAll
		}
		f.folders = append(f.folders, name)
		return nil
	})
	return f
}

// findAll returns the copies of each exercise. parent is the folder that contains the graded ones.
func (f copyFinder) findAll(parent string) map[string]twoCopies {
	relative, err := filepath.Rel(f.dir, parent)
	if err != nil {
		return nil
	}
	copies := map[string]twoCopies{}
	for _, exercise := range exerciseNames() {
		copies[exercise] = f.find(exercise, path.Join(filepath.ToSlash(relative), exercise))
	}
	return copies
}

// find looks for a copy that differs from both the graded folder and the skeleton. A copy is either named after the
// exercise, or is a subfolder of the graded one with a solution, such as 01-election/final.
func (f copyFinder) find(exercise, graded string) twoCopies {
	own := f.sources(graded, exercise)
	for _, folder := range f.folders {
		isNamed := strings.Contains(strings.ToLower(path.Base(folder)), exercise)
		isInside := path.Dir(folder) == graded
		if folder == graded || (!isNamed && !isInside) {
			continue
		}

		files := f.sources(folder, exercise)
		isCopy := len(files) > 0 && (isNamed || slices.ContainsFunc(files, hasSolution))
		isHelper := isCopy && slices.Contains(own, files[0])
		if isCopy && !isHelper && !isSkeleton(f.source, files, exercise) && !sameTokens(files, own) {
			return twoCopies{graded: graded, other: folder}
		}
	}
	return twoCopies{}
}

// sources returns the files in a folder that the grader would build, except for those that are too large to read.
func (f copyFinder) sources(folder, exercise string) []string {
	dir := filepath.Join(f.dir, filepath.FromSlash(folder))
	packages, _ := lab.FindPackages(dir, exercise) // a missing folder counts as empty
	return slices.DeleteFunc(packages.Files(), func(name string) bool {
		info, err := os.Stat(name)
		return err != nil || info.Size() > maxSource
	})
}

// isSkeleton reports whether a student's files are those that the exercise began with, apart from comments and layout.
// Exercise 0 has no skeleton, because its given node is a complete solution.
func isSkeleton(source string, files []string, exercise string) bool {
	if strings.HasPrefix(exercise, "00") {
		return false
	}
	var given []string
	for _, name := range files {
		given = append(given, filepath.Join(source, "tests", "exercises", exercise, filepath.Base(name)))
	}
	return sameTokens(files, given)
}

// sameTokens reports whether two lists of files are pairwise equal, apart from comments and layout. Unlike a
// fingerprint, it notices a missing import, which may be all that's wrong with a draft.
func sameTokens(a, b []string) bool {
	return slices.EqualFunc(a, b, func(nameA, nameB string) bool {
		textA, errA := os.ReadFile(nameA)
		textB, errB := os.ReadFile(nameB)
		return errA == nil && errB == nil && tokens(withOwnImports(textA), keepNames) == tokens(withOwnImports(textB), keepNames)
	})
}
