package grade

import (
	"archive/zip"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// Limits of a zip file. They leave room for a whole handout with its Git history and a few programs.
const (
	maxEntries  = 20_000    // files and folders
	maxUnpacked = 500 << 20 // bytes
	// maxDirectory limits the bytes of the list of entries, which package zip reads into memory
	// before we can count them.
	maxDirectory = 1000 * maxEntries
)

// encryptedFlag is the bit in the flags of an entry that needs a password.
const encryptedFlag = 1

// The errors of this file are the rest of a sentence about the zip file.
var (
	errTooMany  = fmt.Errorf("has more than %d files and folders, which is the limit", maxEntries)
	errTooLarge = fmt.Errorf("unpacks to more than %d MB, which is the limit", maxUnpacked>>20)
)

// errOnlyDeflate ends the error for another compression method.
var errOnlyDeflate = errors.New("only Deflate is supported")

// zipEntry is a file or a folder to unpack.
type zipEntry struct {
	file   *zip.File
	name   string // a local path, with slashes
	folder bool
}

// unzip unpacks a zip file into an empty folder. It checks all entries before it writes the first.
func unzip(ctx context.Context, name, dir string) error {
	f, err := os.Open(name)
	if err != nil {
		return fmt.Errorf("cannot be read: %w", withoutPath(err))
	}
	defer f.Close()
	archive, err := readDirectory(f)
	if err != nil {
		return err
	}
	entries, err := checkEntries(archive.File)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		err := e.write(dir)
		_, inFileSystem := errors.AsType[*fs.PathError](err)
		switch {
		case errors.Is(err, fs.ErrExist) && e.isSpareSpelling(entries):
			continue
		case errors.Is(err, fs.ErrExist):
			return fmt.Errorf("has the name %q twice", e.name)
		case inFileSystem:
			return fmt.Errorf("cannot be unpacked: %q: %w", e.name, withoutPath(err))
		case err != nil:
			return fmt.Errorf("is damaged: %q: %w", e.name, err)
		}
	}
	return nil
}

// namesInZip returns the paths in a zip file, with slashes, without unpacking it. It leaves out the ignored ones.
func namesInZip(name string) (names []string, err error) {
	// Opening a named pipe would block.
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil, errors.New("is not a regular file")
	}
	f, err := os.Open(name)
	if err != nil {
		return nil, fmt.Errorf("cannot be read: %w", withoutPath(err))
	}
	defer f.Close()
	archive, err := readDirectory(f)
	if err != nil {
		return nil, err
	}

	for _, file := range archive.File {
		if e := newZipEntry(file); !e.ignored() {
			names = append(names, e.name)
		}
	}
	return names, nil
}

// withoutPath removes the path from an error, because it is private to the staff.
func withoutPath(err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return e.Err
	}
	return err
}

// limitedFile fails with errTooMany after a number of bytes.
type limitedFile struct {
	file io.ReaderAt
	left int64
}

func (f *limitedFile) ReadAt(p []byte, offset int64) (int, error) {
	f.left -= int64(len(p))
	if f.left < 0 {
		return 0, errTooMany
	}
	return f.file.ReadAt(p, offset)
}

// readDirectory reads the list of entries of a zip file.
func readDirectory(f *os.File) (*zip.Reader, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, fmt.Errorf("cannot be read: %w", withoutPath(err))
	}
	if info.Size() == 0 {
		return nil, errors.New("is empty")
	}
	limited := &limitedFile{file: f, left: maxDirectory}
	archive, err := zip.NewReader(limited, info.Size())
	switch {
	case errors.Is(err, errTooMany):
		return nil, errTooMany
	case err != nil && !errors.Is(err, zip.ErrInsecurePath): // checkEntries names such a path
		return nil, errors.New("is incomplete, or not a zip file")
	case len(archive.File) == 0:
		return nil, errors.New("is empty")
	}
	limited.left = math.MaxInt64
	return archive, nil
}

// parentOf returns the folder of a clean name, or "". path.Dir would clean the name again for each of
// its folders, which takes seconds for a deep one.
func parentOf(name string) string {
	folder, _ := path.Split(name)
	return strings.TrimSuffix(folder, "/")
}

