// Package privatedir creates folders in the shared temporary folder that other users can't read. It also writes single
// files there without touching anybody else's.
//
// Unlike those from os.MkdirTemp, these folders keep their paths, so a later run finds and reuses its files. Use them
// only for folders whose names we choose: a folder that the user names keeps its permissions.
package privatedir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

const ownerOnly = 0o700

// Make creates the folder that [Choose] picks, and returns its path.
func Make(path string) (string, error) {
	dir := Choose(path)
	return dir, Create(dir)
}

// Choose picks a path for a private folder, without creating it. That's normally path itself, which Choose makes private
// if it exists. If path is a file, a link or another user's folder, Choose leaves it alone and tries path-2, path-3 and
// so on.
func Choose(path string) string { return chooseFor(os.Geteuid(), path) }

func chooseFor(user int, path string) string {
	dir := path
	for next := 2; ; next++ {
		if _, err := os.Lstat(dir); err != nil || reuse(user, dir) { // Create reports any problem with the parent
			return dir
		}
		dir = fmt.Sprintf("%s-%d", path, next)
	}
}

// Create makes sure that dir is a private folder. It fails if another user has taken the path, which can happen even
// after [Choose].
func Create(dir string) error {
	if err := os.MkdirAll(filepath.Dir(dir), 0o777); err != nil { // TMPDIR may name a folder that doesn't exist yet
		return err
	}
	err := os.Mkdir(dir, ownerOnly)
	if errors.Is(err, fs.ErrExist) && reuse(os.Geteuid(), dir) {
		return nil
	}
	return err
}

// reuse makes dir private if it's the user's own folder, and reports whether it did. It follows no link, because anyone
// could have put one there.
func reuse(user int, dir string) bool {
	info, err := os.Lstat(dir)
	if err != nil || !info.IsDir() || !isOwner(user, info) {
		return false
	}
	return info.Mode().Perm() == ownerOnly || os.Chmod(dir, ownerOnly) == nil
}
