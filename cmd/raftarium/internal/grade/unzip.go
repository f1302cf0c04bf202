package grade

import (
	"archive/zip"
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

	"raftarium/internal/host/fileutil"
)

// Zip file limits. They allow for a whole handout with its Git history and a few executables.
const (
	maxEntries  = 20_000    // files and folders
	maxUnpacked = 500 << 20 // bytes
	// maxDirectory limits the central directory's size in bytes, since archive/zip loads it before we can count the
	// entries.
	maxDirectory = 1000 * maxEntries
)

// encryptedFlag marks a password-protected entry.
const encryptedFlag = 1

// Error messages in this file complete the sentence "The zip file ...".
var (
	errTooMany  = fmt.Errorf("has more than %d files and folders, which is the limit", maxEntries)
	errTooLarge = fmt.Errorf("unpacks to more than %d MB, which is the limit", maxUnpacked>>20)
)

// errOnlyDeflate is wrapped by errors about unsupported compression methods.
var errOnlyDeflate = errors.New("only Deflate is supported")

// zipEntry is a file or a folder to unpack.
type zipEntry struct {
	file   *zip.File
	name   string // a local path, with slashes
	folder bool
}

// unzip extracts a zip file into an empty folder. It validates every entry before writing any.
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
		case errors.Is(err, fs.ErrExist) && e.isHarmlessCaseClash(entries):
			continue
		case errors.Is(err, fs.ErrExist):
			return fmt.Errorf("contains %q twice", e.name)
		case inFileSystem:
			return fmt.Errorf("cannot be unpacked: %q: %w", e.name, withoutPath(err))
		case err != nil:
			return fmt.Errorf("is damaged: %q: %w", e.name, err)
		}
	}
	return nil
}

// namesInZip lists a zip file's slash-separated paths, except the ignored ones.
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

// withoutPath strips the path from an error, because students shouldn't see it.
func withoutPath(err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return e.Err
	}
	return err
}

// limitedFile fails with errTooMany once its byte budget runs out.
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

// readDirectory reads a zip file's central directory.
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
	case err != nil && !errors.Is(err, zip.ErrInsecurePath): // checkEntries reports insecure paths by name
		return nil, errors.New("is incomplete, or not a zip file")
	case len(archive.File) == 0:
		return nil, errors.New("is empty")
	}
	limited.left = math.MaxInt64
	return archive, nil
}

// parentOf returns a clean path's parent, or "". path.Dir would clean it again at every level, which takes seconds for
// deeply nested paths.
func parentOf(name string) string {
	folder, _ := path.Split(name)
	return strings.TrimSuffix(folder, "/")
}

// checkEntries validates the entries and returns those to unpack. The declared sizes can be trusted, because
// archive/zip refuses to read past them.
func checkEntries(files []*zip.File) ([]zipEntry, error) {
	if len(files) > maxEntries {
		return nil, errTooMany
	}
	var entries []zipEntry
	var size uint64
	names := map[string]bool{} // includes implicit parent folders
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

// newZipEntry normalizes an entry's name. Some Windows programs write backslashes and use a legacy code page, and their
// users won't notice if an exercise folder has the wrong case.
func newZipEntry(f *zip.File) zipEntry {
	name := f.Name
	if !utf8.ValidString(name) {
		name, _ = charmap.CodePage437.NewDecoder().String(name) // can't fail: every byte is mapped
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

// localName returns the entry's path on this operating system.
func (e zipEntry) localName() string {
	if runtime.GOOS == "windows" {
		return filepath.FromSlash(windowsName(e.name))
	}
	return e.name
}

// isHarmlessCaseClash reports whether e is a non-code file whose name differs from another only in case. Windows and
// macOS can't store both notes.md and Notes.md, and that shouldn't affect the grade.
func (e zipEntry) isHarmlessCaseClash(all []zipEntry) bool {
	if ending := strings.ToLower(path.Ext(e.name)); ending == ".go" || ending == ".zip" {
		return false
	}
	return slices.ContainsFunc(all, func(other zipEntry) bool { return other.name != e.name && strings.EqualFold(other.name, e.name) })
}

// ignored reports whether to skip the entry, as with the editor lock file .#node.go.
func (e zipEntry) ignored() bool { return slices.ContainsFunc(strings.Split(e.name, "/"), isIgnored) }

// check rejects an entry that is unsafe or unreadable.
func (e zipEntry) check() error {
	hasDrive := strings.Index(e.name, ":/") == 1
	switch mode := e.file.Mode(); {
	case hasDrive || !filepath.IsLocal(e.localName()):
		return fmt.Errorf("contains the path %q, which points outside the archive", e.name)
	case e.ignored():
		return nil
	case mode&fs.ModeSymlink != 0:
		return fmt.Errorf("contains the link %q, and links are not followed", e.name)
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
	return fileutil.Create(name, r, 0o666)
}
