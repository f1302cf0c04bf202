// Package outfile writes a command's output files without destroying the user's work. Every output goes through
// [Replace], which keeps the earlier file if a write fails, or through [Stream]. Both keep a file's permissions.
//
// A flag may replace its own earlier output, an empty file, a pipe or a device. Any other file is copied first, because
// the user may have named it by mistake. People edit pages, pictures and scenarios, so those carry a [Checksum].
package outfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"raftarium/internal/host/fileutil"
)

// Format reports whether a file's contents, as returned by [Peek], look like a flag's own output.
type Format func(contents string) bool

// Header returns the Format of files that start with prefix and contain mark near their start.
func Header(prefix, mark string) Format {
	const headerSize = 4 << 10
	return func(contents string) bool {
		return strings.HasPrefix(contents, prefix) && strings.Contains(contents[:min(len(contents), headerSize)], mark)
	}
}

// Write is like [Replace], but calls [Protect] first. A file that already holds data needs no copy.
func Write(name string, data []byte, isOwn Format, notes io.Writer) error {
	if !Holds(name, data) {
		if err := Protect(name, isOwn, notes); err != nil {
			return err
		}
	}
	return Replace(name, data, Public)
}

// Holds reports whether name is a regular file with exactly these contents.
func Holds(name string, data []byte) bool {
	if info, err := os.Stat(name); err != nil || !HasContents(name) || info.Size() != int64(len(data)) {
		return false
	}
	contents, err := os.ReadFile(name)
	return err == nil && bytes.Equal(contents, data)
}

// Protect backs up a file that is about to be replaced, unless isOwn recognizes it, and prints the copy's name to
// notes. After an error, the caller must leave the file alone.
func Protect(name string, isOwn Format, notes io.Writer) error {
	if !HasContents(name) || isOwn(Peek(name)) {
		return nil
	}
	kept, err := BackUp(name)
	if err != nil {
		return err
	}
	fmt.Fprintf(notes, "note: copied the earlier %s to %s, because it may hold your work\n", name, kept)
	return nil
}

// HasContents reports whether name is a non-empty regular file. This process's own output doesn't count, even though
// /dev/stdout is a regular file when the shell redirects it to one.
func HasContents(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular() && info.Size() > 0 && !isOwnStream(info)
}

// isOwnStream reports whether a file is this process's standard output or standard error.
func isOwnStream(info fs.FileInfo) bool {
	for _, stream := range []*os.File{os.Stdout, os.Stderr} {
		if output, err := stream.Stat(); err == nil && os.SameFile(info, output) {
			return true
		}
	}
	return false
}

// peekSize is enough for the largest scenario. A trace can take gigabytes.
const peekSize = 16 << 20

// Peek returns a file's first 16 MB, or "" if it's unreadable or [HasContents] is false. It never reads from a pipe.
func Peek(name string) string {
	if !HasContents(name) {
		return ""
	}
	f, err := os.Open(name)
	if err != nil {
		return ""
	}
	defer f.Close()

	var contents strings.Builder
	if _, err := io.Copy(&contents, io.LimitReader(f, peekSize)); err != nil {
		return ""
	}
	return contents.String()
}

// BackUp copies a regular file to an unused name, such as grades-old-1.csv, and returns that name. It doesn't move the
// file, which may be a link. The copy is private, because a file's mode doesn't say who may read it: with an access list,
// the group's bits show the rights of the users on that list.
func BackUp(name string) (string, error) {
	extension := filepath.Ext(name)
	if extension == filepath.Base(name) { // as in .profile
		extension = ""
	}
	for number := 1; ; number++ {
		kept := fmt.Sprintf("%s-old-%d%s", strings.TrimSuffix(name, extension), number, extension)
		err := copyToNew(name, kept)
		if err == nil {
			return kept, nil
		}
		if !errors.Is(err, fs.ErrExist) {
			return "", fmt.Errorf("did not replace %s, because it could not be copied first: %w", name, err)
		}
	}
}

// copyToNew copies a file. It fails with fs.ErrExist if the target exists, and never leaves a partial copy.
func copyToNew(source, target string) error {
	from, err := os.Open(source)
	if err != nil {
		return err
	}
	defer from.Close()
	return fileutil.Create(target, from, Private)
}
