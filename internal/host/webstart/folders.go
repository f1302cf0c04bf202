package webstart

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"raftarium/internal/host/fileutil"
	"raftarium/internal/host/gotool"
	"raftarium/internal/host/privatedir"
)

// ErrNoSource reports that [ModuleDir] couldn't find this program's module.
var ErrNoSource = errors.New("cannot find this program's source code: run the command inside the module that the program was built from")

// ModuleDir returns the named module's directory, or "". It searches upwards from the working directory, the
// executable, and the directory where this program was compiled.
func ModuleDir(name string) string {
	starts := StartDirs()
	if _, file, _, ok := runtime.Caller(0); ok {
		starts = append(starts, filepath.Dir(file))
	}
	return moduleAbove(name, starts...)
}

func moduleAbove(name string, starts ...string) string {
	return FindUpward(func(dir string) bool { return gotool.Name(dir) == name }, starts...)
}

// StartDirs returns the working directory and the executable's directory.
func StartDirs() (dirs []string) {
	if dir, err := os.Getwd(); err == nil {
		dirs = append(dirs, dir)
	}
	if exe, err := os.Executable(); err == nil {
		dirs = append(dirs, filepath.Dir(exe))
	}
	return dirs
}

// FindUpward searches each starting directory and its ancestors, and returns the first directory that matches, or "".
// Relative paths are ignored.
func FindUpward(matches func(dir string) bool, starts ...string) string {
	for _, start := range starts {
		for dir := range fileutil.Upward(start) {
			if filepath.IsAbs(dir) && matches(dir) {
				return dir
			}
		}
	}
	return ""
}

// CacheDir returns the build cache directory, creating it if necessary. It's in the user's cache or, for a user without
// a home, a private directory in the temporary one.
func CacheDir() (string, error) {
	dir, err := makeCacheDir()
	if err != nil {
		return "", fmt.Errorf("cannot create a build folder: %w", err)
	}
	return dir, nil
}

func makeCacheDir() (string, error) {
	const name = "raftarium"
	base, err := os.UserCacheDir()
	if err != nil {
		return privatedir.Make(filepath.Join(os.TempDir(), name))
	}
	dir := filepath.Join(base, name)
	return dir, os.MkdirAll(dir, 0o755)
}
