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
	"strings"

	"raftarium/internal/host/fileutil"
	"raftarium/internal/host/outfile"
)

// Given reports whether a file in an exercise's folder belongs to the course rather than the student. That covers
// main.go, tests, non-Go files and files that the go command ignores.
func Given(name string) bool {
	return name == "main.go" || strings.HasSuffix(name, "_test.go") || !strings.HasSuffix(name, ".go") ||
		strings.HasPrefix(name, "_") || strings.HasPrefix(name, ".")
}

// StudentFiles returns the sorted paths of the regular files in dir that aren't [Given]. It ignores subfolders.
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

// BuiltFiles returns the files of the exercise's [Packages] that the go command would compile on this computer, with
// either the student's or the grader's settings. For example, it omits files marked `//go:build ignore`.
func BuiltFiles(dir string) ([]string, error) {
	packages, err := FindPackages(dir, filepath.Base(dir))
	return packages.Files(), err
}

func isBuilt(file string) bool {
	student := build.Default
	student.GOOS = runtime.GOOS // ignore any cross-compilation settings in the environment
	student.GOARCH = runtime.GOARCH
	student.CgoEnabled = true

	grader := student
	grader.CgoEnabled = false
	grader.BuildTags = []string{"headless", "noweb"}

	for _, c := range []build.Context{student, grader} {
		// Keep unreadable or malformed files, so that the compiler reports them.
		if matches, err := c.MatchFile(filepath.Split(file)); matches || err != nil {
			return true
		}
	}
	return false
}

// Limits on a student's files, per exercise.
const (
	MaxFileSize = 1 << 20 // in bytes
	MaxFiles    = 100
)

// Irregular returns why the student's files in folder are unacceptable, or "" if they're fine. It enforces the size
// limits and rejects symlinks, because the grader may be able to read files that the student must not see.
func Irregular(folder, exercise string) string {
	if info, err := os.Lstat(folder); err == nil && info.Mode()&os.ModeSymlink != 0 {
		return linkedFolder(exercise)
	}
	if why := irregularFiles(folder); why != "" {
		return why
	}
	packages, err := FindPackages(folder, exercise)
	if err != nil {
		return "" // the folder is missing, or whoever reads it will report the error
	}

	for _, helper := range packages[1:] {
		if why := helper.irregular(); why != "" {
			return why
		}
	}
	if files := len(packages.Files()); files > MaxFiles {
		return fmt.Sprintf("there are %d Go files; the maximum is %d: merge some of them", files, MaxFiles)
	}
	return ""
}

func linkedFolder(name string) string {
	return name + " is a symbolic link, which the grader doesn't follow: hand in the folder itself"
}

// irregularFiles describes the first of the student's files in folder that is too large or not a regular file, or
// returns "".
func irregularFiles(folder string) string {
	list, _ := os.ReadDir(folder) // an unreadable folder counts as empty
	for _, f := range list {
		switch name := f.Name(); {
		case Given(name):
		case f.Type()&os.ModeSymlink != 0:
			return name + " is a symbolic link, which the grader doesn't follow: hand in the file itself"
		case !f.Type().IsRegular():
			return name + " is not a regular file: rename or remove it"
		default:
			if info, err := f.Info(); err == nil && info.Size() > MaxFileSize {
				return fmt.Sprintf("%s has %d bytes; the maximum is %d: split the file", name, info.Size(), MaxFileSize)
			}
		}
	}
	return ""
}

// ChecksumFile stores the output of [Checksums], relative to an exercise's folder. It exists only in handouts.
const ChecksumFile = "exam/checksums.txt"

// Checksums lists the provided Go files that the exercise in dir depends on: main.go, the exam and the contracts. Each
// line holds a checksum and a module-relative path. Unreadable files are skipped.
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

// Folder returns the named exercise's folder, or "". It searches the working directory and its parents, and
// tests/exercises in each of them.
func Folder(name string) string {
	start, err := os.Getwd()
	if err != nil {
		return ""
	}
	for dir := range fileutil.Upward(start) {
		// Try tests/exercises first, because the course root, or a folder in it, may share the exercise's name.
		places := []string{filepath.Join(dir, "tests", "exercises", name), dir, filepath.Join(dir, name)}
		for _, place := range places {
			if info, err := os.Stat(place); err == nil && info.IsDir() && filepath.Base(place) == name {
				return place
			}
		}
	}
	return ""
}

// Scratch returns a path for scenarios under the system's temporary directory. The path is per user, so that users
// can't overwrite each other's files. The optional place keeps scenarios from different sources apart.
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

// Keep saves each failed test's scenario and figures in dir, and sets the result's Replay and Drawn. show returns the
// command that opens a file, to which Keep appends --at.
func Keep(dir string, show func(file string) string, results []Result) error {
	for i := range results {
		res := &results[i]
		if res.Scenario == "" {
			continue
		}
		if err := os.MkdirAll(dir, 0o777); err != nil {
			return fmt.Errorf("cannot create a folder for the failed tests' scenarios: %w", err)
		}
		file := filepath.Join(dir, fmt.Sprintf("%s-seed%d.raft", res.Name, res.Seed))
		if err := outfile.Replace(file, []byte(res.Scenario), outfile.Public); err != nil {
			return fmt.Errorf("cannot save a failed test's scenario: %w", err)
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
