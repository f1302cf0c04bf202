//go:build !js || !viz

package course

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// version has the text of the student's files of an exercise, by name.
type version map[string]string

// readVersion returns the student's files in a folder, or nil if one cannot be read.
func readVersion(dir string) version {
	paths, err := lab.BuiltFiles(dir)
	if err != nil {
		return nil
	}
	files := version{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil
		}
		files[filepath.Base(path)] = string(unixText(text))
	}
	return files
}

// isSkeleton reports whether the student has not begun the exercise. Most skeletons are a placeholder, which
// `start` replaces. Exercise 6 has two skeletons to fill in, and the Raft beside them does not count.
func (files version) isSkeleton(exercise string) bool {
	skeletons := 0
	for name, text := range files {
		if isSkeleton(filepath.Join(exercise, name), []byte(text)) {
			skeletons++
		}
	}
	return skeletons >= max(len(syllabus.Named(exercise).Skeletons), 1)
}

// furthest is the student's last version of an exercise that finished the most steps. With it, `next` can tell
// a step that a change has broken from one that is not written yet.
//
// It is only an aid, so its functions ignore all errors. It lives in the user's cache, because students hand in
// the folder of the course.
type furthest struct {
	Done  int     `json:"done"` // the number of finished steps
	Files version `json:"files"`
	// Began is the version with which the student began the following step: the first one that finished Done
	// steps, or the one that `start` has written. It may be nil.
	Began version `json:"began,omitempty"`
}

// furthestFile returns the name of the file for the exercise in dir, or "" if the user has no cache.
func furthestFile(dir string) string {
	cache, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	name := fmt.Sprintf("%s-%016x.json", filepath.Base(dir), checksum([]byte(dir)))
	return filepath.Join(cache, "raftarium", "next", name)
}

// loadFurthest returns the zero value if the file is missing or damaged. The exercise has the given number of steps.
func loadFurthest(dir string, steps int) furthest {
	text, err := os.ReadFile(furthestFile(dir))
	if err != nil {
		return furthest{}
	}
	var f furthest
	if err := json.Unmarshal(text, &f); err != nil || f.Done > steps || len(f.Files) == 0 {
		return furthest{}
	}
	return f
}

func (f furthest) save(dir string) {
	file := furthestFile(dir)
	if file == "" {
		return
	}
	text, _ := json.Marshal(f) // it has only texts and a number
	_ = os.MkdirAll(filepath.Dir(file), 0o755)
	_ = os.WriteFile(file, text, 0o600) // other students may use this computer
}

func forgetFurthest(dir string) { _ = os.Remove(furthestFile(dir)) }

// rememberStart remembers the files that `start` has just written into a folder.
func rememberStart(dir string) {
	forgetFurthest(dir)
	if files := readVersion(dir); len(files) > 0 {
		furthest{Files: files, Began: files}.save(dir)
	}
}

// regression describes the changes since a version that had finished some steps.
type regression struct {
	finished int      // the number of steps that were done before
	changes  []string // the places of the changes since then; there is at least one
}

// changesSince returns nil if the code has not changed.
func changesSince(finished int, before, now version) *regression {
	changes := changedPlaces(before, now)
	if len(changes) == 0 {
		return nil
	}
	return &regression{finished: finished, changes: changes}
}

// goesBackFrom reports whether the student has returned to an older version, or has begun the exercise again.
// The files then lack the work of whole steps, which no slip removes.
func (files version) goesBackFrom(before version) bool {
	const minLines, minShare = 5, 0.15
	had, lost := 0, 0
	for name := range before {
		if before[name] != files[name] { // the Raft below a service would outweigh the files of the exercise
			had += len(codeLines(name, before[name]))
		}
		lost += len(codeLines(name, before[name]))
	}
	for name, text := range files {
		lost -= len(codeLines(name, text))
	}
	return lost >= minLines && float64(lost) >= minShare*float64(had)
}
