package lab

import (
	"bytes"
	"fmt"
	"go/build"
	"hash/crc32"
	"hash/fnv"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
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

// BuiltFiles returns those of the [StudentFiles] that the go command builds on this machine, for the
// student or for the grader. It omits a file with `//go:build ignore`, for example.
func BuiltFiles(dir string) ([]string, error) {
	names, err := StudentFiles(dir)
	return slices.DeleteFunc(names, func(name string) bool { return !isBuilt(name) }), err
}

func isBuilt(file string) bool {
	student := build.Default
	student.GOOS = runtime.GOOS // the environment may name another system
	student.GOARCH = runtime.GOARCH
	student.CgoEnabled = true

	grader := student
	grader.CgoEnabled = false
	grader.BuildTags = []string{"headless", "noweb"}

	for _, c := range []build.Context{student, grader} {
		// The compiler reports a file that cannot be read or parsed.
		if matches, err := c.MatchFile(filepath.Split(file)); matches || err != nil {
			return true
		}
	}
	return false
}

// The limits for a student's files of an exercise.
const (
	MaxFileSize = 1 << 20 // in bytes
	MaxFiles    = 100
)

// Irregular returns the reason why a file in the folder of an exercise is not acceptable as a
// student's file, "" if there is none. It refuses all links, because the staff's process may be
// able to read files that the student must not see.
func Irregular(folder, exercise string) string {
	if info, err := os.Lstat(folder); err == nil && info.Mode()&os.ModeSymlink != 0 {
		return exercise + " is a link, and links are not followed: hand in the folder itself"
	}
	list, err := os.ReadDir(folder)
	if err != nil {
		return "" // the folder is missing, or its reader reports the error
	}
	files := 0
	for _, f := range list {
		switch name := f.Name(); {
		case Given(name):
		case f.Type()&os.ModeSymlink != 0:
			return name + " is a link, and links are not followed: hand in the file itself"
		case !f.Type().IsRegular():
			return name + " is not a regular file"
		default:
			files++
			if info, err := f.Info(); err == nil && info.Size() > MaxFileSize {
				return fmt.Sprintf("%s has %d bytes; the maximum is %d", name, info.Size(), MaxFileSize)
			}
		}
	}
	if files > MaxFiles {
		return fmt.Sprintf("there are %d Go files; the maximum is %d", files, MaxFiles)
	}
	return ""
}

// ChecksumFile is the file with the result of [Checksums] in the folder of an exercise. Only a handout
// has it.
const ChecksumFile = "exam/checksums.txt"

// Checksums lists the given Go files on which the code in the folder of an exercise depends: main.go, the
// exam and the contracts. Each line has a checksum and a path in the module. A file that cannot be read
// has no line.
func Checksums(dir string) string {
	module := os.DirFS(filepath.Join(dir, "..", "..", ".."))
	folder := "tests/exercises/" + filepath.Base(dir)
	var list strings.Builder
	for _, pattern := range []string{folder + "/main.go", folder + "/exam/*.go", "raft/*.go", "kv/*.go"} {
		names, _ := fs.Glob(module, pattern) // the patterns are valid
		for _, name := range names {
			text, err := fs.ReadFile(module, name)
			if err != nil || strings.HasSuffix(name, "_test.go") {
				continue
			}
			text = bytes.ReplaceAll(text, []byte("\r"), nil) // Git may convert the line endings
			fmt.Fprintf(&list, "%08x %s\n", crc32.ChecksumIEEE(text), name)
		}
	}
	return list.String()
}

// Folder returns the folder of an exercise, or "". It searches the working directory and its
// parents, and tests/exercises in each of them.
func Folder(name string) string {
	dir, err := os.Getwd()
	if err != nil {
		return ""
	}
	for {
		// The root of a course comes first, because it may have the name of an exercise, or a folder of that name.
		places := []string{filepath.Join(dir, "tests", "exercises", name), dir, filepath.Join(dir, name)}
		for _, place := range places {
			if info, err := os.Stat(place); err == nil && info.IsDir() && filepath.Base(place) == name {
				return place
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
		res.Replay = fmt.Sprintf("%s --at %s", show(file), res.At)
		drawn, err := res.Pictures.Keep(file)
		if err != nil {
			return err
		}
		res.Drawn = strings.Join(drawn, "\n")
	}
	return nil
}
