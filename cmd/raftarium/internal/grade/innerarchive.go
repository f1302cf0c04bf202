package grade

import (
	"path"
	"path/filepath"
	"slices"

	"raftarium/tests/exercises/lab"
)

// A student who makes a last-minute fix may put a second archive inside the submission. It could just as well be a
// backup or the handout, so the archive is never graded. If points are lost, the teacher has to decide.

// withInnerArchive sets l.archive to the first archive in or below dir that might contain a solution. dir is the folder
// that was searched for l's exercises.
func (l layout) withInnerArchive(dir string) layout {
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

// archiveWithCode returns the name of an archive in dir that contains student Go files, or "". Unreadable archives,
// such as .rar files, count too.
func archiveWithCode(dir string) string {
	isStudentFile := func(name string) bool { return !lab.Given(path.Base(name)) }
	for _, archive := range archivesIn(dir) {
		names, err := namesInZip(filepath.Join(dir, archive))
		if err != nil || slices.ContainsFunc(names, isStudentFile) {
			return archive
		}
	}
	return ""
}
