package lab

import (
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"strings"
)

// Given reports whether a file in the folder of an exercise belongs to the course and not to the
// student. These are main.go, tests, and files that the go command ignores.
func Given(name string) bool {
	return name == "main.go" || strings.HasSuffix(name, "_test.go") || !strings.HasSuffix(name, ".go") ||
		strings.HasPrefix(name, "_") || strings.HasPrefix(name, ".")
}

// StudentFiles returns the sorted names of the student's files in the folder of an exercise: all Go
// files that are not given. It ignores subfolders.
func StudentFiles(dir string) ([]string, error) {
	list, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, f := range list {
		if f.Type().IsRegular() && !Given(f.Name()) {
			names = append(names, filepath.Join(dir, f.Name()))
		}
	}
	return names, nil
}

// Folder returns the folder of an exercise, or "". It searches the working directory and its
// parents, and tests/exercises in each of them.
func Folder(name string) string {
	dir, err := os.Getwd()
	if err != nil {
		return ""
	}
	for {
		if filepath.Base(dir) == name {
			return dir
		}
		for _, below := range []string{name, filepath.Join("tests", "exercises", name)} {
			if info, err := os.Stat(filepath.Join(dir, below)); err == nil && info.IsDir() {
				return filepath.Join(dir, below)
			}
		}
		up := filepath.Dir(dir)
		if up == dir {
			return ""
		}
		dir = up
	}
}

// Scratch returns a folder for scenarios below the system's temporary directory. Each user has a
// separate folder, so that other users cannot overwrite the files. place, which may be "",
// distinguishes several sources of scenarios.
func Scratch(name, place string) string {
	if uid := os.Getuid(); uid >= 0 {
		name = fmt.Sprintf("%s-%d", name, uid)
	}
	if place != "" {
		h := fnv.New32a()
		h.Write([]byte(place))
		name = fmt.Sprintf("%s-%08x", name, h.Sum32())
	}
	return filepath.Join(os.TempDir(), name)
}

// Keep writes the scenarios of failed tests to a folder, one file each, and sets the command that
// shows each. show returns the command for a file; Keep adds the moment.
func Keep(dir string, show func(file string) string, results []Result) error {
	for i := range results {
		res := &results[i]
		if res.Scenario == "" {
			continue
		}
		if err := os.MkdirAll(dir, 0o777); err != nil {
			return fmt.Errorf("cannot create the folder for the scenarios of failures: %w", err)
		}
		file := filepath.Join(dir, fmt.Sprintf("%s-seed%d.raft", res.Name, res.Seed))
		if err := os.WriteFile(file, []byte(res.Scenario), 0o666); err != nil {
			return fmt.Errorf("the scenario of a failure: %w", err)
		}
		res.Replay = fmt.Sprintf("%s --at %s", show(file), res.moment())
		drawn, err := res.Pictures.Keep(file)
		if err != nil {
			return err
		}
		res.Drawn = strings.Join(drawn, "\n")
	}
	return nil
}
