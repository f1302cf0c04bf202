package handout

import (
	"io/fs"
	"path"
	"slices"
	"strings"

	"raftarium/cmd/internal/shipped"
	"raftarium/tests/exercises/syllabus"
)

// selectFiles returns the sorted paths of the files that students get from folders, which are searched recursively unless
// they end in "/*". Paths are relative to the source folder, and use slashes.
//
// It chooses only among the listed files. These also include a teacher's tests and answer keys, so a file needs a reason
// too: it's Go code, an exercise's README, an image or .raft scenario that this README names, or embedded by that code.
func selectFiles(source fs.FS, listed, folders []string) []string {
	hasReason := map[string]bool{}
	packages := map[string]bool{}
	for _, name := range listed {
		switch {
		case !isInFolders(name, folders):
		case shipped.IsCode(name):
			hasReason[name] = true
			packages[path.Dir(name)] = true
		case isExercisesReadme(name):
			hasReason[name] = true
			for _, named := range shipped.NamedFiles(source, name) {
				hasReason[named] = true
			}
		}
	}
	for folder := range packages {
		for _, file := range shipped.EmbeddedFiles(source, folder) {
			if !isGenerated(file.Embedder) { // such as the answer key, which students don't get
				hasReason[file.Name] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(listed), func(name string) bool { return !hasReason[name] })
}

func isInFolders(name string, folders []string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool {
		if parent, isShallow := strings.CutSuffix(folder, "/*"); isShallow {
			return path.Dir(name) == parent
		}
		return strings.HasPrefix(name, folder+"/")
	})
}

func isExercisesReadme(name string) bool {
	isInExercise, _ := path.Match(exercisesDir+"/*/README.md", name) // the pattern is valid
	return isInExercise || name == courseReadme
}

// otherFiles returns the files in the exercises' folders that aren't selected, apart from tests and hidden files.
func otherFiles(source fs.FS, exercises []syllabus.Entry, selected []string) (names []string) {
	for _, e := range exercises {
		_ = fs.WalkDir(source, path.Join(exercisesDir, e.Name), func(name string, d fs.DirEntry, err error) error {
			isFile := err == nil && !d.IsDir() // an unreadable folder is left out like any other stray
			isExpected := shipped.IsIgnoredByGo(name) || strings.HasSuffix(name, "_test.go")
			if isFile && !isExpected && !slices.Contains(selected, name) {
				names = append(names, name)
			}
			return nil
		})
	}
	return names
}
