package grade

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"raftarium/internal/host/fileutil"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// looseFile is a student's Go file outside any exercise folder.
type looseFile struct {
	path string
	name string // the path it gets in the exercise folder
}

// looseFiles returns the student's Go files in dir, including symlinks.
func looseFiles(dir string) (files []looseFile) {
	entries, _ := os.ReadDir(dir) // an unreadable folder counts as empty
	for _, e := range entries {
		if !e.IsDir() && !lab.Given(e.Name()) {
			files = append(files, looseFile{path: filepath.Join(dir, e.Name()), name: e.Name()})
		}
	}
	return files
}

// helperFiles returns the files of the subfolders that the loose files in dir import.
func helperFiles(dir, exercise string) (files []looseFile) {
	packages, _ := lab.FindPackages(dir, exercise) // an unreadable folder counts as empty
	for _, p := range packages {
		subfolder, isBelow := strings.CutPrefix(p.Path, exercise+"/")
		if !isBelow {
			continue
		}
		for _, name := range p.Files {
			files = append(files, looseFile{path: name, name: filepath.Join(subfolder, filepath.Base(name))})
		}
	}
	return files
}

func hasLooseFiles(dir string) bool { return len(looseFiles(dir)) > 0 }

// looseFolders returns the topmost folders containing student Go files, relative to dir. It skips the provided tests,
// which come along when a student zips an exercise folder's contents.
func looseFolders(dir string) []string {
	if hasLooseFiles(dir) {
		return []string{"."}
	}
	return findFolders(dir, func(dir string) bool { return filepath.Base(dir) != "exam" && hasLooseFiles(dir) })
}

// nameTheExercise is the advice for loose files whose exercise is unknown.
const nameTheExercise = "to grade its Go files, name exactly one exercise with --exercise"

// copyLoose copies loose files into a temporary exercise folder.
func (o opener) copyLoose(files []looseFile) layout {
	switch {
	case o.exercise == "":
		return unusable("has no exercise folder").withAdvice("; " + nameTheExercise)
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
	target := filepath.Join(folder, f.name)
	if err := os.MkdirAll(filepath.Dir(target), 0o777); err != nil {
		return err
	}
	return fileutil.Create(target, from, 0o666)
}

// raftChoiceFile declares Node, which selects the Raft that a student's service runs on.
const raftChoiceFile = "raft.go"

var declaresNode = regexp.MustCompile(`(?m)^func Node\(`)

// addRaftChoice adds raftChoiceFile to a service's loose files if it's needed. Students who upload individual files
// omit it, because they haven't changed it.
func (o opener) addRaftChoice(folder string) error {
	if syllabus.Named(o.exercise).Kind != syllabus.Service || !hasLooseFiles(folder) {
		return nil
	}
	for _, f := range looseFiles(folder) {
		text, err := os.ReadFile(f.path)
		if err != nil || f.name == raftChoiceFile || declaresNode.Match(text) {
			return err
		}
	}
	given := looseFile{path: filepath.Join(o.root, "tests", "exercises", o.exercise, raftChoiceFile), name: raftChoiceFile}
	return given.copyTo(folder)
}