// checkEntries returns the entries to unpack. The declared sizes are reliable, because package zip
// returns an error instead of a further byte.
func checkEntries(files []*zip.File) ([]zipEntry, error) {
	if len(files) > maxEntries {
		return nil, errTooMany
	}
	var entries []zipEntry
	var size uint64
	names := map[string]bool{} // also of the folders that have no entry of their own
	for _, f := range files {
		if f.UncompressedSize64 > maxUnpacked-size {
			return nil, errTooLarge
		}
		size += f.UncompressedSize64
		e := newZipEntry(f)
		if e.name == "." && e.folder || e.name == "/" { // Dropbox adds an entry for the root
			continue
		}
		if err := e.check(); err != nil {
			return nil, err
		}
		if e.ignored() {
			continue
		}
		for name := e.name; name != "" && !names[name]; name = parentOf(name) {
			names[name] = true
			if len(names) > maxEntries {
				return nil, errTooMany
			}
		}
		entries = append(entries, e)
	}
	return entries, nil
}

// newZipEntry corrects the name of an entry. Some Windows programs write backslashes and an old
// code page, and their users cannot see a fault in the letter case of an exercise's folder.
func newZipEntry(f *zip.File) zipEntry {
	name := f.Name
	if !utf8.ValidString(name) {
		name, _ = charmap.CodePage437.NewDecoder().String(name) // it has a character for each byte
	}
	name = strings.ReplaceAll(name, `\`, "/")
	parts := strings.Split(path.Clean(name), "/")
	for i, part := range parts {
		if lower := strings.ToLower(part); isExercise(lower) {
			parts[i] = lower
		}
	}
	return zipEntry{file: f, name: strings.Join(parts, "/"), folder: f.Mode().IsDir() || strings.HasSuffix(name, "/")}
}

// localName returns the path under which this system stores an entry.
func (e zipEntry) localName() string {
	if runtime.GOOS == "windows" {
		return filepath.FromSlash(windowsName(e.name))
	}
	return e.name
}

// isSpareSpelling reports whether an entry has no code, and its name differs from another one only in letter case.
// Windows and macOS can store only one of notes.md and Notes.md, which must not cost the grade.
func (e zipEntry) isSpareSpelling(all []zipEntry) bool {
	if ending := strings.ToLower(path.Ext(e.name)); ending == ".go" || ending == ".zip" {
		return false
	}
	return slices.ContainsFunc(all, func(other zipEntry) bool { return other.name != e.name && strings.EqualFold(other.name, e.name) })
}

// ignored reports whether an entry is never unpacked, such as an editor's lock .#node.go.
func (e zipEntry) ignored() bool { return slices.ContainsFunc(strings.Split(e.name, "/"), isIgnored) }

// check refuses an entry that is unsafe or unreadable.
func (e zipEntry) check() error {
	hasDrive := strings.Index(e.name, ":/") == 1
	switch mode := e.file.Mode(); {
	case hasDrive || !filepath.IsLocal(e.localName()):
		return fmt.Errorf("has the path %q, which leaves its folder", e.name)
	case e.ignored():
		return nil
	case mode&fs.ModeSymlink != 0:
		return fmt.Errorf("has the link %q, and links are not followed", e.name)
	case e.folder:
		return nil
	case e.file.Flags&encryptedFlag != 0:
		return errors.New("needs a password")
	case e.file.Method != zip.Store && e.file.Method != zip.Deflate:
		return fmt.Errorf("uses the compression method %d, but %w", e.file.Method, errOnlyDeflate)
	}
	return nil
}

// write creates a folder or a regular file below dir. It ignores the permissions in the archive.
func (e zipEntry) write(dir string) error {
	name := filepath.Join(dir, e.localName())
	if e.folder {
		return os.MkdirAll(name, 0o777)
	}
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	r, err := e.file.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	return create(name, r)
}

// create writes a file that must not exist yet.
func create(name string, r io.Reader) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, r)
	return cmp.Or(err, f.Close())
}
