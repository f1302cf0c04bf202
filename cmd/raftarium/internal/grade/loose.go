package grade

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// looseFile is a student's Go file outside the folder of an exercise.
type looseFile struct {
	path string
	name string // its name in the exercise
}

// looseFiles returns the student's Go files in a folder, and links with such names.
func looseFiles(dir string) (files []looseFile) {
	entries, _ := os.ReadDir(dir) // a folder that cannot be read has no files
	for _, e := range entries {
		if !e.IsDir() && !lab.Given(e.Name()) {
			files = append(files, looseFile{path: filepath.Join(dir, e.Name()), name: e.Name()})
		}
	}
	return files
}

func hasLooseFiles(dir string) bool { return len(looseFiles(dir)) > 0 }

// looseFolders returns the highest folders with a student's Go files, relative to dir. It leaves
// out the given tests, which stay if a student packs the contents of an exercise's folder.
func looseFolders(dir string) []string {
	if hasLooseFiles(dir) {
		return []string{"."}
	}
	return findFolders(dir, func(dir string) bool { return filepath.Base(dir) != "exam" && hasLooseFiles(dir) })
}

// nameTheExercise is the advice for loose files whose exercise is unknown.
const nameTheExercise = "to grade its Go files, name their one exercise with --exercise"

// copyLoose copies loose files into the folder of their exercise.
func (o opener) copyLoose(files []looseFile) layout {
	switch {
	case o.exercise == "":
		return unusable("has no folder of an exercise").withAdvice("; " + nameTheExercise)
	case len(files) == 0:
		return unusable("is in a folder that cannot be read")
	case len(files) > maxFiles:
		return unusable("has %d Go files; the maximum is %d", len(files), maxFiles)
	}
	dir, err := os.MkdirTemp(o.temp, "loose")
	if err != nil {
		return unusable("cannot be copied: %v", err)
	}
	folder := filepath.Join(dir, o.exercise)
	if err := os.Mkdir(folder, 0o777); err != nil {
		return unusable("cannot be copied: %v", err)
	}
	for _, f := range files {
		if originalName(f.name) == "main.go" && hasSolution(f.path) {
			return unusable(solutionInMain)
		}
		if lab.Given(originalName(f.name)) {
			continue
		}
		if err := f.copyTo(folder); err != nil {
			return unusable("has the file %q, which cannot be used: %v", f.name, withoutPath(err))
		}
	}
	if err := o.addRaftChoice(folder); err != nil {
		return unusable("cannot be copied: %v", err)
	}
	return layout{exercises: dir}
}

func (f looseFile) copyTo(folder string) error {
	info, err := os.Lstat(f.path)
	switch {
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		return errors.New("it is not a regular file; links are not followed")
	case info.Size() > maxSource:
		return fmt.Errorf("it has %d bytes; the maximum is %d", info.Size(), maxSource)
	}
	from, err := os.Open(f.path)
	if err != nil {
		return err
	}
	defer from.Close()
	return create(filepath.Join(folder, f.name), from)
}

// raftChoice is the file that selects the Raft below a student's service, with the function Node.
const raftChoice = "raft.go"

var declaresNode = regexp.MustCompile(`(?m)^func Node\(`)

// addRaftChoice completes the loose files of a service. Students who upload single files leave out
// raftChoice, because they have not changed it.
func (o opener) addRaftChoice(folder string) error {
	if syllabus.Named(o.exercise).Kind != syllabus.Service || !hasLooseFiles(folder) {
		return nil
	}
	for _, f := range looseFiles(folder) {
		text, err := os.ReadFile(f.path)
		if err != nil || f.name == raftChoice || declaresNode.Match(text) {
			return err
		}
	}
	given := looseFile{path: filepath.Join(o.root, "tests", "exercises", o.exercise, raftChoice), name: raftChoice}
	return given.copyTo(folder)
}
