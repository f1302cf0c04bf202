// Package fileutil creates, replaces and finds files.
package fileutil

import (
	"errors"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
)

// Create writes a new file. It fails if anything has that name, even a dangling link, and never leaves a partial file.
func Create(name string, contents io.Reader, perm fs.FileMode) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, perm)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, contents)
	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}

// Replace writes a file atomically, making it readable only by this user. Readers see either the old or the new
// version, even if this process crashes. The data isn't synced to disk.
func Replace(name string, data []byte) error {
	f, err := os.CreateTemp(filepath.Dir(name), ".tmp-*")
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	err = errors.Join(err, f.Close())
	if err == nil {
		err = os.Rename(f.Name(), name)
	}
	if err != nil {
		_ = os.Remove(f.Name()) // the first error matters more
	}
	return err
}

// TryCreatingIn creates a file in dir, and removes it again. On some systems, permissions don't tell whether that works.
func TryCreatingIn(dir string) error {
	f, err := os.CreateTemp(dir, ".raftarium-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	return f.Close()
}

// Same reports whether a and b name the same existing file or folder.
func Same(a, b string) bool {
	x, errA := os.Stat(a)
	y, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(x, y)
}

// Upward yields dir and then each of its ancestors. For a relative path, the last one is ".".
func Upward(dir string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for up := dir; yield(up) && up != filepath.Dir(up); {
			up = filepath.Dir(up)
		}
	}
}
