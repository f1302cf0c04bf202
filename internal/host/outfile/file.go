package outfile

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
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

// File is an output that is being written. If there is an earlier file, the new contents go into a draft beside it, which
// takes its place only when [File.Close] finds that every write succeeded.
//
// The draft is renamed if that changes nothing but the contents. Otherwise, and always on Windows, it's copied into the
// earlier file.
//
// Some outputs can't have a draft, and are written directly: pipes, devices, files that the shell has opened for us, and
// files in a read-only folder.
type File struct {
	name     string // as given, for error messages
	file     *os.File
	writeErr error // the first one

	created string      // the draft or the new file, which a failure removes; "" if an existing file is written directly
	target  string      // the earlier file's path, without links; "" if there is no draft
	earlier fs.FileInfo // describes target
}

// Replace is like os.WriteFile, but writes through a [File].
func Replace(name string, data []byte, perm fs.FileMode) error {
	f, err := Create(name, perm)
	if err != nil {
		return err
	}
	_, _ = f.Write(data) // Close returns the error
	return f.Close()
}

// Create starts writing an output. A new file gets perm, and an earlier one keeps its permissions. The caller must call
// Close.
func Create(name string, perm fs.FileMode) (*File, error) {
	earlier, err := os.Stat(name)
	isNew := errors.Is(err, fs.ErrNotExist)
	isRegular := err == nil && earlier.Mode().IsRegular()
	mode := os.O_CREATE | os.O_TRUNC
	if isRegular && isOpenedByShell(name, earlier) {
		mode = os.O_APPEND // the shell has emptied the file for >, and must keep its contents for >>
	} else if isRegular {
		f, err := createDraft(name, earlier)
		if isReadOnly := errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS); !isReadOnly {
			return f, errorAbout(name, err)
		}
		// Opening the file shows whether only its folder is read-only.
	}

	// Read access to a pipe would make us a reader too, so writes could block forever once the real reader is gone.
	file, err := os.OpenFile(name, os.O_WRONLY|mode, perm)
	if err != nil {
		return nil, err
	}
	f := &File{name: name, file: file}
	if isNew {
		f.created = realPath(name)
	}
	return f, nil
}

// realPath returns an existing file's path without links. Some Windows drives can't resolve even a plain name.
func realPath(name string) string {
	if path, err := filepath.EvalSymlinks(name); err == nil {
		return path
	}
	return FollowLinks(name)
}

// isOpenedByShell reports whether name stands for a descriptor, which would still refer to the earlier file after a
// rename. On Linux, /dev/fd/3 is a link to that file. On macOS, /dev/stdout is a link to /dev/fd/1, which isn't a link.
func isOpenedByShell(name string, info fs.FileInfo) bool {
	isDescriptor := func(path string) bool {
		return strings.HasPrefix(path, "/dev/fd/") || strings.HasPrefix(path, "/proc/")
	}
	return isOwnStream(info) || isDescriptor(name) || isDescriptor(realPath(name))
}

func createDraft(name string, earlier fs.FileInfo) (*File, error) {
	if err := tryOpening(name, os.O_WRONLY); err != nil { // a rename would replace even a read-only file
		return nil, err
	}

	target := realPath(name)
	draft := filepath.Join(filepath.Dir(target), ".raftarium-"+rand.Text())
	file, err := os.OpenFile(draft, os.O_WRONLY|os.O_CREATE|os.O_EXCL, Private)
	if err != nil {
		return nil, err
	}
	return &File{name: name, file: file, created: draft, target: target, earlier: earlier}, nil
}

// Write implements io.Writer. After an error, it writes nothing more.
func (f *File) Write(data []byte) (n int, err error) {
	if f.writeErr == nil {
		n, err = f.file.Write(data)
		f.writeErr = errorAbout(f.name, err)
	}
	return n, f.writeErr
}

// Close finishes the output. If that or any write has failed, it removes the partial file and returns the error.
func (f *File) Close() error {
	if err := cmp.Or(f.writeErr, errorAbout(f.name, f.file.Close())); err != nil {
		if f.created != "" {
			_ = os.Remove(f.created) // the first error matters more
		}
		return err
	}
	if f.target == "" || f.tryRenaming() {
		return nil
	}

	if err := overwrite(f.target, f.created); err != nil {
		return fmt.Errorf("%w; the new contents are in %s", err, f.created)
	}
	return os.Remove(f.created)
}

// tryRenaming moves the draft onto the earlier file, unless that would change the owner, the permissions or a hard link.
// The system may also refuse, as for a file that is mounted into a container.
func (f *File) tryRenaming() bool {
	draft, err := os.Stat(f.created)
	if err != nil || !canStandIn(draft, f.earlier) {
		return false
	}
	return os.Chmod(f.created, f.earlier.Mode().Perm()) == nil && os.Rename(f.created, f.target) == nil
}

// overwrite copies draft into target. It first appends the part that makes target longer, because that's the step that a
// full disk refuses, and it can be undone.
func overwrite(target, draft string) (err error) {
	from, err := os.Open(draft)
	if err != nil {
		return err
	}
	defer from.Close()
	to, err := os.OpenFile(target, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer func() { err = cmp.Or(err, to.Close()) }()

	earlierSize, err := to.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	appended, err := io.Copy(to, io.NewSectionReader(from, earlierSize, math.MaxInt64-earlierSize))
	if err != nil {
		return errors.Join(err, to.Truncate(earlierSize))
	}

	replaced, err := io.Copy(io.NewOffsetWriter(to, 0), io.NewSectionReader(from, 0, earlierSize))
	if err != nil {
		return err
	}
	return to.Truncate(replaced + appended)
}

// errorAbout makes an error about a draft name the user's file instead.
func errorAbout(name string, err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return &fs.PathError{Op: e.Op, Path: name, Err: e.Err}
	}
	return err
}

// Restrict takes all permissions outside perm away from a regular file, if it exists. Call it before [Protect], because a
// backup gets the file's permissions. It does nothing on Windows, which has no such permissions.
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
