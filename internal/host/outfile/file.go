package outfile

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"

	"raftarium/internal/host/fileutil"
)

// The permissions of a new file, before the umask applies.
const (
	Public  fs.FileMode = 0o666
	Private fs.FileMode = 0o600
)

// Replace is like os.WriteFile, but a failed write keeps the earlier file, and leaves no partial new one.
//
// If there is an earlier file, data first goes into a draft beside it, and is then copied into that file. Renaming the
// draft would lose the file's owner, access list and hard links.
//
// Some outputs can't have a draft, and are written directly: pipes, devices, files that the shell has opened for us, and
// files in a read-only folder.
func Replace(name string, data []byte, perm fs.FileMode) error {
	_, err := os.Stat(name)
	isNew := errors.Is(err, fs.ErrNotExist)
	if isRegular(name) && !isOpenedByShell(name) {
		draft, err := writeDraft(name, data)
		if err == nil {
			return finishDraft(draft, name, data)
		}
		if isReadOnly := errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS); !isReadOnly {
			return errorAbout(name, err)
		}
		// Opening the file shows whether only its folder is read-only.
	}

	file, err := Stream(name, perm)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	err = cmp.Or(err, file.Close())
	if err != nil && isNew {
		_ = os.Remove(realPath(name)) // the first error matters more
	}
	return err
}

// Stream opens an output that is written while a command runs. It empties the earlier file at once, so that a command
// that is killed leaves neither stale contents nor a draft. A new file gets perm, and an earlier one keeps its permissions.
func Stream(name string, perm fs.FileMode) (*os.File, error) {
	mode := os.O_CREATE | os.O_TRUNC
	if isRegular(name) && isOpenedByShell(name) {
		mode = os.O_APPEND // the shell has emptied the file for >, and must keep its contents for >>
	}
	// Read access to a pipe would make us a reader too, so writes could block forever once the real reader is gone.
	return os.OpenFile(name, os.O_WRONLY|mode, perm)
}

func isRegular(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// realPath returns an existing file's path without links. Some Windows drives can't resolve even a plain name.
func realPath(name string) string {
	if path, err := filepath.EvalSymlinks(name); err == nil {
		return path
	}
	return FollowLinks(name)
}

// isOpenedByShell reports whether name stands for a descriptor. On Linux, /dev/fd/3 is a link to the descriptor's file.
// On macOS, /dev/stdout is a link to /dev/fd/1, which isn't a link.
func isOpenedByShell(name string) bool {
	isDescriptor := func(path string) bool {
		return strings.HasPrefix(path, "/dev/fd/") || strings.HasPrefix(path, "/proc/")
	}
	info, err := os.Stat(name)
	return (err == nil && isOwnStream(info)) || isDescriptor(name) || isDescriptor(realPath(name))
}

// writeDraft writes data into a new file beside name, and returns its path. After an error, there is no draft.
func writeDraft(name string, data []byte) (string, error) {
	if err := tryOpening(name, os.O_WRONLY); err != nil {
		return "", err
	}
	draft := filepath.Join(filepath.Dir(realPath(name)), ".raftarium-"+rand.Text())
	return draft, fileutil.Create(draft, bytes.NewReader(data), Private)
}

// finishDraft copies a draft's data into name, and removes the draft unless that fails.
func finishDraft(draft, name string, data []byte) error {
	if err := overwrite(name, data); err != nil {
		return fmt.Errorf("%w; the new contents are in %s", err, draft)
	}
	return os.Remove(draft)
}

// overwrite replaces the contents of an existing file. It first appends the part that makes the file longer, because
// that's the step that a full disk refuses, and it can be undone.
func overwrite(name string, data []byte) (err error) {
	file, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer func() { err = cmp.Or(err, file.Close()) }()

	earlierSize, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	overlap := min(earlierSize, int64(len(data)))
	if _, err := file.Write(data[overlap:]); err != nil {
		return errors.Join(err, file.Truncate(earlierSize))
	}

	if _, err := file.WriteAt(data[:overlap], 0); err != nil {
		return err
	}
	return file.Truncate(int64(len(data)))
}

// errorAbout makes an error about a draft name the user's file instead.
func errorAbout(name string, err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return &fs.PathError{Op: e.Op, Path: name, Err: e.Err}
	}
	return err
}

// Restrict takes all permissions outside perm away from a regular file, if it exists. It does nothing on Windows,
// which has no such permissions.
func Restrict(name string, perm fs.FileMode) error {
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() || runtime.GOOS == "windows" {
		return nil
	}
	if isRestricted := info.Mode().Perm()&^perm == 0; isRestricted {
		return nil
	}
	return os.Chmod(name, info.Mode()&perm)
}

// Check returns the error that writing name would give, so that a command can fail before its long work. It changes no
// existing file, and leaves no new one behind.
func Check(name string) error {
	info, err := os.Stat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = fileutil.TryCreatingIn(filepath.Dir(FollowLinks(name)))
	case err != nil:
	case HasContents(name):
		err = tryOpening(name, os.O_RDWR) // the contents are compared or copied before they're replaced
	case info.Mode().IsRegular() || info.IsDir(): // opening a pipe would wait for its reader
		err = tryOpening(name, os.O_WRONLY)
	}
	return cannotWrite(name, err)
}

// CheckFolder is like [Check], for an existing folder that will get new files.
func CheckFolder(name string) error { return cannotWrite(name, fileutil.TryCreatingIn(name)) }

func cannotWrite(name string, err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return fmt.Errorf("cannot write %s: %w", name, e.Err)
	}
	return err
}

func tryOpening(name string, access int) error {
	f, err := os.OpenFile(name, access, 0)
	if err != nil {
		return err
	}
	return f.Close()
}

// FollowLinks resolves a chain of symlinks. The final target need not exist.
func FollowLinks(name string) string {
	for range 40 { // bounded in case of a symlink loop
		to, err := os.Readlink(name)
		if err != nil {
			break
		}
		if !filepath.IsAbs(to) {
			to = filepath.Join(filepath.Dir(name), to)
		}
		name = to
	}
	return filepath.Clean(name)
}
