package webstart

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"raftarium/web/gotool"
)

// ErrNoSource reports that [ModuleDir] has not found the module of this program.
var ErrNoSource = errors.New("the source of this program was not found from here: run this inside the module that it was built from")

// ModuleDir returns the directory of a module, or "". It looks above the working directory, above the
// executable, and at the place where this program was compiled.
func ModuleDir(name string) string {
	starts := Places()
	if _, file, _, ok := runtime.Caller(0); ok {
		starts = append(starts, filepath.Dir(file))
	}
	return moduleAbove(name, starts...)
}

func moduleAbove(name string, starts ...string) string {
	return Above(func(dir string) bool { return gotool.Name(dir) == name }, starts...)
}

// Places returns the working directory and the folder of the executable.
func Places() (dirs []string) {
	if dir, err := os.Getwd(); err == nil {
		dirs = append(dirs, dir)
	}
	if exe, err := os.Executable(); err == nil {
		dirs = append(dirs, filepath.Dir(exe))
	}
	return dirs
}

// Above returns the first folder that fits, or "". It examines the given folders and all their
// parents, and ignores relative names.
func Above(fits func(dir string) bool, starts ...string) string {
	for _, dir := range starts {
		for filepath.IsAbs(dir) {
			if fits(dir) {
				return dir
			}
			up := filepath.Dir(dir)
			if up == dir {
				break
			}
			dir = up
		}
	}
	return ""
}

// CacheDir creates the directory for builds if necessary, and returns it. "" is one in the user's cache.
func CacheDir(dir string) (string, error) {
	if dir == "" {
		base, err := os.UserCacheDir()
		if err != nil {
			base = os.TempDir()
		}
		dir = filepath.Join(base, "raftarium")
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", fmt.Errorf("cannot create a build folder: %w", err)
	}
	return dir, nil
}
