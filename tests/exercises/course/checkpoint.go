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

// version is a snapshot of the student's files for an exercise, mapping names to contents.
type version map[string]string

// readVersion reads the student's files in dir. It returns nil on any error.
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
		name, err := filepath.Rel(dir, path) // a helper package's file may have the same base name
		if err != nil {
			return nil
		}
		files[filepath.ToSlash(name)] = string(syllabus.UnixText(text))
	}
	return files
}

// isSkeleton reports whether the student has yet to start the exercise. Most exercises have a single placeholder, which
// `start` replaces. Exercise 6 has two skeletons to fill in, and the Raft alongside them doesn't count.
func (files version) isSkeleton(exercise string) bool {
	skeletons := 0
	for name, text := range files {
		if isSkeleton(filepath.Join(exercise, name), []byte(text)) {
			skeletons++
		}
	}
	return skeletons >= max(len(syllabus.Named(exercise).Skeletons), 1)
}

// checkpoint is the latest version of the student's code that completed the most steps. It lets `next` distinguish a
// step that was broken by a change from one that isn't written yet.
//
// It's only a convenience, so I/O errors are ignored. It's stored in the user's cache directory, because students hand
// in the course folder.
type checkpoint struct {
	Done  int     `json:"done"` // the number of finished steps
	Files version `json:"files"`
	// Began is the version from which the student started the next step: the first to finish Done steps, or the one
	// that `start` wrote. It may be nil.
	Began version `json:"began,omitempty"`
}

// checkpointFile returns the checkpoint's path for the exercise in dir, or "" if there is no cache directory.
func checkpointFile(dir string) string {
	cache, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	name := fmt.Sprintf("%s-%016x.json", filepath.Base(dir), checksum([]byte(dir)))
	return filepath.Join(cache, "raftarium", "next", name)
}

// loadCheckpoint returns dir's checkpoint, or the zero value if it's missing or invalid. steps is the exercise's step
// count.
func loadCheckpoint(dir string, steps int) checkpoint {
	text, err := os.ReadFile(checkpointFile(dir))
	if err != nil {
		return checkpoint{}
	}
	var c checkpoint
	if err := json.Unmarshal(text, &c); err != nil || c.Done > steps || len(c.Files) == 0 {
		return checkpoint{}
	}
	return c
}

func (c checkpoint) save(dir string) {
	file := checkpointFile(dir)
	if file == "" {
		return
	}
	text, _ := json.Marshal(c) // can't fail for strings and an int
	_ = os.MkdirAll(filepath.Dir(file), 0o755)
	_ = os.WriteFile(file, text, 0o600) // other students may use this computer
}

func deleteCheckpoint(dir string) { _ = os.Remove(checkpointFile(dir)) }

// rememberStart resets the checkpoint to the files that `start` just wrote to dir.
func rememberStart(dir string) {
	deleteCheckpoint(dir)
	if files := readVersion(dir); len(files) > 0 {
		checkpoint{Files: files, Began: files}.save(dir)
	}
}

// regression describes what changed since an earlier version of the code.
type regression struct {
	finished int      // steps that the earlier version completed
	changes  []string // changed locations; never empty
}

// changesSince compares now with before, a version that had finished the given number of steps. It returns nil if the
// code hasn't changed.
func changesSince(finished int, before, now version) *regression {
	changes := changedPlaces(before, now)
	if len(changes) == 0 {
		return nil
	}
	return &regression{finished: finished, changes: changes}
}

// isRollbackOf reports whether the student seems to have reverted to an older version or started over. The sign is that
// whole steps' worth of code has gone, more than an accident would remove.
func (files version) isRollbackOf(before version) bool {
	const minLines, minShare = 5, 0.15
	had, lost := 0, 0
	for name := range before {
		if before[name] != files[name] { // skip unchanged files, or a service's Raft would dominate the count
			had += len(codeLines(name, before[name]))
		}
		lost += len(codeLines(name, before[name]))
	}
	for name, text := range files {
		lost -= len(codeLines(name, text))
	}
	return lost >= minLines && float64(lost) >= minShare*float64(had)
}
