// Package privatedir creates folders in the shared temporary folder that other users can't read.
//
// Unlike those from os.MkdirTemp, these folders keep their paths, so a later run finds and reuses its files. Use them
// only for defaults: a folder that the user names keeps its permissions.
package privatedir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

const ownerOnly = 0o700

// Make returns a folder that only the current user can read. That's normally path, which Make creates, or makes private
// if it exists. If path is a file, a link or another user's folder, Make leaves it alone and tries path-2, path-3 and so
// on.
func Make(path string) (string, error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil { // TMPDIR may name a folder that doesn't exist yet
		return "", err
	}
	return makeFor(os.Geteuid(), path)
}

func makeFor(user int, path string) (string, error) {
	dir := path
	for next := 2; ; next++ {
		err := os.Mkdir(dir, ownerOnly)
		if err == nil {
			return dir, nil
		}
		if !errors.Is(err, fs.ErrExist) {
			return "", err
		}
		if reuse(user, dir) {
			return dir, nil
		}
		dir = fmt.Sprintf("%s-%d", path, next)
	}
}

// reuse makes dir private if it's the user's own folder, and reports whether it did. It follows no link, because anyone
// could have put one there.
func reuse(user int, dir string) bool {
	info, err := os.Lstat(dir)
	if err != nil || !info.IsDir() || !isOwner(user, info) {
		return false
	}
	return os.Chmod(dir, ownerOnly) == nil
}
