package grade

import (
	"path"
	"path/filepath"
	"slices"

	"raftarium/tests/exercises/lab"
)

// A student who corrects a solution at the last minute may put a second archive into the submission. It can as
// well be a backup or the handout, so it changes no grade, and only puts lost points on the list for a second look.

// besideArchivesIn returns the layout with the first archive in or below dir that may have a solution. dir is
// the folder in which the exercises of the layout were found.
func (l layout) besideArchivesIn(dir string) layout {
	if l.exercises == "" {
		return l
	}
	if name := archiveWithCode(dir); name != "" {
		l.archive = name
		return l
	}

	hasOne := func(folder string) bool { return archiveWithCode(folder) != "" }
	if folders := findFolders(dir, hasOne); len(folders) > 0 {
		l.archive = path.Join(folders[0], archiveWithCode(filepath.Join(dir, filepath.FromSlash(folders[0]))))
	}
	return l
}

// archiveWithCode returns the name of an archive in a folder that has a student's Go files, or "". An archive
// that cannot be read counts too, such as a .rar file.
func archiveWithCode(dir string) string {
	isOfStudent := func(name string) bool { return !lab.Given(path.Base(name)) }
	for _, archive := range archivesIn(dir) {
		names, err := namesInZip(filepath.Join(dir, archive))
		if err != nil || slices.ContainsFunc(names, isOfStudent) {
			return archive
		}
	}
	return ""
}
